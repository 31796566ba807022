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
public sealed record PlacementLock(int Group, NodeId? Node)
{
    /// <summary>Whether the lock keeps the group stopped. False once its node is back.</summary>
    internal bool Forbids(in Situation situation) =>
        Node is not { } node || !(situation.Members - situation.Leaving).Contains(node);

    private static bool MayConcern(ResourceGroup group, ClusterProperties properties) =>
        (properties.ShutdownLock || group.MultipleActive == MultipleActivePolicy.StopOnly)
        && group.CloneOptions is null;

    /// <summary>Returns the lock that the group needs and does not have yet, or null.</summary>
    internal static PlacementLock? MissingFor(ResourceGroup group, in Situation situation)
    {
        var properties = situation.Configuration.Properties;
        Invariant.That(situation.Members.Contains(situation.Leaving));
        if (!MayConcern(group, properties) || !situation.IsManaged[group.Index]) return null;
        var held = situation.LockOn(group);
        if (group.MultipleActive == MultipleActivePolicy.StopOnly && !situation.RunsTwiceOn(group).IsEmpty)
            return held is { Node: null } ? null : new PlacementLock(group.Index, Node: null);
        var running = situation.Table.RunningOn(group.Members[0].Index);
        var isOnLeavingNode = running.Count == 1 && situation.Leaving.Contains(running);
        if (!properties.ShutdownLock || held is not null || !isOnLeavingNode) return null;
        return FollowsPrimary(group, situation.Configuration) ? null : new PlacementLock(group.Index, running.Lowest);
    }

    /// <summary>
    /// Whether the group is colocated with a promoted role, directly or not. Such a group gets no lock: the role moves
    /// on, and a lock would leave it without the group and later pull it back.
    /// </summary>
    private static bool FollowsPrimary(ResourceGroup group, ClusterConfiguration cluster)
    {
        var chain = new List<int> { group.Index };
        for (var i = 0; i < chain.Count; i++)
            foreach (var each in cluster.Colocations)
            {
                if (each.Score < Score.Infinity || !cluster.Groups[chain[i]].Has(each.Dependent)) continue;
                if (each.PrimaryRole == Role.Promoted) return true;
                var next = cluster.FindGroupWith(each.Primary);
                if (next >= 0 && !chain.Contains(next)) chain.Add(next);
            }

        return false;
    }

    /// <summary>
    /// Whether the group has to wait until its lock is durable, or known. Otherwise, once the group is stopped, the
    /// next coordinator could not tell what has happened.
    /// </summary>
    internal static bool Delays(ResourceGroup group, in Situation situation)
    {
        if (!MayConcern(group, situation.Configuration.Properties)) return false;
        var isLockUnsettled = !situation.KnowsState || MissingFor(group, situation) is not null;
        return isLockUnsettled && !HoldsUpLeave(group, situation);
    }

    /// <summary>
    /// Whether waiting for a lock would block a leave. No lock can be written while the log has no leader, and a node
    /// must still be able to leave.
    /// </summary>
    private static bool HoldsUpLeave(ResourceGroup group, in Situation situation) => situation.IsStale
        && !situation.Table.In(group.Members[0].Index, ResourceState.Stopped).Contains(situation.Leaving);

    /// <summary>Returns the locks that will exist once the missing ones have been written.</summary>
    internal static IReadOnlyList<PlacementLock> Foresee(Situation situation) =>
    [
        .. situation.Configuration.Groups.Select(group => MissingFor(group, situation) ?? situation.LockOn(group))
            .OfType<PlacementLock>(),
    ];
}
