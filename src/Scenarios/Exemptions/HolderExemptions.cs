using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// The two cases in which invariant S7 (lock-exclusion) allows a second client to hold an exclusive entry: a pair
/// without fencing, and a frozen node.
/// </summary>
public static class HolderExemptions
{
    /// <summary>
    /// The length of a lease, in tokens. A node whose clock stood still may need this long to notice the expiry.
    /// </summary>
    private const int LeaseTokens = 3;

    /// <summary>
    /// The "unfenced pair" case: without fencing, nothing decides between two nodes that each have quorum.
    /// </summary>
    public static bool IsUnfencedPair(ClusterConfiguration cluster) =>
        cluster.Quorum.TwoNode && !cluster.Properties.FencingEnabled;

    /// <summary>
    /// The "frozen node" case: the node keeps its power when it is fenced, and could not notify its clients in time.
    /// </summary>
    /// <param name="ticksSinceFrozen">
    /// The time since its daemon or clock last stood still or was slow; null for never.
    /// </param>
    public static bool IsFrozenNode(ClusterConfiguration cluster, long? ticksSinceFrozen) =>
        ticksSinceFrozen <= LeaseTokens * cluster.Timing.Token.Ticks && HasLeases(cluster);

    /// <summary>Whether a lost node may keep running, so that its clients hold their locks under a lease.</summary>
    public static bool HasLeases(ClusterConfiguration cluster) =>
        !cluster.Properties.FencingEnabled || cluster.Fencing.Any(device => device.LeavesPower);
}
