using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Predicts the effect of removing a node (paper 4.7). It answers each <see cref="RemovalConsidered"/> once all members
/// have reported.
/// </summary>
internal sealed class RemovalForecast(ClusterOverview snapshot, OperatorDecisions decisions)
{
    private readonly List<RemovalConsidered> _open = [];

    public void OnConsidered(RemovalConsidered question, Effects effects)
    {
        if (!_open.Contains(question)) _open.Add(question);
        snapshot.OnWanted(effects);
    }

    public void Advance(Effects effects)
    {
        if (_open.Count == 0 || snapshot.Now is not { } now) return;
        // While the replicated state is disputed, starts are held back, and no other node would seem to run anything
        // (see the scenario a-removal-right-after-a-boot-is-not-refused).
        if (now.Currency == StateCurrency.Disputed) return;
        var groups = now.Configuration.Groups;
        foreach (var question in _open.Where(each => now.Members.Contains(each.Node)))
        {
            var isStillDraining = question.IsDraining && groups.Any(each => IsMoving(each, question.Node, now));
            effects.Raise(isStillDraining
                ? new RemovalForeseen(question, LeaveObstacle.StillDraining, Lost: [])
                : Foresee(question, now));
        }

        _open.Clear();
    }

    /// <summary>
    /// Whether the group waits for an action, and has either not yet stopped on the node or not yet started in full
    /// elsewhere.
    /// </summary>
    private bool IsMoving(ResourceGroup group, NodeId node, in Situation now) =>
        snapshot.ObstacleOf(group).Kind == ObstacleKind.WaitsForAction
        && (now.Table[node, group.Members[0].Index].State != ResourceState.Stopped
            || now.HomesOf(group).IsEmpty || now.Table.RunningOn(group.Members[^1].Index).IsEmpty);

    /// <summary>
    /// Compares dry runs with and without the node, to find what blocks the removal and which resources would stop
    /// running.
    /// </summary>
    private RemovalForeseen Foresee(RemovalConsidered question, in Situation now)
    {
        var leave = DryRun.OfCommand(now, decisions.State, OperatorAction.Leave, question.Node, subjects: [""]);
        var obstacle = LeaveObstacle.None;
        if (leave.Detached.Contains(question.Node)) obstacle = LeaveObstacle.Unmanaged;
        else if (!leave.KeepsQuorum) obstacle = LeaveObstacle.Quorum;
        else if (leave.After.Members.Contains(question.Node)) obstacle = LeaveObstacle.FailedStop;

        var stay = DryRun.Of(Foresight.Under(decisions.State, now));
        var lost = now.Configuration.Resources.Where(each =>
            leave.After.Table.RunningOn(each.Index).IsEmpty && !stay.After.Table.RunningOn(each.Index).IsEmpty);
        return new RemovalForeseen(question, obstacle, [.. lost.Select(each => each.Id)]);
    }
}
