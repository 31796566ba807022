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
    private readonly OrderedDictionary<AttributeName, CommittedWrite> _writes = [];
    private readonly Dictionary<(NodeId, AttributeName), string?> _lastRequestedValues = [];

    public void RecordWrite(AttributeName name, string? value, Commit commit) =>
        _writes[name] = new CommittedWrite(value, commit, PowerGenerationOf(name));

    /// <summary>
    /// Whether the last write of the attribute was in a history that an operator's recovery has abandoned.
    /// </summary>
    public bool IsGivenUp(AttributeName name) =>
        _writes.TryGetValue(name, out var lastWrite)
            && world.Truth.Prohibitions.AbandonedCommits.Contains(lastWrite.Commit);

    /// <summary>
    /// For invariant S15: returns the ban that the rule imposes on the node through its attributes, or null.
    /// </summary>
    public Prohibition? FindBan(Rule rule, NodeId node)
    {
        if (rule is not { Score: Score.MinusInfinity, ScoreAttribute: null, Role: Role.Unknown or Role.Started })
            return null;
        var cluster = world.Configuration;
        var conditions = PlacementRuleEvaluator.FlattenConditions(rule);
        var namesInRule = _writes.Keys.Where(name => name.Owner == cluster.NameOf(node)
            && conditions.Any(each => (each as AttributeCondition)?.Attribute == name.Name)).ToList();
        var values =
            namesInRule.Select(name => new AttributeValue(name, ValueOf(name))).Where(each => each.Value is not null);
        if (new PlacementRuleEvaluator(cluster, [.. values], nowUnixSeconds: null).Evaluate(rule, node) != true)
            return null;
        var lastCommit = namesInRule.Select(name => _writes[name].Commit).DefaultIfEmpty().MaxBy(commit => commit.Time);
        return new Prohibition("a rule on attributes bans it there", IsTicket: false, lastCommit.View, lastCommit.Time)
        {
            IsDiscardedByOperator = namesInRule.Exists(IsGivenUp),
            FollowsFromBoot = namesInRule.Exists(name => ValueOf(name) != _writes[name].Value),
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
                OnConfirmed(node.Id, write, requestedAt);
            onAnswer(answer);
        }).Send(request);
    }

    /// <summary>
    /// Checks L3: a node must not confirm a write from a local copy that lacks what was committed before its view. A
    /// later write that the node accepted while this one waited may replace it
    /// (a-write-that-a-later-one-replaces-is-confirmed-with-it).
    /// </summary>
    private void OnConfirmed(NodeId node, SetAttribute write, long requestedAt)
    {
        if (write.Delay > TimeSpan.Zero || !_writes.TryGetValue(write.Name, out var lastWrite)) return;
        if (lastWrite.Commit.Time >= requestedAt || ValueOf(write.Name) == write.Value) return;
        if (ValueOf(write.Name) == _lastRequestedValues[(node, write.Name)]) return;
        if (world.Configuration.RemoteNodes.Contains(node)) return; // A remote node has no views.
        if (world.Truth.Beliefs.ViewOf(node)?.Id.CompareTo(lastWrite.Commit.View) <= 0) return;
        if (ReplicatedStateLostExemption.Excuses(world.Facts, OperatorsTestbed.Answered.Id)) return;
        if (SurvivorGivenUpExemption.Excuses(world.Facts, IsGivenUp(write.Name), OperatorsTestbed.Answered.Id)) return;
        world.ReportWrongAnswer(
            $"{world.Configuration.NameOf(node)} confirms a write of {write.Name.Name} of {write.Name.Owner}, "
            + "which is not committed");
    }

    /// <summary>
    /// Returns the committed value; null for a transient attribute whose machine has booted since the write.
    /// </summary>
    private string? ValueOf(AttributeName name) =>
        _writes[name].PowerGeneration == PowerGenerationOf(name) ? _writes[name].Value : null;

    private int PowerGenerationOf(AttributeName name) =>
        name.Scope == AttributeName.Transient && world.Configuration.FindNode(name.Owner) is { } owner
            ? world.Nodes[owner.Index].PowerGeneration
            : 0;

    private readonly record struct CommittedWrite(string? Value, Commit Commit, int PowerGeneration);
}
