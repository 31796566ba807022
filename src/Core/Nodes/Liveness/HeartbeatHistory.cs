using System.Numerics;

namespace Ocf.Nodes;

/// <summary>A sliding window that records which of one peer's recent heartbeats arrived in time.</summary>
internal struct HeartbeatHistory
{
    /// <summary>How many consecutive heartbeats share a round number.</summary>
    public const int HeartbeatsPerRound = 5;

    /// <summary>How many heartbeats the history covers.</summary>
    public const int WindowLength = 20;

    private const int BitsPerCounter = 2;

    /// <summary>The bits in use: a counter for each interval of the window, and one for the current interval.</summary>
    private const int UsedBitCount = BitsPerCounter * (WindowLength + 1);

    /// <summary>The bit pattern in which every two-bit counter is one.</summary>
    private const ulong OneInEveryCounter = 0x5555555555555555;

    /// <summary>
    /// The low bit of each counter in the window. The lowest counter is left out, because its interval is still in
    /// progress.
    /// </summary>
    private const ulong WindowLowBits = (OneInEveryCounter << BitsPerCounter) & ((1UL << UsedBitCount) - 1);

    // A row of two-bit counters, one for each heartbeat interval of this node, with the current interval in the lowest
    // bits. A counter holds the number of the peer's heartbeats that arrived in its interval. That is usually one, but
    // if both nodes send at nearly the same time, a heartbeat can slip into the next interval, giving zero and two.
    private ulong _arrivalCounters;
    private ulong _newestRound;

    // How many heartbeats of the newest round have arrived, and whether one of the round before it did too.
    private int _countInNewestRound;
    private bool _wasPreviousRoundHeard;

    /// <summary>The history of a peer that has lost no heartbeat.</summary>
    public static HeartbeatHistory AllReceived => new() { _arrivalCounters = OneInEveryCounter << BitsPerCounter };

    /// <summary>The history of a peer that has lost every heartbeat.</summary>
    public static HeartbeatHistory AllLost => default;

    /// <summary>How many of the peer's last twenty heartbeats were lost or late.</summary>
    public readonly int MissedCount
    {
        get
        {
            // A counter's low bit stands for one heartbeat, and its high bit for two.
            var lowBitsSet = BitOperations.PopCount(_arrivalCounters & WindowLowBits);
            var highBitsSet = BitOperations.PopCount(_arrivalCounters & (WindowLowBits << 1));
            return WindowLength - lowBitsSet - 2 * highBitsSet;
        }
    }

    /// <summary>
    /// Counts a heartbeat. Returns false if it is stale, because one of a later round has already arrived. The peer
    /// numbers its rounds itself, so neither a pause at either end nor a wrong clock makes a heartbeat stale.
    /// </summary>
    /// <param name="round">The heartbeat's round, or zero from a release that does not number rounds.</param>
    /// <param name="isRateUnknown">
    /// Whether the peer may send at another rate than this node. The window then advances by the peer's rounds, and not
    /// by <see cref="AdvanceInterval"/> (scenario <c>lossy-links-are-noticed-while-the-token-changes</c>).
    /// </param>
    public bool TryRecord(ulong round, bool isRateUnknown = false)
    {
        if (round > 0 && round < _newestRound) return false;
        if (round != _newestRound)
        {
            // A round beside a missing one is skipped, because its losses may be part of an outage.
            var isNextRound = _countInNewestRound > 0 && round == _newestRound + 1;
            if (isRateUnknown && isNextRound && _wasPreviousRoundHeard) AppendNewestRound();
            _newestRound = round;
            _countInNewestRound = 0;
            _wasPreviousRoundHeard = isNextRound;
        }

        if (_countInNewestRound < HeartbeatsPerRound) _countInNewestRound++;
        var countInThisInterval = _arrivalCounters & 0b11;
        if (!isRateUnknown && countInThisInterval < 2) _arrivalCounters++;
        return true;
    }

    /// <summary>Starts the next interval. Called at each heartbeat of this node.</summary>
    public void AdvanceInterval() => _arrivalCounters <<= BitsPerCounter;

    /// <summary>
    /// Drops the most recent run of empty intervals, because a complete outage is not packet loss. Losses before the
    /// outage still count.
    /// </summary>
    public void ForgetSilence()
    {
        // Clearing the lowest bit of the count rounds it down to whole counters.
        var emptyCounterBits = BitOperations.TrailingZeroCount(_arrivalCounters) & ~1;
        var silentBits = Math.Min(emptyCounterBits, UsedBitCount);

        // Shift the empty counters out, and fill the oldest intervals with one heartbeat each.
        var remainingCounters = _arrivalCounters >> silentBits;
        var refilledCounters = OneInEveryCounter << (UsedBitCount - silentBits);
        _arrivalCounters = remainingCounters | refilledCounters;
    }

    /// <summary>Adds an interval for each heartbeat of the newest round, with the lost ones first.</summary>
    private void AppendNewestRound()
    {
        var lostCount = HeartbeatsPerRound - _countInNewestRound;
        _arrivalCounters &= ~0b11UL;
        for (var i = 0; i < HeartbeatsPerRound; i++)
        {
            if (i >= lostCount) _arrivalCounters++;
            AdvanceInterval();
        }
    }
}
