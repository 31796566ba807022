using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// On the coordinator, keeps or withdraws each accepted move once the cluster has settled. A move that has failed would
/// otherwise happen at some later cleanup or reboot, when no operator expects the interruption.
/// </summary>
/// <remarks>
/// A move is "open" from its acceptance until it is kept or withdrawn. Meanwhile it is marked in the operator state,
/// so its outcome depends neither on the client nor on one coordinator. The operator state has one
/// <c>GroupOverride</c> for each group, whose <c>Moving</c> is the node of the open move.
/// <para>
/// A switchover is a move of a database's primary role to another node, the "candidate". A "permit" is the entry in a
/// database's record that lets a node be promoted by force, although writes may be lost.
/// </para>
/// </remarks>
internal sealed class OpenMoveTracker(ManagerView view, OperatorDecisions decisions, Coordinator coordinator)
{
    /// <summary>The limit on pending queries. Further ones are dropped, and their senders repeat them.</summary>
    private const int MaxPendingQueries = 1000;

    // The members' queries for the outcome of a move that have not been answered yet.
    private readonly List<(NodeId From, MoveOutcomeWanted Move)> _pendingQueries = [];

    // The switchovers whose candidate this node has seen in the state Promoting.
    private readonly List<GroupOverride> _promotingSwitchovers = [];

    // By database: the view and the revision of its record at this node's last attempt to write that record.
    private readonly SortedDictionary<string, (ViewId View, ulong Revision)> _lastWrittenRevisions =
        new(StringComparer.Ordinal);

    /// <summary>
    /// Checks a new move. Returns null if it is to be tried, "" if it is already in effect, and otherwise why it is
    /// refused. For a forced promotion that is to be tried, it also writes the permit.
    /// </summary>
    public string? CheckNewMove(OperatorRequest move, Effects effects)
    {
        var situation = coordinator.BuildSituation(coordinator.Reports);
        if (!OperatorActionKind.Of(move.Action).IsSwitchover)
            return MoveValidator.WhyRefused(situation, decisions.State, move);
        var validator = new SwitchoverValidator(situation, decisions.State, move.Action, move.Subject);
        if (validator.WhyRefused(move.Node) is { } reason) return reason;
        if (validator.IsAlreadyPrimary(move.Node)) return "";
        if (validator.GetDataLoss(move.Node).Any() && validator.Copies is { } copies)
            WritePermit(copies.Id, copies.State, move.Node, effects);
        return null;
    }

    public void OnOutcomeQuery(NodeId from, MoveOutcomeWanted query)
    {
        // Drop the queries of earlier views, and an earlier copy of this query.
        _pendingQueries.RemoveAll(pending => pending.Move.View != view.Id || pending == (from, query));
        var isFromMemberOfCurrentView = view.IsReportToThisHead(from, query.View);
        if (isFromMemberOfCurrentView && _pendingQueries.Count < MaxPendingQueries)
            _pendingQueries.Add((from, query));
    }

    /// <summary>
    /// Decides the open moves and answers queries. Called after each step. An outcome is reported only when no crash
    /// can change it.
    /// </summary>
    public void Advance(Effects effects)
    {
        var canDecide = view.IsCoordinator && coordinator.Reports.AreComplete;
        if (canDecide && decisions.HasOpenMoves) WithdrawDeclinedSwitchover(effects);
        else _promotingSwitchovers.Clear();
        if (canDecide) RevokeUnusedPermits(effects);
        var hasWork = decisions.HasOpenMoves || _pendingQueries.Count > 0;
        if (!hasWork || !coordinator.IsStable) return;
        // Wait if some node's protocol level is too old for open moves, or while a decision is being written to disk.
        if (view.Current?.Level < FeatureLevel.CheckedMoves || decisions.IsBeingLogged) return;
        var situation = coordinator.BuildSituation(coordinator.Reports);
        // Queries are answered only when no move is open, and the operator state is committed.
        if (decisions.HasOpenMoves) EndOpenMoves(situation, effects);
        else if (decisions.TryEnsureCommitted(effects)) AnswerQueries(situation, effects);
    }

    /// <summary>Keeps each open move whose group runs as intended, and withdraws the others.</summary>
    private void EndOpenMoves(Situation situation, Effects effects)
    {
        if (!decisions.TryEnsureCommitted(effects) || decisions.State.Overrides.Any(IsAwaitingPermit)) return;
        foreach (var groupOverride in decisions.State.Overrides)
        {
            if (groupOverride.Moving is not { } node) continue;
            var hasSucceeded =
                MoveValidator.WhyNotMoved(situation, groupOverride.Group, node, groupOverride.IsMovingAway) is null;
            decisions.EndMove(groupOverride, hasSucceeded, effects);
        }

        RevokeUnusedPermits(effects);
        coordinator.OnOperatorStateChanged(effects);
    }

    private void AnswerQueries(Situation situation, Effects effects)
    {
        foreach (var (from, move) in _pendingQueries.Where(each => each.Move.View == view.Id))
            effects.Send(from, new MoveOutcome(view.Id, move.Id, DescribeFailure(move, situation)));
        _pendingQueries.Clear();
    }

    /// <summary>
    /// Withdraws a switchover whose candidate has declined its promotion. Otherwise the planner would try to promote
    /// the candidate again and again. The cluster would never settle, and the database would have no primary.
    /// </summary>
    private void WithdrawDeclinedSwitchover(Effects effects)
    {
        // Forget the switchovers that have ended or were changed. WordOn returns the group's current override.
        _promotingSwitchovers.RemoveAll(each => decisions.State.WordOn(each.Group) != each);
        foreach (var groupOverride in decisions.State.Overrides)
        {
            if (groupOverride is not { IsSwitchover: true, Moving: { } node } || !view.Members.Contains(node)) continue;
            if (FindDatabase(groupOverride.Group) is not { } database) continue;
            var state = coordinator.Reports.Table[node, database.Index].State;
            if (state == ResourceState.Promoting && !_promotingSwitchovers.Contains(groupOverride))
                _promotingSwitchovers.Add(groupOverride);
            // The candidate has declined if its state has gone from Promoting back to Started.
            if (state != ResourceState.Started) continue;
            var wasPromoting = _promotingSwitchovers.Remove(groupOverride);
            if (!wasPromoting || !decisions.TryEnsureCommitted(effects)) continue;
            decisions.EndMove(groupOverride, hasSucceeded: false, effects);
            coordinator.OnOperatorStateChanged(effects);
            return;
        }
    }

    private Resource? FindDatabase(string group) => view.Configuration.Groups
        .ElementAtOrDefault(view.Configuration.FindGroup(group))?.Members
        .FirstOrDefault(each => each.IsDatabase);

    /// <summary>
    /// Revokes each permit for a forced promotion whose switchover is no longer open, whichever command or crash ended
    /// it. An unused permit would discard writes at some later time, when no operator expects it.
    /// </summary>
    private void RevokeUnusedPermits(Effects effects)
    {
        // The list is indexed by resource, and is null if there is no database. Record.Forced is the permit.
        var databases = coordinator.PromotionScores.Databases;
        if (databases is null) return;
        for (var i = 0; i < databases.Count; i++)
        {
            if (databases[i] is not { Record.Forced: { } node } state) continue;
            var id = view.Configuration.Resources[i].Id;
            var groupId = view.Configuration.Groups[view.Configuration.FindGroupWith(id)].Id;
            var groupOverride = decisions.State.WordOn(groupId);
            var isSwitchoverOpen = groupOverride.IsSwitchover && groupOverride.Moving == node;
            if (isSwitchoverOpen || IsRecordWritePending(id, state)) continue;
            WritePermit(id, state, node: null, effects);
        }
    }

    /// <summary>
    /// Writes the permit for a forced promotion of the node into the database's record. A null node revokes the permit.
    /// </summary>
    private void WritePermit(string resource, DatabaseState state, NodeId? node, Effects effects)
    {
        _lastWrittenRevisions[resource] = (view.Id, state.Revision);
        effects.Raise(
            new ComponentCommand(ForcedPromotion.CreatePermitCommand(resource, state, node)) { OnlyIn = view.Id });
    }

    /// <summary>
    /// Whether this node's write of the database's record is still pending, which is so while the record has the same
    /// revision as when it was written. The write is a compare-and-set, so the revision changes either way: by this
    /// write if it succeeds, or by the other write that makes it fail.
    /// </summary>
    private bool IsRecordWritePending(string resource, DatabaseState state) =>
        _lastWrittenRevisions.TryGetValue(resource, out var last) && last == (view.Id, state.Revision);

    /// <summary>
    /// Whether the switchover's permit has yet to arrive. If the open move and its permit are committed together, this
    /// node learns of the move first. Without the permit no copy can be promoted, so the cluster would seem to have
    /// settled without a primary, and the switchover would be withdrawn before it is tried.
    /// </summary>
    private bool IsAwaitingPermit(GroupOverride groupOverride) =>
        groupOverride.IsSwitchover && FindDatabase(groupOverride.Group) is { } database
        && coordinator.PromotionScores.Databases?[database.Index] is { } state
        && IsRecordWritePending(database.Id, state);

    /// <summary>
    /// Returns why a move has failed, or "" if it has not. It is called when no move is open, so a failed move has been
    /// withdrawn. A move that is still in force has therefore succeeded, whatever has happened to the group since.
    /// </summary>
    private string DescribeFailure(MoveOutcomeWanted move, Situation situation)
    {
        var groupOverride = decisions.State.WordOn(move.Group);
        var isInForce = move.IsAway ? groupOverride.Banned.Contains(move.Node) : groupOverride.Preferred == move.Node;
        if (isInForce) return "";
        return MoveValidator.WhyNotMoved(situation, move.Group, move.Node, move.IsAway) is { } reason
            ? $"the move has failed, and is withdrawn: {reason}"
            : "";
    }
}
