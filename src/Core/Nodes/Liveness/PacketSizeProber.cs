using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Detects narrow links, which carry heartbeats but lose large packets (paper 4.2.1), as a router with a small MTU
/// does. A test has three steps:
/// <list type="number">
/// <item>When a delivery stalls, each end asks the other for a pair of probes: a large one, then a small one.</item>
/// <item>If the large probe arrives, the link has passed. Otherwise the next pair is requested.</item>
/// <item>If only small probes keep arriving, both ends test all their links, which shows which end is at fault, and
/// finally the link counts as narrow.</item>
/// </list>
/// Nodes also send <i>routine</i> pairs that nobody has requested; <see cref="RoutineProbeScheduler"/> decides when. A
/// routine pair whose large probe is lost starts a test too.
/// </summary>
/// <remarks>
/// A single large probe ends a test, and the next pair is requested only when the previous one has arrived. More probes
/// would saturate a slow link and stall more deliveries (scenario probes-do-not-choke-a-slow-network).
/// </remarks>
internal sealed class PacketSizeProber(NodeId self)
{
    // Time is counted in heartbeats. A passed test is valid for one period of ten token timeouts.
    private const int BeatsPerToken = 5;
    private const int BeatsPerPeriod = 10 * BeatsPerToken;

    // After this many missing large probes in a row, all links are tested.
    private const int MissedToTestAll = 2;

    // After this many missing large probes in a row, the link counts as narrow.
    private const int MissedToBecomeNarrow = 5;

    private static readonly SizeProbe Small = new();
    private static readonly SizeProbe Large = new(new Payload(new byte[SizeProbe.MaxPadding]));
    private static readonly SizeProbe RoutineSmall = Small with { IsRoutine = true };
    private static readonly SizeProbe RoutineLarge = Large with { IsRoutine = true };

    private readonly RoutineProbeScheduler _routineScheduler = new(self);

    // By node index: how many small probes in a row arrived without a large one.
    private int[] _missedLargeProbes = [];

    // The peers whose links are being tested.
    private NodeSet _underTest;

    // The peers whose requested pair of probes has not arrived yet.
    private NodeSet _awaitingProbes;

    // The peers from which a large probe has arrived in this period.
    private NodeSet _passedInPeriod;

    // The peers whose last MissedToBecomeNarrow large probes were all lost. NarrowPeers follows this set with a delay.
    private NodeSet _losingLargeProbes;

    // The peers with which a delivery has stalled.
    private NodeSet _stalled;

    // The heartbeats since the period began.
    private int _beatsInPeriod;

    // The heartbeats since _losingLargeProbes last changed. The count stops at one token timeout.
    private int _beatsSinceChange;

    /// <summary>Whether the set of peers that lose large probes has not changed for a token timeout.</summary>
    private bool IsStable => _beatsSinceChange == BeatsPerToken;

    /// <summary>
    /// The peers whose links lose large probes. After a link heals, its peer stays in this set until no link has
    /// changed for a token timeout.
    /// </summary>
    public NodeSet NarrowPeers { get; private set; }

    /// <summary>
    /// Equal to <see cref="NarrowPeers"/>, but empty for a token after each change. Otherwise, when all links break or
    /// heal at once, the first nodes to notice the fault, or the last to notice its end, would be blamed.
    /// </summary>
    public NodeSet StableNarrowPeers => IsStable ? NarrowPeers : NodeSet.Empty;

    /// <summary>
    /// Whether a delivery to one of the <see cref="StableNarrowPeers"/> has stalled. Until a delivery stalls, a narrow
    /// link does no harm.
    /// </summary>
    public bool HasStalled => StableNarrowPeers.Overlaps(_stalled);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case DeliveryStalled stalled:
                OnStalled(stalled.Peers);
                break;
            case ProbesAsked { IsForAll: true }:
                TestAllLinks();
                break;
            case ProbesAsked asked:
                OnProbesRequested(input.From, asked, effects);
                break;
            case SizeProbe { IsRoutine: true } probe:
                _routineScheduler.Receive(input.From, probe);
                break;
            case SizeProbe probe:
                Receive(input.From, probe, effects);
                break;
        }

        Invariant.That(!_underTest.Overlaps(_passedInPeriod));
    }

    /// <summary>
    /// Sends the probes and probe requests that are due at a heartbeat. A narrow link is tested until it has healed.
    /// </summary>
    /// <remarks><paramref name="lastHeartbeats"/> has the last heartbeat of each node, by node index.</remarks>
    public void OnHeartbeatTimer(NodeSet peers, Heartbeat[] lastHeartbeats, RoundTripTracker roundTrips,
        TimeSpan heartbeatInterval, Effects effects)
    {
        AdvanceCounters();

        // A routine pair that arrived without its large probe starts a test of that link.
        foreach (var peer in _routineScheduler.DrainIncompletePairs())
        {
            GetMissedCountRef(peer) = Math.Max(1, GetMissedCountRef(peer));
            _underTest += peer;
            _passedInPeriod -= peer;
        }

        _underTest = FilterTestable((_underTest | _losingLargeProbes) & peers, lastHeartbeats);
        foreach (var peer in _underTest - _awaitingProbes)
            effects.Send(peer, new ProbesAsked(IsForAll: false, _stalled.Contains(peer)));
        _awaitingProbes |= _underTest;
        Invariant.That(NarrowPeers.Contains(_losingLargeProbes));
        SendRoutineProbes(peers, lastHeartbeats, roundTrips, heartbeatInterval, effects);
    }

    /// <summary>Counts one heartbeat, and expires whatever is valid only for a token timeout or a period.</summary>
    private void AdvanceCounters()
    {
        _beatsSinceChange = Math.Min(_beatsSinceChange + 1, BeatsPerToken);
        // A peer is added to the narrow peers at once, but is removed only when nothing has changed for a token.
        NarrowPeers = IsStable ? _losingLargeProbes : NarrowPeers | _losingLargeProbes;
        _beatsInPeriod = (_beatsInPeriod + 1) % BeatsPerPeriod;
        if (_beatsInPeriod == 0)
        {
            _passedInPeriod = NodeSet.Empty;
            // Forget a stall unless its link is still being tested or has proved narrow.
            _stalled &= _underTest | NarrowPeers;
        }
        // Once per token, stop waiting for the requested pairs and so ask again: a request or reply may have been lost.
        if (_beatsInPeriod % BeatsPerToken == 0) _awaitingProbes = NodeSet.Empty;
    }

    private void SendRoutineProbes(
        NodeSet peers, Heartbeat[] lastHeartbeats, RoundTripTracker roundTrips, TimeSpan heartbeatInterval,
        Effects effects)
    {
        // Consider only the peers that this node hears. Routine probes go out for two reasons: a link near the peer has
        // just broken, or a period starts, in which case the scheduler picks the next peer in turn.
        peers &= lastHeartbeats[self.Index].Hears;
        var targets = _routineScheduler.SelectPeersNearNewBreaks(peers, lastHeartbeats);
        var isPeriodStart = _beatsInPeriod == 0;
        if (targets.IsEmpty && !isPeriodStart) return;

        // A large probe would hold up the heartbeats of a slow link (scenario a-slow-link-gets-no-routine-probes).
        var maxRoundTrip = new TimeSpan(heartbeatInterval.Ticks / 4);
        var fastPeers = FilterTestable(roundTrips.FindPeersFasterThan(maxRoundTrip, peers), lastHeartbeats);
        targets &= fastPeers;
        if (isPeriodStart) targets |= _routineScheduler.BeginPeriod(fastPeers);
        effects.Send(targets, RoutineLarge);
        effects.Send(targets, RoutineSmall);
    }

    /// <summary>
    /// Forgets that a peer's link is narrow. It is called for a peer that has restarted on a new disk, because such a
    /// peer answers no probe before it has joined. After any other restart, the link must first pass a test.
    /// </summary>
    public void Forget(NodeId peer)
    {
        Invariant.That(!_losingLargeProbes.Contains(peer) || peer.Index < _missedLargeProbes.Length);
        GetMissedCountRef(peer) = 0;
        _losingLargeProbes -= peer;
        NarrowPeers -= peer;
    }

    private ref int GetMissedCountRef(NodeId peer)
    {
        Invariant.That(peer != self);
        NodeSet.Of(peer).MakeRoomIn(ref _missedLargeProbes);
        return ref _missedLargeProbes[peer.Index];
    }

    /// <summary>
    /// Returns the peers that can take part in a test: their processor is not slow, and both ends use a protocol level
    /// that has size probes.
    /// </summary>
    private NodeSet FilterTestable(NodeSet peers, Heartbeat[] lastHeartbeats)
    {
        Invariant.That(!peers.Contains(self));
        foreach (var peer in peers)
            if (lastHeartbeats[peer.Index] is { HasSlowProcessor: true } or { Level: < FeatureLevel.SizeProbes })
                peers -= peer;
        return lastHeartbeats[self.Index].Level < FeatureLevel.SizeProbes ? NodeSet.Empty : peers;
    }

    private void OnProbesRequested(NodeId from, ProbesAsked request, Effects effects)
    {
        if (request.HasStalled) OnStalled(NodeSet.Of(from));
        _underTest |= NodeSet.Of(from) - _passedInPeriod;
        effects.Send(from, Large);
        effects.Send(from, Small);
    }

    /// <summary>
    /// Starts a test of the stalled links. On its first stall, a link is tested even if it has passed already. Large
    /// packets may be lost only on the way to the peer, and the probe request makes the peer test that direction.
    /// </summary>
    private void OnStalled(NodeSet peers)
    {
        var newlyStalled = peers - _stalled;
        _passedInPeriod -= newlyStalled;
        _underTest |= peers - _passedInPeriod;
        _stalled |= peers;
    }

    private void Receive(NodeId from, SizeProbe probe, Effects effects)
    {
        ref var missedCount = ref GetMissedCountRef(from);
        var isSmallProbe = probe.Padding.Bytes.IsEmpty;
        if (isSmallProbe)
        {
            missedCount = Math.Min(missedCount + 1, MissedToBecomeNarrow);
            _awaitingProbes -= from;
        }
        else
        {
            missedCount = -1; // The small probe of this pair follows, and brings the count to zero.
            _underTest -= from;
            _passedInPeriod += from;
        }

        // Update whether this peer is losing large probes. Any change restarts the wait for a stable set.
        var losing = missedCount == MissedToBecomeNarrow ? _losingLargeProbes + from : _losingLargeProbes - from;
        if (losing != _losingLargeProbes)
        {
            _losingLargeProbes = losing;
            _beatsSinceChange = 0;
        }
        Invariant.That(missedCount >= 0 || !_losingLargeProbes.Contains(from));
        if (missedCount == MissedToBecomeNarrow) _passedInPeriod -= from;

        // Once several large probes are missing, and until the link counts as narrow, both ends test all their links.
        var isLinkSuspect = missedCount is >= MissedToTestAll and not MissedToBecomeNarrow;
        if (!isLinkSuspect) return;
        TestAllLinks();
        effects.Send(from, new ProbesAsked(IsForAll: true));
    }

    private void TestAllLinks()
    {
        // Mark every possible node. The next heartbeat narrows the set down to the actual peers.
        _underTest = NodeSet.FirstNodes(NodeSet.Capacity);
        _passedInPeriod = NodeSet.Empty;
    }
}

/// <summary>Asks for a large and a small <see cref="SizeProbe"/>.</summary>
/// <param name="IsForAll">
/// If true, this is no request for a pair: the receiver's large probes were lost, so it must test all its links.
/// </param>
/// <param name="HasStalled">True if a message between the two nodes was retransmitted without success.</param>
[Wire(1, 5), Since(FeatureLevel.SizeProbes)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ProbesAsked(bool IsForAll, bool HasStalled = false) : Message;

/// <summary>A packet that tests whether its size gets through a link.</summary>
/// <param name="Padding">Empty, or enough to fill the largest packet that a node sends.</param>
/// <param name="IsRoutine">The receiver has not asked for this probe.</param>
[Wire(1, 6), Since(FeatureLevel.SizeProbes)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SizeProbe([Max(SizeProbe.MaxPadding)] Payload Padding = default, bool IsRoutine = false)
    : Message
{
    public const int MaxPadding = 1232;
}
