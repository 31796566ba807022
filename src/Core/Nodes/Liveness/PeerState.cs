using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The <see cref="FailureDetector"/>'s record of one incarnation of a peer: when it was last heard, and how good the
/// link from it is. Durations are counted in tokens, that is, in multiples of the token timeout.
/// </summary>
internal struct PeerState
{
    // A flapping link must stay up exponentially longer before it counts again, up to 2^3 tokens, so that not every
    // flap causes a view change. With a higher limit, a node that has long been healthy would be fenced before it may
    // join.
    private const int MaxFlaps = 4;

    // After this many tokens without a flap, the flap count is reset.
    private const int TokensToResetFlaps = 60;
    private const int MaxFlapsAfterRestart = 2;

    // A link becomes lossy at five of the last twenty heartbeats missed, and good again at one or none.
    private const int MissedToBecomeLossy = 5;
    private const int MissedToRecover = 1;

    // An outage is forgiven only if the previous one has left the window of twenty heartbeats.
    private const int TokensBetweenOutages = 4;

    private HeartbeatHistory _beats;

    // The time from the last heartbeat to the last keep-alive.
    private TimeSpan _keepAliveExtension;

    // When the losses of an outage were last discounted, and since when the link has been up without a flap.
    private Instant? _outageForgivenAt;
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
    /// Records a heartbeat. Returns false if it is stale, because a later one has already arrived. If
    /// <paramref name="forgivesOutage"/> is true, the heartbeats lost in one long outage do not make the link lossy.
    /// </summary>
    public bool Receive(Instant now, ulong round, TimeSpan token, bool forgivesOutage = false)
    {
        Invariant.That(Incarnation > 0 && !HasDeparted);
        if (forgivesOutage && WasEverHeard && IsLate(now, token)) ForgiveOutage(now, token);
        if (!_beats.TryRecord(round)) return false;
        if (!WasEverHeard || now - SilentSince > token)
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

    public void ForgetLosses() => _beats.ForgetLosses();

    /// <summary>
    /// Whether the peer has been silent for more than half of the limit. Two heartbeats are due in half a token.
    /// </summary>
    public readonly bool IsLate(Instant now, TimeSpan limit) => 2 * (now - LastHeard).Ticks > limit.Ticks;

    /// <summary>
    /// Whether the link has been up for long enough since it last flapped. The required time doubles with each flap.
    /// If <paramref name="isNeededForMajority"/> is true, because the members are not a majority, one token is always
    /// enough.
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
    public bool? UpdateLossVerdict(Instant now, TimeSpan token)
    {
        if (!WasEverHeard) return null;
        if (now - LastHeard > token)
        {
            _beats.ForgetSilence();
            return null;
        }

        if ((now - _upSince).Ticks > token.Ticks * TokensToResetFlaps) _flapCount = 0;
        _beats.AdvanceInterval();
        if (_beats.MissedCount <= MissedToRecover) return false;
        // The first heartbeats lost to a partition say nothing about the link's quality. Counting them would exclude a
        // member as lossy at the start of a partition (scenario a-node-that-reaches-both-partitions-is-not-fenced).
        return _beats.MissedCount >= MissedToBecomeLossy && !IsLate(now, token) ? true : null;
    }

    /// <summary>
    /// Removes the latest outage from the loss statistics, unless the link had other losses or another recent outage.
    /// </summary>
    private void ForgiveOutage(Instant now, TimeSpan token)
    {
        var withoutOutage = _beats;
        withoutOutage.ForgetSilence();
        if (withoutOutage.MissedCount > MissedToRecover || now - _outageForgivenAt < TokensBetweenOutages * token)
            return;
        _beats = withoutOutage;
        _outageForgivenAt = now;
    }
}
