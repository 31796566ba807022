using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>A command of <c>corosync-vqsim</c>, and the partitions that it leaves. Other nodes are down.</summary>
internal sealed record ScriptStep(string Command, NodeSet[] Partitions)
{
    public NodeSet Up => Partitions.Aggregate((all, each) => all | each);
}

/// <summary>Random quorum options, with nodes that fail, return, split and merge. Node ids begin with 1.</summary>
internal sealed class QuorumScript
{
    private const int Length = 10;

    private readonly RandomSource _dice;

    public QuorumScript(int seed)
    {
        (Seed, _dice) = (seed, new RandomSource(new SeededChoices((ulong)seed), "vqsim", ""));
        Family = Families[seed % Families.Length];
        var count = Family == "two_node" ? 2 : Family.StartsWith("atb") ? _dice.OneOf(2, 4, 4, 6) : Between(3, 6);
        Nodes = NodeSet.FirstNodes(count);
        Votes = Nodes.Select(_ => Family is "weights" or "atb-weights" ? Between(1, 3) : 1);
        WaitsForAll = Family == "wait_for_all" || (Family is "two_node" or "lms" or "atb-lms" && _dice.CoinFlip());
        TieBreaker = Family switch
        {
            "atb-lowest" or "atb-lms" or "atb-weights" => "lowest",
            "atb-highest" => "highest",
            "atb-list" => string.Join(' ', Ids(Nodes).OrderBy(_ => Between(0, 999)).Take(Between(1, count))),
            _ => null,
        };
        Steps = [new ScriptStep("start", [Nodes, default, default])];
        while (Steps.Count <= Length)
            if (After(Steps[^1]) is { } step)
                Steps.Add(step);
    }

    public static string[] Families { get; } =
    [
        "plain", "weights", "two_node", "wait_for_all", "lms", "atb-lowest", "atb-highest", "atb-list", "atb-lms",
        "atb-weights",
    ];

    public int Seed { get; }

    public string Family { get; }

    public NodeSet Nodes { get; }

    public int[] Votes { get; }

    public bool WaitsForAll { get; }

    public bool IsTwoNode => Family == "two_node";

    public bool HasLastManStanding => Family.EndsWith("lms");

    /// <summary>The value of <c>auto_tie_breaker_node</c>; null without that rule.</summary>
    public string? TieBreaker { get; }

    public List<ScriptStep> Steps { get; }

    public static int[] Ids(NodeSet nodes) => nodes.Select(node => node.Index + 1);

    public static NodeSet SetOf(IEnumerable<int> ids) =>
        ids.Aggregate(NodeSet.Empty, (all, id) => all + new NodeId((byte)(id - 1)));

    /// <summary>One line, with the quorate nodes after each step in brackets.</summary>
    public string Format(IEnumerable<NodeSet> verdicts) =>
        $"{Seed} {Family} votes={string.Concat(Votes)} wfa={(WaitsForAll ? 1 : 0)} atb={TieBreaker ?? "off"}: "
        + string.Join(' ', Steps.Zip(verdicts, (step, nodes) => $"{step.Command} [{string.Concat(Ids(nodes))}]"));

    private int Between(int least, int most) => (int)_dice.Between(least, most);

    /// <summary>Null if the command that was generated does not apply.</summary>
    private ScriptStep? After(ScriptStep last)
    {
        var (next, from, to) = (last.Partitions.ToArray(), Between(0, 2), Between(0, 2));
        var (node, some) = (new NodeId((byte)Between(0, Nodes.Count - 1)), next[from] & new NodeSet(Mask()));
        switch (Between(0, 7))
        {
            case 0 when next[from].Contains(node) && last.Up.Count > 1:
                next[from] -= node;
                return new ScriptStep($"down {node.Index + 1}", next);
            case 1 or 2 when !last.Up.Contains(node):
                next[to] += node;
                return new ScriptStep($"up {to}:{node.Index + 1}", next);
            case 3 or 4 when from != to && !next[from].IsEmpty && !next[to].IsEmpty:
                (next[to], next[from]) = (next[to] | next[from], default);
                return new ScriptStep($"join {to} {from}", next);
            case > 4 when next[to].IsEmpty && !some.IsEmpty && some != next[from]:
                (next[to], next[from]) = (some, next[from] - some);
                return new ScriptStep($"split {to}:{string.Join(',', Ids(some))}", next);
            default:
                return null;
        }
    }

    private ulong Mask() => (ulong)_dice.Below(1 << Nodes.Count);
}
