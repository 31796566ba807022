using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The leader's view of one follower's replication progress, as in Raft. The leader has one for its own disk too.
/// </summary>
/// <remarks>
/// The leader sends log entries in batches (<see cref="EntriesGiven"/>). A batch's size limit lies between
/// <c>EntriesGiven.LeastLength</c>, the minimum, and <c>EntriesGiven.Length</c>, the maximum.
/// </remarks>
internal sealed class FollowerProgress
{
    /// <summary>A follower that answers within this time has spare capacity on its link and its disk.</summary>
    private static readonly TimeSpan QuickAnswerTime = TimeSpan.FromMilliseconds(50);

    // How long the follower took to answer the last message of the minimum size.
    private TimeSpan _baseLatency;

    /// <summary>The first log position that the follower lacks.</summary>
    public ulong NextIndex { get; set; }

    /// <summary>The last log position that the follower has persisted.</summary>
    public ulong MatchIndex { get; set; }

    /// <summary>The commit index that was last sent to the follower.</summary>
    public ulong SentCommitIndex { get; set; }

    /// <summary>
    /// The last committed position with a request from the follower's node, for which a client may be waiting there.
    /// </summary>
    public ulong LastOwnRequestIndex { get; set; }

    /// <summary>
    /// The last round that the follower was asked to confirm. The leader starts a round for each linearizable read, to
    /// check that it still leads.
    /// </summary>
    public ulong SentRound { get; set; }

    /// <summary>The last round that the follower has confirmed.</summary>
    public ulong ConfirmedRound { get; set; }

    /// <summary>Whether the follower has yet to answer a batch or a snapshot.</summary>
    public bool IsInFlight { get; set; }

    /// <summary>When the last batch was sent to the follower.</summary>
    public Instant SentAt { get; set; }

    /// <summary>The approximate size of a batch for the follower, in bytes.</summary>
    public int BatchSize { get; private set; } = EntriesGiven.LeastLength;

    /// <summary>Whether the last batch reached the size limit.</summary>
    public bool WasBatchFull { get; set; }

    /// <summary>
    /// Records an answer and adapts the batch size. The size doubles after a quick answer, and returns to the minimum
    /// after a slow one, because on a narrow link a large batch would delay the heartbeats behind it.
    /// </summary>
    public void OnAnswered(Instant now)
    {
        IsInFlight = false;
        var elapsed = now - SentAt;
        if (BatchSize == EntriesGiven.LeastLength) _baseLatency = elapsed;
        // After a full batch, count only the delay beyond that of a minimal batch. A slow disk or a distant follower
        // delays all sizes alike, and with small batches such a follower would never catch up.
        var quickAnswerLimit = WasBatchFull ? _baseLatency + QuickAnswerTime : QuickAnswerTime;
        BatchSize =
            elapsed > quickAnswerLimit ? EntriesGiven.LeastLength : Math.Min(2 * BatchSize, EntriesGiven.Length);
        Invariant.That(BatchSize >= EntriesGiven.LeastLength, BatchSize);
    }
}
