using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Rejects heartbeats from peers that have a different history (another cluster, recovery or restore) or have stood
/// down. It also tracks the rivals: peers with an unrelated history, whose quorums need not overlap with this node's.
/// <see cref="HeartbeatLiveness"/> passes each heartbeat to this filter first.
/// </summary>
/// <remarks>
/// A history is the line of committed state that began when the cluster was founded, recovered or restored. Each node's
/// heartbeats report its <see cref="ServiceState"/>: <c>Serving</c> if it has quorum, <c>Contending</c> if it has no
/// view yet or only a rival keeps it from quorum, <c>Idle</c> if it lacks the votes, and <c>Yielded</c> if it has stood
/// down for a rival.
/// </remarks>
internal sealed class HistoryFilter
{
    /// <summary>The remedy where two unrelated histories are both in use.</summary>
    public const string ChooseSideRemedy = "stop the side that is wrong, and start it with empty data directories";

    /// <summary>The remedy where the peer's data are obsolete.</summary>
    private const string WipeDataRemedy = "stop that node, move its data directory away and start it again";

    private static readonly FindingKind PeerRestored = new(
        "peer-restored", "keeps {peer} out, which was restored from a backup: {remedy}",
        "restore all nodes, or start that node with an empty data directory and the cluster file of this one");

    private static readonly FindingKind PeerOfOtherCluster = new(
        "peer-of-other-cluster",
        "keeps {peer} out, whose data are of another cluster with the same name and key: {remedy}",
        "{advice}");

    private static readonly FindingKind PeerOfOtherRecovery = new(
        "peer-of-other-recovery", "keeps {peer} out, whose data are of another recovery of this cluster: {remedy}",
        "{advice}");

    private static readonly FindingKind PeerRecovered = new(
        "peer-recovered", "keeps {peer} out, which was recovered without this node",
        "stop this node, move its data directory away and start it again");

    private static readonly FindingKind PeerStoodDown = new(
        "peer-stood-down", "keeps {peer} out, which has stood down; {remedy}",
        "run 'ocf status' on {peer} for the reason");

    private static readonly FindingKind PeerOutdated = new(
        "peer-before-recovery", "keeps {peer} out, whose data are from before a recovery or restore: {remedy}",
        WipeDataRemedy);

    // By node index; null for a node from which no heartbeat has arrived.
    private Peer?[] _peers = [];

    // The rivals that were announced last.
    private RivalsChanged _rivals = RivalsChanged.None;

    // The nodes for whose history this node has stood down.
    private NodeSet _stoodDownFor;

    // The peers whose history is neither the same as this node's, nor its ancestor or descendant.
    private NodeSet _unrelatedPeers;

    // Whether this incarnation has started in the stood-down state. It then admits no peer at all.
    private bool _hasStartedStoodDown;

    // Whether this node's cluster is older than cluster identities, which protocol level 4 introduced. That is so if
    // the store has had quorum at a lower level.
    private bool _predatesIdentities;

    /// <summary>This node's generation; null if the cluster was never recovered or restored.</summary>
    public ClusterGeneration? Generation { get; private set; }

    /// <summary>What this node's heartbeats report about its own history.</summary>
    public HistoryReport OwnReport { get; private set; } = new(Cluster: 0, IsOriginal: false, ServiceState.Idle);

    /// <summary>Initializes the filter from what this node's store held at startup.</summary>
    public void Initialize(Started started)
    {
        Generation = started.Generation;
        _stoodDownFor = started.StoodDownFor;
        _hasStartedStoodDown = started.HasStoodDown;
        _predatesIdentities = started is { Level: < FeatureLevel.Identity, History.IsNew: false };
        var state = GetInitialServiceState(started);
        OwnReport = new HistoryReport(started.Cluster?.Id ?? 0, started.Cluster?.IsOriginal == true, state);
    }

    private ServiceState GetInitialServiceState(Started started)
    {
        if (!_stoodDownFor.IsEmpty || started.IsRemoved) return ServiceState.Yielded;
        if (started.History is null || _hasStartedStoodDown) return ServiceState.Idle;
        return ServiceState.Contending;
    }

    public void Handle(ClusterIdentified identified) =>
        OwnReport = OwnReport with { Cluster = identified.Cluster.Id, IsOriginal = identified.Cluster.IsOriginal };

    public void Handle(ServiceChanged changed)
    {
        if (!_hasStartedStoodDown) OwnReport = OwnReport with { State = changed.State };
    }

    /// <summary>
    /// Records that a peer has rejected this node's heartbeat as coming from another cluster. Such a peer is below
    /// protocol level 4, so its own heartbeats carry no cluster identity from which this node could see that.
    /// </summary>
    public void Handle(NodeId from, HistoryDiffers differs)
    {
        if (_peers.ElementAtOrDefault(from.Index) is { } peer) peer.RefusingIncarnation = differs.Incarnation;
    }

    /// <summary>
    /// Records the history of a heartbeat's sender. Returns true if it is this node's history and neither has stood
    /// down.
    /// </summary>
    /// <param name="ownHeartbeat">The last heartbeat of this node.</param>
    public bool TryAdmit(Instant now, NodeId from, Heartbeat peerHeartbeat, Heartbeat ownHeartbeat, Effects effects)
    {
        if (from.Index >= _peers.Length) NodeSet.Of(from).MakeRoomIn(ref _peers);
        var peer = _peers[from.Index] ??= new Peer();

        // IsOriginal means that the peer's cluster was founded with an identity. If this node's cluster is older than
        // identities, the peer must be of another cluster. The peer cannot see that, because this node's heartbeats
        // carry no identity, so this node sends an explicit refusal.
        var mustRefusePeer = _predatesIdentities && peerHeartbeat.History is { IsOriginal: true };
        if (mustRefusePeer) effects.Send(from, new HistoryDiffers(ownHeartbeat.Incarnation));

        // The relation says what the peer's history is to this node's: the same, an ancestor (before a recovery or
        // restore), a descendant (after one), a sibling (another recovery or restore), or foreign (another cluster).
        var hasRefusedThisNode = peer.RefusingIncarnation == peerHeartbeat.Incarnation;
        var ownLineage = new Lineage(OwnReport.Cluster, Generation, ownHeartbeat.Level);
        peer.Relation = mustRefusePeer || hasRefusedThisNode
            ? HistoryRelation.Foreign
            : ownLineage.GetRelationOf(Lineage.FromHeartbeat(peerHeartbeat));
        peer.LastHeardAt = now;
        peer.Generation = peerHeartbeat.Generation;
        peer.State = peerHeartbeat.History?.State ?? ServiceState.Idle;

        // If a recovery has left this node out (the role StoodDown), it stores the survivors' generation, although its
        // data do not belong to that history. It is then unrelated to every peer, whatever the generations suggest.
        var isUnrelated = peer.Relation is HistoryRelation.Sibling or HistoryRelation.Foreign
            || Generation?.Role == GenerationRole.StoodDown;
        _unrelatedPeers = isUnrelated ? _unrelatedPeers + from : _unrelatedPeers - from;

        // A descendant's history comes from a recovery or restore of this node's, so this node's data are outdated.
        if (peer is { Relation: HistoryRelation.Descendant, State: not ServiceState.Yielded, Generation: { } newer })
            effects.Raise(new NewerGenerationSeen(newer));

        // Send a heartbeat at once to a peer whose history is outdated (an ancestor), or that is about to compete with
        // this serving node. A starting peer listens for a while before it forms its own view and fences the others,
        // and it must learn of this node within that time.
        var isAboutToBecomeRival = _unrelatedPeers.Contains(from)
            && peer.State == ServiceState.Contending && ownHeartbeat.History?.State == ServiceState.Serving;
        if (peer.Relation == HistoryRelation.Ancestor || isAboutToBecomeRival) effects.Send(from, ownHeartbeat);
        return peer is { Relation: HistoryRelation.Same, HasStoodDown: false } && !_hasStartedStoodDown;
    }

    /// <summary>
    /// Recomputes the rivals from the peers heard within the timeout. Raises <see cref="RivalsChanged"/> if they have
    /// changed, and <see cref="RivalsGone"/> if this node no longer needs to stand down.
    /// </summary>
    public void UpdateRivals(Instant now, NodeSet configuredPeers, TimeSpan timeout, Effects effects)
    {
        var hasNothingToTrack =
            _unrelatedPeers.IsEmpty && _stoodDownFor.IsEmpty && ReferenceEquals(_rivals, RivalsChanged.None);
        if (hasNothingToTrack) return;

        // Sort the recently heard peers. An idle rival is in none of the sets: it does not compete now, but may later.
        var serving = NodeSet.Empty;
        var contending = NodeSet.Empty;
        var nonRivals = NodeSet.Empty;
        var isOwnHistoryServed = false;
        foreach (var node in configuredPeers)
        {
            if (_peers.ElementAtOrDefault(node.Index) is not { } peer || now - peer.LastHeardAt > timeout) continue;
            isOwnHistoryServed |= peer is { Relation: HistoryRelation.Same, State: ServiceState.Serving };
            if (!_unrelatedPeers.Contains(node) || peer.HasStoodDown) nonRivals += node;
            else if (peer.State == ServiceState.Serving) serving += node;
            else if (peer.State == ServiceState.Contending) contending += node;
        }

        // A node that has stood down may take part again in either of two cases:
        // 1. A peer serves this node's history.
        // 2. No rival serves, and each configured node for which this node stood down is heard to be no rival now.
        var haveRivalsGivenUp = serving.IsEmpty && nonRivals.Contains(_stoodDownFor & configuredPeers);
        if (!_stoodDownFor.IsEmpty && (isOwnHistoryServed || haveRivalsGivenUp))
        {
            _stoodDownFor = NodeSet.Empty;
            effects.Raise(new RivalsGone());
        }

        var rivals = RivalsChanged.None;
        if (!(serving | contending).IsEmpty)
        {
            var generation = serving.IsEmpty ? null : _peers[serving.Lowest.Index]?.Generation;
            rivals = new RivalsChanged(serving, contending, isOwnHistoryServed, generation);
        }

        if (rivals == _rivals) return;
        _rivals = rivals;
        effects.Raise(rivals);
    }

    /// <summary>Returns a warning for each rejected peer, or none if this node has stood down itself.</summary>
    public IEnumerable<Finding> FindingsAbout(NodeSet configuredPeers, Func<NodeId, string> nameOf)
    {
        var nodes = _hasStartedStoodDown ? NodeSet.Empty : configuredPeers;
        return nodes.Select(node => FindRejectionWarning(node, nameOf)).OfType<Finding>();
    }

    private Finding? FindRejectionWarning(NodeId node, Func<NodeId, string> nameOf) =>
        _peers.ElementAtOrDefault(node.Index) is { } peer ? ExplainRejection(peer, nameOf(node)) : null;

    /// <summary>Returns the warning that explains why a peer is rejected; null if it is admitted.</summary>
    /// <remarks>
    /// <c>Lost.IsEmpty</c> tests for a restore from a backup: the generation of a recovery always names lost nodes.
    /// </remarks>
    private Finding? ExplainRejection(Peer peer, string name) => peer switch
    {
        { Relation: HistoryRelation.Same, HasStoodDown: false } => null,
        { Relation: HistoryRelation.Descendant or HistoryRelation.Sibling, Generation.Lost.IsEmpty: true } =>
            PeerRestored.About(name),
        { Relation: HistoryRelation.Foreign } =>
            PeerOfOtherCluster.About(name, peer.HasStoodDown ? WipeDataRemedy : ChooseSideRemedy),

        // Both nodes come from recoveries. If this node was restored instead, the peer counts as outdated below.
        { Relation: HistoryRelation.Sibling } when Generation is not { Lost.IsEmpty: true } =>
            PeerOfOtherRecovery.About(name, peer.HasStoodDown ? WipeDataRemedy : ChooseSideRemedy),
        { Relation: HistoryRelation.Descendant } => PeerRecovered.About(name),
        { Relation: HistoryRelation.Same, State: ServiceState.Yielded } => PeerStoodDown.About(name),
        _ => PeerOutdated.About(name),
    };

    /// <summary>What a peer's last heartbeat has shown about its history.</summary>
    private sealed class Peer
    {
        public HistoryRelation Relation { get; set; }

        public ServiceState State { get; set; }

        public ClusterGeneration? Generation { get; set; }

        public Instant LastHeardAt { get; set; }

        /// <summary>The peer's incarnation that has sent <see cref="HistoryDiffers"/>; null if none has.</summary>
        public ulong? RefusingIncarnation { get; set; }

        public bool HasStoodDown => State == ServiceState.Yielded || Generation?.Role == GenerationRole.StoodDown;
    }
}
