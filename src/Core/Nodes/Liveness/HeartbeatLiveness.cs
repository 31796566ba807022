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
/// This folder finds out which nodes hear each other. <c>HeartbeatLiveness</c> exchanges the heartbeats,
/// <c>FailureDetector</c> judges each peer, and <c>Connectivity</c> is the result that membership reads.
/// <see cref="Fitness"/>, <c>HistoryFilter</c> and <c>IncarnationFilter</c> reject peers that must not join.
/// <c>NetworkWatch</c>, <c>SizeProbes</c>, <c>DiskWatch</c> and <c>ProcessorWatch</c> detect partial faults.
/// </remarks>
/// <param name="configuration">The hash of this node's <see cref="SettingList"/>.</param>
/// <param name="detectors">Creates the detector for the link from a peer. Without one, the timeout is a token.</param>
public sealed class HeartbeatLiveness(
    NodeId self, NodeSet members, TimingOptions timing, ulong configuration, Func<NodeId, string> nameOf,
    Func<NodeId, ILinkDetector?>? detectors = null, IReadOnlyList<string>? networks = null)
    : IComponent, IDescribed, IInspected
{
    private readonly FailureDetector _peers = new(members - self, timing, detectors);
    private readonly DiskWatch _disk = new(timing);
    private readonly RoundTrips _trips = new(self, members);
    private readonly SizeProbes _probes = new(self);
    private readonly Farewell _farewell = new(timing);
    private readonly Fitness _fitness = new(configuration, timing);
    private readonly HistoryFilter _histories = new();
    private readonly IncarnationFilter _incarnations = new();
    private readonly ImpairmentWatch _impairment = new();

    // By node index: the last heartbeat of each node. This node's entry is the heartbeat that it currently sends.
    private Heartbeat[] _heard = [.. Enumerable.Repeat(Heartbeat.None, members.IndexLimit)];
    private NodeSet _others = members - self;
    private ulong _incarnation;

    // What membership wants the heartbeats to announce, and the value from which the current heartbeat was built.
    // Setting the latter to null forces a new heartbeat to be built.
    private BeaconSet _beacon = new(0, Level: 0, NodeSet.Empty, IsMajority: false);
    private BeaconSet? _sentBeacon;
    private PeersIgnored? _ignored;
    private Instant _beatAt;
    private ulong _beats;

    /// <summary>
    /// Whether both sides of a partition may fence. If so, a lost carrier does not shorten the timeout, because the
    /// faulty node would then win the fencing race.
    /// </summary>
    public bool MayActAlone { get; set; }

    /// <inheritdoc cref="Heartbeat.Watchdog"/>
    internal ulong Watchdog { get; init; }

    /// <summary>The peers that this node hears at present.</summary>
    public NodeSet Hears => _peers.Hears;

    /// <summary>
    /// The peers whose heartbeats are often lost or late or whose links lose large packets, plus this node if its disk
    /// is slow.
    /// </summary>
    public NodeSet Doubts { get; private set; }

    public IEnumerable<string> Warnings => this.Texts();

    IEnumerable<Finding> IInspected.Findings => Reports.Findings.Concat(_histories.FindingsAbout(_others, nameOf))
        .Concat(_incarnations.FindingsAbout(_others, nameOf));

    public IEnumerable<StatusValue> Status => Reports.Status();

    private PeerReports Reports =>
        field ??= new(self, _others, _peers, _trips, _disk, _probes, _heard, nameOf, networks ?? []);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Heartbeat heartbeat:
                OnHeartbeat(input.Now, input.From, heartbeat, effects);
                break;
            case BeatDue:
                OnBeatDue(input.Now, effects);
                break;
            case KeepAlive sign:
                OnKeepAlive(input.Now, input.From, sign, effects);
                break;
            case KeepAliveDue due when !_farewell.HasBegun:
                KeepAlives.Send(due, Hears, _heard, _incarnation, effects);
                break;
            case NetworkBeat beat:
                Reports.Receive(input.Now, input.From, beat);
                break;
            case DeliveryStalled or ProbesAsked or SizeProbe when _beacon.Level >= FeatureLevel.SizeProbes:
                if (input.Event is not Message || _others.Contains(input.From)) _probes.Step(input, effects);
                break;
            case SilenceDue due when input.Now - due.At <= _peers.Processor.Tolerance:
                // If this timer is itself late, the check waits for the next heartbeat, after pending messages are
                // read.
                NoteSilence(input.Now, effects);
                break;
            case PortClosed closed when _farewell.HasBegun:
                if (_peers.IsFast) _farewell.StopWaitingFor(closed.Node, input.Now, effects);
                break;
            case PortClosed closed when Hears.Contains(closed.Node):
                OnPeerPortClosed(input.Now, closed, effects);
                break;
            case CarrierChanged carrier:
                OnCarrierChanged(input.Now, carrier, effects);
                break;
            case DiskAnswered:
                _disk.OnAnswer(input.Now);
                break;
            case Goodbye or DetachGoodbye:
                OnGoodbye(input.Now, input.From, input.Event, effects);
                break;
            case BeaconSet beacon:
                OnBeaconSet(input.Now, beacon, effects);
                break;
            case IncarnationTooLow or IncarnationsKnown or HistoryDiffers or ClusterIdentified or ServiceChanged:
                OnIdentity(input, effects);
                break;
            case GetLiveness request:
                effects.Answer(request.Call, Reports.All(input.Now));
                break;
            case PeersIgnored ignored:
                _ignored = ignored;
                break;
            case PeersFenced fenced:
                _farewell.Fenced = fenced.Nodes;
                break;
            case Departing departing:
                OnDeparting(input.Now, departing, effects);
                break;
            case DifferencesExpected:
                _fitness.TolerateDifferences(input.Now);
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

    private void OnKeepAlive(Instant now, NodeId from, KeepAlive sign, Effects effects)
    {
        _peers.Receive(now, from, sign);
        if (sign.WantsAnswer && Hears.Contains(from) && !_farewell.HasBegun)
            effects.Send(from, new KeepAlive(_incarnation));
    }

    private void OnPeerPortClosed(Instant now, PortClosed closed, Effects effects)
    {
        _peers[closed.Node].IsClosed = true;
        OnHint(now, closed.Node, effects);
    }

    private void OnBeaconSet(Instant now, BeaconSet beacon, Effects effects)
    {
        _beacon = beacon;
        Beat(now, effects);
    }

    private void OnDeparting(Instant now, Departing departing, Effects effects)
    {
        _farewell.Detaches = departing.Detaches;
        _farewell.Begin(now, _others, new Connectivity(self, [.. _heard]), _incarnation, effects);
    }

    public void Describe(StateText state)
    {
        Reports.Describe(state);
        state.Add("departed", _farewell.HasBegun);
    }

    private void OnCarrierChanged(Instant now, CarrierChanged carrier, Effects effects)
    {
        _peers.HasCarrier = carrier.IsUp;
        Reports.HasUpdates = true;
        _impairment.Judge(new Connectivity(self, [.. _heard]), carrier.IsUp, effects);
        foreach (var peer in _others) _peers[peer].IsCutOff = !carrier.IsUp && !MayActAlone;
        foreach (var peer in Hears) OnHint(now, peer, effects);
    }

    /// <summary>Handles the events about which incarnations and which cluster history this node accepts.</summary>
    private void OnIdentity(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case IncarnationTooLow low when low.Incarnation == _incarnation && low.Last > _incarnation:
                if (_farewell.HasBegun || !_fitness.Speaks.Contains(FeatureLevel.IncarnationFloors)) break;
                effects.Raise(new IncarnationRefused(
                    $"had a higher incarnation before, as {nameOf(input.From)} remembers: its disk is new or has gone "
                    + "back, and its clock may be behind", low.Last));
                break;
            case IncarnationsKnown known:
                _incarnations.Learn(known.Last);
                break;
            case HistoryDiffers differs:
                _histories.Handle(input.From, differs);
                break;
            case ClusterIdentified identified:
                _histories.Handle(identified);
                break;
            case ServiceChanged changed:
                _histories.Handle(changed);
                break;
        }
    }

    private void OnReconfigured(Instant now, ClusterConfiguration next, Effects effects)
    {
        Invariant.That(next.AllNodes.Contains(self));
        var before = _others;
        _others = next.AllNodes - self;
        _heard = Heartbeat.Among(_heard, next.AllNodes);
        _peers.ApplyPeers(_others);
        _trips.ApplyNodes(next.AllNodes);
        Reports.Reconfigure(_others, _heard, next.Networks);
        var changeDeadline = _fitness.ApplyConfiguration(now, next);
        _peers.Pace.ApplyTiming(now, next.Timing, changeDeadline);
        _peers.IsFast = next.Timing.DetectsFast;
        _disk.ApplyTiming(next.Timing);
        _farewell.ApplyTiming(next.Timing);
        MayActAlone = LivenessKinds.LetsActAlone(next);
        _sentBeacon = null;
        Beat(now, effects);
        if (_others != before && !_farewell.HasBegun) Report(effects);
    }

    private void OnHeartbeat(Instant now, NodeId from, Heartbeat heartbeat, Effects effects)
    {
        if (!_others.Contains(from)) return;
        if (_farewell.HasBegun)
        {
            if (!heartbeat.Hears.Contains(self)) _farewell.StopWaitingFor(from, now, effects);
            return;
        }

        ref var peer = ref _peers[from];

        // Check the history first: the incarnations that we remember do not apply to a node from another history.
        var isKin = _histories.Admits(now, from, heartbeat, _heard[self.Index], effects);
        _histories.Review(now, _others, _peers.Pace.Token, effects);
        if (!isKin || !_incarnations.Admits(from, heartbeat, peer.Incarnation, Hears.Contains(from), effects)) return;
        if (!_fitness.IsFit(now, from, heartbeat, _heard[from.Index], _beacon.Level, effects))
        {
            // Answer at once: a starting peer listens for little more than one heartbeat, and then serves alone.
            var isPeerStarting = heartbeat is { Beacon: 0, History.State: ServiceState.Contending };
            var isServing = _heard[self.Index].History?.State == ServiceState.Serving;
            if (MayActAlone && isPeerStarting && isServing) effects.Send(from, _heard[self.Index]);
            return;
        }

        // Drop invalid heartbeats. Incarnations start at one, and only a peer with a different configuration can hear
        // nodes that ours lacks.
        var isSame = heartbeat.Configuration == _fitness.Configuration;
        var nodes = _others + self;
        if (heartbeat.Incarnation == 0 || (isSame && !nodes.Contains(heartbeat.Hears))) return;
        heartbeat = heartbeat.Among(nodes);
        if (heartbeat.Incarnation > peer.Incarnation)
        {
            peer = peer.Next(heartbeat.Incarnation, _peers.Lossy.Contains(from));
            if (heartbeat.Level < FeatureLevel.SizeProbes) _probes.Forget(from);
        }

        if (heartbeat.Echo is { } echo) _trips.Receive(now, from, heartbeat.Round, echo);
        if (peer.HasDeparted || !_peers.Receive(now, from, heartbeat)) return;

        var known = _heard[from.Index].SaysTheSameAs(heartbeat);
        var missed = (_heard[from.Index].Hears - heartbeat.Hears) & Hears;
        if (!known) _heard[from.Index] = heartbeat;

        // Probe the nodes that this peer has stopped hearing: if a daemon has ended, its machine reports a closed port.
        effects.Send(missed, _heard[self.Index]);
        var isIgnored = _ignored?.Covers(from, heartbeat) == true;
        var isReportedAndIgnored = isIgnored && _peers.Returning.Contains(from);
        if (!Hears.Contains(from) && !isReportedAndIgnored) OnReturn(now, from, isIgnored, effects);
        else if (!known) Report(effects);
    }

    /// <summary>
    /// Handles a heartbeat from a peer that does not count as heard. A link that has flapped must stay up for a while
    /// first; meanwhile the peer is reported to the layers above as returning.
    /// </summary>
    private void OnReturn(Instant now, NodeId from, bool isIgnored, Effects effects)
    {
        Invariant.That(!Hears.Contains(from));
        if (isIgnored || !_peers[from].HasHeld(now, _peers.Pace.Token, !_beacon.IsMajority))
        {
            if (_peers.Returning.Contains(from)) return;
            _peers.Returning += from;
        }
        else
        {
            _peers.Returning -= from;
            _peers.Hears += from;
            // Send an extra heartbeat, so that both sides agree within a round trip instead of two intervals.
            Beat(now, effects);
        }

        Report(effects);
    }

    private void OnBeatDue(Instant now, Effects effects)
    {
        if (_farewell.HasBegun)
        {
            _farewell.Repeat(now, _incarnation, effects);
            return;
        }

        _beats++;
        var late = now - _beatAt;
        ArmBeat(now, effects);

        // The timer is more than an interval late, so this node was stalled and its peers' heartbeats are still unread.
        if (late > _peers.Pace.Heartbeat)
        {
            _peers.DiscountStall(late);
            _disk.DiscountStall(late);
        }

        var heartbeat = _heard[self.Index];
        _peers.Processor.OnTimer(late);
        _peers.JudgeLinks(now);
        _histories.Review(now, _others, _peers.Pace.Token, effects);
        if (_disk.TryAsk(now)) effects.Raise(DiskAsked.Instance);
        Doubts = (_disk.IsSlow ? _peers.Lossy + self : _peers.Lossy) | (_probes.Narrow & _others);
        var hasDroppedPeers = NoteSilence(now, effects);
        if (!hasDroppedPeers) Beat(now, effects); // Dropping peers already sends a heartbeat.
        if (!heartbeat.JudgesAs(_heard[self.Index])) Report(effects);

        // Also probe ignored peers. Otherwise their links would stay narrow, and the probation would never end.
        var probed = Hears | (_peers.Returning & (_ignored?.Peers ?? NodeSet.Empty));
        _probes.Beat(_peers.Processor.IsSlow ? NodeSet.Empty : probed, _heard, _trips, _peers.Pace.Heartbeat, effects);
        if (_beacon.Level >= FeatureLevel.NetworkBeats) Reports.Networks?.Beat(Hears, _incarnation, _beats, effects);
        if (_fitness.Speaks.Contains(FeatureLevel.KeepAlives))
            KeepAlives.Ask(_peers.FindToAsk(now), _heard, _incarnation, effects);
        _peers.ArmSilence(now, effects);
        Reports.ReportChanges(now, effects);
    }

    /// <summary>
    /// Drops the peers that have been silent for too long, and announces that. Returns true if there were any.
    /// </summary>
    private bool NoteSilence(Instant now, Effects effects)
    {
        var silent = _peers.FindSilent(now);
        if (_farewell.HasBegun || silent.IsEmpty) return false;
        _peers.Hears -= silent;
        Invariant.That(_others.Contains(Hears));
        Beat(now, effects);
        Reports.HasUpdates = true;
        Reports.ReportChanges(now, effects); // Report first, so that the log shows cause before effect.
        Report(effects);
        return true;
    }

    /// <summary>
    /// Handles a hint that a peer is gone: a closed port or a lost carrier. A closed-port report may predate the peer's
    /// last start or be forged, and a lost carrier may leave another path working. So the peer counts as dead only if
    /// its next heartbeat is missing too.
    /// </summary>
    private void OnHint(Instant now, NodeId node, Effects effects)
    {
        Invariant.That(_peers[node].IsHeard);
        if (!_peers.IsFast) return;
        var due = _peers[node].SilentSince + _peers.LimitOf(node);
        if (due < now) NoteSilence(now, effects);
        else effects.After(due - now + new TimeSpan(1), new SilenceDue(due));
    }

    private void OnStarted(Instant now, Started started, Effects effects)
    {
        _incarnation = started.Incarnation;
        _fitness.Speaks = started.Speaks;
        _histories.Restore(started);
        _incarnations.Learn(started.History?.LastSeen ?? []);
        _beacon = _beacon with { Level = started.Level };
        Beat(now, effects);
        ArmBeat(now, effects);
    }

    private void OnGoodbye(Instant now, NodeId from, Event goodbye, Effects effects)
    {
        if (!_others.Contains(from) || !_peers[from].IsHeard) return;
        if (_farewell.HasBegun)
        {
            _farewell.StopWaitingFor(from, now, effects);
            return;
        }

        var incarnation = goodbye is Goodbye left ? left.Incarnation : ((DetachGoodbye)goodbye).Incarnation;
        if (incarnation != _peers[from].Incarnation) return;
        Invariant.That(incarnation > 0);
        _peers[from].HasDeparted = true;
        Reports.HasUpdates = true;
        if (goodbye is Goodbye) effects.Raise(new PeerLeft(from, incarnation));
        if (!Hears.Contains(from)) return;
        _peers.Hears -= from;
        Beat(now, effects);
        Report(effects);
    }

    private void ArmBeat(Instant now, Effects effects)
    {
        Invariant.That(!_farewell.HasBegun);
        _beatAt = now + _peers.Pace.Heartbeat;
        effects.After(_peers.Pace.Heartbeat, BeatDue.Instance);
        if (!_peers.IsFast && _fitness.Speaks.Contains(FeatureLevel.KeepAlives))
            KeepAlives.Arm(_peers.Pace.Heartbeat, effects);
    }

    /// <summary>Sends a heartbeat to all peers. It is rebuilt only if its content has changed.</summary>
    private void Beat(Instant now, Effects effects)
    {
        if (_farewell.HasBegun) return;
        Invariant.That(_incarnation > 0);
        var round = 1 + _beats / BeatHistory.BeatsInRound;
        var heartbeat = _heard[self.Index];
        var isSlow = _peers.Processor.IsSlow;
        var narrow = _probes.Settled & Doubts;
        var history = _beacon.Level >= FeatureLevel.Identity ? _histories.Report : null;
        var isUpToDate = ReferenceEquals(heartbeat.History, history) && heartbeat.Round == round
            && heartbeat.Hears == Hears && heartbeat.Doubts == Doubts && heartbeat.HasSlowProcessor == isSlow
            && heartbeat.Narrow == narrow && heartbeat.HasStalled == _probes.HasStalled
            && ReferenceEquals(_sentBeacon, _beacon);
        if (!isUpToDate)
            _heard[self.Index] = new Heartbeat(
                _incarnation, _fitness.Configuration, Hears, _beacon.Value, _fitness.Speaks.Oldest,
                _fitness.Speaks.Newest, _beacon.Level, round, Doubts, _beacon.Refuses, isSlow, Echo: null, narrow,
                _probes.HasStalled, _histories.Generation, history, history is null ? 0 : Watchdog);
        _sentBeacon = _beacon;
        var beat = _heard[self.Index];

        // Only the first heartbeat of a round carries an echo, which measures the round-trip time.
        if (heartbeat.Round != round) beat = beat with { Echo = _trips.BeginRound(now, round) };
        effects.Send(_others, beat);
    }

    private void Report(Effects effects)
    {
        Invariant.That(!Hears.Contains(self));
        Invariant.That(_heard[self.Index].Hears == Hears);
        Reports.HasUpdates = true;
        var seen = new Connectivity(self, [.. _heard]) { Returning = _peers.Returning, Flapping = _peers.Flapping };
        _impairment.Judge(seen, _peers.HasCarrier, effects);
        effects.Raise(new ConnectivityChanged(seen));
    }
}
