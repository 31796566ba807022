using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>What a node has heard of one incarnation of a peer, and how good the link from it is.</summary>
internal struct PeerState
{
    // A link that keeps coming and going must hold ever longer before it counts again, up to 2^3 tokens, so that it
    // cannot take the cluster through a view change with every swing. Any longer, and a node that has long been healthy
    // would be fenced before it may join.
    private const int MaxFlaps = 4;
    private const int CalmTokens = 60;

    // Of the last twenty heartbeats: a quarter, and next to none. Between the two nothing changes.
    private const int MissedToDoubt = 5;
    private const int MissedToTrust = 1;

    // An outage is forgiven only if the last one has left the history of twenty heartbeats.
    private const int TokensBetweenOutages = 4;

    private BeatHistory _beats;
    private TimeSpan _keptAlive;
    private Instant? _forgivenAt;
    private Instant _heardSince;
    private int _flaps;

    public ulong Incarnation { get; private init; }

    public Instant LastHeard { get; set; }

    /// <summary>Its last heartbeat, or a later <see cref="KeepAlive"/>.</summary>
    public readonly Instant SilentSince => LastHeard + _keptAlive;

    public bool IsHeard { get; private set; }

    /// <summary>Its machine has answered that no program listens there, and nothing was heard since.</summary>
    public bool IsClosed { get; set; }

    /// <summary>This node has lost its carrier, and has heard nothing of the peer since.</summary>
    public bool IsCutOff { get; set; }

    public bool HasDeparted { get; set; }

    /// <summary>As its last heartbeat said.</summary>
    public bool HasSlowProcessor { get; set; }

    /// <summary>Null if the peer may be silent for a token.</summary>
    public ILinkDetector? Detector { get; set; }

    /// <summary>The link has come and gone, and has not held for long since.</summary>
    public readonly bool IsFlapping => _flaps > 0;

    /// <summary>How many of its last twenty heartbeats were lost or late. Extra heartbeats make up for some.</summary>
    public readonly int Missed => IsHeard ? Math.Max(0, _beats.Missed) : 0;

    /// <summary>
    /// The next incarnation of the peer. A reboot fixes no cable: a link that was bad, or came and went, has to show
    /// that it is good.
    /// </summary>
    public readonly PeerState Next(ulong incarnation, bool wasBad)
    {
        Invariant.That(incarnation > Incarnation);
        return new PeerState
        {
            Incarnation = incarnation,
            _beats = wasBad ? BeatHistory.Bad : BeatHistory.Good,
            _flaps = Math.Min(_flaps, 2),
        };
    }

    /// <summary>False if a later heartbeat has overtaken this one, so that it says nothing new.</summary>
    /// <param name="forgivesOutage">The heartbeats that one long silence has taken do not make the link lossy.</param>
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

        (LastHeard, _keptAlive) = (now, TimeSpan.Zero);
        IsHeard = true;
        IsClosed = IsCutOff = false;
        Invariant.That(_heardSince <= now);
        return true;
    }

    /// <param name="most">A peer whose heartbeats are all lost must not stay alive by these alone.</param>
    public void KeepAlive(Instant now, TimeSpan most) =>
        _keptAlive = new TimeSpan(Math.Clamp((now - LastHeard).Ticks, 0, most.Ticks));

    public void ForgetLosses() => _beats.ForgetLosses();

    /// <summary>Whether the peer has been silent for half of that time; in half a token two beats are due.</summary>
    public readonly bool IsLate(Instant now, TimeSpan limit) => 2 * (now - LastHeard).Ticks > limit.Ticks;

    /// <summary>Whether the link has held for long enough after it came and went.</summary>
    /// <param name="isNeeded">Where the members are no majority they take each node after a token.</param>
    public readonly bool HasHeld(Instant now, TimeSpan token, bool isNeeded) =>
        _flaps == 0 || (now - _heardSince).Ticks >= token.Ticks << (isNeeded ? 0 : _flaps - 1);

    /// <summary>
    /// Judges the link anew with each heartbeat of this node: true if it loses many heartbeats, false if next to none,
    /// null if it is as before.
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
        _beats.Pass();
        if (_beats.Missed <= MissedToTrust) return false;
        // The first heartbeats that a cut takes say nothing of the quality of the link. Else a member would be excluded
        // as lossy at the start of a partition (a-node-that-reaches-both-partitions-is-not-fenced).
        return _beats.Missed >= MissedToDoubt && !IsLate(now, token) ? true : null;
    }

    private void Forgive(Instant now, TimeSpan token)
    {
        var without = _beats;
        without.ForgetSilence();
        if (without.Missed > MissedToTrust || now - _forgivenAt < TokensBetweenOutages * token) return;
        (_beats, _forgivenAt) = (without, now);
    }
}
