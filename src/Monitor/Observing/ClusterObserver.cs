using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>
/// Observes the local node (paper 4.6). A status makes every member report all its resources, so it is read only on
/// demand, one at a time, and shared by all callers.
/// </summary>
internal sealed class ClusterObserver : IClusterObserver
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    /// <summary>Between two readings, however many changes there are.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private readonly ChangeFeed _feed = new();
    private readonly Cluster _cluster;
    private readonly TimeSpan _timeout;
    private readonly ChangeCollector _collector;
    private readonly Explanations _explanations;
    private Task<Reading>? _reading;
    private volatile Reading _lastGood;

    /// <param name="timeout">How long the node may take to answer; three seconds by default.</param>
    /// <exception cref="MonitorFailure">The state directory cannot be used.</exception>
    public ClusterObserver(Cluster cluster, string? stateDirectory, TextWriter log, TimeSpan? timeout = null)
    {
        (_cluster, _timeout) = (cluster, timeout ?? TimeSpan.FromSeconds(3));
        var journal = stateDirectory is null ? null : new FeedJournal(stateDirectory, log);
        _collector = new ChangeCollector(cluster, _feed, journal, _timeout, log);
        _explanations = new Explanations(cluster, _timeout);
        _lastGood = new Reading(Snapshot.None, Time.GetTimestamp());
    }

    public long LastSequence => _feed.LastSequence;

    private TimeProvider Time => _cluster.Time;

    /// <summary>Collects the changes until it is cancelled.</summary>
    public Task RunAsync(CancellationToken stop) => _collector.RunAsync(stop);

    public IAsyncEnumerable<FeedEntry> FollowAsync(long after, CancellationToken cancellation) =>
        _feed.FollowAsync(after, cancellation);

    public async Task<Snapshot> GetAsync(CancellationToken cancellation)
    {
        // A reading that is under way may have begun before a change that the caller knows.
        for (var wanted = LastSequence; ;)
        {
            if (_collector.Problem is not "" and var problem) return Stale(problem);
            var (snapshot, at) = await Share(wanted).WaitAsync(cancellation);
            if (!snapshot.IsAnswering) return Stale(snapshot.Problem);
            if (snapshot.Sequence >= wanted) return snapshot with { Age = Time.GetElapsedTime(at) };
        }
    }

    public async Task<IReadOnlyList<PlaceSummary>> ExplainAsync(string resource, CancellationToken cancellation)
    {
        var snapshot = await GetAsync(cancellation);
        var known = snapshot.Status.Resources.FirstOrDefault(each => each.IsPartOf(resource));
        if (!snapshot.IsAnswering || known is null) return [];
        return await _explanations.GetAsync(known.Group, snapshot.Sequence).WaitAsync(cancellation);
    }

    /// <summary>The end of an action on another node is no change in this feed, so it is looked for sooner.</summary>
    private static TimeSpan LifetimeOf(ClusterStatus status, TimeSpan took) =>
        status.IsAtRest ? MaxAge : new TimeSpan(Math.Clamp(5 * took.Ticks, Pause.Ticks, MaxAge.Ticks));

    private Snapshot Stale(string problem)
    {
        var (snapshot, at) = _lastGood;
        return snapshot with { Problem = problem, Age = Time.GetElapsedTime(at) };
    }

    private Task<Reading> Share(long wanted)
    {
        lock (_gate)
        {
            if (_reading is { IsCompleted: false }) return _reading;
            var pause = TimeSpan.Zero;
            if (_reading is { IsCompletedSuccessfully: true, Result: var last })
            {
                var age = Time.GetElapsedTime(last.At);
                if (age < last.Lifetime && last.Snapshot.Sequence >= wanted) return _reading;
                if (age < Pause) pause = Pause - age;
            }

            return _reading = Task.Run(() => ReadAsync(pause));
        }
    }

    private async Task<Reading> ReadAsync(TimeSpan pause)
    {
        await Task.Delay(pause, Time);
        var (sequence, began) = (LastSequence, Time.GetTimestamp());
        using var timeout = new CancellationTokenSource(_timeout, Time);
        try
        {
            var snapshot = await SnapshotReader.ReadAsync(_cluster, timeout.Token);
            return _lastGood = new Reading(snapshot with { Sequence = sequence }, Time.GetTimestamp())
            {
                Lifetime = LifetimeOf(snapshot.Status, Time.GetElapsedTime(began)),
            };
        }
        catch (Exception fault) when (fault is IOException or RequestRefusedException or OperationCanceledException)
        {
            var problem = fault is OperationCanceledException ? _collector.TimeoutProblem : fault.Message;
            return new Reading(Snapshot.None with { Problem = problem, Sequence = sequence }, Time.GetTimestamp());
        }
    }

    /// <param name="At">The timestamp of the node's last answer.</param>
    private sealed record Reading(Snapshot Snapshot, long At)
    {
        public TimeSpan Lifetime { get; init; } = MaxAge;
    }
}
