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
    private const int CalmTokens = 60;
    private const int MaxFlapsAfterRestart = 2;

    // A link becomes lossy at five of the last twenty heartbeats missed, and good again at one or none.
    private const int MissedToDoubt = 5;
    private const int MissedToTrust = 1;

    // An outage is forgiven only if the previous one has left the window of twenty heartbeats.
    private const int TokensBetweenOutages = 4;

    private BeatHistory _beats;

    // The time from the last heartbeat to the last keep-alive.
    private TimeSpan _keptAlive;

    // When the losses of an outage were last discounted, and since when the link has been up without a flap.
    private Instant? _forgivenAt;
    private Instant _heardSince;
    private int _flaps;

    public ulong Incarnation { get; private init; }

    public Instant LastHeard { get; set; }

    /// <summary>The time of the peer's last heartbeat, or of a later keep-alive.</summary>
    public readonly Instant SilentSince => LastHeard + _keptAlive;

    /// <summary>Whether this incarnation has ever been heard.</summary>
    public bool IsHeard { get; private set; }

    /// <summary>Whether the peer's machine has reported a closed port, and nothing was heard since.</summary>
    public bool IsClosed { get; set; }

    /// <summary>Whether this node has lost its carrier, and has heard nothing from the peer since.</summary>
    public bool IsCutOff { get; set; }

    public bool HasDeparted { get; set; }

    /// <summary>Whether the peer's last heartbeat reported a slow processor.</summary>
    public bool HasSlowProcessor { get; set; }

    /// <summary>The adaptive timeout of this link; null if the timeout is a token.</summary>
    public ILinkDetector? Detector { get; set; }

    /// <summary>Whether the link has gone down and up, and has not been stable for long since.</summary>
    public readonly bool IsFlapping => _flaps > 0;

    /// <summary>How many of its last twenty heartbeats were lost or late. Extra heartbeats make up for some.</summary>
    public readonly int Missed => IsHeard ? Math.Max(0, _beats.Missed) : 0;

    /// <summary>
    /// Returns the state for the peer's next incarnation. A reboot fixes no cable, so a link that was lossy or flapping
    /// must still prove that it is good.
    /// </summary>
    public readonly PeerState Next(ulong incarnation, bool wasBad)
    {
        Invariant.That(incarnation > Incarnation);
        return new PeerState
        {
            Incarnation = incarnation,
            _beats = wasBad ? BeatHistory.Bad : BeatHistory.Good,
            _flaps = Math.Min(_flaps, MaxFlapsAfterRestart),
        };
    }

    /// <summary>
    /// Records a heartbeat. Returns false if it is stale, because a later one has already arrived. If
    /// <paramref name="forgivesOutage"/> is true, the heartbeats lost in one long outage do not make the link lossy.
    /// </summary>
    public bool Receive(Instant now, ulong round, TimeSpan token, bool forgivesOutage = false)
    {
        Invariant.That(Incarnation > 0 && !HasDeparted);
        if (forgivesOutage && IsHeard && IsLate(now, token)) Forgive(now, token);
        if (!_beats.Add(round)) return false;
        if (!IsHeard || now - SilentSince > token)
        {
            _heardSince = now;
            if (IsHeard) _flaps = Math.Min(_flaps + 1, MaxFlaps);
        }

        LastHeard = now;
        _keptAlive = TimeSpan.Zero;
        IsHeard = true;
        IsClosed = false;
        IsCutOff = false;
        Invariant.That(_heardSince <= now);
        return true;
    }

    /// <summary>
    /// Records a keep-alive, which moves the start of the silence forward. It moves by at most
    /// <paramref name="most"/>, so that keep-alives alone cannot keep a peer alive.
    /// </summary>
    public void KeepAlive(Instant now, TimeSpan most) =>
        _keptAlive = new TimeSpan(Math.Clamp((now - LastHeard).Ticks, 0, most.Ticks));

    public void ForgetLosses() => _beats.ForgetLosses();

    /// <summary>
    /// Whether the peer has been silent for more than half of the limit. Two heartbeats are due in half a token.
    /// </summary>
    public readonly bool IsLate(Instant now, TimeSpan limit) => 2 * (now - LastHeard).Ticks > limit.Ticks;

    /// <summary>
    /// Whether the link has been up for long enough since it last flapped. The required time doubles with each flap.
    /// If <paramref name="isNeeded"/> is true, because the members are not a majority, one token is always enough.
    /// </summary>
    public readonly bool HasHeld(Instant now, TimeSpan token, bool isNeeded)
    {
        if (_flaps == 0) return true;
        var doublings = isNeeded ? 0 : _flaps - 1;
        return (now - _heardSince).Ticks >= token.Ticks << doublings;
    }

    /// <summary>
    /// Reassesses the link at each heartbeat of this node. Returns true if it loses many heartbeats, false if almost
    /// none, and null to keep the previous verdict.
    /// </summary>
    public bool? IsBad(Instant now, TimeSpan token)
    {
        if (!IsHeard) return null;
        if (now - LastHeard > token)
        {
            _beats.ForgetSilence();
            return null;
        }

        if ((now - _heardSince).Ticks > token.Ticks * CalmTokens) _flaps = 0;
        _beats.NextInterval();
        if (_beats.Missed <= MissedToTrust) return false;
        // The first heartbeats lost to a partition say nothing about the link's quality. Counting them would exclude a
        // member as lossy at the start of a partition (scenario a-node-that-reaches-both-partitions-is-not-fenced).
        return _beats.Missed >= MissedToDoubt && !IsLate(now, token) ? true : null;
    }

    /// <summary>
    /// Removes the latest outage from the loss statistics, unless the link had other losses or another recent outage.
    /// </summary>
    private void Forgive(Instant now, TimeSpan token)
    {
        var without = _beats;
        without.ForgetSilence();
        if (without.Missed > MissedToTrust || now - _forgivenAt < TokensBetweenOutages * token) return;
        _beats = without;
        _forgivenAt = now;
    }
}
