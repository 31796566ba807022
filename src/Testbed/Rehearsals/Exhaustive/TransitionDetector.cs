using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Detects the transitions of a recovery, which are the moments at which the next fault may be injected. A repeated
/// transition counts only once. Otherwise a cluster that retries a broken device, or keeps losing views on a lossy
/// link, would offer endlessly many.
/// </summary>
/// <param name="tellsNodesApart">
/// If false, only the first node's vote or view counts. At that moment some nodes have made the step and others have
/// not.
/// </param>
internal sealed class TransitionDetector(bool tellsNodesApart)
{
    private static readonly Transition[] Watched =
        [Transition.View, Transition.Vote, Transition.Change, Transition.Detach];

    private readonly HashSet<(string Kind, NodeId? Node, long Subject)> _seen = [];
    private NodeSet _up;
    private int _fencings;

    /// <summary>Forgets the transitions seen so far, because a new fault starts a new recovery.</summary>
    public void Forget() => _seen.Clear();

    /// <summary>
    /// Describes the transition that has just happened for the first time, as in "when n2 installs a view"; null if
    /// there is none.
    /// </summary>
    public string? Observe(World world, IFacts facts, Aspect changed)
    {
        var cluster = world.Configuration;
        var found = (string?)null;
        foreach (var transition in Watched)
            foreach (var node in world.Transitions.NodesAt(transition))
            {
                var members = facts.ViewOf(node)?.Nodes ?? NodeSet.Empty;
                if (IsNew(transition.Name, tellsNodesApart ? node : null, (long)members.Bits))
                    found ??= $"{cluster.NameOf(node)} {Describe(transition, cluster.NamesOf(members))}";
            }

        for (var entries = world.Truth.Fencing.Entries; _fencings < entries.Count; _fencings++)
            if (entries[_fencings] is var entry && Describe(entry, cluster.NameOf(entry.Target)) is { } text
                && IsNew(text, entry.By, subject: 0))
                found ??= $"{cluster.NameOf(entry.By)} {text}";
        foreach (var (node, resource, action, _, _) in world.Truth.NewlyBegun)
            if (IsNew(Verb(action), node, resource))
                found ??= $"{cluster.NameOf(node)} begins to {Verb(action)} {cluster.Resources[resource].Id}";
        if ((changed & Aspect.Machines) == 0) return found;
        var started = cluster.AllNodes.Where(facts.IsUp) - _up;
        _up = cluster.AllNodes.Where(facts.IsUp);
        foreach (var node in started)
            if (IsNew("boot", node, subject: 0))
                found ??= $"the cluster process of {cluster.NameOf(node)} starts";
        return found;
    }

    private bool IsNew(string kind, NodeId? node, long subject) => _seen.Add((kind, node, subject));

    private static string Describe(Transition transition, string members) =>
        transition == Transition.View ? $"installs the view of {members}"
        : transition == Transition.Vote ? "votes on a view"
        : transition.Meaning;

    private static string? Describe(FencingEntry entry, string target) => entry.Kind switch
    {
        FencingKind.Asked => $"asks a device to fence {target}",
        FencingKind.Cut => $"has {target} cut off, and does not know it yet",
        FencingKind.Told when entry.Outcome == PowerOutcome.Off => $"learns that {target} is fenced",
        _ => null,
    };

    private static string Verb(AgentAction action) => action switch
    {
        AgentAction.Start => "start",
        AgentAction.Promote => "promote",
        AgentAction.Demote => "demote",
        AgentAction.Stop => "stop",
        _ => "migrate",
    };
}
