using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The procedure of the replicated state that passes each call for a queue to its <see cref="WorkQueue"/>. There are
/// four kinds of call: a new message, a step in a worker's session, an edit of a message, and the timer that ends a
/// message's pause. The first two use the key of the queue, and the others a key under the prefix for messages.
/// </summary>
internal sealed class QueueProcedure : StateProcedure
{
    private readonly SessionProcedure<QueueHead, WorkerEntry> _workerSessions = new(
        WorkQueue.Prefix, (state, key) => new WorkQueue(state, key),
        call => call.Step == SessionStep.Open || call.Data.DecodesAs<WorkerAct>(_ => true));

    internal override bool Owns(string key) =>
        _workerSessions.Owns(key) || key.StartsWith(WorkQueue.MessagePrefix, StringComparison.Ordinal);

    internal override bool IsValidCall(StateAction call)
    {
        if (call.Kind == StateActionKind.Publish)
            return _workerSessions.IsNameKey(call.Key) && call.Data.DecodesAs<QueuedEntry>(IsNewMessage);
        if (_workerSessions.Owns(call.Key)) return _workerSessions.IsValidCall(call);
        if (!_workerSessions.IsNameKey(GetQueueKey(call))) return false;
        // The number of a timer is the revision at which the pause began.
        return IsPauseTimer(call) ? call.Number > 0 : call.Data.DecodesAs<QueueEdit>(_ => true);
    }

    internal override StateResult Execute(StateEditor state, StateAction call)
    {
        if (IsPauseTimer(call)) return new WorkQueue(state, GetQueueKey(call)).Resume(call.Key, call.Number);
        if (!_workerSessions.Owns(call.Key))
            return new WorkQueue(state, GetQueueKey(call)).Edit(call.Data.Unpack<QueueEdit>());
        return call.Kind == StateActionKind.Publish
            ? new WorkQueue(state, call.Key).Put(call.Value, call.Data.Unpack<QueuedEntry>())
            : _workerSessions.Execute(state, call);
    }

    internal override void OnHoldersLost(StateEditor state, IEnumerable<StateEntry> lost) =>
        _workerSessions.OnHoldersLost(state, lost);

    internal override TimeSpan? GetTimeout(StateEntry entry) =>
        !_workerSessions.Owns(entry.Key) && entry.Data.Unpack<QueuedEntry>() is { IsPaused: true } paused
            ? paused.BackoffDelay
            : null;

    internal override IEnumerable<StatusValue> GetStatus(StateEditor state) => QueueHealth.GetStatus(state);

    internal override IEnumerable<Finding> GetFindings(StateEditor state) => QueueHealth.GetFindings(state);

    private static bool IsNewMessage(QueuedEntry entry) => entry is
    {
        Priority: >= 0 and <= PutInQueue.LowestPriority, Attempts: 0, Uncounted: 0, IsFailing: false, IsPaused: false,
    };

    /// <summary>
    /// Whether the call is the timer that ends a pause, which is the only call with the key of a single message.
    /// </summary>
    private static bool IsPauseTimer(StateAction call) => call.Key.Contains(StateTopic.Separator);

    /// <summary>
    /// Returns the key of the queue that an edit is for. An edit uses the key of the queue's messages, which
    /// distinguishes it from the calls of workers.
    /// </summary>
    private static string GetQueueKey(StateAction edit) => WorkQueue.Prefix + WorkQueue.GetQueueName(edit.Key);
}
