using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Rejects heartbeats from peers that have a different history (another cluster, recovery or restore) or have stood
/// down. It also tracks the rivals: peers with an unrelated history, whose quorums need not overlap with this node's.
/// <see cref="HeartbeatLiveness"/> passes each heartbeat to this filter first.
/// </summary>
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

    private Peer?[] _peers = [];
    private RivalsChanged _rivals = RivalsChanged.None;

    // The nodes for whose history this node has stood down.
    private NodeSet _stoodDownFor;

    // The peers whose history is neither the same as this node's, nor its ancestor or descendant.
    private NodeSet _unrelatedPeers;
    private bool _hasStoodDown;

    // True if the store has had quorum below protocol level 4, which introduced cluster identities. Such a node cannot
    // belong to a cluster that was founded with an identity (ClusterIdentity.IsOriginal).
    private bool _predatesIdentities;

    public ClusterGeneration? Generation { get; private set; }

    /// <summary>What this node's heartbeats report about its own history.</summary>
    public HistoryReport OwnReport { get; private set; } = new(Cluster: 0, IsOriginal: false, ServiceState.Idle);

    public void Restore(Started started)
    {
        Generation = started.Generation;
        _stoodDownFor = started.StoodDownFor;
        _hasStoodDown = started.HasStoodDown;
        _predatesIdentities = started is { Level: < FeatureLevel.Identity, History.IsNew: false };
        var state = InitialServiceState(started);
        OwnReport = new HistoryReport(started.Cluster?.Id ?? 0, started.Cluster?.IsOriginal == true, state);
    }

    private ServiceState InitialServiceState(Started started)
    {
        if (!_stoodDownFor.IsEmpty || started.IsRemoved) return ServiceState.Yielded;
        if (started.History is null || _hasStoodDown) return ServiceState.Idle;
        return ServiceState.Contending;
    }

    public void Handle(ClusterIdentified identified) =>
        OwnReport = OwnReport with { Cluster = identified.Cluster.Id, IsOriginal = identified.Cluster.IsOriginal };

    public void Handle(ServiceChanged changed)
    {
        if (!_hasStoodDown) OwnReport = OwnReport with { State = changed.State };
    }

    /// <summary>
    /// Records that a peer has rejected our heartbeat as foreign. The peer's own heartbeats cannot show this.
    /// </summary>
    public void Handle(NodeId from, HistoryDiffers differs)
    {
        if (_peers.ElementAtOrDefault(from.Index) is { } peer) peer.ForeignIncarnation = differs.Incarnation;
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

        // A node that predates cluster identities sends none in its heartbeats, so it must reject the peer explicitly.
        var isRefused = _predatesIdentities && peerHeartbeat.History is { IsOriginal: true };
        if (isRefused) effects.Send(from, new HistoryDiffers(ownHeartbeat.Incarnation));
        peer.Relation = isRefused || peer.ForeignIncarnation == peerHeartbeat.Incarnation
            ? HistoryRelation.Foreign
            : new Lineage(OwnReport.Cluster, Generation, ownHeartbeat.Level)
                .GetRelationOf(Lineage.FromHeartbeat(peerHeartbeat));
        peer.LastHeardAt = now;
        peer.Generation = peerHeartbeat.Generation;
        peer.State = peerHeartbeat.History?.State ?? ServiceState.Idle;

        // A node that a recovery left out stores the survivors' generation, but its data do not belong to that history.
        var isUnrelated = peer.Relation is HistoryRelation.Sibling or HistoryRelation.Foreign
            || Generation?.Role == GenerationRole.StoodDown;
        _unrelatedPeers = isUnrelated ? _unrelatedPeers + from : _unrelatedPeers - from;

        if (peer is { Relation: HistoryRelation.Descendant, State: not ServiceState.Yielded, Generation: { } newer })
            effects.Raise(new NewerGenerationSeen(newer));

        // Answer an outdated or contending peer at once, before it has listened long enough to form a view and fence.
        var isAboutToBecomeRival = _unrelatedPeers.Contains(from)
            && peer.State == ServiceState.Contending && ownHeartbeat.History?.State == ServiceState.Serving;
        if (peer.Relation == HistoryRelation.Ancestor || isAboutToBecomeRival) effects.Send(from, ownHeartbeat);
        return peer is { Relation: HistoryRelation.Same, HasStoodDown: false } && !_hasStoodDown;
    }

    /// <summary>
    /// Recomputes the rivals from the peers heard within the timeout. Raises <see cref="RivalsChanged"/> if they have
    /// changed, and <see cref="RivalsGone"/> if this node no longer needs to stand down.
    /// </summary>
    public void UpdateRivals(Instant now, NodeSet others, TimeSpan timeout, Effects effects)
    {
        if (_unrelatedPeers.IsEmpty && _stoodDownFor.IsEmpty && ReferenceEquals(_rivals, RivalsChanged.None)) return;
        var serving = NodeSet.Empty;
        var contending = NodeSet.Empty;
        var nonRivals = NodeSet.Empty;
        var isOwnHistoryServed = false;
        foreach (var node in others)
        {
            if (_peers.ElementAtOrDefault(node.Index) is not { } peer || now - peer.LastHeardAt > timeout) continue;
            isOwnHistoryServed |= peer is { Relation: HistoryRelation.Same, State: ServiceState.Serving };
            if (!_unrelatedPeers.Contains(node) || peer.HasStoodDown) nonRivals += node;
            else if (peer.State == ServiceState.Serving) serving += node;
            else if (peer.State == ServiceState.Contending) contending += node;
        }

        var haveRivalsGivenUp = serving.IsEmpty && nonRivals.Contains(_stoodDownFor & others);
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
    public IEnumerable<Finding> FindingsAbout(NodeSet others, Func<NodeId, string> nameOf) =>
        (_hasStoodDown ? NodeSet.Empty : others)
        .Select(node => _peers.ElementAtOrDefault(node.Index) is { } peer ? ExplainRejection(peer, nameOf(node)) : null)
        .OfType<Finding>();

    // Returns null for a peer that is admitted. A generation that names no lost nodes comes from a restore.
    private Finding? ExplainRejection(Peer peer, string name) => peer switch
    {
        { Relation: HistoryRelation.Same, HasStoodDown: false } => null,
        { Relation: HistoryRelation.Descendant or HistoryRelation.Sibling, Generation.Lost.IsEmpty: true } =>
            PeerRestored.About(name),
        { Relation: HistoryRelation.Foreign } =>
            PeerOfOtherCluster.About(name, peer.HasStoodDown ? WipeDataRemedy : ChooseSideRemedy),
        { Relation: HistoryRelation.Sibling } when Generation is not { Lost.IsEmpty: true } =>
            PeerOfOtherRecovery.About(name, peer.HasStoodDown ? WipeDataRemedy : ChooseSideRemedy),
        { Relation: HistoryRelation.Descendant } => PeerRecovered.About(name),
        { Relation: HistoryRelation.Same, State: ServiceState.Yielded } => PeerStoodDown.About(name),
        _ => PeerOutdated.About(name),
    };

    private sealed class Peer
    {
        public HistoryRelation Relation { get; set; }

        public ServiceState State { get; set; }

        public ClusterGeneration? Generation { get; set; }

        public Instant LastHeardAt { get; set; }

        /// <summary>The peer's incarnation that has sent <see cref="HistoryDiffers"/>; null if none has.</summary>
        public ulong? ForeignIncarnation { get; set; }

        public bool HasStoodDown => State == ServiceState.Yielded || Generation?.Role == GenerationRole.StoodDown;
    }
}
