using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Predicts the effect of removing a node (paper 4.7): what blocks the removal, and which resources would stop running.
/// It answers each query (<see cref="RemovalConsidered"/>) with a <see cref="RemovalForeseen"/>, once all members have
/// reported what they run.
/// </summary>
internal sealed class RemovalForecast(ClusterOverview overview, OperatorDecisions decisions)
{
    private readonly List<RemovalConsidered> _pendingQueries = [];

    public void OnRemovalQuery(RemovalConsidered query, Effects effects)
    {
        if (!_pendingQueries.Contains(query)) _pendingQueries.Add(query);
        overview.RequestReports(effects);
    }

    /// <summary>Answers the pending queries about members, if the overview has a current situation.</summary>
    public void Advance(Effects effects)
    {
        if (_pendingQueries.Count == 0 || overview.CurrentSituation is not { } situation) return;
        // Wait while the replicated state is disputed: this node's copy is behind, or nodes with another history have
        // quorum too. The planner then starts nothing, so the dry run would wrongly show that no other node can take
        // over (scenario a-removal-right-after-a-boot-is-not-refused).
        if (situation.StateFreshness == StateFreshness.Disputed) return;
        var groups = situation.Configuration.Groups;
        foreach (var query in _pendingQueries.Where(each => situation.Members.Contains(each.Node)))
        {
            // While the node is being drained of its resources, make no prediction until they have moved.
            var isStillDraining = query.IsDraining && groups.Any(each => IsMoving(each, query.Node, situation));
            effects.Raise(isStillDraining
                ? new RemovalForeseen(query, LeaveObstacle.StillDraining, Lost: [])
                : PredictRemoval(query, situation));
        }

        _pendingQueries.Clear();
    }

    /// <summary>
    /// Whether the group waits for an action, and has either not yet stopped on the node or not yet started in full
    /// elsewhere.
    /// </summary>
    private bool IsMoving(ResourceGroup group, NodeId node, in Situation situation)
    {
        if (overview.GetObstacle(group).Kind != ObstacleKind.WaitsForAction) return false;
        // A group's first member is the last to stop, and its last member is the last to start.
        var isStoppedOnNode = situation.Table[node, group.Members[0].Index].State == ResourceState.Stopped;
        if (!isStoppedOnNode) return true;
        // HomesOf returns the nodes on which the group runs or, for a clone with roles, is promoted.
        return situation.HomesOf(group).IsEmpty || situation.Table.RunningOn(group.Members[^1].Index).IsEmpty;
    }

    /// <summary>
    /// Compares dry runs with and without the node, to find what blocks the removal and which resources would stop
    /// running.
    /// </summary>
    private RemovalForeseen PredictRemoval(RemovalConsidered query, in Situation situation)
    {
        // Subjects name the resources of a command. Leave is about a node, so its only subject is empty.
        var withoutNode =
            DryRun.SimulateCommand(situation, decisions.State, OperatorAction.Leave, query.Node, subjects: [""]);
        // The node cannot be removed if it would only detach, if its leave would end the quorum, or if it would remain
        // a member, which means that one of its resources cannot be stopped.
        var obstacle = LeaveObstacle.None;
        if (withoutNode.Detached.Contains(query.Node)) obstacle = LeaveObstacle.Unmanaged;
        else if (!withoutNode.KeepsQuorum) obstacle = LeaveObstacle.Quorum;
        else if (withoutNode.After.Members.Contains(query.Node)) obstacle = LeaveObstacle.FailedStop;

        var withNode = DryRun.SimulateSituation(PlanSimulator.ApplyDecisions(decisions.State, situation));
        var lostResources = situation.Configuration.Resources.Where(resource =>
            withoutNode.After.Table.RunningOn(resource.Index).IsEmpty
                && !withNode.After.Table.RunningOn(resource.Index).IsEmpty);
        return new RemovalForeseen(query, obstacle, [.. lostResources.Select(resource => resource.Id)]);
    }
}
