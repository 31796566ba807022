using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Prevents resource moves that the next schedule would undo, which would repeat for ever (paper 4.4.5).
/// </summary>
/// <remarks>
/// An instance of a promotable clone has no promotion score while it restarts. That can cause a loop:
/// <list type="number">
/// <item>Because of an instance's promotion score, a schedule moves a related resource.</item>
/// <item>The move restarts that instance, so its score vanishes.</item>
/// <item>Without the score, the next schedule moves the resource back. Then the score returns.</item>
/// </list>
/// This class predicts the next schedule, and bans the moves that it would revert. See scenario
/// <c>a-move-does-not-restart-the-instance-whose-score-it-needs</c>.
/// </remarks>
internal static class PromotionLoopGuard
{
    /// <summary>
    /// Returns bans that keep healthy resources in place if only the scores that are about to vanish would move them.
    /// <paramref name="computeSchedule"/> computes the schedule for another input.
    /// </summary>
    public static List<DynamicScore> FindBans(
        ClusterSchedule schedule, Func<PlanningInput, ClusterSchedule> computeSchedule)
    {
        var input = schedule.Input;

        // Find the steps that stop a running instance which has a promotion score.
        var stopsOfScoredInstances = Array.FindAll(
            schedule.Steps,
            step => step is { Resource: >= 0, Action: AgentAction.Stop }
                && input[step.Resource, step.Node] is
                    { PromotionScore: not null, State: CopyState.Started or CopyState.Promoted });

        // If such an instance ends up promoted on the same node, it is being restarted. A component is a set of
        // resources that groups and constraints connect. Bans cover a whole component, so one clone of each suffices.
        var restartedClones = stopsOfScoredInstances
            .Where(
                stop => schedule.GetFinalNodes(new ResourceRole(stop.Resource, IsPromoted: true)).Contains(stop.Node))
            .Select(stop => stop.Resource)
            .DistinctBy(resource => input.Model.ComponentByResource[resource])
            .ToList();
        if (restartedClones.Count == 0) return [];

        // Predict the next schedule, which will lack the scores of the stopped instances.
        var nextSchedule =
            computeSchedule(
                input.WithoutPromotionScores(stopsOfScoredInstances.Select(stop => (stop.Resource, stop.Node))));
        List<DynamicScore> bans = [];
        foreach (var clone in restartedClones)
        {
            var reason = new Reason(ReasonKind.Reconsidered, input.Model.Cluster.Resources[clone].Id);
            foreach (var group in input.Model.GroupsByComponent[input.Model.ComponentByResource[clone]])
            {
                // Check where the group runs, and then where it is promoted. Member -1 bans the whole group, and
                // Role.Unknown bans it in every role.
                var startedRole = new ResourceRole(group.Members[0].Index);
                if (FindNodesToBan(startedRole, schedule, nextSchedule) is { } nodesBannedForRunning)
                    bans.Add(
                        new DynamicScore(
                            group.Index, Member: -1, nodesBannedForRunning, Score.MinusInfinity, Role.Unknown, reason));
                if (FindNodesToBan(startedRole with { IsPromoted = true }, schedule, nextSchedule)
                    is { } nodesBannedForPromotion)
                    bans.Add(new DynamicScore(
                        group.Index, Member: -1, nodesBannedForPromotion, Score.MinusInfinity, Role.Promoted, reason));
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
        var currentNodes = schedule.Input.RunningOn(role);
        var isReverted =
            !schedule.GetFinalNodes(role).Contains(currentNodes)
                && nextSchedule.GetFinalNodes(role).Contains(currentNodes);
        return isReverted ? schedule.Input.Model.Cluster.AllNodes - nextSchedule.GetFinalNodes(role) : null;
    }
}
