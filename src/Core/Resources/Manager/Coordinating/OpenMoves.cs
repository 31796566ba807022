using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// On the coordinator, keeps or withdraws each accepted move once the cluster has settled. A move that has failed would
/// otherwise happen at some later cleanup or reboot, when no operator expects the interruption.
/// </summary>
/// <remarks>
/// A move is "open" from its acceptance until it is kept or withdrawn. It is marked in the operator state, so its
/// outcome depends neither on the client nor on one coordinator. A "permit" is the entry in a database's record that
/// lets a node be promoted by force, although writes may be lost.
/// </remarks>
internal sealed class OpenMoves(ManagerView view, OperatorDecisions decisions, Coordinator coordinator)
{
    /// <summary>The limit on pending queries. Further ones are dropped, and their senders repeat them.</summary>
    private const int MaxAsked = 1000;

    // The members' queries for the outcome of a move that have not been answered yet.
    private readonly List<(NodeId From, MoveOutcomeWanted Move)> _asked = [];

    // The switchovers whose candidate this node has seen in the state Promoting.
    private readonly List<GroupOverride> _attempted = [];

    // By database: the revision of its record that this node has last tried to replace.
    private readonly SortedDictionary<string, (ViewId View, ulong Revision)> _replaced = new(StringComparer.Ordinal);

    /// <summary>
    /// Checks a new move. Returns null if it is to be tried, "" if it is already in effect, and otherwise why it is
    /// refused. For a forced promotion that is to be tried, it also writes the permit.
    /// </summary>
    public string? Admit(OperatorRequest move, Effects effects)
    {
        var now = coordinator.Observe(coordinator.Reports);
        if (!OperatorActionKind.Of(move.Action).IsSwitchover) return MoveCheck.WhyRefused(now, decisions.State, move);
        var check = new SwitchoverCheck(now, decisions.State, move.Action, move.Subject);
        if (check.WhyRefused(move.Node) is { } why) return why;
        if (check.IsAlreadyPrimary(move.Node)) return "";
        if (check.LossOf(move.Node).Any() && check.Copies is { } copies)
            Permit(copies.Id, copies.State, move.Node, effects);
        return null;
    }

    public void OnWanted(NodeId from, MoveOutcomeWanted wanted)
    {
        _asked.RemoveAll(each => each.Move.View != view.Id || each == (from, wanted));
        if (view.IsReportFor(from, wanted.View) && _asked.Count < MaxAsked) _asked.Add((from, wanted));
    }

    /// <summary>
    /// Decides the open moves and answers queries. Called after each step. An outcome is reported only when no crash
    /// can change it.
    /// </summary>
    public void Advance(Effects effects)
    {
        var decides = view.IsCoordinator && coordinator.Reports.AreComplete;
        if (decides && decisions.HasOpenMoves) WithdrawDeclined(effects);
        else _attempted.Clear();
        if (decides) RevokePermits(effects);
        var hasWork = decisions.HasOpenMoves || _asked.Count > 0;
        if (!hasWork || !coordinator.IsStable) return;
        if (view.Current?.Level < FeatureLevel.CheckedMoves || decisions.IsBeingLogged) return;
        var now = coordinator.Observe(coordinator.Reports);
        if (decisions.HasOpenMoves)
        {
            if (!decisions.TryConfirm(effects) || decisions.State.Overrides.Any(AwaitsPermit)) return;
            foreach (var word in decisions.State.Overrides)
            {
                if (word.Moving is not { } node) continue;
                var hasSucceeded = MoveCheck.WhyNotMoved(now, word.Group, node, word.IsMovingAway) is null;
                decisions.EndMove(word, hasSucceeded, effects);
            }

            RevokePermits(effects);
            coordinator.OnDecided(effects);
        }
        else if (decisions.TryConfirm(effects))
        {
            foreach (var (from, move) in _asked.Where(each => each.Move.View == view.Id))
                effects.Send(from, new MoveOutcome(view.Id, move.Id, FailureOf(move, now)));
            _asked.Clear();
        }
    }

    /// <summary>
    /// Withdraws a switchover whose candidate has declined its promotion. The candidate would otherwise be preferred
    /// again and again, and the cluster would never settle, and have no primary meanwhile.
    /// </summary>
    private void WithdrawDeclined(Effects effects)
    {
        _attempted.RemoveAll(each => decisions.State.WordOn(each.Group) != each);
        foreach (var word in decisions.State.Overrides)
        {
            if (word is not { IsSwitchover: true, Moving: { } node } || !view.Members.Contains(node)) continue;
            if (DatabaseOf(word.Group) is not { } database) continue;
            var state = coordinator.Reports.Table[node, database.Index].State;
            if (state == ResourceState.Promoting && !_attempted.Contains(word)) _attempted.Add(word);
            // A candidate that was promoting and is merely started again has declined.
            if (state != ResourceState.Started) continue;
            var wasPromoting = _attempted.Remove(word);
            if (!wasPromoting || !decisions.TryConfirm(effects)) continue;
            decisions.EndMove(word, hasSucceeded: false, effects);
            coordinator.OnDecided(effects);
            return;
        }
    }

    private Resource? DatabaseOf(string group) => view.Configuration.Groups
        .ElementAtOrDefault(view.Configuration.FindGroup(group))?.Members
        .FirstOrDefault(each => each.IsDatabase);

    /// <summary>
    /// Revokes each permit for a forced promotion whose switchover is no longer open, whichever command or crash ended
    /// it. An unused permit would discard writes at some later time, when no operator expects it.
    /// </summary>
    private void RevokePermits(Effects effects)
    {
        var all = coordinator.Scores.Databases;
        for (var i = 0; i < all?.Count; i++)
        {
            if (all[i] is not { Record.Forced: { } node } state) continue;
            var id = view.Configuration.Resources[i].Id;
            var groupId = view.Configuration.Groups[view.Configuration.FindGroupWith(id)].Id;
            var word = decisions.State.WordOn(groupId);
            var isSwitchoverOpen = word.IsSwitchover && word.Moving == node;
            if (isSwitchoverOpen || IsBeingReplaced(id, state)) continue;
            Permit(id, state, node: null, effects);
        }
    }

    /// <summary>
    /// Writes the permit for a forced promotion of the node into the database's record. A null node revokes the permit.
    /// </summary>
    private void Permit(string resource, DatabaseState state, NodeId? node, Effects effects)
    {
        _replaced[resource] = (view.Id, state.Revision);
        effects.Raise(new ComponentCommand(ForcedPromotion.Permit(resource, state, node)) { OnlyIn = view.Id });
    }

    /// <summary>
    /// Whether a write of the database's record is pending. The revision changes even if that write fails, since only
    /// another write can make it fail.
    /// </summary>
    private bool IsBeingReplaced(string resource, DatabaseState state) =>
        _replaced.TryGetValue(resource, out var last) && last == (view.Id, state.Revision);

    /// <summary>
    /// Whether the switchover's permit has yet to arrive. If both are committed together, the manager learns of the
    /// open move first. The cluster then seems to have settled without a primary, and the command would be withdrawn
    /// before it is tried.
    /// </summary>
    private bool AwaitsPermit(GroupOverride word) => word.IsSwitchover && DatabaseOf(word.Group) is { } database
        && coordinator.Scores.Databases?[database.Index] is { } state && IsBeingReplaced(database.Id, state);

    /// <summary>
    /// Returns why a move has failed, or "" if it has not. A move that is still in force has succeeded, whatever has
    /// happened to the group since.
    /// </summary>
    private string FailureOf(MoveOutcomeWanted move, Situation now)
    {
        var word = decisions.State.WordOn(move.Group);
        var isInForce = move.IsAway ? word.Banned.Contains(move.Node) : word.Preferred == move.Node;
        if (isInForce) return "";
        return MoveCheck.WhyNotMoved(now, move.Group, move.Node, move.IsAway) is { } why
            ? $"the move has failed, and is withdrawn: {why}"
            : "";
    }
}
