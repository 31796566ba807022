using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The state that all classes of the fencing component share: the current view and quorum, and which incarnations of
/// other nodes are known to have ended (paper 4.4.3). It persists these facts, and exchanges them with the other
/// members in an <c>OffNotice</c> in each view and after each change.
/// </summary>
/// <remarks>
/// A fact (<c>OffFact</c>) says that a node's incarnation <c>Life</c>, and all earlier ones, have ended. The ledger
/// holds the facts in memory. A notice is the message in which a member sends all its facts to the others.
/// <para>
/// In a pair (a <c>two-node</c> cluster), the peer may have run alone without this node's knowledge. So a fact about
/// the peer may be delayed in two ways:
/// </para>
/// <list type="bullet">
/// <item>A fact read from disk may be "doubted". <c>PeerOffVerifier</c> keeps it out of the ledger until the fence
/// devices confirm again that the peer is off.</item>
/// <item>A new fact may be "held" by <c>PairTakeover</c>. It neither counts nor is persisted until this node has
/// installed a view whose epoch exceeds any that the peer may have used.</item>
/// </list>
/// </remarks>
internal sealed class FencingState(NodeId self, ClusterConfiguration configuration)
{
    private readonly FenceLedger _ledger = new(configuration.AllNodes);
    private readonly PairTakeover _takeover = new();

    // By sender: the view of its last notice, and a notice that arrived before its view was installed.
    private ViewId[] _lastNoticeViews = new ViewId[configuration.Nodes.Count];
    private OffNotice?[] _earlyNotices = new OffNotice?[configuration.Nodes.Count];

    // By node: the newest incarnation that this node had seen before it started.
    private IReadOnlyList<ulong> _seenBeforeStart = [];

    // Whether the wait for the other members' notices has timed out in this view.
    private bool _hasNoticeWaitExpired;

    // The id of the machine's current boot, which is stored with each fact.
    private string _boot = "";

    // The nodes with which this incarnation has installed a view.
    private NodeSet _nodesSeenInViews;

    public NodeId Self => self;

    public ClusterConfiguration Configuration => configuration;

    public Detachments Detachments => field ??= new Detachments(this);

    public ArmedWatchdogs Watchdogs => field ??= new ArmedWatchdogs(this);

    public PeerOffVerifier PeerVerifier => field ??= new PeerOffVerifier(this);

    /// <summary>Null until the first view of this incarnation.</summary>
    public View? View { get; private set; }

    public bool IsQuorate { get; private set; }

    /// <summary>
    /// This node is leaving. In a two-node cluster, facts that it learns from now on are not persisted, and so hold for
    /// this incarnation only.
    /// </summary>
    public bool IsLeaving { get; set; }

    /// <summary>Whether this node is the coordinator of a quorate view, and so sends the fence requests.</summary>
    public bool IsQuorateCoordinator => IsQuorate && View?.Coordinator == self;

    public IReadOnlyList<OffFact> OffFacts => _ledger.Facts;

    /// <summary>The nodes that the ledger shows to be off, except a peer whose fact the takeover still holds.</summary>
    public NodeSet KnownOff => View is null ? NodeSet.Empty : _ledger.KnownOff(View) - _takeover.HeldPeer;

    /// <summary>The known-off nodes that were fenced, as opposed to having left cleanly.</summary>
    public NodeSet Fenced => View is null ? NodeSet.Empty : _ledger.Fenced(View) - _takeover.HeldPeer;

    /// <summary>The state of the nodes outside the view, as reported to all other components.</summary>
    public Standings Standings => new(View?.Id ?? ViewId.None, KnownOff, Fenced, Detachments.EndedDaemons);

    /// <summary>The members that are, or may be, fenced from their storage; none before the first view.</summary>
    public FencedMembers FencedMembers =>
        View is null ? default : FencedMembers.FromFacts(View, OffFacts, configuration);

    /// <summary>
    /// Whether all other members have reported which nodes they know to be off, or the wait has timed out. Waiting
    /// avoids fencing a node that one of them knows to be off. Safety does not depend on it, so the wait is bounded.
    /// </summary>
    public bool IsNoticeWaitOver => _hasNoticeWaitExpired || HasAllNotices;

    /// <summary>Whether every other member has sent its notice for this view.</summary>
    public bool HasAllNotices
    {
        get
        {
            Invariant.That(View is not null);
            foreach (var member in View.Nodes - self)
                if (_lastNoticeViews[member.Index] != View.Id)
                    return false;
            return true;
        }
    }

    public void ApplyConfiguration(ClusterConfiguration next, Effects effects)
    {
        Invariant.That(View is null || next.AllNodes.Contains(View.Nodes));
        var wasPair = PairRules.MayPeerHaveRunAlone(configuration);
        configuration = next;
        // A pair stores fewer facts than a larger cluster. If the cluster becomes a pair, delete the records that a
        // pair would not have stored, so that a restart does not rely on them.
        foreach (var (node, _, _) in OffFacts)
            if (!wasPair && !MayPersistFactAbout(node))
                effects.Delete(new RecordRange(OffRecord.Wire.Tag, node.Index, node.Index));
        _ledger.Take(next.AllNodes); // Applies the new set of configured nodes.
        next.AllNodes.MakeRoomIn(ref _lastNoticeViews);
        next.AllNodes.MakeRoomIn(ref _earlyNotices);
        Watchdogs.OnReconfigured(effects);
    }

    /// <summary>Loads the persisted facts at startup.</summary>
    public void Restore(Started started, Effects effects)
    {
        Invariant.That(View is null);
        foreach (var detach in started.Records.OfType<DetachRecord>()) Detachments.Restore(detach);
        Watchdogs.OnStarted(started, effects);
        _takeover.OnStarted(started);
        _boot = started.Boot;
        _seenBeforeStart = started.History?.LastSeen ?? [];

        if (started.GetPendingRecovery() is not { } generation)
        {
            RestoreStoredFacts(started, effects);
            return;
        }

        // This start follows 'ocf cluster recover'. Discard all stored facts, because the lost nodes may have known
        // later incarnations than those facts name. Only the nodes that the operator declared lost count as off.
        effects.Delete(new RecordRange(OffRecord.Wire.Tag, First: 0, NodeSet.Capacity));
        foreach (var node in generation.Lost)
        {
            var fact = new OffFact(node, _seenBeforeStart.ElementAtOrDefault(node.Index), OffReason.Fenced);
            if (_ledger.Learn(fact)) PersistFact(fact, effects);
        }
    }

    /// <summary>Puts the stored facts into the ledger, except one that must first be verified again.</summary>
    private void RestoreStoredFacts(Started started, Effects effects)
    {
        foreach (var record in started.Records)
        {
            if (record is not OffRecord offRecord) continue;
            var isDoubted = PeerVerifier.TryStartVerification(offRecord, started, effects);
            if (!isDoubted) _ledger.Restore(offRecord.Fact);
        }
    }

    /// <summary>
    /// Handles a peer whose configuration differs, and which is therefore kept out of the view. Suppose that n1 of a
    /// pair starts with a stored fact that n2 is off, although n2 has taken over since. Because n2 is not in the first
    /// view, n1 would start the resources a second time. So if n2 reports that it has quorum (<c>IsServing</c>), n1
    /// forgets the fact. After a reboot the fact is only doubted, and is then refuted
    /// (scenario <c>a-survivor-that-hears-its-peer-serve-does-not-start-alone</c>).
    /// </summary>
    public void OnPeerDiffers(PeerDiffers peer, Effects effects)
    {
        Watchdogs.OnPeerDiffers(peer, effects);
        // A peer that has quorum is evidently not off, so a doubted fact about it is false.
        if (peer.IsServing) PeerVerifier.Refute();
        var isServingOutsideFirstView = View is null && peer.IsKeptOut && peer.IsServing;
        if (!isServingOutsideFirstView) return;
        if (!PairRules.MayPeerHaveRunAlone(configuration)) return;
        var lastSeenIncarnation = _seenBeforeStart.ElementAtOrDefault(peer.Node.Index);
        // Look for a fact that covers every incarnation of the peer that this node has seen, and so makes the peer
        // count as off, although the peer now runs a later incarnation.
        var isWronglyOff =
            OffFacts.Any(
                fact => fact.Node == peer.Node && lastSeenIncarnation <= fact.Life && fact.Life < peer.Incarnation);
        if (!isWronglyOff) return;
        _ledger.Forget(peer.Node);
        effects.Delete(new RecordRange(OffRecord.Wire.Tag, peer.Node.Index, peer.Node.Index));
    }

    /// <summary>
    /// Handles a device's reply to the check whether the peer in a pair is still off, and accepts the stored fact again
    /// once it is verified.
    /// </summary>
    public void OnPeerCheckReply(PowerReply reply, Effects effects)
    {
        if (PeerVerifier.OnReply(reply, effects) is not { } fact) return;
        var isNew = _ledger.Learn(fact);
        if (!isNew) return;
        PersistFact(fact, effects);
        SendNotice(effects);
    }

    /// <summary>Whether every incarnation of the node that the view knows of has ended.</summary>
    public bool HasEnded(NodeId node) => View is not null && _ledger.IsOver(node, View);

    /// <summary>
    /// Applies a quorum decision. For a new view, it applies the notices that arrived early and sends this node's facts
    /// to the members.
    /// </summary>
    public void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        var isNewView = View?.Id != decided.View.Id;
        Invariant.That(decided.View.Contains(self));
        Invariant.That(View is null || decided.View.Id.CompareTo(View.Id) >= 0);
        View = decided.View;
        IsQuorate = Authority.MayFence(decided);
        if (!isNewView) return;
        _hasNoticeWaitExpired = false;
        _nodesSeenInViews |= View.Nodes;
        // A doubted fact is harmless once the peer has joined: it covers only the peer's old incarnation.
        if (PeerVerifier.OnView(View) is { } doubtedFact) _ledger.Learn(doubtedFact);
        if (_takeover.OnView(View, effects) is { } releasedFact) PersistFact(releasedFact, effects);
        foreach (var notice in _earlyNotices)
            if (notice?.View == View.Id)
                MergeNotice(notice, effects);
        Watchdogs.OnView(View, effects);
        SendNotice(effects);
        effects.After(configuration.Timing.Token, new NoticesDue(View.Id));
    }

    /// <summary>
    /// Applies a peer's notice, or holds it if it arrived before its view was installed. Applying it early would be
    /// unsafe: if it says that an old incarnation has ended and the current view does not know the newer one, the node
    /// would count as off.
    /// </summary>
    /// <returns>True if the notice was applied.</returns>
    public bool OnOffNotice(NodeId from, OffNotice notice, Effects effects)
    {
        Invariant.That(from != self);
        _lastNoticeViews[from.Index] = notice.View;

        // The facts of a remote node do not count. It can outlive every store that knew of a later incarnation of the
        // node, which would then wrongly count as off (scenario a-remote-node-is-no-witness-that-another-is-off). In a
        // pair it would also report to each member that the other has left.
        if (configuration.RemoteNodes.Contains(from)) notice = notice with { Facts = [] };
        if (View is null || notice.View.CompareTo(View.Id) > 0)
        {
            _earlyNotices[from.Index] = notice;
            return false;
        }

        // In a pair, ignore a peer with which this incarnation has shared no view. Such a notice comes from a view that
        // this node missed, so this node's replicated log may be behind without this node knowing it. If this node
        // learned from the notice that the peer has left, it would commit alone on its outdated log
        // (scenario `a-quick-rolling-restart-of-a-pair-forks-no-commit`).
        if (PairRules.MayPeerHaveRunAlone(configuration) && !_nodesSeenInViews.Contains(from)) return false;

        // An "unaware" member has been fenced from its storage and does not know it yet. That member restarts when it
        // gets a notice, and planning waits for the restart. A notice of an older view may not have reached that
        // member. So if such a notice changes the set of unaware members, pass the facts on.
        var unawareBefore = FencedMembers.Unaware;
        MergeNotice(notice, effects);
        var isFromOlderView = notice.View != View.Id;
        if (isFromOlderView && FencedMembers.Unaware != unawareBefore) SendNotice(effects);
        Detachments.OnNotice(from, effects);
        return true;
    }

    /// <summary>
    /// Ends the wait for the other members' notices. Returns false if the timer belongs to another view.
    /// </summary>
    public bool OnNoticesDue(NoticesDue due)
    {
        if (due.View != View?.Id) return false;
        Invariant.That(!_hasNoticeWaitExpired);
        _hasNoticeWaitExpired = true;
        return true;
    }

    /// <summary>On the coordinator, records a member as off once it has stopped everything in order to leave.</summary>
    public void OnNodeDeparted(NodeDeparted departed, Effects effects)
    {
        Invariant.That(departed.Node != self || IsLeaving);
        if (View is null || !IsQuorateCoordinator) return;
        RecordFact(new OffFact(departed.Node, View.IncarnationOf(departed.Node), OffReason.Left), effects);
    }

    /// <summary>
    /// Records a member as off that has left without the coordinator's supervision. A node outside the view is ignored,
    /// because otherwise both nodes of a two-node cluster could consider each other off.
    /// </summary>
    public void OnPeerLeft(PeerLeft left, Effects effects)
    {
        Invariant.That(left.Node != self);
        Invariant.That(left.Life > 0); // IncarnationOf returns zero for every node outside the view.
        if (View?.IncarnationOf(left.Node) == left.Life)
            RecordFact(new OffFact(left.Node, left.Life, OffReason.Left), effects);
    }

    /// <summary>Records a fact if it is new, and sends it to the members of the view.</summary>
    public void RecordFact(OffFact fact, Effects effects)
    {
        Invariant.That(View is not null);
        if (!_ledger.Learn(fact)) return;
        // A fact that only confirms the doubted fact is not held. Holding a fact raises the epoch, and a node that
        // keeps restarting must not use up the epochs.
        var confirmsDoubtedFact = PeerVerifier.DoubtedFact is { } doubtedFact && doubtedFact.Node == fact.Node
            && doubtedFact.Life >= fact.Life;
        var isHeld = !confirmsDoubtedFact && _takeover.TryHold(fact, View, configuration, effects);
        if (!isHeld) PersistFact(fact, effects);
        SendNotice(effects);
    }

    private void MergeNotice(OffNotice notice, Effects effects)
    {
        // A notice of a later view waits for that view.
        Invariant.That(View is not null && notice.View.CompareTo(View.Id) <= 0);
        for (var i = 0; i < notice.Facts.Count; i++)
            if (_ledger.Learn(notice.Facts[i]))
                PersistFact(notice.Facts[i], effects);
        Detachments.MergeFacts(notice.Detachments, effects);
    }

    /// <summary>Whether a fact about the node may be persisted. Only a pair restricts this.</summary>
    private bool MayPersistFactAbout(NodeId node) => PairRules.MayPersistKnownOff(configuration, node, IsLeaving);

    private void PersistFact(OffFact fact, Effects effects)
    {
        if (MayPersistFactAbout(fact.Node)) effects.Write(new OffRecord(fact, _boot));
    }

    public void SendNotice(Effects effects) => SendNotice(View?.Nodes ?? NodeSet.Empty, effects);

    public void SendNotice(NodeSet nodes, Effects effects)
    {
        if (View is { } view) effects.Send(nodes - self, new OffNotice(view.Id, _ledger.Facts, Detachments.Facts));
    }
}
