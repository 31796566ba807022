using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The procedure of the replicated state that passes each call for a queue to its <see cref="WorkQueue"/>.
/// </summary>
/// <remarks>
/// There are four kinds of call, which differ in their keys:
/// <list type="bullet">
/// <item>A new message has the queue's key, under <c>WorkQueue.Prefix</c>, and the kind <c>Publish</c>.</item>
/// <item>A step in a worker's session has the queue's key and another kind.</item>
/// <item>An edit, which removes or retries a message, has the queue's name under <c>WorkQueue.MessagePrefix</c>.</item>
/// <item>The timer that ends a message's pause between two attempts has the key of that message.</item>
/// </list>
/// </remarks>
internal sealed class QueueProcedure : StateProcedure
{
    private readonly SessionProcedure<QueueHead, WorkerEntry> _workerSessions = new(
        WorkQueue.Prefix, (state, key) => new WorkQueue(state, key),
        call => call.Step == SessionStep.Open || call.Data.DecodesAs<WorkerAct>(_ => true));

    internal override bool Owns(string key) =>
        _workerSessions.Owns(key) || key.StartsWith(WorkQueue.MessagePrefix, StringComparison.Ordinal);

    internal override bool IsValidCall(StateAction call)
    {
        var isNewMessage = call.Kind == StateActionKind.Publish;
        if (isNewMessage)
            return _workerSessions.IsNameKey(call.Key) && call.Data.DecodesAs<QueuedEntry>(IsValidNewMessage);
        var isSessionStep = _workerSessions.Owns(call.Key);
        if (isSessionStep) return _workerSessions.IsValidCall(call);
        var hasValidQueueName = _workerSessions.IsNameKey(GetQueueKey(call));
        if (!hasValidQueueName) return false;
        // The call is a timer or an edit. The number of a timer is the revision at which the pause began.
        return IsPauseTimer(call) ? call.Number > 0 : call.Data.DecodesAs<QueueEdit>(_ => true);
    }

    internal override StateResult Execute(StateEditor state, StateAction call)
    {
        if (IsPauseTimer(call)) return new WorkQueue(state, GetQueueKey(call)).Resume(call.Key, call.Number);
        var isEdit = !_workerSessions.Owns(call.Key);
        if (isEdit) return new WorkQueue(state, GetQueueKey(call)).Edit(call.Data.Unpack<QueueEdit>());
        return call.Kind == StateActionKind.Publish
            ? new WorkQueue(state, call.Key).Put(call.Value, call.Data.Unpack<QueuedEntry>())
            : _workerSessions.Execute(state, call);
    }

    internal override void OnHoldersLost(StateEditor state, IEnumerable<StateEntry> lost) =>
        _workerSessions.OnHoldersLost(state, lost);

    /// <summary>Returns the length of the pause if the entry is a paused message; otherwise null.</summary>
    internal override TimeSpan? GetTimeout(StateEntry entry) =>
        !_workerSessions.Owns(entry.Key) && entry.Data.Unpack<QueuedEntry>() is { IsPaused: true } paused
            ? paused.BackoffDelay
            : null;

    internal override IEnumerable<StatusValue> GetStatus(StateEditor state) => QueueHealth.GetStatus(state);

    internal override IEnumerable<Finding> GetFindings(StateEditor state) => QueueHealth.GetFindings(state);

    private static bool IsValidNewMessage(QueuedEntry entry) => entry is
    {
        Priority: >= 0 and <= PutInQueue.LowestPriority, Attempts: 0, Uncounted: 0, IsFailing: false, IsPaused: false,
    };

    /// <summary>
    /// Whether the call is the timer that ends a pause. Only the key of a single message contains the separator.
    /// </summary>
    private static bool IsPauseTimer(StateAction call) => call.Key.Contains(StateTopic.Separator);

    /// <summary>Returns the key of the queue that an edit or a pause timer is for.</summary>
    private static string GetQueueKey(StateAction call) => WorkQueue.Prefix + WorkQueue.GetQueueName(call.Key);
}
