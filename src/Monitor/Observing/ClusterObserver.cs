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
    /// <summary>How often to poll while the feed grows, or while a verdict is settling.</summary>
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
        _fullSnapshots = CreateSnapshotCache((last, stop) => SnapshotReader.ReadAsync(cluster, last, stop));
        _healthSnapshots =
            CreateSnapshotCache((_, stop) => SnapshotReader.ReadHealthAsync(cluster, _checkedIds.GetRecent(), stop));

        SnapshotCache CreateSnapshotCache(Func<Snapshot, CancellationToken, Task<Snapshot>> read) =>
            new(read, _feed, _collector, answerTimeout, cluster.Time);
    }

    public long LastSequence => _feed.LastSequence;

    /// <summary>Collects the changes until it is cancelled.</summary>
    public Task RunAsync(CancellationToken stop) => _collector.RunAsync(stop);

    /// <summary>
    /// Polls the cluster until it is cancelled, and adds each change of a verdict to the feed. The verdicts are the
    /// cluster's health, and the forecast of which failures it would survive.
    /// </summary>
    public async Task WatchVerdictsAsync(CancellationToken stop)
    {
        while (true)
        {
            var sequenceBeforePoll = LastSequence;
            var pollStartedAt = _time.GetTimestamp();
            var snapshot = await GetAsync(stop);
            await _collector.AddAsync(_verdicts.Observe(snapshot));

            // A verdict is settling if it has changed, but has not yet lasted long enough to be reported.
            var isSettling = _verdicts.IsSettling;

            // Wait for at least BusyInterval. If nothing is settling, keep waiting until the feed grows or IdleInterval
            // has passed.
            do
            {
                await Task.Delay(BusyInterval, _time, stop);
            }
            while (!isSettling && sequenceBeforePoll == LastSequence
                && _time.GetElapsedTime(pollStartedAt) < IdleInterval);
        }
    }

    public IAsyncEnumerable<FeedEntry> FollowAsync(long after, CancellationToken cancellation) =>
        _feed.FollowAsync(after, cancellation);

    public Task<Snapshot> GetAsync(CancellationToken cancellation) => _fullSnapshots.GetAsync(_ => true, cancellation);

    /// <summary>Returns a snapshot that is good enough for the health check of the resource with this id.</summary>
    public Task<Snapshot> GetHealthAsync(string id, CancellationToken cancellation)
    {
        _checkedIds.Add(id);
        return _healthSnapshots.GetAsync(IncludesId, cancellation);

        bool IncludesId(Snapshot snapshot)
        {
            _checkedIds.Add(id); // Add the id again, because it has expired if this process was frozen meanwhile.
            // HealthCheckIds is null for a snapshot that is not restricted to some resources.
            return snapshot.HealthCheckIds?.Contains(id) != false;
        }
    }

    /// <summary>Returns, by node, why the resource does or does not run there; empty if that is unknown.</summary>
    public async Task<IReadOnlyList<PlaceSummary>> ExplainAsync(string resource, CancellationToken cancellation)
    {
        var snapshot = await GetAsync(cancellation);
        var known = snapshot.Status.Resources.FirstOrDefault(each => each.IsPartOf(resource));
        if (!snapshot.IsAnswering || known is null) return [];
        return await _explanations.GetAsync(known.Group, snapshot.Sequence).WaitAsync(cancellation);
    }
}
