using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Prevents resource moves that a later schedule would undo, which would repeat for ever (paper 4.4.5). It predicts
/// that schedule, and bans the moves that it would revert.
/// </summary>
/// <remarks>
/// A move changes the input of the scheduler in two ways, and each can cause a loop:
/// <list type="bullet">
/// <item>The move restarts an instance of a promotable clone, which has no promotion score meanwhile. If that score was
/// the reason for the move, the resource is moved back, and then the score returns
/// (scenario <c>a-move-does-not-restart-the-instance-whose-score-it-needs</c>).</item>
/// <item>The resource takes its stickiness along. Pacemaker's rules drop the preferences of a dependent that would
/// leave its primary no node, so a higher score on a node can bring in a preference that drives the primary away
/// (scenario <c>stickiness-does-not-drive-a-resource-back-and-forth</c>).</item>
/// </list>
/// A component is a set of resources that groups and constraints connect.
/// </remarks>
internal static class MoveLoopGuard
{
    /// <summary>
    /// Returns bans that keep healthy resources in place if only the promotion scores that are about to vanish would
    /// move them. <paramref name="computeSchedule"/> computes the schedule for another input.
    /// </summary>
    public static List<DynamicScore> FindBansForVanishingScores(
        ClusterSchedule schedule, Func<PlanningInput, ClusterSchedule> computeSchedule)
    {
        var input = schedule.Input;

        // Find the steps that stop a running instance which has a promotion score.
        var stopsOfScoredInstances = Array.FindAll(
            schedule.Steps,
            step => step is { Resource: >= 0, Action: AgentAction.Stop }
                && IsRunningWithScore(input[step.Resource, step.Node]));

        // If such an instance ends up promoted on the same node, it is being restarted.
        var restartedClones = stopsOfScoredInstances
            .Where(
                stop => schedule.GetFinalNodes(new ResourceRole(stop.Resource, IsPromoted: true)).Contains(stop.Node))
            .Select(stop => stop.Resource)
            .ToList();
        if (restartedClones.Count == 0) return [];

        var inputDuringRestart =
            input.WithoutPromotionScores(stopsOfScoredInstances.Select(stop => (stop.Resource, stop.Node)));
        return BanRevertedMoves(restartedClones, schedule, computeSchedule(inputDuringRestart));

        static bool IsRunningWithScore(Copy copy) =>
            copy is { PromotionScore: not null, State: CopyState.Started or CopyState.Promoted };
    }

    /// <summary>
    /// Returns bans that keep healthy resources in place if they would be moved back as soon as the schedule is done.
    /// </summary>
    public static List<DynamicScore> FindBansForFinalState(
        ClusterSchedule schedule, Func<PlanningInput, ClusterSchedule> computeSchedule)
    {
        var displacedResources = PlacementLimits.GetStoppedRoles(schedule)
            .Where(stop => MayBeMovedBack(stop.Role, stop.Node, schedule))
            .Select(stop => stop.Role.Resource)
            .ToList();
        if (displacedResources.Count == 0) return [];

        var finalInput = schedule.Input.WithPlacement(schedule.GetFinalNodes);
        return BanRevertedMoves(displacedResources, schedule, computeSchedule(finalInput));
    }

    /// <summary>
    /// Whether the schedule takes a healthy role off a node that could still run it. A group that is related to no
    /// other has a plain order of nodes, which its stickiness only confirms.
    /// </summary>
    private static bool MayBeMovedBack(ResourceRole role, NodeId node, ClusterSchedule schedule)
    {
        var input = schedule.Input;
        var preference = schedule.GetOwnPreference(role.Resource);
        return (preference.Allowed | preference.Avoided).Contains(node)
            && !schedule.GetFinalNodes(role).Contains(node)
            && input.Model.GroupsByComponent[input.Model.ComponentByResource[role.Resource]].Skip(1).Any()
            && input.RunningOn(role).Contains(node);
    }

    /// <summary>Bans the moves that the next schedule reverts, in the components of the given resources.</summary>
    private static List<DynamicScore> BanRevertedMoves(
        List<int> resources, ClusterSchedule schedule, ClusterSchedule nextSchedule)
    {
        var model = schedule.Input.Model;
        List<DynamicScore> bans = [];
        foreach (var resource in resources.DistinctBy(each => model.ComponentByResource[each]))
        {
            var reason = new Reason(ReasonKind.Reconsidered, model.Cluster.Resources[resource].Id);
            foreach (var group in model.GroupsByComponent[model.ComponentByResource[resource]])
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
    /// If this schedule moves the role but the next schedule would have it where it runs now, returns all nodes that
    /// the next schedule does not give to the role. Banning it from them prevents the move. Otherwise returns null.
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
