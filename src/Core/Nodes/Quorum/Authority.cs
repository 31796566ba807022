using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides whether a partition may act for the cluster (paper 4.2.4 and 4.4.3). There are two levels:
/// <list type="number">
/// <item>With <i>quorum</i>, it may fence, and manage the resources that no lost node may be running.</item>
/// <item>With the <i>authority</i>, it may also commit and grant locks. It holds the authority if it has quorum and no
/// other partition can act.</item>
/// </list>
/// The two differ only in a cluster with the <c>two-node</c> rule, called a pair. Both halves of a split pair have
/// quorum, so a half holds the authority only once its peer is known off.
/// </summary>
/// <remarks>
/// Each component that needs the answer has its own instance, and passes each event to <see cref="Handle"/> first. A
/// component receives an event only once the writes behind it are on disk, so it acts on a fencing only after the
/// record of that fencing is durable.
/// </remarks>
internal sealed class Authority(ClusterConfiguration configuration)
{
    // Tracks what fencing has proved about the nodes outside the view.
    private readonly AbsentNodeTracker _absentNodes = new();
    private MajorityRule _majority = new(configuration.Nodes);

    // The current view, and whether it has quorum; null before the first view.
    private QuorumDecided? _lastDecision;

    // The nodes outside the view that are known to run no daemon.
    private NodeSet _nodesWithoutDaemon;

    /// <summary>The event types that a component using this class must subscribe to.</summary>
    public static IReadOnlyList<Type> SubscribedEvents { get; } =
        [typeof(QuorumDecided), typeof(NodesKnownOff), typeof(VotesChanged)];

    /// <summary>The configuration whose votes are in force.</summary>
    public ClusterConfiguration VotesConfiguration => configuration;

    /// <summary>
    /// The quorum rules from the electorates with which the view began. Null if only the plain majority or
    /// <c>two-node</c> applies.
    /// </summary>
    public ViewQuorum? QuorumRules { get; private set; }

    /// <summary>Whether this node is leaving. A component that commits sets this on <see cref="LeaveBegun"/>.</summary>
    public bool IsLeaving { get; set; }

    /// <summary>Whether the view holds the authority: it has quorum, and no other view can act.</summary>
    public bool IsHeld => _lastDecision is { Quorate: true, View.Nodes: var members }
        && (ExcludesRivals || AreAllAbsentNodesOff(members));

    /// <summary>Whether the view has quorum, but the other half of its pair may have it too.</summary>
    public bool IsContested => _lastDecision is { Quorate: true } && !IsHeld;

    /// <summary>
    /// Whether no disjoint view can have quorum together with this one. That is so if the view has
    /// <see cref="QuorumRules"/> or a majority of the votes, and not if it has quorum only by <c>two-node</c>.
    /// </summary>
    public bool ExcludesRivals =>
        _lastDecision is { View: var view } && (QuorumRules is not null || IsMajority(view.Nodes));

    /// <summary>Whether the coordinator of that view may fence.</summary>
    public static bool MayFence(QuorumDecided decided) => decided.Quorate;

    /// <summary>Whether the members of a view may start and stop resources.</summary>
    public static bool MayManage(bool isQuorate, ClusterConfiguration cluster) => isQuorate || IgnoresQuorum(cluster);

    /// <summary>
    /// Whether a view of just those members could manage resources. If quorum is ignored, any node that is not a remote
    /// node is enough.
    /// </summary>
    public static bool WouldManage(NodeSet members, QuorumForecast forecast, ClusterConfiguration cluster) =>
        IgnoresQuorum(cluster) ? members.Overlaps(cluster.MemberNodes) : forecast.WouldHaveQuorum(cluster, members);

    /// <summary>Whether a node that starts and reaches no other node may manage resources at once.</summary>
    public static bool MayStartAlone(ClusterConfiguration cluster) =>
        PairRules.MayStartAlone(cluster) || IgnoresQuorum(cluster);

    /// <summary>Whether two disjoint partitions can manage resources at the same time.</summary>
    public static bool MayHaveRival(ClusterConfiguration cluster) =>
        PairRules.HalfHasQuorum(cluster) || IgnoresQuorum(cluster);

    public void Handle(Event @event)
    {
        switch (@event)
        {
            case QuorumDecided decided:
                if (decided.View.Id != _lastDecision?.View.Id)
                    QuorumRules = ViewQuorum.ForView(decided.View, configuration);
                _lastDecision = decided;
                _absentNodes.OnView(decided.View);
                // Drop the nodes that have returned in this view.
                _nodesWithoutDaemon &= _absentNodes.Current.WithoutDaemon;
                break;
            case NodesKnownOff report:
                _absentNodes.OnReport(report);
                // A leaving node of a pair ignores new proof that its peer is off, and so does not gain the authority.
                // If n1 is leaving, n2 may already know that n1 has left. After a restart n2 would then continue alone,
                // and lack whatever n1 had committed in the meantime. So the set may only shrink here.
                var ignoresNewProof = IsLeaving && PairRules.SurvivorCommitsAlone(configuration);
                _nodesWithoutDaemon = ignoresNewProof
                    ? _nodesWithoutDaemon & _absentNodes.Current.WithoutDaemon
                    : _absentNodes.Current.WithoutDaemon;
                break;
            case VotesChanged changed:
                configuration = changed.Configuration;
                _majority = new MajorityRule(configuration.Nodes);
                break;
        }
    }

    public bool IsMajority(NodeSet nodes) => _majority.IsQuorate(nodes);

    private bool AreAllAbsentNodesOff(NodeSet members) =>
        (members | _nodesWithoutDaemon).Contains(configuration.MemberNodes);

    private static bool IgnoresQuorum(ClusterConfiguration cluster) =>
        cluster.Properties.NoQuorumPolicy == NoQuorumPolicy.Ignore;
}
