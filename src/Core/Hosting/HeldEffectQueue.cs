using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>An effect that <see cref="NodeHost"/> holds back until a write is durable.</summary>
/// <param name="Component">The index of the component that the effect belongs to.</param>
/// <param name="AwaitedWrite">The sequence number of the write that the effect waits for.</param>
/// <param name="DiskSilentSince">The start of the disk's stall, from which the effect's age is counted.</param>
internal readonly record struct HeldEffect(int Component, long AwaitedWrite, Instant DiskSilentSince, Effect Effect);

/// <summary>
/// A bounded, ordered queue of the effects that a node holds back until the writes that they depend on are durable.
/// </summary>
internal sealed class HeldEffectQueue(int capacity)
{
    private readonly List<HeldEffect> _effects = [];
    private readonly List<HeldEffect> _released = [];

    /// <summary>
    /// Adds an effect, or returns false if the queue is full. Answers to clients are refused once it is half full,
    /// which leaves room for the node's own effects.
    /// </summary>
    public bool TryAdd(in HeldEffect held)
    {
        if (_effects.Count >= (held.Effect.Kind == EffectKind.Answer ? capacity / 2 : capacity)) return false;
        _effects.Add(held);
        return true;
    }

    /// <summary>
    /// Returns the write that a component's last held answer to this client session waits for; null if no answer is
    /// held.
    /// </summary>
    public long? FindLastAnswerWrite(ulong session, int component)
    {
        for (var i = _effects.Count - 1; i >= 0; i--)
            if (_effects[i].Component == component && (_effects[i].Effect.Event as Answered)?.Call.Session == session)
                return _effects[i].AwaitedWrite;
        return null;
    }

    /// <summary>Removes and returns a held agent call; null if that call is not held.</summary>
    public AgentCall? RemoveAgentCall(int component, long id)
    {
        for (var i = 0; i < _effects.Count; i++)
        {
            if (_effects[i].Component != component || _effects[i].Effect.Event is not AgentCall call
                || call.Id != id) continue;
            _effects.RemoveAt(i);
            return call;
        }

        return null;
    }

    /// <summary>
    /// Removes and returns the effects that wait for no write later than the given one. The list is valid until the
    /// next call.
    /// </summary>
    public List<HeldEffect> RemoveReleasable(long lastDurableWrite)
    {
        _released.Clear();
        var remainingCount = 0;
        for (var i = 0; i < _effects.Count; i++)
        {
            if (_effects[i].AwaitedWrite <= lastDurableWrite)
            {
                _released.Add(_effects[i]);
            }
            else
            {
                _effects[remainingCount] = _effects[i];
                remainingCount++;
            }
        }

        _effects.RemoveRange(remainingCount, _effects.Count - remainingCount);
        return _released;
    }
}
