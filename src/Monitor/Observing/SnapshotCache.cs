using Ocf.Client;

namespace Ocf.Monitor;

/// <summary>
/// Caches the monitor's snapshot of the cluster. It reads snapshots from the node only on demand and one at a time, and
/// shares each among all callers.
/// </summary>
/// <remarks>
/// The feed numbers the changes that the node reports. Each snapshot is stamped with the feed's last sequence number at
/// the start of its read, so a caller can tell whether the snapshot includes a given change.
/// </remarks>
/// <param name="read">Reads a new snapshot, given the last one that was read successfully.</param>
internal sealed class SnapshotCache(
    Func<Snapshot, CancellationToken, Task<Snapshot>> read, ChangeFeed feed, ChangeCollector collector,
    TimeSpan readTimeout,
    TimeProvider time)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    /// <summary>The minimum time between two reads, however many changes there are.</summary>
    private static readonly TimeSpan MinReadInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private Task<ReadResult>? _latestRead;

    // The last successful read. It is served, marked with the problem, while the node does not answer.
    private volatile ReadResult _lastGood = new(Snapshot.None, time.GetTimestamp());

    /// <summary>
    /// Returns a snapshot that includes all changes in the feed, or the last good one if the node does not answer.
    /// </summary>
    /// <param name="isSufficient">Whether a snapshot has what the caller needs.</param>
    public async Task<Snapshot> GetAsync(Func<Snapshot, bool> isSufficient, CancellationToken cancellation)
    {
        // A read in progress may have begun before a change that the caller has seen, so it may have to be repeated.
        var minSequence = feed.LastSequence;
        while (true)
        {
            // The collector has a problem while the node does not answer, so a read would be pointless.
            var problem = collector.Problem;
            if (problem != "") return GetStaleSnapshot(problem);
            var (snapshot, readAt) = await GetOrStartRead(IsAcceptable).WaitAsync(cancellation);
            if (!snapshot.IsAnswering) return GetStaleSnapshot(snapshot.Problem);
            if (IsAcceptable(snapshot)) return snapshot with { Age = time.GetElapsedTime(readAt) };
        }

        bool IsAcceptable(Snapshot snapshot) => snapshot.Sequence >= minSequence && isSufficient(snapshot);
    }

    /// <summary>
    /// Returns how long to cache a snapshot. The time is shorter while actions run, because the end of an action on
    /// another node does not appear in this node's feed. It is then five times the duration of the read, so that slow
    /// reads do not keep the node busy.
    /// </summary>
    private static TimeSpan ComputeCacheLifetime(ClusterStatus status, TimeSpan readDuration) =>
        status.IsSettled
            ? MaxAge
            : new TimeSpan(Math.Clamp(5 * readDuration.Ticks, MinReadInterval.Ticks, MaxAge.Ticks));

    private Snapshot GetStaleSnapshot(string problem)
    {
        var (snapshot, readAt) = _lastGood;
        return snapshot with { Problem = problem, Age = time.GetElapsedTime(readAt) };
    }

    /// <summary>Returns the read in progress, or the cached one if it is still acceptable, or starts one.</summary>
    private Task<ReadResult> GetOrStartRead(Func<Snapshot, bool> isAcceptable)
    {
        lock (_gate)
        {
            if (_latestRead is { IsCompleted: false }) return _latestRead;
            var pause = TimeSpan.Zero;
            if (_latestRead is { IsCompletedSuccessfully: true, Result: var last })
            {
                var age = time.GetElapsedTime(last.At);
                if (age < last.Lifetime && isAcceptable(last.Snapshot)) return _latestRead;
                if (age < MinReadInterval) pause = MinReadInterval - age;
            }

            _latestRead = Task.Run(() => ReadAsync(pause));
            return _latestRead;
        }
    }

    private async Task<ReadResult> ReadAsync(TimeSpan pause)
    {
        await Task.Delay(pause, time);
        var sequence = feed.LastSequence;
        var began = time.GetTimestamp();
        using var timeout = new CancellationTokenSource(readTimeout, time);
        try
        {
            var snapshot = await read(_lastGood.Snapshot, timeout.Token);
            var reading = new ReadResult(snapshot with { Sequence = sequence }, time.GetTimestamp())
            {
                Lifetime = ComputeCacheLifetime(snapshot.Status, time.GetElapsedTime(began)),
            };
            _lastGood = reading;
            return reading;
        }
        catch (Exception fault) when (fault is IOException or RequestRefusedException or OperationCanceledException)
        {
            var problem = fault is OperationCanceledException ? collector.TimeoutProblem : fault.Message;
            return new ReadResult(Snapshot.None with { Problem = problem, Sequence = sequence }, time.GetTimestamp());
        }
    }

    /// <summary>The result of one read, and how long it may be served from the cache.</summary>
    /// <param name="At">The timestamp of the node's last answer.</param>
    private sealed record ReadResult(Snapshot Snapshot, long At)
    {
        public TimeSpan Lifetime { get; init; } = MaxAge;
    }
}
