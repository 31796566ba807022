using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Restricts a resource group to one node, or to none, because of a past event. The coordinator's planner writes these
/// locks to the replicated state, so that a later coordinator obeys them too.
/// </summary>
/// <param name="Group">The index of the group.</param>
/// <param name="Node">
/// The node that left while it ran the group (<c>shutdown-lock</c>); null if the group was found running twice
/// (<c>multiple-active: stop_only</c>).
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlacementLock(int Group, NodeId? Node)
{
    /// <summary>Whether the lock keeps the group stopped. False once its node is back.</summary>
    internal bool KeepsStopped(in Situation situation)
    {
        if (Node is not { } node) return true;
        var isNodeBack = (situation.Members - situation.Leaving).Contains(node);
        return !isNodeBack;
    }

    private static bool MayApplyTo(ResourceGroup group, ClusterProperties properties) =>
        (properties.ShutdownLock || group.MultipleActive == MultipleActivePolicy.StopOnly)
        && group.CloneOptions is null;

    /// <summary>Returns the lock that the group needs and does not have yet, or null.</summary>
    internal static PlacementLock? FindMissingLock(ResourceGroup group, in Situation situation)
    {
        var properties = situation.Configuration.Properties;
        Invariant.That(situation.Members.Contains(situation.Leaving));
        if (!MayApplyTo(group, properties) || !situation.IsManaged[group.Index]) return null;
        var existingLock = situation.LockOn(group);
        if (group.MultipleActive == MultipleActivePolicy.StopOnly && !situation.RunsTwiceOn(group).IsEmpty)
        {
            // The group runs twice, so it must stay stopped everywhere. A lock without a node does that.
            var isLockedEverywhere = existingLock is { Node: null };
            return isLockedEverywhere ? null : new PlacementLock(group.Index, Node: null);
        }

        // A shutdown lock is needed only while the group runs on a single node that is leaving.
        var running = situation.Table.RunningOn(group.Members[0].Index);
        var isOnLeavingNode = running.Count == 1 && situation.Leaving.Contains(running);
        if (!properties.ShutdownLock || existingLock is not null || !isOnLeavingNode) return null;
        return FollowsPromotedRole(group, situation.Configuration)
            ? null
            : new PlacementLock(group.Index, running.Lowest);
    }

    /// <summary>
    /// Whether the group is colocated with a promoted role, directly or through other groups. Such a group gets no
    /// lock. When the node leaves, another instance is promoted. A lock would keep the group from following to the new
    /// primary, and would draw the promoted role back when the node returns.
    /// </summary>
    private static bool FollowsPromotedRole(ResourceGroup group, ClusterConfiguration cluster)
    {
        // A breadth-first search along the mandatory colocations, from each dependent resource to its target. In a
        // colocation, "Primary" is that target, whatever its role.
        var reachedGroups = new List<int> { group.Index };
        for (var i = 0; i < reachedGroups.Count; i++)
            foreach (var colocation in cluster.Colocations)
            {
                var isMandatory = colocation.Score >= Score.Infinity;
                if (!isMandatory || !cluster.Groups[reachedGroups[i]].Has(colocation.Dependent)) continue;
                if (colocation.PrimaryRole == Role.Promoted) return true;
                var primaryGroup = cluster.FindGroupWith(colocation.Primary);
                if (primaryGroup >= 0 && !reachedGroups.Contains(primaryGroup)) reachedGroups.Add(primaryGroup);
            }

        return false;
    }

    /// <summary>
    /// Whether actions on the group must wait because of a lock. They wait while this node's replicated state is not
    /// current, since it may lack an existing lock. They also wait while a needed lock is not committed yet: if the
    /// group were stopped first, the next coordinator could not tell where it ran, or that it ran twice.
    /// </summary>
    internal static bool MustWaitForLock(ResourceGroup group, in Situation situation)
    {
        if (!MayApplyTo(group, situation.Configuration.Properties)) return false;
        var isLockUnsettled = !situation.IsStateCurrent || FindMissingLock(group, situation) is not null;
        return isLockUnsettled && !WouldBlockLeave(group, situation);
    }

    /// <summary>
    /// Whether waiting for a lock would keep a node from leaving the cluster. No lock can be written while the
    /// replicated state has no leader, and a leaving node must still be able to stop the group.
    /// </summary>
    private static bool WouldBlockLeave(ResourceGroup group, in Situation situation)
    {
        // The replicated state is stale if it has not caught up in time, as happens while it has no leader.
        if (!situation.IsStale) return false;
        var stoppedNodes = situation.Table.In(group.Members[0].Index, ResourceState.Stopped);
        var leavingNodesWithGroup = situation.Leaving - stoppedNodes;
        return !leavingNodesWithGroup.IsEmpty;
    }

    /// <summary>Returns the locks that will exist once the missing ones have been written.</summary>
    internal static IReadOnlyList<PlacementLock> PredictLocks(Situation situation) =>
    [
        .. situation.Configuration.Groups.Select(group => FindMissingLock(group, situation) ?? situation.LockOn(group))
            .OfType<PlacementLock>(),
    ];
}
