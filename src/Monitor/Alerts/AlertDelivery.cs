using System.Security.Cryptography;
using System.Text;
using Ocf.Alerts;

namespace Ocf.Monitor;

/// <summary>
/// Keeps an alert queue for each recipient that the node has assigned to this monitor. The queues keep running while
/// the node is down.
/// </summary>
/// <param name="stateDirectory">
/// Where each queue persists its cursor: its position in the cluster's events, and the number of its last alert. If
/// null, a temporary folder is used, so a restart resets the alert numbers and misses the events in between.
/// </param>
internal sealed class AlertDelivery(
    IClusterObserver observer, string? stateDirectory, string? socket, TimeProvider time, TextWriter log)
    : IAsyncDisposable
{
    private readonly TaskCompletionSource _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private string? _folder = stateDirectory is null ? null : Path.GetFullPath(Path.Combine(stateDirectory, "alerts"));

    // Where the queues of the first assignment begin: at the monitor's start, so that the start of its node is
    // reported. Null after the first assignment, because a recipient that is added later begins at the newest event.
    private (long Position, DateTimeOffset Time)? _firstAssignmentStart = (observer.LastSequence, time.GetUtcNow());

    // These two collections are replaced, never modified, because other threads read them.
    private Dictionary<string, Recipient> _recipients = [];
    private IReadOnlyList<AlertCount> _removedCounts = [];

    /// <summary>Whether the node has assigned its alerts to this monitor.</summary>
    public bool IsDelivering { get; private set; }

    public IReadOnlyList<AlertCount> Counts => SumByAlert(Queues.Select(each => each.Count).Concat(_removedCounts));

    public IReadOnlyList<AlertResult> Health => [.. Queues.Select(each => each.Health)];

    /// <summary>A task that faults if a queue hits a bug, and otherwise never completes.</summary>
    public Task Failure => _failure.Task;

    private IEnumerable<AlertQueue> Queues => _recipients.Values.Select(each => each.Queue);

    private string Folder => _folder ??= Directory.CreateTempSubdirectory("ocf-alerts-").FullName;

    /// <summary>Starts, updates and stops queues to match the node's assignment.</summary>
    /// <param name="assigned">
    /// Null if another monitor delivers the alerts, so that this one must not send them too.
    /// </param>
    public async Task AssignAsync(AlertsAssigned? assigned)
    {
        var previous = _recipients;
        var next = new Dictionary<string, Recipient>();
        if (assigned is { Targets.Count: > 0 })
        {
            var agent = new AlertAgent(Path.Combine(Folder, "tools"), socket, time);
            TryFileOperation(agent.InstallTools);
            foreach (var target in assigned.Targets)
            {
                var key = KeyOf(target);
                // Duplicate recipients of one alert each need their own key.
                while (next.ContainsKey(key)) key += "+";
                var recipient = previous.GetValueOrDefault(key) ?? StartRecipient(key, assigned, target, agent);
                next[key] = recipient;
                recipient.Queue.Assignment = assigned;
                recipient.Queue.Target = target;
            }
        }

        // Stop the recipients that are no longer assigned. Their counts stay in the totals, and whatever they still had
        // queued counts as dropped.
        var removed = previous.Values.Except(next.Values).ToList();
        await Task.WhenAll(removed.Select(each => each.StopAsync()));
        var counts = removed.ConvertAll(each => each.Queue.Count);
        foreach (var count in counts.Where(each => each.Queued > 0))
            log.WriteLine($"alert {count.Alert}: {count.Queued} alerts of a removed recipient are dropped");
        var finalCounts = counts.Select(each => each with { Dropped = each.Dropped + each.Queued, Queued = 0 });
        _removedCounts = SumByAlert(_removedCounts.Concat(finalCounts));
        _recipients = next;
        _firstAssignmentStart = null;
        IsDelivering = assigned is not null;
        TryFileOperation(DeleteUnusedCursors);
    }

    /// <summary>Sends a test alert to each recipient of an alert.</summary>
    /// <param name="id">Empty for all alerts.</param>
    public Task<AlertResult[]> TestAsync(string id, CancellationToken kill) => Task.WhenAll(
        Queues.Where(each => id == "" || each.Target.Id == id).Select(each => each.TestAsync(time.GetUtcNow(), kill)));

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_recipients.Values.Select(each => each.StopAsync()));
        if (stateDirectory is null && _folder is not null)
            TryFileOperation(() => Directory.Delete(Folder, recursive: true));
    }

    /// <summary>
    /// Returns a key that does not depend on the recipient's position, so that it keeps its queue when others are added
    /// before it. The recipient's value is hashed because it may be secret.
    /// </summary>
    private static string KeyOf(AlertTarget target) =>
        $"{target.Id}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{target.Recipient}")), 0, 8)}";

    private static AlertCount[] SumByAlert(IEnumerable<AlertCount> counts) =>
    [
        .. counts.GroupBy(each => each.Alert).Select(sameAlert => new AlertCount(
            sameAlert.Key, sameAlert.Sum(each => each.Delivered), sameAlert.Sum(each => each.Failed),
            sameAlert.Sum(each => each.Dropped),
            sameAlert.Sum(each => each.Queued))),
    ];

    private Recipient StartRecipient(string key, AlertsAssigned assignment, AlertTarget target, AlertAgent agent)
    {
        var (position, since) = _firstAssignmentStart ?? (observer.LastSequence, time.GetUtcNow());
        var cursor = new FeedCursor(Path.Combine(Folder, key), position, since, log);
        log.WriteLine($"alert {target.Name}: the next number is {cursor.Sequence + 1}"
            + (stateDirectory is null ? "; without --state-dir, events during a restart are missed" : ""));
        var queue = new AlertQueue(assignment, target, cursor, agent, log);
        var stop = new CancellationTokenSource();
        return new Recipient(queue, stop, RunAsync(queue, stop.Token));
    }

    private async Task RunAsync(AlertQueue queue, CancellationToken stop)
    {
        var running = queue.RunAsync(observer, time, stop);
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (running.Exception is { } bug) _failure.TrySetException(bug);
    }

    /// <summary>
    /// Deletes the cursors of removed recipients. Otherwise one that is enabled again would get every event from the
    /// time in between.
    /// </summary>
    private void DeleteUnusedCursors()
    {
        foreach (var path in Directory.Exists(_folder) ? Directory.GetFiles(_folder) : [])
            if (!_recipients.ContainsKey(Path.GetFileName(path)))
                File.Delete(path);
    }

    /// <summary>
    /// Runs a file operation and only logs its errors, because alerts must still work when the disk is full.
    /// </summary>
    private void TryFileOperation(Action operation)
    {
        try
        {
            operation();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            log.WriteLine($"alerts: {fault.Message}");
        }
    }

    private sealed record Recipient(AlertQueue Queue, CancellationTokenSource Stop, Task Running)
    {
        public Task StopAsync() => Task.WhenAll(Stop.CancelAsync(), Running);
    }
}
