using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Excuses the move of a healthy resource if the scheduler chooses its node by adding up scores. To tell whether such a
/// move was needed, the checker would have to be a second scheduler.
/// </summary>
/// <remarks>
/// For example, a database prefers n1 by 50 and a web server's node by 100. After a change, the sums may favour another
/// node. A group's <see cref="PlacementFactors"/> are the kinds of things that affect its placement, such as load,
/// tickets, attributes or other resources. Groups are "tied" if a chain of colocations and orders joins them.
/// </remarks>
internal static class WeighedPlacementExemption
{
    // The last sentence of the text means: one change can excuse a move, but not also the move back.
    public static Exemption Definition { get; } = new(
        "weighed-placement",
        "After a recent change, a healthy resource or primary moves whose node follows from a sum of scores: by a "
        + "`placement-strategy`, a rule, or a colocation that is optional, negative, or joins clones or resources "
        + "with locations. For a primary also by any location, ticket or dependency. One change excuses no move "
        + "of a resource there and back.");

    /// <summary>
    /// For invariant L2 (<c>no-needless-fencing</c>): excuses the stop of a healthy resource after a recent change.
    /// </summary>
    /// <param name="groups">The group that stops, and those that affect its placement.</param>
    public static bool ExcusesStop(ITruth truth, StopCauseTracker causes, IEnumerable<ResourceGroup> groups) =>
        groups.Any(group => IsPlacedByScoreSum(truth, group)) && causes.MayCauseMove && truth.Exempts(Definition);

    /// <summary>
    /// For invariant L5 (<c>no-needless-demotion</c>): excuses the demotion of a healthy primary after a recent change.
    /// </summary>
    /// <param name="tiedGroups">The group of the primary, followed by those that are tied to it.</param>
    public static bool ExcusesDemotion(ITruth truth, StopCauseTracker causes, List<ResourceGroup> tiedGroups)
    {
        var cluster = truth.Cluster;
        var group = tiedGroups[0];
        var isUniqueCloneInstance = group.Instance is not null;
        var hasPlacementConstraints = isUniqueCloneInstance
            || PlacementInfluences.FindPrerequisiteOrders(group, cluster).Any()
            || tiedGroups.Exists(HasFactorsBesidesOtherResources)
            || HasCompetingColocation();
        return hasPlacementConstraints && causes.MayCauseMove && truth.Exempts(Definition);

        bool HasFactorsBesidesOtherResources(ResourceGroup tiedGroup) =>
            (PlacementInfluences.GetFactors(cluster, tiedGroup) & ~PlacementFactors.OtherResources) != 0;

        // Whether a tied group must avoid some resource, or follows another resource than the primary's group.
        bool HasCompetingColocation() => cluster.Colocations.Any(each =>
            tiedGroups.Exists(other => other.Has(each.Dependent)) && (each.Score < 0 || !group.Has(each.Primary)));
    }

    /// <summary>Whether the scheduler chooses the group's node by adding up scores.</summary>
    private static bool IsPlacedByScoreSum(ITruth truth, ResourceGroup group)
    {
        var dependsOnLoad = PlacementInfluences.GetFactors(truth.Cluster, group).HasFlag(PlacementFactors.Load);
        if (dependsOnLoad) return true;

        var hasComplexLocation = truth.Cluster.Locations
            .Any(each => each.Resources.Any(group.Has) && !NodeLocationRules.IsSimpleLocation(each, group));
        if (hasComplexLocation) return true;

        return truth.Cluster.Colocations.Any(each =>
            (group.Has(each.Dependent) || group.Has(each.Primary)) && IsColocationWeighed(truth, group, each.Score));
    }

    /// <summary>
    /// Returns whether a colocation with this score is weighed against other scores, and so does not decide the group's
    /// node alone.
    /// </summary>
    private static bool IsColocationWeighed(ITruth truth, ResourceGroup group, int colocationScore)
    {
        var isOptionalOrNegative = colocationScore < Score.Infinity;
        var isClone = group.CloneOptions is not null;
        if (isOptionalOrNegative || isClone) return true;

        var hasNodeScores = group.Scores.Any(score => score != 0);
        if (hasNodeScores) return true;

        var dependsOnlyOnOtherResources =
            PlacementInfluences.GetFactors(truth.Cluster, group) == PlacementFactors.OtherResources;
        return !dependsOnlyOnOtherResources;
    }
}
