using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts placements that are blocked because an instance of a globally unique clone waits on the node first chosen
/// for it.
/// </summary>
/// <remarks>
/// The scheduler assigns nodes first, and applies ordering constraints afterwards. Suppose that the instance db-0 is
/// assigned to n1, but is ordered after a resource that does not run. Then db-0 "waits in place": it does not start,
/// but it still uses capacity on n1, and keeps resources that must avoid it off n1.
/// <para>Groups are "tied" if a chain of colocations and orders joins them.</para>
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
        && (IsColocatedWithWaitingGroup(recovery.Truth, group) || MayWaitOnNodeWithoutPrerequisite(recovery, group));

    /// <summary>
    /// Returns those of the nodes that lack the capacity for the group if waiting instances are counted as users of
    /// capacity. Returns none unless the group is tied to a globally unique clone.
    /// </summary>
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
    /// Returns whether the group is an interleaved clone with an instance that may wait on an unsuitable node. An
    /// instance of such a clone needs its prerequisite on its own node. If the clone has fewer instances than there are
    /// nodes, an instance may be assigned to a node without the prerequisite, although another node has it.
    /// </summary>
    private static bool MayWaitOnNodeWithoutPrerequisite(RecoveryContext recovery, ResourceGroup group)
    {
        if (group.CloneOptions is not { IsInterleaved: true }) return false;

        // Core is the set of healthy nodes that should form the cluster.
        var hasFewerInstancesThanNodes = group.Members[0].MaxActive < recovery.Core.Count;
        if (!hasFewerInstancesThanNodes) return false;
        return PlacementInfluences.FindPrerequisiteOrders(group, recovery.Truth.Cluster).Any(order =>
        {
            if (order.Kind != OrderKind.Mandatory) return false;
            var runsOnAllHealthyNodes = recovery.Runnable.FindPrerequisiteNodes(order).Contains(recovery.Core);
            return !runsOnAllHealthyNodes;
        });
    }

    /// <summary>
    /// Returns whether the group may be assigned to a node on which it waits without running. That is possible if one
    /// of its instances does not run, and the group has a mandatory prerequisite or must run with a group that waits.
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
