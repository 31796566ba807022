using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// An exemption from the demand that resources recover. It applies when starts or promotions rightly wait, because an
/// absent node may be the only one that has the last commits of the replicated state.
/// </summary>
/// <remarks>
/// The "core" is the set of healthy nodes that should form the cluster, and <c>FirstMember</c> is one of them. Resource
/// groups are "tied" if a chain of colocations and orders joins them. A "pair" is a cluster of two nodes.
/// <list type="number">
/// <item>The survivor of a pair had not caught up with its peer when that peer was lost. It need start nothing.</item>
/// <item>
/// One node of a pair has started alone without fencing its peer, or a majority depends on a node whose new disk has
/// not caught up. Then no promotion is demanded, and no start that depends on the replicated state.
/// </item>
/// <item>
/// The survivor of a pair without fencing cannot commit. It need not promote an instance that started after its peer
/// was lost, because that instance cannot store its promotion score.
/// </item>
/// </list>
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
    /// Returns whether the tied groups need not start, because the core may lack commits (cases 1 and 2).
    /// </summary>
    public static bool BlocksRecovery(RecoveryContext recovery, List<ResourceGroup> tiedGroups)
    {
        var truth = recovery.Truth;
        if (!MayLackCommits(recovery)) return false;

        // The last node of a pair starts nothing at all if it has not caught up since it met its peer.
        if (truth.Exemptions.ReplicaLag.IsAloneInPairAndBehind(truth, recovery.FirstMember)) return true;
        return tiedGroups.Exists(group => NeedsReplicatedState(truth.Cluster, group));
    }

    /// <summary>Returns the subset of the nodes on which the group need not be promoted (cases 1 to 3).</summary>
    public static NodeSet FindExemptNodes(RecoveryContext recovery, ResourceGroup group, NodeSet nodes) =>
        MayLackCommits(recovery) ? nodes : nodes.Where(node => MayLackPromotionScore(recovery, group, node));

    private static bool MayLackCommits(RecoveryContext recovery) =>
        recovery.Truth.Exemptions.ReplicaLag.MayWaitForAbsentNode(recovery.Truth, recovery.FirstMember);

    /// <summary>Returns whether the decision to start the group depends on data in the replicated state.</summary>
    private static bool NeedsReplicatedState(ClusterConfiguration cluster, ResourceGroup group)
    {
        // Placement locks, tickets and node attributes are all stored in the replicated state.
        var mayHavePlacementLock =
            group.MultipleActive == MultipleActivePolicy.StopOnly || cluster.Properties.ShutdownLock;
        if (mayHavePlacementLock) return true;
        var factors = PlacementInfluences.GetFactors(cluster, group);
        return (factors & (PlacementFactors.Ticket | PlacementFactors.Attributes)) != 0;
    }

    /// <summary>
    /// Returns whether the instance on that node may lack a promotion score. An instance sets its score when it starts,
    /// and one node of a pair without fencing cannot commit it
    /// (scenario <c>the-last-node-of-an-unfenced-pair-promotes-after-a-confirmation</c>).
    /// </summary>
    private static bool MayLackPromotionScore(RecoveryContext recovery, ResourceGroup group, NodeId node)
    {
        var truth = recovery.Truth;
        var lostPeers = truth.Cluster.MemberNodes - recovery.Core;
        if (!HolderExemptions.IsUnfencedPair(truth.Cluster) || lostPeers.Count != 1) return false;
        // Once an operator has confirmed that the peer is off, the survivor can commit again.
        if (recovery.IsConfirmedByOperator(lostPeers.Lowest)) return false;
        if (truth.TroubledSince(lostPeers.Lowest) is not { } lostAt) return false;

        // Look for an instance that still runs, and that started after the peer was lost or at most one token timeout
        // before. Each interval is one run of the resource on a node, and its end (Until) is negative while it lasts.
        var earliestStart = (lostAt - truth.Cluster.Timing.Token).Ticks;
        return truth.Resource(group.Members[^1].Index).Intervals
            .Any(each => each.Node == node && each.Until < 0 && each.From >= earliestStart);
    }
}
