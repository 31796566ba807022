using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// Every consequence of <c>two-node</c> (paper 4.2.4). Either node of such a pair has quorum alone, so two quorums need
/// not share a member. Fencing takes the place of that overlap. No other part of Core reads the option.
/// </summary>
internal static class PairRules
{
    /// <summary>One node is a quorum, so both halves of a split pair have one until one has fenced the other.</summary>
    public static bool HalfHasQuorum(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>A node waits for its peer when it starts, unless it may start alone.</summary>
    public static bool NeedsWaitForAll(QuorumOptions options) => options.TwoNode;

    /// <summary>Without <c>wait-for-all</c> a node may have started and served since it was known to be off.</summary>
    public static bool StartsAlone(ClusterConfiguration cluster) => cluster.Quorum is { TwoNode: true, Waits: false };

    /// <summary>
    /// Whether a node of a pair may start without its peer at the given protocol level. The level matters because an
    /// earlier release relies on its peer to wait.
    /// </summary>
    public static bool StartsAlone(QuorumOptions? options, int level) =>
        options is { TwoNode: true, Waits: false } && level >= FeatureLevel.PairTransitions;

    /// <summary>Whether those nodes are one half of a pair, and the other half may have quorum too.</summary>
    public static bool IsHalf(ClusterConfiguration cluster, NodeSet present) =>
        cluster.Quorum.TwoNode && !present.Contains(cluster.MemberNodes);

    /// <summary>The absent peer until it is known to be off. Until then nothing can be committed.</summary>
    public static NodeSet UnfencedPeer(ClusterConfiguration cluster, NodeSet present, NodeSet off) =>
        cluster.Quorum.TwoNode ? cluster.MemberNodes - present - off : NodeSet.Empty;

    /// <summary>The survivor commits alone, so the log of a returning node is behind until it catches up.</summary>
    public static bool SurvivorCommitsAlone(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>
    /// The peer may have worked alone without this node's knowledge. So what a node remembers, or learns from a view
    /// that it has missed, does not prove that the peer, or a node that the peer has worked with, is still off.
    /// </summary>
    public static bool PeerMayWorkUnseen(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>Whether that node is a member of a pair, and not one of its remote nodes.</summary>
    public static bool IsMember(ClusterConfiguration cluster, NodeId node) =>
        cluster.Quorum.TwoNode && cluster.MemberNodes.Contains(node);

    /// <summary>
    /// Whether a node may store that another one is off. Of two nodes that each remember the other as gone, each would
    /// go on alone when they return. A node that leaves may be known to have left while it still fences its peer, or
    /// while the peer leaves too, so it stores nothing from then on.
    /// </summary>
    /// <remarks>
    /// Nothing is stored about a remote node either. The peer may attach a later incarnation alone, and lose its disk
    /// (a-remote-node-that-only-a-lost-disk-knew-is-fenced).
    /// </remarks>
    public static bool MayStoreOff(ClusterConfiguration cluster, NodeId node, bool isLeaving) =>
        !cluster.Quorum.TwoNode || !(isLeaving || cluster.RemoteNodes.Contains(node));

    /// <summary>
    /// Whether the sender's report about a node counts. A remote node can outlive both members, and would tell each
    /// that the other has left.
    /// </summary>
    public static bool IsWitnessFor(ClusterConfiguration cluster, NodeId sender, NodeId node) =>
        !cluster.Quorum.TwoNode || !cluster.RemoteNodes.Contains(sender) || cluster.RemoteNodes.Contains(node);

    /// <summary>A remote node may work for either half, so it is not fenced before one half has won.</summary>
    public static bool RemoteNodesFollowWinner(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>A node that is fenced from its storage keeps its power, and with it its quorum.</summary>
    public static bool FencedNodeKeepsQuorum(ClusterConfiguration cluster) =>
        cluster.Quorum.TwoNode && cluster.Fencing.Any(device => device.LeavesPower);

    /// <summary>A recovery takes no vote from the lost node, because the survivor is a quorum already.</summary>
    public static bool RecoveryKeepsVotes(ClusterConfiguration cluster) => cluster.Quorum.TwoNode;

    /// <summary>A node that misses a change to, from or within a pair may have quorum by its old rule.</summary>
    public static bool IsChangeOfPair(ClusterConfiguration now, ClusterConfiguration next) =>
        now.Quorum.TwoNode || next.Quorum.TwoNode;
}
