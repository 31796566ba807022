using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The state that a dry run predicts: the actual state before the command, with the dry run's steps applied. The
/// simulator compares it with the actual state after the command, to check that the dry run was right.
/// </summary>
internal sealed class PredictedState
{
    private readonly World _world;

    // By resource: the nodes on which it will be active, will be promoted, and will keep running without a stop.
    private readonly NodeSet[] _active;
    private readonly NodeSet[] _promoted;
    private readonly NodeSet[] _untouched;
    private readonly bool _losesQuorum;

    // The indices of the databases whose primary the dry run has declared unknown.
    private readonly List<int> _electingDatabases = [];

    // The indices of the databases that have a cause to elect another copy: one starts, or the predicted one replays.
    private readonly HashSet<int> _openElections = [];

    // The indices of the resources that a constraint ties to those databases. They may stop for another winner.
    private readonly HashSet<int> _tiedToElection = [];

    /// <summary>
    /// Some steps are delayed until <c>shutdown-lock-limit</c> has passed. This is the state after those steps too, or
    /// null if there are none.
    /// </summary>
    private readonly PredictedState? _delayedState;

    // The nodes whose daemons will be running.
    private NodeSet _expectedRunningDaemons;

    // The first stop of a tied resource that was not predicted, in words; null if there was none.
    private string? _stopDuringElection;

    /// <summary>
    /// Builds the prediction from the parts of the dry run's answer. The first part has the objection, if any, and the
    /// consequences.
    /// </summary>
    public PredictedState(World world, IReadOnlyList<Previewed> answerParts, bool includesDelayedSteps = false)
    {
        _world = world;
        _active = [.. world.Configuration.Resources.Select(each => world.Truth.Resource(each.Index).PresentOn)];
        _promoted = [.. world.Configuration.Resources.Select(each => world.Truth.Promotion(each.Index).PresentOn)];
        _untouched = [.. _active];
        _expectedRunningDaemons = RunningDaemons;
        IsRefused = answerParts[0].Objection != "";
        if (IsRefused) return;
        _losesQuorum = answerParts[0].Consequences.Any(each => each.Kind == Consequence.Quorum);
        foreach (var step in answerParts.SelectMany(part => part.Steps))
        {
            if (world.Configuration.FindNode(step.Node) is not { } node) continue;

            // A delayed step has the prefix PreviewStep.Later on its action. This state skips such steps, and a second
            // state, built once, applies all the steps.
            var isDelayed = step.Action.StartsWith(PreviewStep.Later, StringComparison.Ordinal);
            if (!isDelayed) ApplyStep(step, node);
            else if (includesDelayedSteps)
                ApplyStep(step with { Action = step.Action[PreviewStep.Later.Length..] }, node);
            else _delayedState ??= new PredictedState(world, answerParts, includesDelayedSteps: true);
        }

        if (answerParts[0].Consequences.Any(each => each.Kind == Consequence.Election))
            RecordElections(answerParts.SelectMany(part => part.Steps));
    }

    public bool IsRefused { get; }

    /// <summary>The nodes whose daemons end.</summary>
    public NodeSet EndingNodes { get; private set; }

    /// <summary>The ending nodes that restart by themselves.</summary>
    public NodeSet RestartingNodes { get; private set; }

    private NodeSet RunningDaemons => _world.Configuration.AllNodes.Where(node => _world.Nodes[node.Index].IsRunning);

    /// <summary>Whether the resource is predicted to keep running on the node, without any stop.</summary>
    public bool IsUntouched(int resource, NodeId node) => (_delayedState ?? this)._untouched[resource].Contains(node);

    /// <summary>
    /// Puts off the verdict on a stop that was not predicted, if the resource depends on an open election. The stop is
    /// excused only if another copy than the predicted one wins.
    /// </summary>
    public bool TryDeferStop(int resource, string description)
    {
        if (!_tiedToElection.Contains(resource)) return false;
        _stopDuringElection ??= description;
        return true;
    }

    /// <summary>Notes that a copy has reported that it replays WAL, for which an election may pass over it.</summary>
    public void OnReplayReported(int database, NodeId node)
    {
        if (_promoted[database].Contains(node)) _openElections.Add(database);
        _delayedState?.OnReplayReported(database, node);
    }

    /// <summary>
    /// Describes how the actual state differs from the prediction. Returns null if it matches the state either before
    /// or after the delayed steps.
    /// </summary>
    public string? DescribeDifference()
    {
        if (_stopDuringElection is not null && !IsExcusedByOtherWinner()) return _stopDuringElection;
        var matchesDelayedState = _delayedState is { } delayed && delayed.DescribeDifference() is null;
        return matchesDelayedState ? null : DescribeDifferenceFromThisState();
    }

    private string? DescribeDifferenceFromThisState()
    {
        var cluster = _world.Configuration;
        if (RunningDaemons != _expectedRunningDaemons)
            return $"Ocf runs on {FormatNodes(RunningDaemons)}, not on {FormatNodes(_expectedRunningDaemons)}";
        var expectsQuorum = !_losesQuorum;
        foreach (var node in _expectedRunningDaemons & cluster.MemberNodes)
            if (_world.Truth.Beliefs.IsQuorate(node) != expectsQuorum)
                return $"{cluster.NameOf(node)} has {(_losesQuorum ? "kept" : "lost")} its quorum";

        // The places of the other resources were predicted for the likely winner, and mean nothing if another has won.
        var hasOtherWinner = IsExcusedByOtherWinner();
        foreach (var (id, index) in cluster.Resources.Select(each => (each.Id, each.Index)))
        {
            if (hasOtherWinner && !_electingDatabases.Contains(index)) continue;
            var active = _world.Truth.Resource(index).PresentOn;
            if (active != _active[index])
                return $"{id} runs on {FormatNodes(active)}, not on {FormatNodes(_active[index])}";
            var promoted = _world.Truth.Promotion(index).PresentOn;
            if (promoted != _promoted[index] && !(hasOtherWinner && HasOtherPrimary(index)))
                return $"{id} is promoted on {FormatNodes(promoted)}, not on {FormatNodes(_promoted[index])}";
        }

        return null;
    }

    private bool IsExcusedByOtherWinner() =>
        _electingDatabases.Exists(each => _openElections.Contains(each) && HasOtherPrimary(each))
        && OpenElectionExemption.Excuses(_world.Exemptions);

    private bool HasOtherPrimary(int database) =>
        _world.Truth.Promotion(database).PresentOn is { Count: 1 } primary && primary != _promoted[database];

    /// <summary>Notes the databases that the steps promote, and the resources that are tied to them.</summary>
    private void RecordElections(IEnumerable<PreviewStep> steps)
    {
        var cluster = _world.Configuration;
        var starts = steps.Where(step => step.Action == AgentAction.Start.Word());
        _openElections.UnionWith(starts.Select(step => _world.IndexOf(step.Resource)));
        var promoted = steps.Where(step => step.Action == AgentAction.Promote.Word())
            .Select(step => cluster.Resources[_world.IndexOf(step.Resource)]);
        foreach (var database in promoted.Where(each => each.IsDatabase))
        {
            _electingDatabases.Add(database.Index);
            var tiedGroups = RelatedGroups.Find(cluster.Groups[cluster.FindGroupWith(database.Id)], cluster);
            foreach (var tied in tiedGroups.SelectMany(group => group.Members).Where(each => each != database))
                _tiedToElection.Add(tied.Index);
        }
    }

    private void ApplyStep(PreviewStep step, NodeId node)
    {
        // A step without a resource ends the node's daemon.
        if (step.Resource == "")
        {
            EndingNodes += node;
            if (step.Action == PreviewStep.RestartNode) RestartingNodes += node;
            else _expectedRunningDaemons -= node;
            if (step.Action is PreviewStep.Fence or PreviewStep.ResetNode)
                for (var i = 0; i < _active.Length; i++)
                    MarkStopped(i, node);
            return;
        }

        var index = _world.IndexOf(step.Resource);
        if (IsAction(AgentAction.Start) || IsAction(AgentAction.MigrateFrom)) _active[index] += node;
        else if (IsAction(AgentAction.Stop) || IsAction(AgentAction.MigrateTo)) MarkStopped(index, node);
        else if (IsAction(AgentAction.Promote)) _promoted[index] += node;
        else if (IsAction(AgentAction.Demote)) _promoted[index] -= node;

        bool IsAction(AgentAction action) => step.Action == action.Word();
    }

    private void MarkStopped(int resource, NodeId node)
    {
        _active[resource] -= node;
        _promoted[resource] -= node;
        _untouched[resource] -= node;
    }

    private string FormatNodes(NodeSet nodes) =>
        nodes.IsEmpty ? "no node" : string.Join(", ", nodes.Select(_world.Configuration.NameOf));
}
