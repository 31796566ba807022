using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>The failovers, node states and events that led up to a snapshot, newest first.</summary>
/// <param name="Since">When the monitor first saw the cluster.</param>
internal sealed record RecentHistory(
    DateTimeOffset? Since, IReadOnlyList<Failover> Failovers, NodeHistory Nodes, IReadOnlyList<EventRow> Events);

/// <summary>
/// Samples the cluster while it changes, so that failovers are timed even if nobody has the page open.
/// </summary>
internal sealed class HistoryRecorder(IClusterObserver observer, TimeProvider time)
{
    private static readonly TimeSpan BusyInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// How long fast sampling continues after activity, to bridge the pauses between the actions of one transition.
    /// </summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How often to sample an idle cluster. A failure on another node that leads to no action does not appear in the
    /// feed.
    /// </summary>
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(30);

    /// <summary>Serializes <see cref="ReadAsync"/>.</summary>
    private readonly SemaphoreSlim _readLock = new(1);

    /// <summary>Wakes <see cref="SampleAsync"/> when the feed reports a change.</summary>
    private readonly SemaphoreSlim _changeSignal = new(0);

    private readonly FailoverLog _failoverLog = new();
    private NodeHistory _nodes = new(bands: []);
    private Snapshot _lastSnapshot = Snapshot.None;
    private DateTimeOffset? _firstSeenAt;
    private volatile EventLog _events = new(rows: []);

    /// <summary>Reads and records a snapshot. Calls are serialized, so that snapshots are recorded in order.</summary>
    public async Task<(Snapshot Snapshot, RecentHistory History)> ReadAsync(CancellationToken cancellation)
    {
        await _readLock.WaitAsync(cancellation);
        try
        {
            var snapshot = await observer.GetAsync(cancellation);
            var isNewState = !ReferenceEquals(snapshot.Status, _lastSnapshot.Status)
                || snapshot.IsAnswering != _lastSnapshot.IsAnswering;
            if (isNewState)
            {
                _failoverLog.Observe(snapshot);
                _nodes = _nodes.WithSnapshot(snapshot);
                _lastSnapshot = snapshot;
                if (snapshot.IsAnswering) _firstSeenAt ??= snapshot.TakenAt;
            }

            return (snapshot, new RecentHistory(_firstSeenAt, _failoverLog.Failovers, _nodes, _events.Rows));
        }
        finally
        {
            _readLock.Release();
        }
    }

    /// <summary>Follows the event feed, records the events that the page shows, and wakes the sampling loop.</summary>
    public async Task FollowAsync(CancellationToken stop)
    {
        await foreach (var entry in observer.FollowAsync(after: 0, stop))
        {
            var isRoutine = entry.Change is { Kind: ChangeKind.AttributeChanged or ChangeKind.GroupChanged }
                or { Kind: ChangeKind.OperationEnded, State: "ok" };
            if (isRoutine) continue;
            // These two kinds are not listed as events, but still trigger a sample.
            if (entry.Change.Kind is not (ChangeKind.ResourceChanged or ChangeKind.ViewInstalled))
                _events = _events.WithEntry(entry);
            if (_changeSignal.CurrentCount == 0) _changeSignal.Release();
        }
    }

    /// <summary>Records snapshots until it is stopped: often while the cluster changes, and rarely otherwise.</summary>
    public async Task SampleAsync(CancellationToken stop)
    {
        var lastActivity = time.GetTimestamp();
        while (true)
        {
            var (snapshot, _) = await ReadAsync(stop);
            if (IsChanging(snapshot)) lastActivity = time.GetTimestamp();
            await Task.Delay(BusyInterval, time, stop);
            // Shortly after activity, sample again at once. Otherwise sleep until a change or the idle interval.
            var isSettling = time.GetElapsedTime(lastActivity) < SettlingTime;
            var timeout = isSettling ? TimeSpan.Zero : IdleInterval;
            if (await _changeSignal.WaitAsync(timeout, stop)) lastActivity = time.GetTimestamp();
        }
    }

    private static bool IsChanging(Snapshot snapshot) =>
        snapshot is { IsAnswering: true, Status.Details.IsQuorate: true, Status.IsSettled: false };
}
