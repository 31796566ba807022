using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// Gives one node of a two-node cluster (a "pair") a head start in the fencing race. After a split each node has quorum
/// by itself (<c>PairRules.HalfHasQuorum</c>), and both nodes fence each other (paper 4.4.3). If the cluster file has
/// no delay that decides the race, the node with the lower number gets the head start: its peer waits before fencing it
/// (scenario `a-pair-without-a-delay-does-not-switch-itself-off`).
/// </summary>
internal static class PairHeadStart
{
    /// <summary>The time within which a typical power switch acts.</summary>
    private static readonly TimeSpan SwitchingTime = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Returns the lower-numbered node's head start; zero if the cluster is not a pair, or has a configured delay.
    /// </summary>
    public static TimeSpan GetDefaultHeadStart(ClusterConfiguration cluster)
    {
        if (!PairRules.HalfHasQuorum(cluster)) return TimeSpan.Zero;
        var hasConfiguredDelay = cluster.Properties.PriorityFencingDelay > TimeSpan.Zero
            || cluster.Fencing.Any(device => device.Targets.Overlaps(cluster.MemberNodes) && HasDelay(device));
        return hasConfiguredDelay ? TimeSpan.Zero : GetMinimumHeadStart(cluster);
    }

    /// <summary>
    /// Returns the shortest head start that decides a race. It is the longest of three times: a third of each poison
    /// pill's timeout, because the loser must read its pill before it writes one; the time that a switch needs; and two
    /// tokens, because one node may notice the loss a token earlier than the other.
    /// </summary>
    public static TimeSpan GetMinimumHeadStart(ClusterConfiguration cluster) =>
        cluster.Fencing.Where(device => device.IsPoisonPill).Select(pill => pill.Timeout / 3)
            .Append(SwitchingTime).Append(2 * cluster.Timing.Token).Max();

    /// <summary>How long a node waits before it fences one that it has lost.</summary>
    public static TimeSpan GetDelayBeforeFencing(NodeId lost, ClusterConfiguration cluster) =>
        lost == cluster.MemberNodes.Lowest ? GetDefaultHeadStart(cluster) : TimeSpan.Zero;

    /// <summary>Whether the cluster is a pair whose configured delays are equal, and so decide no race.</summary>
    public static bool HasEqualDelays(ClusterConfiguration cluster)
    {
        if (!PairRules.HalfHasQuorum(cluster) || cluster.Properties.PriorityFencingDelay > TimeSpan.Zero) return false;
        var devices = cluster.Fencing.Where(device => device.Targets.Overlaps(cluster.MemberNodes)).ToList();
        // A random delay (DelayMax) can decide the race even if the fixed delays are equal.
        if (!devices.Exists(HasDelay) || devices.Exists(device => device.DelayMax > TimeSpan.Zero)) return false;
        var first = cluster.MemberNodes.Lowest;
        var second = (cluster.MemberNodes - first).Lowest;
        return GetConfiguredDelay(devices, first, second) == GetConfiguredDelay(devices, second, first);
    }

    /// <summary>
    /// Returns the longest fixed delay among the devices by which one node fences the other. A device can have a delay
    /// for the fencer and one for the target. The longer of the two counts, and the agent's own delay is added.
    /// </summary>
    private static TimeSpan GetConfiguredDelay(List<FencingDevice> devices, NodeId fencer, NodeId target) => (
        from device in devices
        where device.Targets.Contains(target)
        let fencerDelay = device.Delays.ElementAtOrDefault(fencer.Index)
        let targetDelay = device.TargetDelays.ElementAtOrDefault(target.Index)
        select (fencerDelay > targetDelay ? fencerDelay : targetDelay) + device.AgentDelay).DefaultIfEmpty().Max();

    private static bool HasDelay(FencingDevice device) => device.LongestDelay > TimeSpan.Zero
        || device.Parameters.Any(each => each is { Key: "delay", Value: not "0" });
}
