using System.Numerics;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks whether one router answers this node's pings (paper 4.2.1). It counts pings instead of measuring time, so a
/// pause of this node costs the router at most one ping.
/// </summary>
internal sealed class RouterState(string address, Instant lastReplyAt)
{
    public const int MinMissesUntilDead = 3;

    private const int RepliesUntilAlive = 3;

    // One bit per ping, set if it was missed. The lowest bit is the newest.
    private uint _missedBits;
    private int _uncappedMissesInRow;

    // The last ping, until its reply arrives.
    private (long Id, Instant At)? _pendingPing;
    private TimeSpan? _roundTrip;

    public string Address => address;

    public PeerCondition Condition { get; private set; }

    public bool IsReachable => Condition is PeerCondition.Alive or PeerCondition.Suspect;

    /// <inheritdoc cref="PingReply.Fault"/>
    public string Fault { get; private set; } = "";

    /// <summary>How many pings in a row the router must miss to count as dead.</summary>
    public int MissesUntilDead { get; set; } = MinMissesUntilDead;

    // Capped, because MissesUntilDead may have been lowered since the misses were counted.
    private int CappedMissesInRow => Math.Min(_uncappedMissesInRow, MissesUntilDead);

    /// <summary>Records a new ping. The previous one counts as missed if it is still unanswered.</summary>
    public void OnPingSent(Instant now, long id)
    {
        Invariant.That(_pendingPing is null || _pendingPing.Value.Id < id);
        if (_pendingPing is not null) RecordResult(isAnswered: false);
        _pendingPing = (id, now);
    }

    public void OnReply(Instant now, PingReply reply)
    {
        if (_pendingPing is not { } ping || ping.Id != reply.Id) return;
        Invariant.That(!reply.IsAnswered || reply.Fault == "");
        _pendingPing = null;
        Fault = reply.Fault;
        if (reply.IsAnswered)
        {
            lastReplyAt = now;
            _roundTrip = now - ping.At;
        }
        RecordResult(reply.IsAnswered);
    }

    /// <summary>Describes the router in the same form as a peer. Fields that apply only to nodes are empty.</summary>
    public PeerEvidence GetEvidence(Instant now) => new(
        address,
        Condition,
        Silence: now - lastReplyAt,
        Suspicion: 100 * CappedMissesInRow / MissesUntilDead,
        // Count the misses among the last WindowLength pings, by shifting the older bits out of the 32-bit word.
        Missed: BitOperations.PopCount(_missedBits << (32 - HeartbeatHistory.WindowLength)),
        IsPortClosed: false,
        IsLossy: false,
        IsLossyThere: false,
        IsOneWay: false,
        HasSlowDisk: false,
        HasSlowProcessor: false,
        RoundTrip: IsReachable ? _roundTrip : null,
        LacksCarrier: false,
        Networks: [],
        IsRouter: true);

    private void RecordResult(bool isAnswered)
    {
        _missedBits = _missedBits << 1 | (isAnswered ? 0u : 1u);
        _uncappedMissesInRow = isAnswered ? 0 : CappedMissesInRow + 1;
        var answeredInRow = BitOperations.TrailingZeroCount(_missedBits);
        Condition = Condition switch
        {
            _ when CappedMissesInRow == MissesUntilDead => PeerCondition.Dead,

            // A router that has never answered is dead after the minimum number of misses.
            PeerCondition.Unknown when CappedMissesInRow == MinMissesUntilDead => PeerCondition.Dead,

            // A dead router must answer several pings in a row before it is alive again.
            PeerCondition.Dead when !isAnswered => PeerCondition.Dead,
            PeerCondition.Dead or PeerCondition.Returning when answeredInRow < RepliesUntilAlive =>
                PeerCondition.Returning,

            // Otherwise one reply makes a router alive, and two misses in a row make it suspect.
            _ when isAnswered => PeerCondition.Alive,
            PeerCondition.Alive when CappedMissesInRow > 1 => PeerCondition.Suspect,
            _ => Condition,
        };
        Invariant.That(!IsReachable || _roundTrip is not null);
    }
}
