using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The node liveness component (paper 4.2.1): sends five heartbeats per token, and declares a peer dead after a token
/// of silence. This node's own delays do not count against its peers: after a pause it first reads the waiting
/// messages. A heartbeat that arrives after a later one is ignored, so a peer whose packets are delayed soon counts as
/// lossy.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>On each heartbeat timer, this node drops the silent peers and sends a heartbeat. The heartbeat lists the peers
/// that this node hears, and carries the <i>beacon</i>, which is the id of this node's view.</item>
/// <item>A received heartbeat is checked for its sender's history, incarnation and compatibility. Then it goes to the
/// <c>FailureDetector</c>, which decides whether the peer is alive.</item>
/// <item>Whenever a node starts or stops hearing another, this node raises <c>ConnectivityChanged</c>, from which the
/// membership component forms a view.</item>
/// <item>Once this node's <i>departure</i> has begun, it sends goodbyes instead of heartbeats, until each peer has
/// noticed.</item>
/// </list>
/// A <i>round</i> is five heartbeats. A link is <i>narrow</i> if it loses large packets. A peer is <i>returning</i> if
/// its heartbeats arrive again, but it does not count as heard yet.
/// </remarks>
/// <param name="configuration">The hash of this node's <see cref="SettingList"/>.</param>
/// <param name="detectors">Creates the detector for the link from a peer. Without one, the timeout is a token.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class HeartbeatLiveness(
    NodeId self, NodeSet members, TimingOptions timing, ulong configuration, Func<NodeId, string> nameOf,
    Func<NodeId, ILinkDetector?>? detectors = null, IReadOnlyList<string>? networks = null)
    : IComponent, IDescribed, IFindingSource
{
    private readonly FailureDetector _failureDetector = new(members - self, timing, detectors);
    private readonly SlowDiskDetector _slowDiskDetector = new(timing);
    private readonly RoundTripTracker _roundTrips = new(self, members);
    private readonly PacketSizeProber _sizeProber = new(self);
    private readonly DepartureAnnouncer _departure = new(timing);
    private readonly PeerCompatibility _compatibility = new(configuration, timing);
    private readonly HistoryFilter _historyFilter = new();
    private readonly IncarnationFilter _incarnationFilter = new();
    private readonly ImpairmentMonitor _impairment = new();

    // By node index: the last heartbeat of each node. This node's entry is the heartbeat that it currently sends.
    private Heartbeat[] _lastHeartbeats = [.. Enumerable.Repeat(Heartbeat.None, members.IndexLimit)];
    private NodeSet _peers = members - self;
    private ulong _incarnation;

    // What membership wants the heartbeats to announce, such as the id and the protocol level of the current view.
    private BeaconSet _announcement = new(0, Level: 0, NodeSet.Empty, IsMajority: false);

    // The value of _announcement from which the current heartbeat was built. Null forces a new heartbeat to be built.
    private BeaconSet? _sentAnnouncement;

    // The peers with which no new contact is made, because this node is on probation: it was fenced for bad links or a
    // slow processor, and stays out until it has been healthy for a while. Null until a probation is first reported.
    private PeersIgnored? _probation;
    private Instant _nextHeartbeatAt;
    private ulong _heartbeatCount;

    /// <summary>
    /// Whether this node may act without a majority, so that both sides of a partition may fence. If so, a lost carrier
    /// does not shorten the timeout, because the faulty node would then win the fencing race.
    /// </summary>
    public bool MayActAlone { get; set; }

    /// <summary>The value of <see cref="Heartbeat.Watchdog"/> that this node's heartbeats report.</summary>
    internal ulong Watchdog { get; init; }

    /// <summary>The peers that this node hears at present.</summary>
    public NodeSet Hears => _failureDetector.Hears;

    /// <summary>
    /// The peers whose heartbeats are often lost or late or whose links lose large packets, plus this node if its disk
    /// is slow.
    /// </summary>
    public NodeSet Doubts { get; private set; }

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings =>
        Reporter.Findings.Concat(_historyFilter.FindingsAbout(_peers, nameOf))
            .Concat(_incarnationFilter.FindingsAbout(_peers, nameOf));

    public IEnumerable<StatusValue> Status => Reporter.GetStatusValues();

    /// <summary>Describes the peers for the log and the status. It is created on first use.</summary>
    private PeerReporter Reporter =>
        field ??= new(self, _peers, _failureDetector, _roundTrips, _slowDiskDetector, _sizeProber, _lastHeartbeats,
            nameOf, networks ?? []);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Heartbeat heartbeat:
                OnHeartbeat(input.Now, input.From, heartbeat, effects);
                break;
            case BeatDue:
                OnHeartbeatTimer(input.Now, effects);
                break;
            case KeepAlive keepAlive:
                OnKeepAlive(input.Now, input.From, keepAlive, effects);
                break;
            case KeepAliveDue due when !_departure.HasBegun:
                KeepAliveSender.Send(due, Hears, _lastHeartbeats, _incarnation, effects);
                break;
            case NetworkBeat beat:
                Reporter.Receive(input.Now, input.From, beat);
                break;
            case DeliveryStalled or ProbesAsked or SizeProbe when _announcement.Level >= FeatureLevel.SizeProbes:
                if (input.Event is not Message || _peers.Contains(input.From)) _sizeProber.Step(input, effects);
                break;
            case SilenceDue due when input.Now - due.At <= _failureDetector.Processor.Tolerance:
                // If this timer is itself late, the check waits for the next heartbeat, after pending messages are
                // read.
                DropSilentPeers(input.Now, effects);
                break;
            case PortClosed closed when _departure.HasBegun:
                if (_failureDetector.UsesFastDetection) _departure.StopWaitingFor(closed.Node, input.Now, effects);
                break;
            case PortClosed closed when Hears.Contains(closed.Node):
                OnPeerPortClosed(input.Now, closed, effects);
                break;
            case CarrierChanged carrier:
                OnCarrierChanged(input.Now, carrier, effects);
                break;
            case DiskAnswered:
                _slowDiskDetector.OnWriteCompleted(input.Now);
                break;
            case Goodbye or DetachGoodbye:
                OnGoodbye(input.Now, input.From, input.Event, effects);
                break;
            case BeaconSet beacon:
                OnBeaconSet(input.Now, beacon, effects);
                break;
            case IncarnationTooLow or IncarnationsKnown or HistoryDiffers or ClusterIdentified or ServiceChanged:
                OnIdentityEvent(input, effects);
                break;
            case GetLiveness request:
                effects.Answer(request.Call, Reporter.AssessAllPeers(input.Now));
                break;
            case PeersIgnored ignored:
                _probation = ignored;
                break;
            case PeersFenced fenced:
                _departure.Fenced = fenced.Nodes;
                break;
            case Departing departing:
                OnDeparting(input.Now, departing, effects);
                break;
            case DifferencesExpected:
                _compatibility.TolerateDifferences(input.Now);
                break;
            case Reconfigured changed:
                OnReconfigured(input.Now, changed.Next, effects);
                break;
            case Started started:
                OnStarted(input.Now, started, effects);
                break;
            case DeliveryStalled or KeepAliveDue or PortClosed or SilenceDue:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnKeepAlive(Instant now, NodeId from, KeepAlive keepAlive, Effects effects)
    {
        _failureDetector.Receive(now, from, keepAlive);
        if (keepAlive.WantsAnswer && Hears.Contains(from) && !_departure.HasBegun)
            effects.Send(from, new KeepAlive(_incarnation));
    }

    private void OnPeerPortClosed(Instant now, PortClosed closed, Effects effects)
    {
        _failureDetector[closed.Node].IsPortClosed = true;
        OnFailureHint(now, closed.Node, effects);
    }

    private void OnBeaconSet(Instant now, BeaconSet beacon, Effects effects)
    {
        _announcement = beacon;
        SendHeartbeat(now, effects);
    }

    private void OnDeparting(Instant now, Departing departing, Effects effects)
    {
        _departure.IsDetaching = departing.Detaches;
        _departure.Begin(now, _peers, new Connectivity(self, [.. _lastHeartbeats]), _incarnation, effects);
    }

    public void Describe(StateText state)
    {
        Reporter.Describe(state);
        state.Add("departed", _departure.HasBegun);
    }

    private void OnCarrierChanged(Instant now, CarrierChanged carrier, Effects effects)
    {
        _failureDetector.HasCarrier = carrier.IsUp;
        Reporter.HasUpdates = true;
        _impairment.Update(new Connectivity(self, [.. _lastHeartbeats]), carrier.IsUp, effects);
        foreach (var peer in _peers) _failureDetector[peer].IsCutOffByCarrierLoss = !carrier.IsUp && !MayActAlone;
        foreach (var peer in Hears) OnFailureHint(now, peer, effects);
    }

    /// <summary>Handles the events about which incarnations and which cluster history this node accepts.</summary>
    private void OnIdentityEvent(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case IncarnationTooLow rejection
                when rejection.Incarnation == _incarnation && rejection.Last > _incarnation:
                // A peer remembers a later incarnation of this node (Last), so restart with a higher number.
                if (_departure.HasBegun || !_compatibility.SupportedLevels.Contains(FeatureLevel.IncarnationFloors))
                    break;
                effects.Raise(new IncarnationRefused(
                    $"had a higher incarnation before, as {nameOf(input.From)} remembers: its disk is new or has gone "
                    + "back, and its clock may be behind", rejection.Last));
                break;
            case IncarnationsKnown known:
                _incarnationFilter.MergeIncarnations(known.Last);
                break;
            case HistoryDiffers differs:
                _historyFilter.Handle(input.From, differs);
                break;
            case ClusterIdentified identified:
                _historyFilter.Handle(identified);
                break;
            case ServiceChanged changed:
                _historyFilter.Handle(changed);
                break;
        }
    }

    private void OnReconfigured(Instant now, ClusterConfiguration next, Effects effects)
    {
        Invariant.That(next.AllNodes.Contains(self));
        var previousPeers = _peers;
        _peers = next.AllNodes - self;
        _lastHeartbeats = Heartbeat.RestrictTo(_lastHeartbeats, next.AllNodes);
        _failureDetector.ApplyPeers(_peers);
        _roundTrips.ApplyNodes(next.AllNodes);
        Reporter.Reconfigure(_peers, _lastHeartbeats, next.Networks);
        var changeDeadline = _compatibility.ApplyConfiguration(now, next);
        _failureDetector.Timing.ApplyTiming(now, next.Timing, changeDeadline);
        _failureDetector.UsesFastDetection = next.Timing.UsesFastDetection;
        _slowDiskDetector.ApplyTiming(next.Timing);
        _departure.ApplyTiming(next.Timing);
        MayActAlone = LivenessKinds.AllowsActingWithoutMajority(next);
        _sentAnnouncement = null;
        SendHeartbeat(now, effects);
        if (_peers != previousPeers && !_departure.HasBegun) RaiseConnectivityChanged(effects);
    }

    private void OnHeartbeat(Instant now, NodeId from, Heartbeat heartbeat, Effects effects)
    {
        if (!_peers.Contains(from)) return;
        if (_departure.HasBegun)
        {
            // A peer that no longer hears this node has noticed its departure.
            if (!heartbeat.Hears.Contains(self)) _departure.StopWaitingFor(from, now, effects);
            return;
        }

        ref var peer = ref _failureDetector[from];

        // Check the history first: the incarnations that we remember do not apply to a node from another history.
        var hasSameHistory = _historyFilter.TryAdmit(now, from, heartbeat, _lastHeartbeats[self.Index], effects);
        _historyFilter.UpdateRivals(now, _peers, _failureDetector.Timing.Token, effects);
        if (!hasSameHistory) return;
        if (!_incarnationFilter.TryAdmit(from, heartbeat, peer.Incarnation, Hears.Contains(from), effects)) return;
        if (!_compatibility.CheckCompatible(
            now, from, heartbeat, _lastHeartbeats[from.Index], _announcement.Level, effects))
        {
            AnswerStartingPeer(from, heartbeat, effects);
            return;
        }

        // Drop invalid heartbeats. Incarnations start at one, and only a peer with a different configuration can hear
        // nodes that ours lacks.
        var hasSameConfiguration = heartbeat.Configuration == _compatibility.ConfigurationHash;
        var nodes = _peers + self;
        var hearsUnknownNodes = hasSameConfiguration && !nodes.Contains(heartbeat.Hears);
        if (heartbeat.Incarnation == 0 || hearsUnknownNodes) return;
        heartbeat = heartbeat.RestrictTo(nodes);
        if (heartbeat.Incarnation > peer.Incarnation)
        {
            peer = peer.ForNextIncarnation(heartbeat.Incarnation, _failureDetector.Lossy.Contains(from));
            if (heartbeat.Level < FeatureLevel.SizeProbes) _sizeProber.Forget(from);
        }

        if (heartbeat.Echo is { } echo) _roundTrips.Receive(now, from, heartbeat.Round, echo);
        if (peer.HasDeparted) return;
        var isFresh = _failureDetector.Receive(now, from, heartbeat);
        if (!isFresh) return;
        ApplyAcceptedHeartbeat(now, from, heartbeat, effects);
    }

    /// <summary>
    /// Answers an incompatible peer at once if it is starting while this node has quorum. Where a node may act alone, a
    /// starting one listens for little more than one heartbeat interval, and then runs the resources by itself.
    /// </summary>
    private void AnswerStartingPeer(NodeId from, Heartbeat heartbeat, Effects effects)
    {
        // The beacon is zero until the peer has its first view.
        var isPeerStarting = heartbeat is { Beacon: 0, History.State: ServiceState.Contending };
        var isServing = _lastHeartbeats[self.Index].History?.State == ServiceState.Serving;
        if (MayActAlone && isPeerStarting && isServing) effects.Send(from, _lastHeartbeats[self.Index]);
    }

    /// <summary>
    /// Stores a heartbeat that has passed all checks, and reports what it changes about the contacts.
    /// </summary>
    private void ApplyAcceptedHeartbeat(Instant now, NodeId from, Heartbeat heartbeat, Effects effects)
    {
        var isUnchanged = _lastHeartbeats[from.Index].SaysTheSameAs(heartbeat);
        var droppedByPeer = _lastHeartbeats[from.Index].Hears - heartbeat.Hears;
        var droppedOnlyByPeer = droppedByPeer & Hears;
        if (!isUnchanged) _lastHeartbeats[from.Index] = heartbeat;

        // Send an extra heartbeat to the nodes that this node still hears, but the peer has stopped hearing. If such a
        // node's daemon has ended, its machine answers that the port is closed, which speeds up the detection.
        effects.Send(droppedOnlyByPeer, _lastHeartbeats[self.Index]);

        // While this node is on probation, it ignores new contacts. The first heartbeat of an ignored peer marks the
        // peer as returning. Its later heartbeats leave it in that state.
        var isIgnored = _probation?.AppliesTo(from, heartbeat) == true;
        var isReportedAndIgnored = isIgnored && _failureDetector.Returning.Contains(from);
        if (!Hears.Contains(from) && !isReportedAndIgnored) OnPeerReturning(now, from, isIgnored, effects);
        else if (!isUnchanged) RaiseConnectivityChanged(effects);
    }

    /// <summary>
    /// Handles a heartbeat from a peer that does not count as heard. A link that has flapped must stay up for a while
    /// first; meanwhile the peer is reported to the layers above as returning.
    /// </summary>
    private void OnPeerReturning(Instant now, NodeId from, bool isIgnored, Effects effects)
    {
        Invariant.That(!Hears.Contains(from));
        var mayCountAsHeard =
            !isIgnored && _failureDetector[from]
                .HasStabilized(now, _failureDetector.Timing.Token, isNeededForMajority: !_announcement.IsMajority);
        if (!mayCountAsHeard)
        {
            if (_failureDetector.Returning.Contains(from)) return;
            _failureDetector.Returning += from;
        }
        else
        {
            _failureDetector.Returning -= from;
            _failureDetector.Hears += from;
            // Send an extra heartbeat, so that both sides agree within a round trip instead of two intervals.
            SendHeartbeat(now, effects);
        }

        RaiseConnectivityChanged(effects);
    }

    private void OnHeartbeatTimer(Instant now, Effects effects)
    {
        if (_departure.HasBegun)
        {
            _departure.RepeatGoodbye(now, _incarnation, effects);
            return;
        }

        _heartbeatCount++;
        var timerDelay = now - _nextHeartbeatAt;
        ScheduleHeartbeat(now, effects);

        // The timer is more than an interval late, so this node was stalled and its peers' heartbeats are still unread.
        if (timerDelay > _failureDetector.Timing.Heartbeat)
        {
            _failureDetector.DiscountStall(timerDelay);
            _slowDiskDetector.DiscountStall(timerDelay);
        }

        // Update the verdicts about this node's processor and disk, and about its links.
        var previousHeartbeat = _lastHeartbeats[self.Index];
        _failureDetector.Processor.OnTimer(timerDelay);
        if (_failureDetector.Processor.WasLastTimerLate) effects.Raise(new TimerWasLate(timerDelay));
        _failureDetector.UpdateLossyLinks(now);
        _historyFilter.UpdateRivals(now, _peers, _failureDetector.Timing.Token, effects);
        if (_slowDiskDetector.TryStartTestWrite(now)) effects.Raise(DiskAsked.Instance);
        Doubts = _failureDetector.Lossy | (_sizeProber.NarrowPeers & _peers);
        if (_slowDiskDetector.IsSlow) Doubts += self;

        // Send the heartbeat, and tell the membership component if it reports other faults than the previous one.
        var hasDroppedPeers = DropSilentPeers(now, effects);
        if (!hasDroppedPeers) SendHeartbeat(now, effects); // Dropping peers already sends a heartbeat.
        if (!previousHeartbeat.ReportsSameFaultsAs(_lastHeartbeats[self.Index])) RaiseConnectivityChanged(effects);

        // Probe the packet sizes of ignored peers too. Otherwise their links would count as narrow for ever, and this
        // node's probation would never end. A node with a slow processor probes no peer.
        var ignoredReturning = _failureDetector.Returning & (_probation?.Peers ?? NodeSet.Empty);
        var probed = _failureDetector.Processor.IsSlow ? NodeSet.Empty : Hears | ignoredReturning;
        _sizeProber.OnHeartbeatTimer(probed, _lastHeartbeats, _roundTrips, _failureDetector.Timing.Heartbeat, effects);

        // Send the optional messages that the protocol level allows: heartbeats on each network, and keep-alives.
        if (_announcement.Level >= FeatureLevel.NetworkBeats)
            Reporter.Networks?.SendBeats(Hears, _incarnation, _heartbeatCount, effects);
        if (_compatibility.SupportedLevels.Contains(FeatureLevel.KeepAlives))
            KeepAliveSender.RequestKeepAlives(
                _failureDetector.FindKeepAliveTargets(now), _lastHeartbeats, _incarnation, effects);
        _failureDetector.ScheduleSilenceCheck(now, effects);
        Reporter.ReportChanges(now, effects);
    }

    /// <summary>
    /// Drops the peers that have been silent for too long, and announces that. Returns true if there were any.
    /// </summary>
    private bool DropSilentPeers(Instant now, Effects effects)
    {
        var silent = _failureDetector.FindSilent(now);
        if (_departure.HasBegun || silent.IsEmpty) return false;
        _failureDetector.Hears -= silent;
        Invariant.That(_peers.Contains(Hears));
        SendHeartbeat(now, effects);
        Reporter.HasUpdates = true;
        Reporter.ReportChanges(now, effects); // Report first, so that the log shows cause before effect.
        RaiseConnectivityChanged(effects);
        return true;
    }

    /// <summary>
    /// Handles a hint that a peer is gone: a closed port or a lost carrier. A closed-port report may predate the peer's
    /// last start or be forged, and a lost carrier may leave another path working. So the peer counts as dead only if
    /// its next heartbeat is missing too.
    /// </summary>
    private void OnFailureHint(Instant now, NodeId node, Effects effects)
    {
        Invariant.That(_failureDetector[node].WasEverHeard);
        if (!_failureDetector.UsesFastDetection) return;
        var deadline = _failureDetector[node].SilentSince + _failureDetector.GetTimeout(node);

        // The timer gets one extra tick, because a silence must exceed the timeout to count.
        if (deadline < now) DropSilentPeers(now, effects);
        else effects.After(deadline - now + new TimeSpan(1), new SilenceDue(deadline));
    }

    private void OnStarted(Instant now, Started started, Effects effects)
    {
        _incarnation = started.Incarnation;
        _compatibility.SupportedLevels = started.Speaks;
        _historyFilter.Initialize(started);
        _incarnationFilter.MergeIncarnations(started.History?.LastSeen ?? []);
        _announcement = _announcement with { Level = started.Level };
        SendHeartbeat(now, effects);
        ScheduleHeartbeat(now, effects);
    }

    private void OnGoodbye(Instant now, NodeId from, Event goodbye, Effects effects)
    {
        if (!_peers.Contains(from) || !_failureDetector[from].WasEverHeard) return;
        if (_departure.HasBegun)
        {
            _departure.StopWaitingFor(from, now, effects);
            return;
        }

        var incarnation = goodbye is Goodbye left ? left.Incarnation : ((DetachGoodbye)goodbye).Incarnation;
        if (incarnation != _failureDetector[from].Incarnation) return;
        Invariant.That(incarnation > 0);
        _failureDetector[from].HasDeparted = true;
        Reporter.HasUpdates = true;

        // After a DetachGoodbye the node's resources keep running, so it must not be reported as having left.
        if (goodbye is Goodbye) effects.Raise(new PeerLeft(from, incarnation));
        if (!Hears.Contains(from)) return;
        _failureDetector.Hears -= from;
        SendHeartbeat(now, effects);
        RaiseConnectivityChanged(effects);
    }

    private void ScheduleHeartbeat(Instant now, Effects effects)
    {
        Invariant.That(!_departure.HasBegun);
        _nextHeartbeatAt = now + _failureDetector.Timing.Heartbeat;
        effects.After(_failureDetector.Timing.Heartbeat, BeatDue.Instance);
        if (!_failureDetector.UsesFastDetection && _compatibility.SupportedLevels.Contains(FeatureLevel.KeepAlives))
            KeepAliveSender.Schedule(_failureDetector.Timing.Heartbeat, effects);
    }

    /// <summary>Sends a heartbeat to all peers. It is rebuilt only if its content has changed.</summary>
    private void SendHeartbeat(Instant now, Effects effects)
    {
        if (_departure.HasBegun) return;
        Invariant.That(_incarnation > 0);
        var round = 1 + _heartbeatCount / HeartbeatHistory.HeartbeatsPerRound;
        var previousHeartbeat = _lastHeartbeats[self.Index];
        var hasSlowProcessor = _failureDetector.Processor.IsSlow;
        var narrow = _sizeProber.StableNarrowPeers & Doubts;
        var historyReport = _announcement.Level >= FeatureLevel.Identity ? _historyFilter.OwnReport : null;

        // The previous heartbeat is reused if none of its fields that can change would differ.
        var isUpToDate = ReferenceEquals(previousHeartbeat.History, historyReport) && previousHeartbeat.Round == round
            && previousHeartbeat.Hears == Hears && previousHeartbeat.Doubts == Doubts
            && previousHeartbeat.HasSlowProcessor == hasSlowProcessor
            && previousHeartbeat.Narrow == narrow && previousHeartbeat.HasStalled == _sizeProber.HasStalled
            && ReferenceEquals(_sentAnnouncement, _announcement);
        if (!isUpToDate)
        {
            var levels = _compatibility.SupportedLevels;
            _lastHeartbeats[self.Index] = new Heartbeat(
                _incarnation, _compatibility.ConfigurationHash, Hears, _announcement.Value,
                levels.Oldest, levels.Newest, _announcement.Level,
                round, Doubts, _announcement.Refuses, hasSlowProcessor, Echo: null, narrow, _sizeProber.HasStalled,
                _historyFilter.Generation, historyReport, Watchdog: historyReport is null ? 0 : Watchdog);
        }

        _sentAnnouncement = _announcement;
        var outgoing = _lastHeartbeats[self.Index];

        // Only the first heartbeat of a round carries an echo, which measures the round-trip time.
        if (previousHeartbeat.Round != round) outgoing = outgoing with { Echo = _roundTrips.BeginRound(now, round) };
        effects.Send(_peers, outgoing);
    }

    private void RaiseConnectivityChanged(Effects effects)
    {
        Invariant.That(!Hears.Contains(self));
        Invariant.That(_lastHeartbeats[self.Index].Hears == Hears);
        Reporter.HasUpdates = true;
        var connectivity = new Connectivity(self, [.. _lastHeartbeats])
        {
            Returning = _failureDetector.Returning,
            Flapping = _failureDetector.Flapping,
        };
        _impairment.Update(connectivity, _failureDetector.HasCarrier, effects);
        effects.Raise(new ConnectivityChanged(connectivity));
    }
}
