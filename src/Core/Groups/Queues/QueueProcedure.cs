using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Gives the calls for a queue to its <see cref="WorkQueue"/>. Only workers have sessions.</summary>
internal sealed class QueueProcedure : StateProcedure
{
    private readonly SessionProcedure<QueueHead, WorkerEntry> _workers =
        new(WorkQueue.Prefix, (state, key) => new WorkQueue(state, key));

    internal override bool Owns(string key) =>
        _workers.Owns(key) || key.StartsWith(WorkQueue.MessagePrefix, StringComparison.Ordinal);

    internal override StateResult Call(StateEditor state, StateAction call)
    {
        Invariant.That(_workers.Owns(call.Key));
        return call.Kind == StateActionKind.Publish
            ? new WorkQueue(state, call.Key).Put(call.Value, call.Data.Unpack<QueuedEntry>())
            : _workers.Call(state, call);
    }

    internal override void OnLost(StateEditor state, IEnumerable<StateEntry> lost) => _workers.OnLost(state, lost);
}
