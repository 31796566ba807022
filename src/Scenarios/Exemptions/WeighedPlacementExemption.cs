using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts the move of a resource whose node follows from a sum of scores, because only a second scheduler could check
/// that placement.
/// </summary>
/// <remarks>
/// <see cref="PlacementFactors"/> lists what affects a group's placement, such as load, tickets, attributes or other
/// resources. Groups are "tied" if a chain of colocations and orders joins them.
/// </remarks>
internal static class WeighedPlacementExemption
{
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

    /// <summary>Whether the node of the group follows from a sum of scores.</summary>
    private static bool IsPlacedByScoreSum(ITruth truth, ResourceGroup group) =>
        PlacementInfluences.GetFactors(truth.Cluster, group).HasFlag(PlacementFactors.Load)
        || truth.Cluster.Locations
            .Any(each => each.Resources.Any(group.Has) && !NodeLocationRules.IsSimpleLocation(each, group))
        || truth.Cluster.Colocations.Any(each =>
            (group.Has(each.Dependent) || group.Has(each.Primary)) && IsColocationWeighed(truth, group, each.Score));

    /// <summary>
    /// Returns whether a colocation with this score is weighed against other scores, and so does not decide alone. It
    /// decides alone only if it is mandatory, and the group is no clone, has no node scores, and has no other factor.
    /// </summary>
    private static bool IsColocationWeighed(ITruth truth, ResourceGroup group, int colocationScore) =>
        colocationScore < Score.Infinity || group.CloneOptions is not null || group.Scores.Any(score => score != 0)
        || PlacementInfluences.GetFactors(truth.Cluster, group) != PlacementFactors.OtherResources;
}
