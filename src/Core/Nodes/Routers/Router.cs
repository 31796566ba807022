using System.Numerics;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks whether one router answers this node's pings (paper 4.2.1). It counts pings instead of measuring time, so a
/// pause of this node costs the router at most one ping.
/// </summary>
internal sealed class Router(string address, Instant heardAt)
{
    public const int LeastMissedToDie = 3;

    private const int AnsweredToReturn = 3;

    // One bit per ping, set if it was missed. The lowest bit is the newest.
    private uint _missed;
    private int _missedInRow;

    // The last ping, until its reply arrives.
    private (long Id, Instant At)? _asked;
    private TimeSpan? _roundTrip;

    public string Address => address;

    public PeerCondition Condition { get; private set; }

    public bool IsReached => Condition is PeerCondition.Alive or PeerCondition.Suspect;

    /// <inheritdoc cref="PingReply.Fault"/>
    public string Fault { get; private set; } = "";

    /// <summary>How many pings in a row the router must miss to count as dead.</summary>
    public int MissedToDie { get; set; } = LeastMissedToDie;

    private int MissedInRow => Math.Min(_missedInRow, MissedToDie);

    /// <summary>Records a new ping. The previous one counts as missed if it is still unanswered.</summary>
    public void OnAsked(Instant now, long id)
    {
        Invariant.That(!(_asked?.Id >= id));
        if (_asked is not null) Count(isAnswered: false);
        _asked = (id, now);
    }

    public void OnReply(Instant now, PingReply reply)
    {
        if (_asked is not { } asked || asked.Id != reply.Id) return;
        Invariant.That(!reply.IsAnswered || reply.Fault == "");
        _asked = null;
        Fault = reply.Fault;
        if (reply.IsAnswered)
        {
            heardAt = now;
            _roundTrip = now - asked.At;
        }
        Count(reply.IsAnswered);
    }

    /// <summary>Describes the router in the same form as a peer. Fields that apply only to nodes are empty.</summary>
    public PeerEvidence EvidenceAt(Instant now) => new(
        address,
        Condition,
        Silence: now - heardAt,
        Suspicion: 100 * MissedInRow / MissedToDie,
        Missed: BitOperations.PopCount(_missed << (32 - BeatHistory.KeptBeats)), // Shifts the older pings out.
        IsPortClosed: false,
        IsLossy: false,
        IsLossyThere: false,
        IsOneWay: false,
        HasSlowDisk: false,
        HasSlowProcessor: false,
        RoundTrip: IsReached ? _roundTrip : null,
        LacksCarrier: false,
        Networks: [],
        IsRouter: true);

    private void Count(bool isAnswered)
    {
        _missed = _missed << 1 | (isAnswered ? 0u : 1u);
        _missedInRow = isAnswered ? 0 : MissedInRow + 1;
        var answeredInRow = BitOperations.TrailingZeroCount(_missed);
        Condition = Condition switch
        {
            _ when MissedInRow == MissedToDie => PeerCondition.Dead,
            PeerCondition.Unknown when MissedInRow == LeastMissedToDie => PeerCondition.Dead,
            PeerCondition.Dead when !isAnswered => PeerCondition.Dead,
            PeerCondition.Dead or PeerCondition.Returning when answeredInRow < AnsweredToReturn =>
                PeerCondition.Returning,
            _ when isAnswered => PeerCondition.Alive,
            PeerCondition.Alive when MissedInRow > 1 => PeerCondition.Suspect,
            _ => Condition,
        };
        Invariant.That(!IsReached || _roundTrip is not null);
    }
}
