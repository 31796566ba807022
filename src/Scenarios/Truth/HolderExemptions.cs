using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>The two cases in which S7 allows a second holder.</summary>
public static class HolderExemptions
{
    /// <summary>The length of a lease. A clock that stood still needs so long to notice its end.</summary>
    private const int Tokens = 3;

    /// <summary>The world judges locks outside any checker, so it must name the invariant.</summary>
    private const string Invariant = "S7";

    /// <summary>"Unfenced pair": nothing decides between two nodes that each have quorum.</summary>
    public static bool IsUnfencedPair(ClusterConfiguration cluster) =>
        cluster.Quorum.TwoNode && !cluster.Properties.FencingEnabled;

    /// <summary>Also while a quorum rule replaces <c>two-node</c>.</summary>
    internal static bool MayBeUnfencedPair(this ExemptionLog log, ClusterConfiguration cluster) =>
        IsUnfencedPair(cluster) || (log.Quorums.Winners is { MayBePair: true } && !cluster.Properties.FencingEnabled);

    internal static bool GrantToUnfencedPair(this ExemptionLog log, ClusterConfiguration cluster) =>
        log.MayBeUnfencedPair(cluster) && !log.Quorums.WereAlone.IsEmpty
        && log.GrantTo(Invariant, SharedExemptions.UnfencedPair);

    internal static bool GrantToFrozenNode(this ExemptionLog log) =>
        log.GrantTo(Invariant, SharedExemptions.FrozenNode);

    /// <summary>"Frozen node": it keeps its power when it is fenced, and could not tell its clients in time.</summary>
    /// <param name="ticksSinceFrozen">Since its daemon or clock last stood still or was slow; null for never.</param>
    public static bool IsFrozenNode(ClusterConfiguration cluster, long? ticksSinceFrozen) =>
        ticksSinceFrozen <= Tokens * cluster.Timing.Token.Ticks && HasLeases(cluster);

    /// <summary>Whether a lost node may keep running, so that its clients hold their locks under a lease.</summary>
    public static bool HasLeases(ClusterConfiguration cluster) =>
        !cluster.Properties.FencingEnabled || cluster.Fencing.Any(device => device.LeavesPower);
}
