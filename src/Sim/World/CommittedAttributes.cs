using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the committed node attributes, independently of any node's local copy. A transient attribute ends when its
/// machine boots. The cluster's log records that only later, once the node has joined.
/// </summary>
internal sealed class CommittedAttributes(World world)
{
    private readonly OrderedDictionary<AttributeName, CommittedWrite> _writes = [];

    // By node and attribute: the value of the last write that a client has sent to that node.
    private readonly Dictionary<(NodeId, AttributeName), string?> _lastRequestedValues = [];

    public void RecordWrite(AttributeName name, string? value, Commit commit) =>
        _writes[name] = new CommittedWrite(value, commit, PowerGenerationOf(name));

    /// <summary>
    /// Whether the last write of the attribute was in a history that an operator's recovery has abandoned.
    /// </summary>
    public bool IsLastWriteAbandoned(AttributeName name) =>
        _writes.TryGetValue(name, out var lastWrite)
            && world.Truth.Prohibitions.AbandonedCommits.IsAbandoned(lastWrite.Commit);

    /// <summary>
    /// Returns the ban that a placement rule imposes on the node because of its attributes, or null. Invariant S15
    /// (no-forbidden-start) checks that no resource starts against such a ban.
    /// </summary>
    public Prohibition? FindBan(Rule rule, NodeId node)
    {
        // Only a rule with a fixed score of minus infinity, which applies to running at all, is a ban.
        if (rule is not { Score: Score.MinusInfinity, ScoreAttribute: null, Role: Role.Unknown or Role.Started })
            return null;
        var cluster = world.Configuration;
        var conditions = PlacementRuleEvaluator.FlattenConditions(rule);
        var namesInRule = _writes.Keys.Where(name => name.Owner == cluster.NameOf(node)
            && conditions.Any(each => (each as AttributeCondition)?.Attribute == name.Name)).ToList();
        var values =
            namesInRule.Select(name => new AttributeValue(name, GetCurrentValue(name)))
                .Where(each => each.Value is not null);
        // The result is null if the rule cannot be decided, which is no ban either.
        var isMatch = new PlacementRuleEvaluator(cluster, [.. values], nowUnixSeconds: null).Evaluate(rule, node);
        if (isMatch != true) return null;
        // The ban dates from the newest write that it depends on, or from the beginning if there is none.
        var lastCommit = namesInRule.Select(name => _writes[name].Commit).DefaultIfEmpty().MaxBy(commit => commit.Time);
        return new Prohibition("a rule on attributes bans it there", IsTicket: false, lastCommit.View, lastCommit.Time)
        {
            IsDiscardedByOperator = namesInRule.Exists(IsLastWriteAbandoned),
            // A boot has cleared one of the transient attributes, which the log may not show yet.
            FollowsFromBoot = namesInRule.Exists(name => GetCurrentValue(name) != _writes[name].Value),
        };
    }

    /// <summary>Sends the request, and checks an answer that confirms the write of an attribute.</summary>
    public void SendRequest(SimNode node, ClientRequest request, Action<ClientAnswer?> onAnswer)
    {
        var requestedAt = world.Simulation.Now;
        if (request is SetAttribute requestedWrite)
            _lastRequestedValues[(node.Id, requestedWrite.Name)] = requestedWrite.Value;
        new SimCall(node, answer =>
        {
            if (request is SetAttribute write && answer is AttributeSet { Outcome: StateOutcome.Done })
                CheckConfirmedWrite(node.Id, write, requestedAt);
            onAnswer(answer);
        }).Send(request);
    }

    /// <summary>
    /// Reports a wrong answer, which breaks invariant L3 (operators-answered), if a node has wrongly confirmed a write.
    /// A node may confirm a write without a commit if its local copy already has the value. That is wrong if the copy
    /// is outdated, because an earlier view has committed another value. Each early return is a correct or exempt case.
    /// </summary>
    private void CheckConfirmedWrite(NodeId node, SetAttribute write, long requestedAt)
    {
        // A delayed write is confirmed before its commit by design. Without any commit, no copy can be outdated.
        if (write.Delay > TimeSpan.Zero || !_writes.TryGetValue(write.Name, out var lastWrite)) return;
        var isCommittedSinceRequest = lastWrite.Commit.Time >= requestedAt;
        if (isCommittedSinceRequest || GetCurrentValue(write.Name) == write.Value) return;
        // The node may have replaced this write by a later one that it accepted while this one was waiting (scenario
        // a-write-that-a-later-one-replaces-is-confirmed-with-it).
        if (GetCurrentValue(write.Name) == _lastRequestedValues[(node, write.Name)]) return;
        if (world.Configuration.RemoteNodes.Contains(node)) return; // A remote node has no views.
        // If the commit was made in the node's current view or a later one, the node may not have received it yet.
        // The comparison is false if the node has no view.
        var mayNotKnowCommit = world.Truth.Beliefs.ViewOf(node)?.Id.CompareTo(lastWrite.Commit.View) <= 0;
        if (mayNotKnowCommit) return;

        // Two exemptions cover lost data: faults have destroyed the commit, or an operator's recovery has abandoned it.
        if (ReplicatedStateLostExemption.Excuses(world.Facts, OperatorsTestbed.Answered.Id)) return;
        if (SurvivorGivenUpExemption.Excuses(
            world.Facts, IsLastWriteAbandoned(write.Name), OperatorsTestbed.Answered.Id)) return;
        world.ReportWrongAnswer(
            $"{world.Configuration.NameOf(node)} confirms a write of {write.Name.Name} of {write.Name.Owner}, "
            + "which is not committed");
    }

    /// <summary>
    /// Returns the committed value; null for a transient attribute whose machine has booted since the write.
    /// </summary>
    private string? GetCurrentValue(AttributeName name) =>
        _writes[name].PowerGeneration == PowerGenerationOf(name) ? _writes[name].Value : null;

    /// <summary>
    /// For a transient attribute, returns how often its machine has been powered on or off. Otherwise returns zero, so
    /// that the attribute never expires.
    /// </summary>
    private int PowerGenerationOf(AttributeName name) =>
        name.Scope == AttributeName.Transient && world.Configuration.FindNode(name.Owner) is { } owner
            ? world.Nodes[owner.Index].PowerGeneration
            : 0;

    private readonly record struct CommittedWrite(string? Value, Commit Commit, int PowerGeneration);
}
