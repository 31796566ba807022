using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>
/// Observes the local node (paper 4.6), and provides snapshots and the change feed. A status request makes every member
/// report all its resources, so callers share one snapshot. Health checks share a smaller one, with only the resources
/// that they name.
/// </summary>
internal sealed class ClusterObserver : IClusterObserver
{
    private static readonly TimeSpan BusyInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How often to poll while the feed is idle. A warning or a failure on another node does not appear in the feed.
    /// </summary>
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(10);

    private readonly TimeProvider _time;
    private readonly VerdictChanges _verdicts;
    private readonly ChangeFeed _feed = new();
    private readonly ChangeCollector _collector;
    private readonly ExplanationCache _explanations;
    private readonly RecentHealthCheckIds _checkedIds;
    private readonly SnapshotCache _fullSnapshots, _healthSnapshots;

    /// <param name="timeout">How long the node may take to answer; three seconds by default.</param>
    /// <exception cref="MonitorFailure">The state directory cannot be used.</exception>
    public ClusterObserver(Cluster cluster, string? stateDirectory, TextWriter log, TimeSpan? timeout = null)
    {
        var answerTimeout = timeout ?? TimeSpan.FromSeconds(3);
        var journal = stateDirectory is null ? null : new FeedJournal(stateDirectory, log);
        _time = cluster.Time;
        _verdicts = new VerdictChanges(cluster.Time);
        foreach (var entry in journal?.Entries ?? []) _verdicts.Restore(entry.Change);
        _collector = new ChangeCollector(cluster, _feed, journal, answerTimeout, log);
        _explanations = new ExplanationCache(cluster, answerTimeout);
        _checkedIds = new RecentHealthCheckIds(cluster.Time);
        _fullSnapshots = CreateSharedReader((last, stop) => SnapshotReader.ReadAsync(cluster, last, stop));
        _healthSnapshots =
            CreateSharedReader((_, stop) => SnapshotReader.ReadHealthAsync(cluster, _checkedIds.GetRecent(), stop));

        SnapshotCache CreateSharedReader(Func<Snapshot, CancellationToken, Task<Snapshot>> read) =>
            new(read, _feed, _collector, answerTimeout, cluster.Time);
    }

    public long LastSequence => _feed.LastSequence;

    /// <summary>Collects the changes until it is cancelled.</summary>
    public Task RunAsync(CancellationToken stop) => _collector.RunAsync(stop);

    /// <summary>Adds the changes of the health and of the forecast to the feed until it is cancelled.</summary>
    public async Task WatchVerdictsAsync(CancellationToken stop)
    {
        while (true)
        {
            var sequence = LastSequence;
            var began = _time.GetTimestamp();
            await _collector.AddAsync(_verdicts.Observe(await GetAsync(stop)));
            var isSettling = _verdicts.IsSettling;
            // Observe again after one interval if a verdict is settling or the feed has grown, and else less often.
            do await Task.Delay(BusyInterval, _time, stop);
            while (!isSettling && sequence == LastSequence && _time.GetElapsedTime(began) < IdleInterval);
        }
    }

    public IAsyncEnumerable<FeedEntry> FollowAsync(long after, CancellationToken cancellation) =>
        _feed.FollowAsync(after, cancellation);

    public Task<Snapshot> GetAsync(CancellationToken cancellation) => _fullSnapshots.GetAsync(_ => true, cancellation);

    public Task<Snapshot> GetHealthAsync(string id, CancellationToken cancellation)
    {
        _checkedIds.Add(id);
        return _healthSnapshots.GetAsync(IncludesId, cancellation);

        bool IncludesId(Snapshot snapshot)
        {
            _checkedIds.Add(id); // Add the id again, because it has expired if this process was frozen meanwhile.
            return snapshot.HealthCheckIds?.Contains(id) != false;
        }
    }

    public async Task<IReadOnlyList<PlaceSummary>> ExplainAsync(string resource, CancellationToken cancellation)
    {
        var snapshot = await GetAsync(cancellation);
        var known = snapshot.Status.Resources.FirstOrDefault(each => each.IsPartOf(resource));
        if (!snapshot.IsAnswering || known is null) return [];
        return await _explanations.GetAsync(known.Group, snapshot.Sequence).WaitAsync(cancellation);
    }
}
