using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>An effect that <see cref="NodeHost"/> holds back until a write is durable.</summary>
/// <param name="Component">The index of the component that the effect belongs to.</param>
/// <param name="After">The sequence number of the write that the effect waits for.</param>
/// <param name="Since">The start of the disk's stall, from which the effect's age is counted.</param>
internal readonly record struct HeldEffect(int Component, long After, Instant Since, Effect Effect);

/// <summary>
/// A bounded, ordered queue of the effects that a node holds back until the writes that they depend on are durable.
/// </summary>
internal sealed class HeldEffects(int most)
{
    private readonly List<HeldEffect> _held = [];
    private readonly List<HeldEffect> _taken = [];

    /// <summary>
    /// Adds an effect, or returns false if the queue is full. Answers to clients are refused once it is half full,
    /// which leaves room for the node's own effects.
    /// </summary>
    public bool TryAdd(in HeldEffect held)
    {
        if (_held.Count >= (held.Effect.Kind == EffectKind.Answer ? most / 2 : most)) return false;
        _held.Add(held);
        return true;
    }

    /// <summary>
    /// Returns the write that a component's last held answer to this client session waits for; null if no answer is
    /// held.
    /// </summary>
    public long? LastAnswerTo(ulong session, int component)
    {
        for (var i = _held.Count - 1; i >= 0; i--)
            if (_held[i].Component == component && (_held[i].Effect.Event as Answered)?.Call.Session == session)
                return _held[i].After;
        return null;
    }

    /// <summary>Removes and returns a held agent call; null if that call is not held.</summary>
    public AgentCall? TakeCall(int component, long id)
    {
        for (var i = 0; i < _held.Count; i++)
        {
            if (_held[i].Component != component || _held[i].Effect.Event is not AgentCall call
                || call.Id != id) continue;
            _held.RemoveAt(i);
            return call;
        }

        return null;
    }

    /// <summary>
    /// Removes and returns the effects that wait for no write later than the given one. The list is valid until the
    /// next call.
    /// </summary>
    public List<HeldEffect> TakeDurable(long durable)
    {
        _taken.Clear();
        var kept = 0;
        for (var i = 0; i < _held.Count; i++)
        {
            if (_held[i].After <= durable)
            {
                _taken.Add(_held[i]);
            }
            else
            {
                _held[kept] = _held[i];
                kept++;
            }
        }

        _held.RemoveRange(kept, _held.Count - kept);
        return _taken;
    }
}
