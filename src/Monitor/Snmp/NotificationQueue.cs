using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>
/// Numbers and logs SNMP notifications, and queues them in order until the master agent has accepted them. The master
/// agent is the machine's SNMP daemon, to which Ocf's monitor connects as a subagent.
/// </summary>
/// <param name="lastSequence">The number of the last notification.</param>
/// <param name="feedPosition">The position, in the feed of cluster changes, of the last change that was added.</param>
/// <param name="time">The clock for notifications about the subagent itself.</param>
internal sealed class NotificationQueue(long lastSequence, long feedPosition, TimeProvider time)
{
    public const int Capacity = 1000;

    private readonly Lock _gate = new();
    private readonly List<Notification> _waiting = [];
    private readonly Queue<Notification> _log = [];
    private TaskCompletionSource _nextAddition = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private MibTable? _cachedLogTable;
    private long _sent, _dropped, _unreportedDrops;

    public QueueCounters Counters
    {
        get
        {
            lock (_gate) return new(lastSequence, _waiting.Count, _sent, _dropped);
        }
    }

    public MibTable Log
    {
        get
        {
            lock (_gate) return _cachedLogTable ??= Notification.BuildLogTable(_log);
        }
    }

    public void Add(FeedEntry entry)
    {
        lock (_gate)
        {
            feedPosition = entry.Sequence;
            if (NotificationType.ForChange(entry.Change) is { } type) Enqueue(type, entry.Change);
        }
    }

    /// <summary>Queues a notification about the subagent itself.</summary>
    public void Add(NotificationType type, string text, long count = 0)
    {
        var now = time.GetUtcNow().ToUnixTimeMilliseconds();
        lock (_gate) Enqueue(
            type, new Change(Kind: default, Node: "", Subject: "", State: "", text, now, Count: count));
    }

    /// <summary>Returns the oldest waiting notification, or null if none waits.</summary>
    /// <param name="nextAddition">Completes with the next addition.</param>
    public Notification? Peek(out Task nextAddition)
    {
        lock (_gate)
        {
            nextAddition = _nextAddition.Task;
            return _waiting.FirstOrDefault();
        }
    }

    /// <summary>Removes the oldest waiting notification, and counts it as sent or as dropped.</summary>
    public void RemoveFirst(bool wasSent)
    {
        lock (_gate)
        {
            _waiting.RemoveAt(0);
            if (wasSent) _sent++;
            else _dropped++;

            // Now that there is room, report the notifications that were dropped from a full queue, because few SNMP
            // managers notice a gap in the sequence numbers. Queue one such report at a time, to avoid a storm.
            if (_unreportedDrops == 0 || _waiting.Exists(each => each.Type == NotificationType.Dropped)) return;
            Add(NotificationType.Dropped, $"{_unreportedDrops} notifications were dropped from a full queue",
                _unreportedDrops);
            _unreportedDrops = 0;
        }
    }

    private void Enqueue(NotificationType type, Change change)
    {
        if (_waiting.Count == Capacity)
        {
            // Drop the oldest bulk notification, or else the oldest that is not itself a report of drops. Skip the
            // first, which may be in flight. The newest is never dropped, so that a later number reveals each gap.
            var dropIndex = _waiting.FindIndex(1, each => each.Type.IsBulk);
            if (dropIndex < 0) dropIndex = _waiting.FindIndex(1, each => each.Type != NotificationType.Dropped);
            _waiting.RemoveAt(dropIndex);
            _dropped++;
            _unreportedDrops++;
        }

        var notification = new Notification(++lastSequence, feedPosition, type, change);
        _waiting.Add(notification);
        if (_log.Count == Capacity) _log.Dequeue();
        _log.Enqueue(notification);
        _cachedLogTable = null;
        _nextAddition.SetResult();
        _nextAddition = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}

/// <summary>The statistics of a <see cref="NotificationQueue"/>.</summary>
internal sealed record QueueCounters(long LastSequence, int Waiting, long Sent, long Dropped);
