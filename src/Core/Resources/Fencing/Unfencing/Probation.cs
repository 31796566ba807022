using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Keeps this node out of the cluster for a while after it was fenced for bad links or a slow processor (paper 4.4.3).
/// The other nodes cannot leave such a node off, because it reboots after its watchdog fires, or unfences itself. It
/// would be fenced endlessly, and each round would hold up the others
/// (scenario <c>a-node-with-lossy-links-stays-fenced-until-they-heal</c>). So the node neither joins nor unfences
/// itself until it has been healthy for a while, or the <c>fence-loop-window</c> ("the window") has passed. Each such
/// fencing is a "relapse", and doubles the time for which the node must be healthy.
/// </summary>
/// <remarks>
/// The state is a <see cref="ProbationRecord"/>, which goes through these stages:
/// <list type="number">
/// <item>Empty: nothing has happened.</item>
/// <item>Suspicion: the node has lost contact over a bad link and may be fenced, so it stores the peers concerned. The
/// suspicion is dropped if the node still has quorum a minute later.</item>
/// <item>In force: the node finds that it was reset, or that its storage is cut. It counts a relapse, and ignores
/// those peers.</item>
/// <item>Over: only the count of relapses remains, until the window has passed.</item>
/// </list>
/// Safety does not depend on this: to the others, the node appears to be behind a broken link.
/// </remarks>
internal sealed class Probation(NodeId self, ClusterConfiguration configuration)
{
    /// <summary>The observation period in tokens: fifty heartbeats, which is enough to reveal a lossy link.</summary>
    private const int ObservationPeriodInTokens = 10;

    private const int MaxDoublings = 10;

    /// <summary>From this many relapses on, a node whose watchdog has no poison pill also withholds its vote.</summary>
    private const int RelapsesToWithholdVote = 2;

    /// <summary>From this many relapses on, a single late timer restarts the period that must be healthy.</summary>
    private const int RelapsesToCountLateTimers = 2;

    private static readonly FindingKind OnProbationFinding = new(
        "on-probation",
        "is on probation, because it was fenced while its links or its processor were degraded; it returns once they "
        + "have been healthy for {seconds} s, or if you restart Ocf there",
        "fix its links or its load, and wait or restart Ocf there");

    /// <summary>A node that has quorum this long after a loss of contact was not fenced for that loss.</summary>
    private static readonly TimeSpan SuspicionTimeout = TimeSpan.FromMinutes(1);

    private static readonly ProbationRecord EmptyRecord = new(Boot: "", NodeSet.Empty, Relapses: 0, IsInForce: false);

    private static readonly PeersIgnored NoPeersIgnored = new(NodeSet.Empty, OnlyWithQuorum: false);

    // The current state, and the state that was last written to disk.
    private ProbationRecord _record = EmptyRecord;
    private ProbationRecord _persistedRecord = EmptyRecord;
    private Connectivity? _connectivity;
    private QuorumDecided? _quorumDecision;

    // What the liveness component was last told.
    private PeersIgnored _ignoredPeers = NoPeersIgnored;

    // The peers to which this node recently had bad links, and when a bad link was last observed.
    private (NodeSet Peers, Instant At) _badLinks;

    // The members with which this node recently lost contact, and when that last happened.
    private (NodeSet Peers, Instant At) _lostContacts;

    // The window and the suspicion timeout count from this time.
    private Instant _recordRenewedAt;
    private Instant _healthySince;

    // When a heartbeat of any member was last heard.
    private Instant _lastHeardAt;

    // The id of the machine's current boot.
    private string _boot = "";
    private bool _isLeaving;
    private bool _hasTimer;

    /// <summary>
    /// Whether the probation delays unfencing. False while the node receives nothing, since it may be fenced from the
    /// network.
    /// </summary>
    public bool DelaysUnfencing { get; private set; }

    public IEnumerable<Finding> Findings =>
        _record.IsInForce ? [OnProbationFinding.Of($"{RequiredHealthyTime.Ticks / TimeSpan.TicksPerSecond}")] : [];

    private TimeSpan ObservationPeriod => ObservationPeriodInTokens * configuration.Timing.Token;

    /// <summary>How long the node must be healthy before its probation ends. It doubles with each relapse.</summary>
    private TimeSpan RequiredHealthyTime =>
        new(ObservationPeriod.Ticks << Math.Clamp(_record.Relapses - 1, 0, MaxDoublings));

    private TimeSpan FenceLoopWindow => configuration.Properties.FenceLoopWindow;

    /// <summary>
    /// Whether this node can be put on probation: it is not leaving, the window is enabled, and one of its devices lets
    /// it return from a fencing by itself.
    /// </summary>
    private bool IsProbationPossible => !_isLeaving && FenceLoopWindow > TimeSpan.Zero && CanReturnFromFencingUnaided;

    /// <summary>
    /// Whether a watchdog fences this node, so that it reboots, or a device that cuts only its storage or network.
    /// </summary>
    private bool CanReturnFromFencingUnaided =>
        CanUnfenceItself || configuration.Fencing.Any(device => device.IsWatchdog && device.Targets.Contains(self));

    private bool CanUnfenceItself =>
        configuration.Fencing.Any(device => device.LeavesPower && device.Targets.Contains(self));

    private bool HasWatchdogWithoutPill => configuration.FindWatchdog(self) is { IsPoisonPill: false };

    /// <summary>The peers whose heartbeats arrive, including those that have only just been heard again.</summary>
    private NodeSet AudiblePeers =>
        _connectivity is null ? NodeSet.Empty : _connectivity.Hears | _connectivity.Returning;

    /// <summary>The audible members whose last heartbeat (<c>Said</c>) says that they are serving.</summary>
    private NodeSet ServingPeers => (AudiblePeers & configuration.MemberNodes)
        .Where(peer => _connectivity?.Said[peer.Index].History?.State == ServiceState.Serving);

    /// <summary>Updates the probation. The component that owns it calls this after each of its own steps.</summary>
    public void Step(in Input input, StorageAccess storage, int protocolLevel, Effects effects)
    {
        var now = input.Now;
        RecordLinkHealth(now);
        switch (input.Event)
        {
            case Started started:
                OnStarted(now, started, effects);
                return;
            case ConnectivityChanged { Connectivity: var connectivity }:
                OnConnectivityChanged(now, connectivity);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(now, decided);
                break;
            case Reconfigured changed:
                configuration = changed.Next;
                break;
            case NodeLeaving:
                _isLeaving = true;
                break;
            case TimerWasLate late when protocolLevel >= FeatureLevel.Admission:
                OnLateTimer(now, late.Delay);
                break;
            case ProbationDue:
                _hasTimer = false;
                break;
        }

        if (_record.IsInForce) EndProbationIfDue(now, storage);
        else RecordSuspicion(now, storage, protocolLevel);
        UpdateIgnoredPeers(effects);
        DelaysUnfencing = _record.IsInForce && now - _lastHeardAt < ObservationPeriod;
        if (_record != _persistedRecord)
        {
            _persistedRecord = _record;
            effects.Write(_record);
        }

        if (_record != EmptyRecord) SetTimer(effects);
    }

    private void OnQuorumDecided(Instant now, QuorumDecided decided)
    {
        if (!decided.Quorate) RecordLostContact(now, configuration.MemberNodes);
        _quorumDecision = decided;
    }

    /// <summary>
    /// Records a stall that may get this node fenced from its storage. A node that stalls only now and then is fenced
    /// before its processor counts as slow. One stall may be an accident, so it only counts as a relapse. Another is a
    /// suspicion (scenario <c>a-node-that-keeps-stalling-tries-again-after-each-window</c>).
    /// </summary>
    private void OnLateTimer(Instant now, TimeSpan delay)
    {
        if (_record.Relapses >= RelapsesToCountLateTimers) _healthySince = now;
        var mayBeFenced = 2 * delay > configuration.Timing.Token && CanUnfenceItself;
        if (!mayBeFenced || !IsProbationPossible || _record.IsInForce) return;
        _record = _record == EmptyRecord
            ? _record with { Boot = _boot, Relapses = 1 }
            : _record with { Boot = _boot, Peers = configuration.MemberNodes - self };
        _recordRenewedAt = now;
    }

    private void OnConnectivityChanged(Instant now, Connectivity connectivity)
    {
        RecordLostContact(now, (_connectivity?.Reachable ?? NodeSet.Empty) - connectivity.Reachable);
        RecordLostContact(now, FindPeersInNewerView(connectivity));
        _connectivity = connectivity;
        RecordLinkHealth(now);
    }

    /// <summary>
    /// Returns the peers that have gone on to a newer view. They renew no lease, so this node may be reset while it
    /// still hears them (scenario <c>a-cut-link-beside-a-lossy-node-resets-no-node-a-third-time</c>).
    /// </summary>
    private NodeSet FindPeersInNewerView(Connectivity connectivity) => _quorumDecision is { View.Id: var viewId }
        ? connectivity.Hears.Where(peer => ViewId.FromPacked(connectivity.Said[peer.Index].Beacon).Epoch > viewId.Epoch)
        : NodeSet.Empty;

    /// <summary>
    /// Restores the probation at startup. It writes nothing, so that the liveness component knows which peers to ignore
    /// before their first heartbeats arrive.
    /// </summary>
    private void OnStarted(Instant now, Started started, Effects effects)
    {
        _boot = started.Boot;
        _recordRenewedAt = now;
        _persistedRecord = started.Records.OfType<ProbationRecord>().SingleOrDefault() ?? EmptyRecord;
        _record = _persistedRecord;
        // The machine has rebooted since the record was written, presumably because its watchdog fired.
        var wasReset = _record.Boot != _boot && configuration.FindWatchdog(self) is not null;
        var wasFencedWhileDegraded = !_record.Peers.IsEmpty && (_record.IsInForce || wasReset);
        var hasStoredRecord = _record.Boot != "";
        var isFirstRecordedReset = wasReset && hasStoredRecord && _record.Relapses == 0;
        if (IsProbationPossible && wasFencedWhileDegraded)
        {
            StartProbation(now);
            UpdateIgnoredPeers(effects);
        }
        else if (isFirstRecordedReset)
        {
            // A reset for another cause starts no probation, but counts as a relapse. For example, a cut link may have
            // left the node with only a lossy peer
            // (scenario `a-cut-link-beside-a-lossy-node-resets-no-node-a-third-time`).
            _record = _record with { Relapses = 1 };
        }

        if (_record != EmptyRecord) SetTimer(effects);
    }

    /// <summary>
    /// Records the peers to which this node has bad links. During a probation, a bad link or complete silence restarts
    /// the healthy period.
    /// </summary>
    private void RecordLinkHealth(Instant now)
    {
        var audibleMembers = AudiblePeers & configuration.MemberNodes;
        var badPeers = NodeSet.Empty;
        if (_connectivity is { } connectivity)
        {
            // A slow processor makes every link of this node bad.
            var ownReport = connectivity.Said[self.Index];
            badPeers = ownReport.HasSlowProcessor
                ? audibleMembers
                : connectivity.BadLinksOf(self, peers: audibleMembers, witnesses: audibleMembers);
        }

        if (!badPeers.IsEmpty) _badLinks = (GetRecentPeers(_badLinks, now) | badPeers, now);
        if (!audibleMembers.IsEmpty) _lastHeardAt = now;

        if (!_record.IsInForce) return;

        // If any peers are serving, only the links to them count. A peer outside their quorum may itself be the faulty
        // end of the link (scenario `a-probation-ends-beside-another-lossy-node`).
        var relevantPeers = _record.Peers & (ServingPeers.IsEmpty ? audibleMembers : ServingPeers);
        if (audibleMembers.IsEmpty || badPeers.Overlaps(relevantPeers)) _healthySince = now;
    }

    /// <summary>Records that this node has lost contact with members of its quorate view.</summary>
    private void RecordLostContact(Instant now, NodeSet peers)
    {
        if (_quorumDecision is { Quorate: true, View.Nodes: var members } && peers.Overlaps(members))
            _lostContacts = (GetRecentPeers(_lostContacts, now) | (peers & members), now);
    }

    /// <summary>Returns the peers of an observation, or none if it is older than the observation period.</summary>
    private NodeSet GetRecentPeers((NodeSet Peers, Instant At) observation, Instant now) =>
        now - observation.At < ObservationPeriod ? observation.Peers : NodeSet.Empty;

    /// <summary>
    /// While not on probation, records each loss of contact that may get this node fenced. This must be stored in
    /// advance, because a reset leaves no time to write.
    /// </summary>
    private void RecordSuspicion(Instant now, StorageAccess storage, int protocolLevel)
    {
        var hasLostContactOverBadLink = GetRecentPeers(_badLinks, now).Overlaps(GetRecentPeers(_lostContacts, now));
        var mayBeFencedForBadLinks = hasLostContactOverBadLink || IsFencedAndKeptOut(now, storage);
        // Without quorum the watchdog gets no lease and fires, even if no link was bad.
        var mayBeReset = _record == EmptyRecord && _quorumDecision is { Quorate: false }
            && !GetRecentPeers(_lostContacts, now).IsEmpty
            && HasWatchdogWithoutPill;
        var mayBeFenced = mayBeFencedForBadLinks || mayBeReset;
        var isRecordSupported = protocolLevel >= FeatureLevel.Admission;
        if (mayBeFenced && isRecordSupported && IsProbationPossible)
        {
            var peers = mayBeFencedForBadLinks ? _record.Peers | _badLinks.Peers : _record.Peers;
            _record = _record with { Boot = _boot, Peers = peers };
            _recordRenewedAt = now;
        }

        if (_record != EmptyRecord) ResolveSuspicion(now, storage);
    }

    /// <summary>
    /// Clears a record that has expired, starts the probation if the expected fencing has happened, or drops the
    /// suspicion if this node still has quorum well after the loss of contact.
    /// </summary>
    private void ResolveSuspicion(Instant now, StorageAccess storage)
    {
        var recordAge = now - _recordRenewedAt;
        var wasFencedOverBadLinks = storage == StorageAccess.Cut && !_record.Peers.IsEmpty;
        var hasEscapedFencing = _quorumDecision is { Quorate: true } && recordAge >= SuspicionTimeout;
        if (!IsProbationPossible || recordAge >= FenceLoopWindow) _record = EmptyRecord;
        else if (wasFencedOverBadLinks) StartProbation(now);
        else if (hasEscapedFencing)
            _record = _record.Relapses == 0 ? EmptyRecord : _record with { Peers = NodeSet.Empty };
    }

    /// <summary>
    /// Whether this node's storage is already cut and bad links keep it from rejoining, although it has stored no
    /// suspicion. That happens if each earlier incarnation was fenced before it could measure its links.
    /// </summary>
    private bool IsFencedAndKeptOut(Instant now, StorageAccess storage) =>
        storage == StorageAccess.Cut && _record is { Relapses: 0, Peers.IsEmpty: true }
        && IsKeptOutByBadLinks(GetRecentPeers(_badLinks, now));

    /// <summary>
    /// Whether this node lacks quorum and has bad links to all serving peers. Those links may keep it from forming any
    /// view (scenario <c>a-cut-link-beside-a-lossy-node-causes-no-loop-of-unfencing</c>).
    /// </summary>
    private bool IsKeptOutByBadLinks(NodeSet badLinks) =>
        _quorumDecision is not { Quorate: true } && !ServingPeers.IsEmpty && badLinks.Contains(ServingPeers);

    private void StartProbation(Instant now)
    {
        if (!_record.IsInForce) _record = _record with { IsInForce = true, Relapses = _record.Relapses + 1 };
        _recordRenewedAt = now;
        _healthySince = now;
        _lastHeardAt = now;
    }

    private void UpdateIgnoredPeers(Effects effects)
    {
        var ignoredPeers = ChoosePeersToIgnore();
        if (ignoredPeers == _ignoredPeers) return;
        _ignoredPeers = ignoredPeers;
        effects.Raise(ignoredPeers);
    }

    /// <summary>
    /// Chooses the peers with which this node makes no new contact. A node that has quorum, or may act alone, ignores
    /// none. It would not keep itself out, but the peers, which would then be fenced.
    /// </summary>
    private PeersIgnored ChoosePeersToIgnore()
    {
        if (!_record.IsInForce || _quorumDecision is { Quorate: true } || Authority.MayStartAlone(configuration))
            return NoPeersIgnored;

        // Normally this node ignores only peers that have quorum, because the others may need its vote. But a quorum
        // over a bad link arms the watchdogs of all its members, and the next break resets them all. So after repeated
        // relapses this node also ignores peers without quorum
        // (scenario `a-degraded-link-resets-no-node-a-third-time`).
        var mayVote = _record.Relapses < RelapsesToWithholdVote || !HasWatchdogWithoutPill;
        return new PeersIgnored(_record.Peers, OnlyWithQuorum: mayVote);
    }

    /// <summary>
    /// Ends the probation once the node has been healthy long enough, is back anyway, or the window has passed.
    /// </summary>
    private void EndProbationIfDue(Instant now, StorageAccess storage)
    {
        var hasRejoined = _quorumDecision is { Quorate: true } && storage == StorageAccess.Open;
        var hasTimeLeft = now - _healthySince < RequiredHealthyTime && now - _recordRenewedAt < FenceLoopWindow;
        if (IsProbationPossible && !hasRejoined && hasTimeLeft) return;
        _record = IsProbationPossible ? _record with { Peers = NodeSet.Empty, IsInForce = false } : EmptyRecord;
        _recordRenewedAt = now;
        _lostContacts = default;
    }

    private void SetTimer(Effects effects)
    {
        if (!_hasTimer) effects.After(configuration.Timing.Token, new ProbationDue());
        _hasTimer = true;
    }
}

/// <summary>
/// The persisted probation state. A node writes it when it loses contact while degraded, or loses quorum while it has a
/// watchdog.
/// </summary>
/// <param name="Boot">The boot in which that happened.</param>
/// <param name="Peers">The peers at the other end of the bad links; empty once the problem is over.</param>
/// <param name="Relapses">
/// How many times in a row the node was fenced for either reason. A first stall counts as one.
/// </param>
/// <param name="IsInForce">The node is on probation.</param>
[Wire(18, 32), Since(FeatureLevel.Admission)]
internal sealed partial record ProbationRecord(
    [Max(255)] string Boot, NodeSet Peers, [Max(int.MaxValue)] int Relapses, bool IsInForce) : Record;

/// <summary>The timer that re-evaluates the probation once per token.</summary>
internal sealed record ProbationDue : Alarm;
