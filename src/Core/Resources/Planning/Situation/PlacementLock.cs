using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>Restricts a group to one node, or to none, because of a past event.</summary>
/// <param name="Group">The index of the group.</param>
/// <param name="Node">
/// The node that left while it ran the group (<c>shutdown-lock</c>); null if the group was found running twice
/// (<c>multiple-active: stop_only</c>).
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlacementLock(int Group, NodeId? Node)
{
    /// <summary>Whether the lock keeps the group stopped. False once its node is back.</summary>
    internal bool KeepsStopped(in Situation situation) =>
        Node is not { } node || !(situation.Members - situation.Leaving).Contains(node);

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
            return existingLock is { Node: null } ? null : new PlacementLock(group.Index, Node: null);
        var running = situation.Table.RunningOn(group.Members[0].Index);
        var isOnLeavingNode = running.Count == 1 && situation.Leaving.Contains(running);
        if (!properties.ShutdownLock || existingLock is not null || !isOnLeavingNode) return null;
        return FollowsPrimary(group, situation.Configuration) ? null : new PlacementLock(group.Index, running.Lowest);
    }

    /// <summary>
    /// Whether the group is colocated with a promoted role, directly or not. Such a group gets no lock: the role moves
    /// on, and a lock would leave it without the group and later pull it back.
    /// </summary>
    private static bool FollowsPrimary(ResourceGroup group, ClusterConfiguration cluster)
    {
        var reachedGroups = new List<int> { group.Index };
        for (var i = 0; i < reachedGroups.Count; i++)
            foreach (var colocation in cluster.Colocations)
            {
                if (colocation.Score < Score.Infinity || !cluster.Groups[reachedGroups[i]].Has(colocation.Dependent))
                    continue;
                if (colocation.PrimaryRole == Role.Promoted) return true;
                var primaryGroup = cluster.FindGroupWith(colocation.Primary);
                if (primaryGroup >= 0 && !reachedGroups.Contains(primaryGroup)) reachedGroups.Add(primaryGroup);
            }

        return false;
    }

    /// <summary>
    /// Whether the group has to wait until its lock is durable, or known. Otherwise, once the group is stopped, the
    /// next coordinator could not tell what has happened.
    /// </summary>
    internal static bool MustWaitForLock(ResourceGroup group, in Situation situation)
    {
        if (!MayApplyTo(group, situation.Configuration.Properties)) return false;
        var isLockUnsettled = !situation.KnowsState || FindMissingLock(group, situation) is not null;
        return isLockUnsettled && !WouldBlockLeave(group, situation);
    }

    /// <summary>
    /// Whether waiting for a lock would block a leave. No lock can be written while the log has no leader, and a node
    /// must still be able to leave.
    /// </summary>
    private static bool WouldBlockLeave(ResourceGroup group, in Situation situation) => situation.IsStale
        && !situation.Table.In(group.Members[0].Index, ResourceState.Stopped).Contains(situation.Leaving);

    /// <summary>Returns the locks that will exist once the missing ones have been written.</summary>
    internal static IReadOnlyList<PlacementLock> PredictLocks(Situation situation) =>
    [
        .. situation.Configuration.Groups.Select(group => FindMissingLock(group, situation) ?? situation.LockOn(group))
            .OfType<PlacementLock>(),
    ];
}
