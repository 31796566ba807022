using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// Gives one node of a pair a head start in the fencing race. After a split both nodes fence each other (paper 4.4.3).
/// If the cluster file has no delay that decides the race, the first node gets the head start
/// (a-pair-without-a-delay-does-not-switch-itself-off).
/// </summary>
internal static class PairHeadStart
{
    /// <summary>The time within which a typical power switch acts.</summary>
    private static readonly TimeSpan SwitchingTime = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Returns the first node's head start; zero if the cluster is not a pair, or has a configured delay.
    /// </summary>
    public static TimeSpan GetDefault(ClusterConfiguration cluster)
    {
        if (!PairRules.HalfHasQuorum(cluster) || cluster.Properties.PriorityFencingDelay > TimeSpan.Zero
            || cluster.Fencing.Any(device => device.Targets.Overlaps(cluster.MemberNodes) && HasDelay(device)))
            return TimeSpan.Zero;
        return GetMinimum(cluster);
    }

    /// <summary>
    /// Returns the shortest head start that decides a race. One node may notice the loss a token earlier than the
    /// other, and the loser must read its poison pill before it writes one.
    /// </summary>
    public static TimeSpan GetMinimum(ClusterConfiguration cluster) =>
        cluster.Fencing.Where(device => device.IsPoisonPill).Select(pill => pill.Timeout / 3)
            .Append(SwitchingTime).Append(2 * cluster.Timing.Token).Max();

    /// <summary>How long a node waits before it fences one that it has lost.</summary>
    public static TimeSpan GetDelayBeforeFencing(NodeId lost, ClusterConfiguration cluster) =>
        lost == cluster.MemberNodes.Lowest ? GetDefault(cluster) : TimeSpan.Zero;

    /// <summary>Whether the cluster is a pair whose configured delays are equal, and so decide no race.</summary>
    public static bool HasEqualDelays(ClusterConfiguration cluster)
    {
        if (!PairRules.HalfHasQuorum(cluster) || cluster.Properties.PriorityFencingDelay > TimeSpan.Zero) return false;
        var devices = cluster.Fencing.Where(device => device.Targets.Overlaps(cluster.MemberNodes)).ToList();
        if (!devices.Exists(HasDelay) || devices.Exists(device => device.DelayMax > TimeSpan.Zero)) return false;
        var first = cluster.MemberNodes.Lowest;
        var second = (cluster.MemberNodes - first).Lowest;
        return GetConfiguredDelay(devices, first, second) == GetConfiguredDelay(devices, second, first);
    }

    /// <summary>Returns the longest fixed delay among the devices by which one node fences the other.</summary>
    private static TimeSpan GetConfiguredDelay(List<FencingDevice> devices, NodeId fencer, NodeId target) => (
        from device in devices
        where device.Targets.Contains(target)
        let fencerDelay = device.Delays.ElementAtOrDefault(fencer.Index)
        let targetDelay = device.TargetDelays.ElementAtOrDefault(target.Index)
        select (fencerDelay > targetDelay ? fencerDelay : targetDelay) + device.AgentDelay).DefaultIfEmpty().Max();

    private static bool HasDelay(FencingDevice device) => device.LongestDelay > TimeSpan.Zero
        || device.Parameters.Any(each => each is { Key: "delay", Value: not "0" });
}
