using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Exempts starts and promotions that wait because the core's replicated state may lack commits.</summary>
/// <remarks>
/// The core is the set of healthy nodes that should form the cluster. Groups are "tied" if a chain of colocations and
/// orders joins them.
/// </remarks>
internal static class StateNotCurrentExemption
{
    public static Exemption Definition { get; } = new(
        "state-not-current",
        "The last node of a pair has not caught up since it met its peer, and so need not start anything. Or that "
        + "node has started alone without fencing or `startup-fencing`, or a majority needs a new disk that has not "
        + "caught up. These two cases exempt promotions, and resources that need the replicated state or are tied to "
        + "one that does. Half of a pair without fencing also promotes no instance that has started since its peer "
        + "was lost.")
    { AwaitsOperator = true };

    /// <summary>
    /// Returns whether the core may lack commits, and that prevents all starts or those of one of the tied groups.
    /// </summary>
    public static bool BlocksRecovery(RecoveryContext recovery, List<ResourceGroup> tiedGroups)
    {
        var truth = recovery.Truth;
        if (!MayLackCommits(recovery)) return false;

        // The last node of a pair starts nothing at all if it has not caught up since it met its peer.
        if (truth.Exemptions.ReplicaLag.IsLastAndBehind(truth, recovery.FirstMember)) return true;
        return tiedGroups.Exists(group => NeedsReplicatedState(truth.Cluster, group));
    }

    /// <summary>The nodes on which no promotion is demanded.</summary>
    public static NodeSet FindExemptNodes(RecoveryContext recovery, ResourceGroup group, NodeSet nodes) =>
        MayLackCommits(recovery) ? nodes : nodes.Where(node => MayLackPromotionScore(recovery, group, node));

    private static bool MayLackCommits(RecoveryContext recovery) =>
        recovery.Truth.Exemptions.ReplicaLag.MayWaitForAbsentNode(recovery.Truth, recovery.FirstMember);

    /// <summary>Returns whether the decision to start the group depends on data in the replicated state.</summary>
    private static bool NeedsReplicatedState(ClusterConfiguration cluster, ResourceGroup group) =>
        group.MultipleActive == MultipleActivePolicy.StopOnly || cluster.Properties.ShutdownLock
        || (PlacementInfluences.GetFactors(cluster, group) & (PlacementFactors.Ticket | PlacementFactors.Attributes))
            != 0;

    /// <summary>
    /// Returns whether the instance on that node may lack a promotion score. An instance sets its score when it starts,
    /// and one node of a pair without fencing cannot commit it
    /// (scenario <c>the-last-node-of-an-unfenced-pair-promotes-after-a-confirmation</c>).
    /// </summary>
    private static bool MayLackPromotionScore(RecoveryContext recovery, ResourceGroup group, NodeId node)
    {
        var truth = recovery.Truth;
        var peer = truth.Cluster.MemberNodes - recovery.Core;
        if (!HolderExemptions.IsUnfencedPair(truth.Cluster) || peer.Count != 1) return false;
        if (recovery.IsConfirmedByOperator(peer.Lowest)) return false;
        if (truth.TroubledSince(peer.Lowest) is not { } lostAt) return false;

        // Look for an instance that has started later than a token before the peer was lost, and still runs. Each
        // interval is one run of the resource on a node, and its end is negative while it lasts.
        var earliestStart = (lostAt - truth.Cluster.Timing.Token).Ticks;
        return truth.Resource(group.Members[^1].Index).Intervals
            .Any(each => each.Node == node && each.Until < 0 && each.From >= earliestStart);
    }
}
