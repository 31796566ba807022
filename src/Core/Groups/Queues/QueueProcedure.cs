using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The procedure of the replicated state that passes each call for a queue to its <see cref="WorkQueue"/>. There are
/// four kinds of call: a new message, a step in a worker's session, an edit of a message, and the timer that ends a
/// message's pause. The first two use the key of the queue, and the others a key under the prefix for messages.
/// </summary>
internal sealed class QueueProcedure : StateProcedure
{
    private readonly SessionProcedure<QueueHead, WorkerEntry> _workers = new(
        WorkQueue.Prefix, (state, key) => new WorkQueue(state, key),
        call => call.Step == SessionStep.Open || call.Data.Holds<WorkerAct>(_ => true));

    internal override bool Owns(string key) =>
        _workers.Owns(key) || key.StartsWith(WorkQueue.MessagePrefix, StringComparison.Ordinal);

    internal override bool Accepts(StateAction call)
    {
        if (call.Kind == StateActionKind.Publish)
            return _workers.IsName(call.Key) && call.Data.Holds<QueuedEntry>(IsNewMessage);
        if (_workers.Owns(call.Key)) return _workers.Accepts(call);
        if (!_workers.IsName(QueueOf(call))) return false;
        // The number of a timer is the revision at which the pause began.
        return IsTimer(call) ? call.Number > 0 : call.Data.Holds<QueueEdit>(_ => true);
    }

    internal override StateResult Call(StateEditor state, StateAction call)
    {
        if (IsTimer(call)) return new WorkQueue(state, QueueOf(call)).Resume(call.Key, call.Number);
        if (!_workers.Owns(call.Key)) return new WorkQueue(state, QueueOf(call)).Edit(call.Data.Unpack<QueueEdit>());
        return call.Kind == StateActionKind.Publish
            ? new WorkQueue(state, call.Key).Put(call.Value, call.Data.Unpack<QueuedEntry>())
            : _workers.Call(state, call);
    }

    internal override void OnLost(StateEditor state, IEnumerable<StateEntry> lost) => _workers.OnLost(state, lost);

    internal override TimeSpan? TimerOf(StateEntry entry) =>
        !_workers.Owns(entry.Key) && entry.Data.Unpack<QueuedEntry>() is { IsPaused: true } paused
            ? paused.Pause
            : null;

    internal override IEnumerable<StatusValue> StatusOf(StateEditor state) => QueueHealth.StatusOf(state);

    internal override IEnumerable<Finding> FindingsOf(StateEditor state) => QueueHealth.FindingsOf(state);

    private static bool IsNewMessage(QueuedEntry entry) => entry is
    {
        Priority: >= 0 and <= PutInQueue.LowestPriority, Attempts: 0, Uncounted: 0, IsFailing: false, IsPaused: false,
    };

    /// <summary>
    /// Whether the call is the timer that ends a pause, which is the only call with the key of a single message.
    /// </summary>
    private static bool IsTimer(StateAction call) => call.Key.Contains(StateTopic.Separator);

    /// <summary>
    /// Returns the key of the queue that an edit is for. An edit uses the key of the queue's messages, which
    /// distinguishes it from the calls of workers.
    /// </summary>
    private static string QueueOf(StateAction edit) => WorkQueue.Prefix + WorkQueue.NameIn(edit.Key);
}
