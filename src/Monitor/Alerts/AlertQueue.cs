using System.Threading.Channels;
using Ocf.Alerts;
using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>
/// Delivers the alerts of one recipient in order. Each recipient reads the change feed on its own, so none waits for
/// another. The feed outlives the monitor, so after a restart the persisted cursor is enough to rebuild the queue with
/// the same sequence numbers.
/// </summary>
/// <remarks>
/// The change feed is the node's log of changes in the cluster. <c>ReadAsync</c> turns changes into alerts and queues
/// them, and <c>SendAsync</c> runs the recipient's alert agent (a program) for each. An alert has two numbers: its
/// sequence number counts this recipient's alerts, and its position is that of its change in the feed. The cursor
/// stores both numbers on disk, as far as the alerts have been handled.
/// </remarks>
internal sealed class AlertQueue
{
    public const int Capacity = 1000;

    /// <summary>
    /// How long a running agent may finish at shutdown. If it is killed, the monitor's next run repeats its alert.
    /// </summary>
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();

    // Lets one call of the agent run at a time, whether for a queued alert or for a test.
    private readonly SemaphoreSlim _agentLock = new(1);
    private readonly Channel<PendingAlert> _waiting;
    private readonly FeedCursor _cursor;
    private readonly AlertAgent _agent;
    private readonly TextWriter _log;

    // The last alert number that was assigned, and the feed position of the last change that was read.
    private (long Sequence, long Position) _lastRead;
    private long _delivered, _failed, _dropped;

    // The number of alerts that are queued, or whose agent is running.
    private int _unfinished;

    // Whether alerts were dropped since the queue was last empty.
    private bool _hasOverflowed;

    // The failure of the agent's last call, or empty if it succeeded.
    private string _lastAgentError = "";

    public AlertQueue(
        AlertsAssigned assignment, AlertTarget target, FeedCursor cursor, AlertAgent agent, TextWriter log)
    {
        Assignment = assignment;
        Target = target;
        _cursor = cursor;
        _agent = agent;
        _log = log;
        _lastRead = (cursor.Sequence, cursor.Position);
        _waiting = Channel.CreateBounded<PendingAlert>(
            new BoundedChannelOptions(Capacity) { FullMode = BoundedChannelFullMode.DropOldest }, OnDropped);
    }

    /// <summary>The node's latest message about the configured alerts, which also names the cluster and node.</summary>
    public AlertsAssigned Assignment { get; set; }

    /// <summary>
    /// The recipient's settings. Changes also apply to queued alerts, so that they benefit from a fix.
    /// </summary>
    public AlertTarget Target { get; set; }

    public AlertCount Count => new(Target.Id, _delivered, _failed, _dropped, _unfinished);

    /// <summary>The recipient's problem: the agent's last failure, or else an overflow. Empty if none.</summary>
    public AlertResult Health =>
        new(Target.Name, _lastAgentError == "" && _hasOverflowed
            ? "the agent is too slow, and alerts were dropped"
            : _lastAgentError);

    public async Task RunAsync(IClusterObserver observer, TimeProvider time, CancellationToken stop)
    {
        using var kill = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        await using var stopping = stop.Register(() => kill.CancelAfter(StopTimeout));
        await LinkedTasks.RunAsync(stop, end => ReadAsync(observer, time, end), end => SendAsync(end, kill.Token));
    }

    /// <summary>Sends a test alert ahead of the queued ones, once the running agent has finished.</summary>
    public Task<AlertResult> TestAsync(DateTimeOffset now, CancellationToken kill) =>
        CallAsync(
            new PendingAlert(Sequence: 0, Position: 0, now, AlertVariables.ForLocalNode(Assignment, "test")), kill);

    private async Task ReadAsync(IClusterObserver observer, TimeProvider time, CancellationToken stop)
    {
        string? coordinator = null;
        await foreach (var entry in observer.FollowAsync(_lastRead.Position, stop))
        {
            var change = entry.Change;
            var isNew = _cursor.ShouldReport(entry, time.GetUtcNow());
            var alertVariables = isNew ? AlertVariables.ForChange(change, Assignment, Target) : null;
            if (change.Kind == ChangeKind.ViewInstalled) coordinator = change.Node;
            if (alertVariables is not null && change.Kind == ChangeKind.AttributeChanged)
            {
                // Every member sees the change, so only the coordinator reports it. If no coordinator is known (the
                // name is empty), this node reports the change, because a duplicate alert is better than a lost one.
                if (coordinator is null or "") coordinator = (await observer.GetAsync(stop)).Status.Coordinator;
                if (coordinator != "" && coordinator != Assignment.Node) alertVariables = null;
            }

            lock (_gate)
            {
                // The feed's own sequence number is what this class calls the position.
                _lastRead.Position = entry.Sequence;
                if (isNew && change.Kind == ChangeKind.Gap) SkipNumber(change);
                if (alertVariables is not null)
                {
                    _unfinished++;
                    _lastRead.Sequence++;
                    _waiting.Writer
                        .TryWrite(new PendingAlert(_lastRead.Sequence, entry.Sequence, entry.Time, alertVariables));
                }
                else if (_unfinished == 0)
                {
                    // The change causes no alert, and no earlier alert is unfinished, so the cursor can pass it.
                    _cursor.Save(_lastRead.Sequence, _lastRead.Position);
                }
            }
        }
    }

    private async Task SendAsync(CancellationToken stop, CancellationToken kill)
    {
        var syncing = Task.CompletedTask;
        while (true)
        {
            var alert = await _waiting.Reader.ReadAsync(stop);
            await CallAsync(alert, kill);
            lock (_gate)
            {
                _unfinished--;
                // With an empty queue, the cursor also passes the later changes that caused no alert.
                var (sequence, position) = _unfinished == 0 ? _lastRead : (alert.Sequence, alert.Position);
                _cursor.Save(sequence, position);
                if (_hasOverflowed && _unfinished == 0)
                    Log($"the queue is empty again; {_dropped} alerts dropped so far");
                if (_unfinished <= 0) _hasOverflowed = false;
            }

            // Sync the cursor, because a node is often fenced just after its last alerts. Do it in the background,
            // because the disk may hang.
            if (syncing.IsCompleted) syncing = Task.Run(_cursor.Sync, CancellationToken.None);
        }
    }

    private async Task<AlertResult> CallAsync(PendingAlert alert, CancellationToken kill)
    {
        await _agentLock.WaitAsync(kill);
        try
        {
            var result = await _agent.CallAsync(Assignment, Target, alert, kill);
            _lastAgentError = result.Fault;
            if (result.Fault != "") Log($"number {alert.Sequence} has failed: {result.Fault}");
            if (result.Output != "") Log($"for number {alert.Sequence} the agent printed: {result.Output}");
            if (result.Fault == "") _delivered++;
            else _failed++;
            return result;
        }
        finally
        {
            _agentLock.Release();
        }
    }

    /// <summary>
    /// Skips an alert number, so that the recipient can notice a gap in the feed. The gap counts as one dropped alert
    /// only if changes are known to be missing. A gap after a crash may have lost none.
    /// </summary>
    private void SkipNumber(Change gap)
    {
        if (gap.Count > 0) _dropped++;
        _lastRead.Sequence++;
        Log($"number {_lastRead.Sequence} is skipped: {gap.Text}");
    }

    private void OnDropped(PendingAlert alert)
    {
        if (!_hasOverflowed) Log($"{Capacity} alerts wait, so the oldest are dropped, from number {alert.Sequence} on");
        _hasOverflowed = true;
        _dropped++;
        _unfinished--;
    }

    private void Log(string text) => _log.WriteLine($"alert {Target.Name}: {text}");
}

/// <summary>The delivery counters of one configured alert since the monitor started.</summary>
/// <param name="Queued">Includes the alerts whose agent is running.</param>
internal sealed record AlertCount(string Alert, long Delivered, long Failed, long Dropped, int Queued);
