using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Classifies each peer by the arrival times of its heartbeats (paper 4.2.1): suspect after half a token of silence,
/// dead after a token, and lossy if many heartbeats are missing. An optional per-link detector may shorten these
/// timeouts.
/// </summary>
/// <remarks>
/// A peer's <i>base timeout</i> is a token, or less if its link detector has learned that the link is regular. With
/// fast detection, a <i>hint</i> that the peer is gone (a closed port or a lost carrier) cuts the timeout to the
/// minimum. A <i>keep-alive</i> is a small message between two heartbeats, which shortens the measured silence.
/// </remarks>
internal sealed class FailureDetector(
    NodeSet others, TimingOptions timing, Func<NodeId, ILinkDetector?>? createLinkDetector)
{
    // By node index.
    private PeerState[] _peers = new PeerState[others.IndexLimit];

    /// <summary>The heartbeat interval and the token timeout that are in force.</summary>
    public HeartbeatTiming Timing { get; } = new(timing);

    /// <summary>
    /// The peers that count as heard, that is, as alive. <see cref="HeartbeatLiveness"/> adds and removes them.
    /// </summary>
    public NodeSet Hears { get; set; }

    /// <summary>The peers that were silent and are heard again, but not yet for long enough to count.</summary>
    public NodeSet Returning { get; set; }

    /// <summary>The peers that are heard, and were late at the last check.</summary>
    public NodeSet Suspects { get; private set; }

    /// <summary>The peers whose heartbeats are often lost or late.</summary>
    public NodeSet Lossy { get; private set; }

    /// <summary>The peers that are heard over a link that has recently gone up and down.</summary>
    public NodeSet Flapping
    {
        get
        {
            var flapping = NodeSet.Empty;
            foreach (var peer in Hears)
                if (this[peer].IsFlapping)
                    flapping += peer;
            return flapping;
        }
    }

    /// <summary>Whether this node's network interface has a carrier signal.</summary>
    public bool HasCarrier { get; set; } = true;

    /// <summary>Whether fast detection is on, so that a hint that a peer is gone shortens its timeout.</summary>
    public bool UsesFastDetection { get; set; } = timing.UsesFastDetection;

    /// <summary>
    /// Tracks whether this node's own timers fire late, which shows that its processor is overloaded.
    /// </summary>
    public ProcessorMonitor Processor { get; } = new(timing);

    /// <summary>The shortest timeout that any peer can have: 1.25 heartbeat intervals.</summary>
    private TimeSpan MinimumTimeout => new(Timing.Heartbeat.Ticks + Timing.Heartbeat.Ticks / 4);

    public ref PeerState this[NodeId peer] => ref _peers[peer.Index];

    /// <summary>
    /// Applies a new set of peers. The last incarnation of a removed peer is kept, so that no earlier one is accepted.
    /// </summary>
    public void ApplyPeers(NodeSet next)
    {
        others = next;
        next.MakeRoomIn(ref _peers);
        Hears &= next;
        Returning &= next;
        Suspects &= next;
        Lossy &= next;
        Invariant.That(!Hears.Overlaps(Returning));
    }

    /// <summary>
    /// Returns how long a peer may be silent before it counts as dead. With fast detection, this is only 1.25 heartbeat
    /// intervals after a hint that no more heartbeats will come.
    /// </summary>
    public TimeSpan GetTimeout(NodeId peer)
    {
        var hasFastFailureHint = UsesFastDetection && (this[peer].IsPortClosed || this[peer].IsCutOffByCarrierLoss);
        return hasFastFailureHint ? MinimumTimeout : GetBaseTimeout(peer);
    }

    /// <summary>Records a heartbeat. Returns false if it is stale, because a later one has already arrived.</summary>
    public bool Receive(Instant now, NodeId from, Heartbeat heartbeat)
    {
        ref var peer = ref this[from];
        Invariant.That(peer.Incarnation == heartbeat.Incarnation);
        var wasHeardBefore = peer.WasEverHeard;
        var previousHeardAt = peer.LastHeard;
        Invariant.That(wasHeardBefore || peer.Detector is null); // Each incarnation of a peer gets a new detector.
        var isFresh = peer.Receive(
            now, heartbeat.Round, Timing.Token, forgivesOutage: !UsesFastDetection,
            isRateUnknown: Timing.IsInTransition);
        if (!isFresh) return false;
        peer.HasSlowProcessor = heartbeat.HasSlowProcessor;

        // The first heartbeat creates the link detector, and each later one gives it the time since the previous one.
        // After DiscountStall, the previous time can lie in the future.
        if (wasHeardBefore) peer.Detector?.Hear(previousHeardAt < now ? now - previousHeardAt : TimeSpan.Zero);
        else peer.Detector = createLinkDetector?.Invoke(from);
        return true;
    }

    /// <summary>Records a keep-alive message from a peer that counts as heard.</summary>
    public void Receive(Instant now, NodeId from, KeepAlive keepAlive)
    {
        if (!Hears.Contains(from) || this[from].Incarnation != keepAlive.Incarnation) return;

        // The link detector may have made the peer's timeout shorter than a token. Keep-alives may extend the deadline
        // by that difference, so that a peer which still sends them gets the full token. Even if the difference is
        // small, they may extend the deadline by the minimum timeout.
        var shortening = Timing.Token - GetBaseTimeout(from);
        var maxExtension = shortening > MinimumTimeout ? shortening : MinimumTimeout;
        this[from].RecordKeepAlive(now, maxExtension);
    }

    /// <summary>
    /// Returns the peers to ask for a keep-alive: those whose heartbeat is overdue, and that their link detector would
    /// declare dead in less than a token.
    /// </summary>
    public NodeSet FindKeepAliveTargets(Instant now)
    {
        var peers = NodeSet.Empty;
        if (createLinkDetector is null) return peers;
        foreach (var peer in Hears)
        {
            // A heartbeat counts as missed once it is an eighth of an interval overdue.
            var hasMissedHeartbeat = now - this[peer].LastHeard > Timing.Heartbeat + Timing.Heartbeat / 8;
            if (hasMissedHeartbeat && GetBaseTimeout(peer) < Timing.Token) peers += peer;
        }

        return peers;
    }

    /// <summary>
    /// Discounts a time for which this node was stalled, because the heartbeats sent meanwhile are still waiting to be
    /// read.
    /// </summary>
    public void DiscountStall(TimeSpan stallDuration)
    {
        Invariant.That(stallDuration > TimeSpan.Zero);
        foreach (var peer in others) this[peer].LastHeard += stallDuration;
    }

    /// <summary>Updates which links count as lossy. Called once for each heartbeat of this node.</summary>
    public void UpdateLossyLinks(Instant now)
    {
        if (Timing.IsInTransition) AdvanceTransition(now);

        // Without a verdict (null), a link keeps its previous state.
        foreach (var peer in others)
            if (this[peer].UpdateLossVerdict(now, Timing.Token, Timing.IsInTransition) is { } isBad)
                Lossy = isBad ? Lossy + peer : Lossy - peer;
        Invariant.That(others.Contains(Lossy));
    }

    /// <summary>
    /// Returns the peers that count as heard, but have been silent for too long. Also updates <see cref="Suspects"/>,
    /// and drops the returning peers that have fallen silent again.
    /// </summary>
    public NodeSet FindSilent(Instant now)
    {
        Invariant.That(others.Contains(Hears) && !Hears.Overlaps(Returning));
        foreach (var peer in Returning)
            if (now - this[peer].LastHeard > Timing.Token)
                Returning -= peer;
        var silent = NodeSet.Empty;
        var late = NodeSet.Empty;
        foreach (var peer in Hears)
        {
            if (now - this[peer].SilentSince > GetTimeout(peer)) silent += peer;
            else if (this[peer].IsLate(now, GetBaseTimeout(peer))) late += peer;
        }

        Suspects = late;
        return silent;
    }

    /// <summary>
    /// Sets a timer for the earliest silence timeout, if it would expire before the next heartbeat, so that it is not
    /// noticed late.
    /// </summary>
    public void ScheduleSilenceCheck(Instant now, Effects effects)
    {
        Invariant.That(others.Contains(Hears));
        var earliestDeadline = now + Timing.Heartbeat;
        foreach (var peer in Hears)
        {
            var deadline = this[peer].SilentSince + GetBaseTimeout(peer);
            if (deadline < earliestDeadline) earliestDeadline = deadline;
        }

        // Add one tick, because a silence must exceed the timeout to count.
        var wait = earliestDeadline - now + new TimeSpan(1);
        if (wait <= Timing.Heartbeat) effects.After(wait, new SilenceDue(now + wait));
    }

    public PeerCondition GetCondition(NodeId peer) => this[peer] switch
    {
        { HasDeparted: true } => PeerCondition.Left,
        { WasEverHeard: false } => PeerCondition.Unknown,
        _ when Hears.Contains(peer) => Suspects.Contains(peer) ? PeerCondition.Suspect : PeerCondition.Alive,
        _ => Returning.Contains(peer) ? PeerCondition.Returning : PeerCondition.Dead,
    };

    /// <summary>
    /// Returns how far a silence has progressed, from 0 after one heartbeat interval to 100 at the peer's timeout.
    /// </summary>
    public int GetSuspicionPercent(NodeId peer, TimeSpan silence)
    {
        var overdue = silence - Timing.Heartbeat;
        var maxOverdue = GetTimeout(peer) - Timing.Heartbeat;
        return (int)Math.Clamp(100 * overdue.Ticks / maxOverdue.Ticks, 0, 100);
    }

    /// <summary>
    /// Advances a change of the heartbeat interval. The link detectors are discarded, because they have learned the old
    /// interval.
    /// </summary>
    private void AdvanceTransition(Instant now)
    {
        Invariant.That(Timing.IsInTransition);
        Timing.AdvanceTransition(now);
        Processor.HeartbeatInterval = Timing.Heartbeat;
        foreach (var peer in others)
        {
            // The links get new detectors only if the transition has just ended.
            var needsNewDetector = !Timing.IsInTransition && this[peer].WasEverHeard;
            this[peer].Detector = needsNewDetector ? createLinkDetector?.Invoke(peer) : null;
        }
    }

    /// <summary>
    /// Returns the link detector's timeout for a peer. Returns a full token if there is no detector, or if either end
    /// is under load, because the link's history then predicts little.
    /// </summary>
    private TimeSpan GetBaseTimeout(NodeId peer)
    {
        if (this[peer].Detector is not { } detector) return Timing.Token;
        var isEitherEndUnderLoad = this[peer].HasSlowProcessor || Processor.WasRecentlyLate;
        if (isEitherEndUnderLoad) return Timing.Token;
        return new TimeSpan(Math.Clamp(detector.Limit.Ticks, MinimumTimeout.Ticks, Timing.Token.Ticks));
    }
}
