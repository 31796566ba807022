using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>What the leader knows of a member that follows it, and of its own disk.</summary>
internal sealed class FollowerProgress
{
    /// <summary>A member that answers within that time has a link and a disk that can take more.</summary>
    private static readonly TimeSpan Quick = TimeSpan.FromMilliseconds(50);

    // How long it took to answer the last message of the least size.
    private TimeSpan _latency;

    /// <summary>The first position that it lacks.</summary>
    public ulong NextIndex { get; set; }

    /// <summary>The last position that it holds on its disk.</summary>
    public ulong MatchIndex { get; set; }

    /// <summary>The commit index that it was sent last.</summary>
    public ulong SentCommit { get; set; }

    /// <summary>The last committed position with a request of its own, for which a client may wait there.</summary>
    public ulong LastOwn { get; set; }

    /// <summary>The last round that it was asked to confirm.</summary>
    public ulong SentRound { get; set; }

    /// <summary>The last round that it has confirmed.</summary>
    public ulong ConfirmedRound { get; set; }

    /// <summary>It has yet to answer a batch or a snapshot.</summary>
    public bool IsInFlight { get; set; }

    /// <summary>When it was sent the last batch.</summary>
    public Instant SentAt { get; set; }

    /// <summary>About how many bytes it is sent at once.</summary>
    public int Budget { get; private set; } = EntriesGiven.LeastLength;

    public bool HasUsedBudget { get; set; }

    /// <summary>
    /// Messages grow while their size adds little delay. On a narrow link a large one would hold up the heartbeats
    /// behind it. A slow disk or a long link delays all sizes alike, and small messages would never catch up.
    /// </summary>
    public void OnAnswered(Instant now)
    {
        IsInFlight = false;
        if (Budget == EntriesGiven.LeastLength) _latency = now - SentAt;
        Budget = now - SentAt > (HasUsedBudget ? _latency + Quick : Quick)
            ? EntriesGiven.LeastLength
            : Math.Min(2 * Budget, EntriesGiven.Length);
        Invariant.That(Budget >= EntriesGiven.LeastLength, Budget);
    }
}
