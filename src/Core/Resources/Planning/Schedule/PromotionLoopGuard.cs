using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Prevents moves that would undo themselves (paper 4.4.5). An instance has no promotion score while it restarts. If a
/// move depends on that score and also causes the restart, the next schedule reverts the move, and the instance
/// restarts for ever (scenario a-move-does-not-restart-the-instance-whose-score-it-needs).
/// </summary>
internal static class PromotionLoopGuard
{
    /// <summary>
    /// Returns bans that keep healthy resources in place if only the scores that are about to vanish would move them.
    /// <paramref name="compute"/> computes the schedule for another input.
    /// </summary>
    public static List<DynamicScore> FindBans(ClusterSchedule schedule, Func<PlanningInput, ClusterSchedule> compute)
    {
        var input = schedule.Input;
        // Find the running instances with a promotion score that the schedule stops. If such an instance ends up
        // promoted on the same node, it is being restarted. Keep one restarted resource per set of related resources.
        var stopsOfScoredInstances =
            Array.FindAll(schedule.Steps, step => step is { Resource: >= 0, Action: AgentAction.Stop }
            && input[step.Resource, step.Node] is
                { PromotionScore: not null, State: CopyState.Started or CopyState.Promoted });
        var restartedResources = stopsOfScoredInstances
            .Where(
                stop => schedule.GetFinalNodes(new ResourceRole(stop.Resource, IsPromoted: true)).Contains(stop.Node))
            .Select(stop => stop.Resource)
            .DistinctBy(resource => input.Model.ComponentByResource[resource])
            .ToList();
        if (restartedResources.Count == 0) return [];

        // Predict the next schedule, which will lack those scores. In a ban, member -1 means the whole group.
        var nextSchedule =
            compute(input.WithoutPromotionScores(stopsOfScoredInstances.Select(stop => (stop.Resource, stop.Node))));
        List<DynamicScore> bans = [];
        foreach (var clone in restartedResources)
        {
            var reason = new Reason(ReasonKind.Reconsidered, input.Model.Cluster.Resources[clone].Id);
            foreach (var group in input.Model.GroupsByComponent[input.Model.ComponentByResource[clone]])
            {
                var startedRole = new ResourceRole(group.Members[0].Index);
                if (FindNodesToBan(startedRole, schedule, nextSchedule) is { } unused)
                    bans.Add(
                        new DynamicScore(group.Index, Member: -1, unused, Score.MinusInfinity, Role.Unknown, reason));
                if (FindNodesToBan(startedRole with { IsPromoted = true }, schedule, nextSchedule) is { } unpromoted)
                    bans.Add(new DynamicScore(
                        group.Index, Member: -1, unpromoted, Score.MinusInfinity, Role.Promoted, reason));
            }
        }

        return bans;
    }

    /// <summary>
    /// If this schedule moves the role but the next schedule would leave it where it runs, returns all nodes that the
    /// next schedule does not give to the role. Banning the role from them prevents the move. Otherwise returns null.
    /// </summary>
    private static NodeSet? FindNodesToBan(ResourceRole role, ClusterSchedule schedule, ClusterSchedule nextSchedule)
    {
        var running = schedule.Input.RunningOn(role);
        var isReverted =
            !schedule.GetFinalNodes(role).Contains(running) && nextSchedule.GetFinalNodes(role).Contains(running);
        return isReverted ? schedule.Input.Model.Cluster.AllNodes - nextSchedule.GetFinalNodes(role) : null;
    }
}
