using Ocf.Client;

namespace Ocf.Monitor;

/// <summary>Reads snapshots only on demand and one at a time, and shares each among all callers.</summary>
/// <param name="read">Reads a new snapshot, given the last one that was read successfully.</param>
internal sealed class SharedReading(
    Func<Snapshot, CancellationToken, Task<Snapshot>> read, ChangeFeed feed, ChangeCollector collector, TimeSpan limit,
    TimeProvider time)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    /// <summary>The minimum time between two reads, however many changes there are.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private Task<Reading>? _reading;

    // The last successful read. It is served, marked with the problem, while the node does not answer.
    private volatile Reading _lastGood = new(Snapshot.None, time.GetTimestamp());

    /// <summary>
    /// Returns a snapshot that includes all changes in the feed, or the last good one if the node does not answer.
    /// </summary>
    /// <param name="suffices">Whether a snapshot has what the caller needs.</param>
    public async Task<Snapshot> GetAsync(Func<Snapshot, bool> suffices, CancellationToken cancellation)
    {
        // A read in progress may have begun before a change that the caller has seen, so it may have to be repeated.
        var wanted = feed.LastSequence;
        while (true)
        {
            if (collector.Problem is not "" and var problem) return Stale(problem);
            var (snapshot, at) = await Share(IsWanted).WaitAsync(cancellation);
            if (!snapshot.IsAnswering) return Stale(snapshot.Problem);
            if (IsWanted(snapshot)) return snapshot with { Age = time.GetElapsedTime(at) };
        }

        bool IsWanted(Snapshot snapshot) => snapshot.Sequence >= wanted && suffices(snapshot);
    }

    /// <summary>
    /// Returns how long to cache a snapshot. The time is shorter while actions run, because the end of an action on
    /// another node does not appear in this node's feed.
    /// </summary>
    private static TimeSpan LifetimeOf(ClusterStatus status, TimeSpan took) =>
        status.IsAtRest ? MaxAge : new TimeSpan(Math.Clamp(5 * took.Ticks, Pause.Ticks, MaxAge.Ticks));

    private Snapshot Stale(string problem)
    {
        var (snapshot, at) = _lastGood;
        return snapshot with { Problem = problem, Age = time.GetElapsedTime(at) };
    }

    /// <summary>Returns the read in progress, or the cached one if it is still acceptable, or starts one.</summary>
    private Task<Reading> Share(Func<Snapshot, bool> isWanted)
    {
        lock (_gate)
        {
            if (_reading is { IsCompleted: false }) return _reading;
            var pause = TimeSpan.Zero;
            if (_reading is { IsCompletedSuccessfully: true, Result: var last })
            {
                var age = time.GetElapsedTime(last.At);
                if (age < last.Lifetime && isWanted(last.Snapshot)) return _reading;
                if (age < Pause) pause = Pause - age;
            }

            _reading = Task.Run(() => ReadAsync(pause));
            return _reading;
        }
    }

    private async Task<Reading> ReadAsync(TimeSpan pause)
    {
        await Task.Delay(pause, time);
        var sequence = feed.LastSequence;
        var began = time.GetTimestamp();
        using var timeout = new CancellationTokenSource(limit, time);
        try
        {
            var snapshot = await read(_lastGood.Snapshot, timeout.Token);
            var reading = new Reading(snapshot with { Sequence = sequence }, time.GetTimestamp())
            {
                Lifetime = LifetimeOf(snapshot.Status, time.GetElapsedTime(began)),
            };
            _lastGood = reading;
            return reading;
        }
        catch (Exception fault) when (fault is IOException or RequestRefusedException or OperationCanceledException)
        {
            var problem = fault is OperationCanceledException ? collector.TimeoutProblem : fault.Message;
            return new Reading(Snapshot.None with { Problem = problem, Sequence = sequence }, time.GetTimestamp());
        }
    }

    /// <summary>The result of one read, and how long it may be served from the cache.</summary>
    /// <param name="At">The timestamp of the node's last answer.</param>
    private sealed record Reading(Snapshot Snapshot, long At)
    {
        public TimeSpan Lifetime { get; init; } = MaxAge;
    }
}
