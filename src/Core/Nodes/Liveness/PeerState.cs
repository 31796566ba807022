using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The <see cref="FailureDetector"/>'s record of one incarnation of a peer: when it was last heard, and how good the
/// link from it is. Durations are counted in tokens, that is, in multiples of the token timeout.
/// </summary>
/// <remarks>
/// A <i>flap</i> is a silence of more than a token after which the peer is heard again. A link is <i>lossy</i> if it
/// stays up, but loses many heartbeats. An <i>outage</i> is an unbroken run of lost heartbeats.
/// </remarks>
internal struct PeerState
{
    // After a flap, a link must stay up for a while before the peer counts as heard, so that not every flap causes a
    // view change. That time doubles with each flap: 1, 2, 4 and, at this limit, 8 tokens. With a higher limit, a node
    // whose link has long been good again would be fenced before it may rejoin.
    private const int MaxFlaps = 4;

    // After this many tokens without a flap, the flap count is reset.
    private const int TokensToResetFlaps = 60;

    // The most flaps that are carried over to the peer's next incarnation.
    private const int MaxFlapsAfterRestart = 2;

    // A link becomes lossy when five of the last twenty heartbeats are missed, and good again when at most one is.
    private const int MissedToBecomeLossy = 5;
    private const int MissedToRecover = 1;

    // An outage is forgiven only if the previous one is no longer among the last twenty heartbeats, which span 4
    // tokens.
    private const int TokensBetweenOutages = 4;

    // Which of the peer's recent heartbeats have arrived.
    private HeartbeatHistory _beats;

    // The time from the last heartbeat to the last keep-alive. A keep-alive is a sign of life other than a heartbeat.
    private TimeSpan _keepAliveExtension;

    // When an outage was last removed from the loss statistics; null if none was.
    private Instant? _outageForgivenAt;

    // When the peer was first heard, or first heard again after the last flap.
    private Instant _upSince;
    private int _flapCount;

    public ulong Incarnation { get; private init; }

    public Instant LastHeard { get; set; }

    /// <summary>The time of the peer's last heartbeat, or of a later keep-alive.</summary>
    public readonly Instant SilentSince => LastHeard + _keepAliveExtension;

    /// <summary>Whether this incarnation has ever been heard.</summary>
    public bool WasEverHeard { get; private set; }

    /// <summary>Whether the peer's machine has reported a closed port, and nothing was heard since.</summary>
    public bool IsPortClosed { get; set; }

    /// <summary>Whether this node has lost its carrier, and has heard nothing from the peer since.</summary>
    public bool IsCutOffByCarrierLoss { get; set; }

    /// <summary>Whether this incarnation has said goodbye.</summary>
    public bool HasDeparted { get; set; }

    /// <summary>Whether the peer's last heartbeat reported a slow processor.</summary>
    public bool HasSlowProcessor { get; set; }

    /// <summary>The adaptive timeout of this link; null if the timeout is a token.</summary>
    public ILinkDetector? Detector { get; set; }

    /// <summary>Whether the link has gone down and up, and has not been stable for long since.</summary>
    public readonly bool IsFlapping => _flapCount > 0;

    /// <summary>How many of its last twenty heartbeats were lost or late. Extra heartbeats make up for some.</summary>
    public readonly int MissedHeartbeats => WasEverHeard ? Math.Max(0, _beats.MissedCount) : 0;

    /// <summary>
    /// Returns the state for the peer's next incarnation. A reboot fixes no cable, so a link that was lossy or flapping
    /// must still prove that it is good.
    /// </summary>
    public readonly PeerState ForNextIncarnation(ulong incarnation, bool wasLossy)
    {
        Invariant.That(incarnation > Incarnation);
        return new PeerState
        {
            Incarnation = incarnation,
            _beats = wasLossy ? HeartbeatHistory.AllLost : HeartbeatHistory.AllReceived,
            _flapCount = Math.Min(_flapCount, MaxFlapsAfterRestart),
        };
    }

    /// <summary>
    /// Records the heartbeat with the sequence number <paramref name="round"/>. Returns false if it is stale, because a
    /// later one has already arrived. If <paramref name="forgivesOutage"/> is true, the heartbeats lost in one long
    /// outage do not make the link lossy. <paramref name="isRateUnknown"/> is true while the token changes.
    /// </summary>
    public bool Receive(
        Instant now, ulong round, TimeSpan token, bool forgivesOutage = false, bool isRateUnknown = false)
    {
        Invariant.That(Incarnation > 0 && !HasDeparted);
        if (forgivesOutage && WasEverHeard && IsLate(now, token)) ForgiveOutage(now, token);
        var isFresh = _beats.TryRecord(round, isRateUnknown);
        if (!isFresh) return false;
        var isLinkComingUp = !WasEverHeard || now - SilentSince > token;
        if (isLinkComingUp)
        {
            _upSince = now;
            if (WasEverHeard) _flapCount = Math.Min(_flapCount + 1, MaxFlaps);
        }

        LastHeard = now;
        _keepAliveExtension = TimeSpan.Zero;
        WasEverHeard = true;
        IsPortClosed = false;
        IsCutOffByCarrierLoss = false;
        Invariant.That(_upSince <= now);
        return true;
    }

    /// <summary>
    /// Records a keep-alive, which moves the start of the silence forward. It moves by at most
    /// <paramref name="maxExtension"/>, so that keep-alives alone cannot keep a peer alive.
    /// </summary>
    public void RecordKeepAlive(Instant now, TimeSpan maxExtension) =>
        _keepAliveExtension = new TimeSpan(Math.Clamp((now - LastHeard).Ticks, 0, maxExtension.Ticks));

    /// <summary>
    /// Whether the peer's last heartbeat is older than half of the limit. If the limit is a token, which has five
    /// heartbeats, that means that two in a row are missing.
    /// </summary>
    public readonly bool IsLate(Instant now, TimeSpan limit) => 2 * (now - LastHeard).Ticks > limit.Ticks;

    /// <summary>
    /// Whether the link has been up for long enough since it last flapped. The required time doubles with each flap.
    /// <paramref name="isNeededForMajority"/> is true if the members of this node's view are not a majority. They need
    /// the peer urgently then, so one token is enough however often the link has flapped.
    /// </summary>
    public readonly bool HasStabilized(Instant now, TimeSpan token, bool isNeededForMajority)
    {
        if (_flapCount == 0) return true;
        var doublings = isNeededForMajority ? 0 : _flapCount - 1;
        return (now - _upSince).Ticks >= token.Ticks << doublings;
    }

    /// <summary>
    /// Reassesses the link at each heartbeat of this node. Returns true if it loses many heartbeats, false if almost
    /// none, and null to keep the previous verdict.
    /// </summary>
    public bool? UpdateLossVerdict(Instant now, TimeSpan token, bool isRateUnknown = false)
    {
        if (!WasEverHeard) return null;
        if (now - LastHeard > token)
        {
            // The link is down, and a complete outage is not packet loss.
            _beats.ForgetSilence();
            return null;
        }

        if ((now - _upSince).Ticks > token.Ticks * TokensToResetFlaps) _flapCount = 0;
        if (!isRateUnknown) _beats.AdvanceInterval();
        if (_beats.MissedCount <= MissedToRecover) return false;

        // While the peer is late, the missing heartbeats may be the start of a partition, and say nothing about the
        // link's quality. Counting them would exclude a member as lossy at the start of a partition
        // (scenario a-node-that-reaches-both-partitions-is-not-fenced).
        if (_beats.MissedCount >= MissedToBecomeLossy && !IsLate(now, token)) return true;
        return null;
    }

    /// <summary>
    /// Removes the latest outage from the loss statistics, unless the link had other losses or another recent outage.
    /// </summary>
    private void ForgiveOutage(Instant now, TimeSpan token)
    {
        var withoutOutage = _beats; // A copy, because HeartbeatHistory is a struct.
        withoutOutage.ForgetSilence();
        var hasOtherLosses = withoutOutage.MissedCount > MissedToRecover;
        var hadRecentOutage = now - _outageForgivenAt < TokensBetweenOutages * token; // False if there was none.
        if (hasOtherLosses || hadRecentOutage) return;
        _beats = withoutOutage;
        _outageForgivenAt = now;
    }
}
