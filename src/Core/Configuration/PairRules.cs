using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// Every consequence of <c>two-node</c> (paper 4.2.4). Either node of such a pair has quorum alone, so two quorums need
/// not share a member. Fencing takes the place of that overlap. No other part of Core reads the option.
/// </summary>
internal static class PairRules
{
    /// <summary>
    /// Whether one node alone is a quorum, so that both halves of a split pair have quorum until one has fenced the
    /// other.
    /// </summary>
    public static bool HalfHasQuorum(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>
    /// Whether <c>wait-for-all</c> is on by default, as it is in a pair. The cluster file may still turn it off; see
    /// <c>MayStartAlone</c>.
    /// </summary>
    public static bool NeedsWaitForAll(QuorumOptions options) => options.TwoNode;

    /// <summary>
    /// Whether a node of a pair may start without its peer (no <c>wait-for-all</c>). It may then have started and run
    /// resources since it was known to be off.
    /// </summary>
    public static bool MayStartAlone(ClusterConfiguration cluster) => cluster.Quorum is { TwoNode: true, Waits: false };

    /// <summary>
    /// Whether a node of a pair may start without its peer at the given protocol level. Below
    /// <see cref="FeatureLevel.PairTransitions"/> it may not, because the peer may run an earlier release, which relies
    /// on this node to wait.
    /// </summary>
    public static bool MayStartAlone(QuorumOptions? options, int level) =>
        options is { TwoNode: true, Waits: false } && level >= FeatureLevel.PairTransitions;

    /// <summary>Whether those nodes are one half of a pair, and the other half may have quorum too.</summary>
    public static bool IsHalfOfPair(ClusterConfiguration cluster, NodeSet present) =>
        cluster.Quorum.TwoNode && !present.Contains(cluster.MemberNodes);

    /// <summary>
    /// Returns the absent peer of a pair, unless it is known to be off. Nothing can be committed until it is.
    /// </summary>
    public static NodeSet FindUnfencedPeer(ClusterConfiguration cluster, NodeSet present, NodeSet off) =>
        cluster.Quorum.TwoNode ? cluster.MemberNodes - present - off : NodeSet.Empty;

    /// <summary>
    /// Whether a surviving node commits alone, so that the log of a returning node is behind until it catches up.
    /// </summary>
    public static bool SurvivorCommitsAlone(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>
    /// Whether the peer may have run alone without this node's knowledge. If so, neither this node's memory nor a view
    /// that it missed proves that the peer, or a node that the peer has worked with, is still off.
    /// </summary>
    public static bool MayPeerHaveRunAlone(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>Whether that node is a member of a pair, and not one of its remote nodes.</summary>
    public static bool IsPairMember(ClusterConfiguration cluster, NodeId node) =>
        cluster.Quorum.TwoNode && cluster.MemberNodes.Contains(node);

    /// <summary>
    /// Whether this node may persist that <paramref name="node"/> is off. Outside a pair it always may.
    /// </summary>
    /// <remarks>
    /// In a pair there are two exceptions. First, a node persists nothing once it begins to leave
    /// (<paramref name="isLeaving"/>). Suppose that n1 leaves, and n2 stores that n1 is off. Meanwhile n1 fences n2, or
    /// sees n2 leave too. If n1 stored that, each node would remember the other as off, and run alone on its return.
    /// <para>
    /// Second, nothing is stored about a remote node. The peer may run alone, attach a later incarnation of the remote
    /// node, and then lose its disk. No member would know of that incarnation, and the stored record would be wrong
    /// (scenario `a-remote-node-that-only-a-lost-disk-knew-is-fenced`).
    /// </para>
    /// </remarks>
    public static bool MayPersistKnownOff(ClusterConfiguration cluster, NodeId node, bool isLeaving)
    {
        if (!cluster.Quorum.TwoNode) return true;
        return !isLeaving && !cluster.RemoteNodes.Contains(node);
    }

    /// <summary>
    /// Whether remote nodes are fenced only after one half of a pair has won, because they may work for either half.
    /// </summary>
    public static bool RemoteNodesFollowWinner(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>
    /// Whether a fenced node can keep its quorum, as a node of a pair does when fencing leaves its power on.
    /// </summary>
    public static bool FencedNodeKeepsQuorum(ClusterConfiguration cluster) =>
        cluster.Quorum.TwoNode && cluster.Fencing.Any(device => device.LeavesPower);

    /// <summary>Whether a recovery leaves the lost node its vote, because the survivor is already a quorum.</summary>
    public static bool RecoveryKeepsVotes(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>
    /// Whether a change is to, from or within a pair. A node that misses such a change may have quorum by its old rule.
    /// </summary>
    public static bool ChangeInvolvesPair(ClusterConfiguration current, ClusterConfiguration next) =>
        current.Quorum.TwoNode || next.Quorum.TwoNode;
}
