using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the committed node attributes, independently of any node's local copy. A transient attribute ends when its
/// machine boots, although the log records that only once the node has joined.
/// </summary>
internal sealed class CommittedAttributes(World world)
{
    private readonly OrderedDictionary<AttributeName, Write> _writes = [];
    private readonly Dictionary<(NodeId, AttributeName), string?> _lastAsked = [];

    public void RecordWrite(AttributeName name, string? value, Commit commit) =>
        _writes[name] = new Write(value, commit, BootOf(name));

    /// <summary>
    /// Whether the last write of the attribute was in a history that an operator's recovery has abandoned.
    /// </summary>
    public bool IsGivenUp(AttributeName name) =>
        _writes.TryGetValue(name, out var last) && world.Truth.Prohibitions.GivenUp.Include(last.Commit);

    /// <summary>
    /// For invariant S15: returns the ban that the rule imposes on the node through its attributes, or null.
    /// </summary>
    public Prohibition? FindBan(Rule rule, NodeId node)
    {
        if (rule is not { Score: Score.MinusInfinity, ScoreAttribute: null, Role: Role.Unknown or Role.Started })
            return null;
        var cluster = world.Configuration;
        var conditions = AttributeRules.ConditionsOf(rule);
        var read = _writes.Keys.Where(name => name.Owner == cluster.NameOf(node)
            && conditions.Any(each => (each as AttributeCondition)?.Attribute == name.Name)).ToList();
        var values = read.Select(name => new AttributeValue(name, ValueOf(name))).Where(each => each.Value is not null);
        if (new AttributeRules(cluster, [.. values], now: null).Fits(rule, node) != true) return null;
        var last = read.Select(name => _writes[name].Commit).DefaultIfEmpty().MaxBy(commit => commit.Time);
        return new Prohibition("a rule on attributes bans it there", IsTicket: false, last.View, last.Time)
        {
            IsGivenUp = read.Exists(IsGivenUp),
            FollowsFromBoot = read.Exists(name => ValueOf(name) != _writes[name].Value),
        };
    }

    /// <summary>Sends the request, and checks an answer that confirms the write of an attribute.</summary>
    public void Ask(SimNode node, ClientRequest request, Action<ClientAnswer?> then)
    {
        var askedAt = world.Simulation.Now;
        if (request is SetAttribute asked) _lastAsked[(node.Id, asked.Name)] = asked.Value;
        new SimCall(node, answer =>
        {
            if (request is SetAttribute set && answer is AttributeSet { Outcome: StateOutcome.Done })
                OnConfirmed(node.Id, set, askedAt);
            then(answer);
        }).Ask(request);
    }

    /// <summary>
    /// Checks L3: a node must not confirm a write from a local copy that lacks what was committed before its view. A
    /// later write that the node accepted while this one waited may replace it
    /// (a-write-that-a-later-one-replaces-is-confirmed-with-it).
    /// </summary>
    private void OnConfirmed(NodeId node, SetAttribute set, long askedAt)
    {
        if (set.Delay > TimeSpan.Zero || !_writes.TryGetValue(set.Name, out var last)) return;
        if (last.Commit.Time >= askedAt || ValueOf(set.Name) == set.Value) return;
        if (ValueOf(set.Name) == _lastAsked[(node, set.Name)]) return;
        if (world.Configuration.RemoteNodes.Contains(node)) return; // A remote node has no views.
        if (world.Truth.Beliefs.ViewOf(node)?.Id.CompareTo(last.Commit.View) <= 0) return;
        if (ReplicatedStateLostExemption.Excuses(world.Facts, OperatorsTestbed.Answered.Id)) return;
        if (SurvivorGivenUpExemption.Excuses(world.Facts, IsGivenUp(set.Name), OperatorsTestbed.Answered.Id)) return;
        world.ReportWrongAnswer(
            $"{world.Configuration.NameOf(node)} confirms a write of {set.Name.Name} of {set.Name.Owner}, "
            + "which is not committed");
    }

    /// <summary>
    /// Returns the committed value; null for a transient attribute whose machine has booted since the write.
    /// </summary>
    private string? ValueOf(AttributeName name) => _writes[name].Boot == BootOf(name) ? _writes[name].Value : null;

    private int BootOf(AttributeName name) =>
        name.Scope == AttributeName.Transient && world.Configuration.FindNode(name.Owner) is { } owner
            ? world.Nodes[owner.Index].PowerGeneration
            : 0;

    private readonly record struct Write(string? Value, Commit Commit, int Boot);
}
