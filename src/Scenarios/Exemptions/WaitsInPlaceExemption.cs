using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts placements that are blocked because an instance of a globally unique clone waits on the node first chosen
/// for it.
/// </summary>
/// <remarks>
/// The scheduler assigns nodes first, and applies ordering constraints afterwards. An instance whose prerequisite does
/// not run therefore "waits in place": it occupies its assigned node without running. Groups are "tied" if a chain of
/// colocations and orders joins them. The core is the set of healthy nodes that should form the cluster.
/// </remarks>
internal static class WaitsInPlaceExemption
{
    public static Exemption Definition { get; } = new(
        "waits-in-place",
        "An instance of a globally unique clone keeps the node that Pacemaker's rules give it before orders count. A "
        + "resource that does not run may so hold a node, or its capacity, against such an instance or what is tied to "
        + "one.");

    /// <summary>Returns whether this exemption can explain why the group does not run.</summary>
    public static bool Covers(RecoveryContext recovery, ResourceGroup group) =>
        IsTiedToUniqueClone(recovery.Truth, group)
        && (IsColocatedWithWaitingGroup(recovery.Truth, group) || MayWaitElsewhere(recovery, group));

    /// <summary>The nodes whose capacity a resource that does not run may hold.</summary>
    public static NodeSet FindNodesWithUncertainCapacity(RecoveryContext recovery, ResourceGroup group, NodeSet nodes)
    {
        var truth = recovery.Truth;
        if (!IsTiedToUniqueClone(truth, group)) return NodeSet.Empty;
        return nodes.Where(
            node => !recovery.Runnable.HasCapacity(node, group, each => MayUseCapacity(truth, each, node)));
    }

    /// <summary>
    /// Returns whether the resource runs on the node, or has an instance that does not run and may wait there.
    /// </summary>
    private static bool MayUseCapacity(ITruth truth, Resource resource, NodeId node)
    {
        var active = truth.ActiveOn(resource.Index);
        return active.Contains(node) || active.Count < resource.MaxActive;
    }

    /// <summary>Returns whether the group is, or is tied to, an instance of a globally unique clone.</summary>
    private static bool IsTiedToUniqueClone(ITruth truth, ResourceGroup group) =>
        RelatedGroups.Find(group, truth.Cluster).Exists(each => each.Instance is not null);

    /// <summary>
    /// Returns whether a mandatory colocation or anti-colocation ties the group to one that may wait.
    /// </summary>
    private static bool IsColocatedWithWaitingGroup(ITruth truth, ResourceGroup group) =>
        truth.Cluster.Colocations.Any(colocation =>
            group.Has(colocation.Dependent)
            && Math.Abs(colocation.Score) >= Score.Infinity
            && MayWaitInPlace(truth, truth.Cluster.Groups[truth.Cluster.FindGroupWith(colocation.Primary)]));

    /// <summary>
    /// Returns whether an instance of an interleaved clone may have been assigned to a node on which the clone that it
    /// is ordered after does not run, so that it waits there.
    /// </summary>
    private static bool MayWaitElsewhere(RecoveryContext recovery, ResourceGroup group)
    {
        if (group.CloneOptions is not { IsInterleaved: true }) return false;
        var hasFewerInstancesThanNodes = group.Members[0].MaxActive < recovery.Core.Count;
        if (!hasFewerInstancesThanNodes) return false;
        return PlacementInfluences.FindPrerequisiteOrders(group, recovery.Truth.Cluster).Any(order =>
            order.Kind == OrderKind.Mandatory
                && !recovery.Runnable.FindPrerequisiteNodes(order).Contains(recovery.Core));
    }

    /// <summary>
    /// Returns whether the group may be assigned to a node on which it waits without running. As in Pacemaker, a group
    /// gets its node before ordering constraints are considered. While it waits for another group, it keeps the groups
    /// that must avoid it off that node, unless the search for a better placement changes that.
    /// </summary>
    /// <param name="visitedGroups">
    /// The groups already visited by the recursion, because colocations may form a cycle.
    /// </param>
    private static bool MayWaitInPlace(ITruth truth, ResourceGroup group, params int[] visitedGroups)
    {
        if (visitedGroups.Contains(group.Index)) return false;
        var hasInactiveInstance = truth.ActiveOn(group.Members[0].Index).Count < group.Members[0].MaxActive;
        if (!hasInactiveInstance) return false;
        if (PlacementInfluences.FindPrerequisiteOrders(group, truth.Cluster)
            .Any(order => order.Kind == OrderKind.Mandatory)) return true;

        // The group also waits if it must run together with a group that waits.
        foreach (var colocation in truth.Cluster.Colocations)
        {
            if (colocation.Score < Score.Infinity || !group.Has(colocation.Dependent)) continue;
            var primary = truth.Cluster.Groups[truth.Cluster.FindGroupWith(colocation.Primary)];
            if (MayWaitInPlace(truth, primary, [.. visitedGroups, group.Index])) return true;
        }

        return false;
    }
}
