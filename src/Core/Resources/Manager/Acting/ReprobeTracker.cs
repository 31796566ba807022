using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps the coordinator from acting on resources that were unmanaged and are now managed again, until all members have
/// begun to probe them (paper 4.4.5). An operator may have started such a resource by hand, and the members' last
/// reports do not show that. The coordinator is the first to learn that a resource is managed again, and so must ask
/// the members to probe.
/// </summary>
/// <remarks>
/// 1. <see cref="RecordUnmanaged"/> collects the groups that are unmanaged and the nodes that are under maintenance.
/// 2. When a new operator state (the effect of all commands so far) manages one of those groups again, or ends one of
/// those maintenances, <see cref="ApplyOperatorState"/> begins a round: it asks all members to probe.
/// 3. Until all have answered, <see cref="ExcludeAwaitingProbes"/> shows the groups to the planner as unmanaged.
/// 4. After the last answer, the collection starts again from what the current state still leaves unmanaged.
/// </remarks>
internal sealed class ReprobeTracker(ManagerView view)
{
    // The groups that some member may have left unmanaged since it last probed them.
    private readonly SortedSet<string> _unmanagedGroups = new(StringComparer.Ordinal);

    // The operator state that ApplyOperatorState has last handled. Null if another state or configuration has been
    // seen since, which makes the next call begin a new round.
    private OperatorState? _stateOfCurrentRound;

    // The members that have yet to answer the current round, and the number of that round.
    private NodeSet _awaitedMembers;
    private long _round;

    /// <summary>The nodes that may have been under maintenance since the members last probed.</summary>
    public NodeSet RecordedMaintenanceNodes { get; private set; }

    public bool IsInProgress => !_awaitedMembers.IsEmpty;

    /// <summary>
    /// Whether an operator may have started the group by hand, so that a report of it as stopped may be wrong.
    /// </summary>
    public bool MayBeStartedByHand(ResourceGroup group) =>
        !RecordedMaintenanceNodes.IsEmpty || _unmanagedGroups.Contains(group.Id);

    /// <summary>Clears the state. In a new view, the members' reports show what each leaves unmanaged.</summary>
    public void Clear()
    {
        _unmanagedGroups.Clear();
        RecordedMaintenanceNodes = NodeSet.Empty;
        _awaitedMembers = NodeSet.Empty;
        _stateOfCurrentRound = null;
    }

    public void OnReconfigured() => _stateOfCurrentRound = null;

    /// <summary>Adds what a state leaves unmanaged or under maintenance to the sets that will need a probe.</summary>
    public void RecordUnmanaged(OperatorState state)
    {
        // Older protocol levels have no probe rounds, and the state of the current round is recorded already.
        if (view.Current is not { Level: >= FeatureLevel.Reprobes } || state == _stateOfCurrentRound) return;
        _unmanagedGroups.UnionWith(
            view.Configuration.Groups.Where(each => !state.IsManaged(each)).Select(each => each.Id));
        RecordedMaintenanceNodes |= state.Maintenance;
        _stateOfCurrentRound = null;
    }

    /// <summary>Asks the members to probe if the operator state ends a maintenance, or manages a group again.</summary>
    public void ApplyOperatorState(OperatorState state, Effects effects)
    {
        if (ReferenceEquals(state, _stateOfCurrentRound)) return;
        RecordUnmanaged(state);
        // A maintenance has ended if some recorded node is missing from the nodes that are under maintenance now.
        var hasMaintenanceEnded = !state.Maintenance.Contains(RecordedMaintenanceNodes);
        var needsProbes = hasMaintenanceEnded
            || view.Configuration.Groups.Any(each => _unmanagedGroups.Contains(each.Id) && state.IsManaged(each));
        _stateOfCurrentRound = state;
        _awaitedMembers = needsProbes ? view.Members : NodeSet.Empty;
        _round++;
        SendRequests(effects);
    }

    /// <summary>Sends the probe request to the members that have not answered yet.</summary>
    public void SendRequests(Effects effects)
    {
        if (!IsInProgress || _stateOfCurrentRound is not { } state) return;
        effects.Send(
            _awaitedMembers,
            new ProbesWanted(
                view.Id, _round, state.Maintenance, ListGroups(isManaged: false), ListGroups(isManaged: true)));

        string[] ListGroups(bool isManaged) =>
            [.. state.Overrides.Where(each => each.IsManaged == isManaged).Select(each => each.Group)];
    }

    /// <summary>Handles a member's acknowledgement. Returns true if it was the last one.</summary>
    public bool OnProbesBegun(NodeId from, ProbesBegun begun)
    {
        // Ignore an answer unless it is for this coordinator's current view and round.
        if (!view.IsReportToThisHead(from, begun.View) || begun.Round != _round || !IsInProgress) return false;
        _awaitedMembers -= from;
        if (IsInProgress) return false;
        // If the state has changed during the round, keep the collected sets for the next round.
        if (_stateOfCurrentRound is not { } state) return true;
        Clear();
        RecordUnmanaged(state);
        return true;
    }

    /// <summary>
    /// Returns for each group whether it is managed and not waiting for probes. When the maintenance of a node ends,
    /// all groups wait. For example, an operator has moved a resource by hand from n1, which was under maintenance, to
    /// n2. If n1 reports it stopped before n2 has probed, the coordinator would start it a second time
    /// (scenario a-service-that-was-moved-by-hand-waits-for-a-late-member).
    /// </summary>
    public IReadOnlyList<bool> ExcludeAwaitingProbes(IReadOnlyList<bool> isManaged)
    {
        if (!IsInProgress) return isManaged;
        // True if every recorded node is still under maintenance. If the state is unknown, that is certain only when
        // no node was recorded.
        var hasNoMaintenanceEnded =
            _stateOfCurrentRound?.Maintenance.Contains(RecordedMaintenanceNodes) ?? RecordedMaintenanceNodes.IsEmpty;
        return [.. view.Configuration.Groups
            .Select(group => hasNoMaintenanceEnded && isManaged[group.Index] && !_unmanagedGroups.Contains(group.Id))];
    }
}
