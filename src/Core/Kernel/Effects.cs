namespace Ocf.Kernel;

/// <summary>The kind of an effect. Each member is named after a method of <see cref="Effects"/>.</summary>
public enum EffectKind : byte
{
    Send,
    After,
    Write,
    Delete,
    Ask,
    Raise,
    Answer,
}

/// <summary>One action that a component has asked its host to carry out.</summary>
/// <param name="Kind">Which action is meant.</param>
/// <param name="Event">The subject of the action: the message, timer, record, request, event or answer.</param>
/// <param name="To">The receivers of a message; empty for any other effect.</param>
/// <param name="Delay">
/// For a timer, the time until it fires. For a message or request, how long the host may hold it back while it waits
/// for the disk; zero means no limit.
/// </param>
public readonly record struct Effect(EffectKind Kind, Event Event, NodeSet To, TimeSpan Delay);

/// <summary>
/// Collects everything that a component does in a step, as seven kinds of effect. The host carries them out after the
/// step, in order. It holds back what leaves the node (<see cref="Send(NodeSet, Message, TimeSpan)"/>,
/// <see cref="Ask"/>, <see cref="Answer"/>) until every <see cref="Write"/> that caused it is durable.
/// </summary>
public sealed class Effects
{
    private Effect[] _effects = new Effect[16];

    public int Count { get; private set; }

    public ref readonly Effect this[int index] => ref _effects[index];

    /// <summary>Sends to one node; a message to oneself arrives like any other.</summary>
    /// <param name="staleAfter">See <see cref="Send(NodeSet, Message, TimeSpan)"/>.</param>
    public void Send(NodeId to, Message message, TimeSpan staleAfter = default) =>
        Send(NodeSet.Of(to), message, staleAfter);

    /// <summary>Sends the same message to every node of a set.</summary>
    /// <param name="staleAfter">
    /// The longest disk stall after which a held message may still be sent, counted from the disk's last answer. After
    /// a longer one, the component gets <see cref="HeldTooLong"/> instead and decides again. Zero means no limit.
    /// </param>
    public void Send(NodeSet to, Message message, TimeSpan staleAfter = default)
    {
        Invariant.That(staleAfter >= TimeSpan.Zero);
        if (!to.IsEmpty) Add(new Effect(EffectKind.Send, message, to, staleAfter));
    }

    /// <summary>Sets a timer, which is delivered to this component after a delay on the node's own clock.</summary>
    public void After(TimeSpan delay, Alarm alarm)
    {
        Invariant.That(delay >= TimeSpan.Zero);
        Add(new Effect(EffectKind.After, alarm, To: default, delay));
    }

    /// <summary>Persists a record, replacing the one with the same tag and key.</summary>
    public void Write(Record record) => Add(new Effect(EffectKind.Write, record, To: default, Delay: default));

    /// <summary>Deletes records durably. Later sends wait for the deletion, as for a <see cref="Write"/>.</summary>
    public void Delete(RecordRange range) => Add(new Effect(EffectKind.Delete, range, To: default, Delay: default));

    /// <summary>
    /// Sends a request to the environment. Exactly one <see cref="Reply"/> follows, unless the node dies first. If the
    /// request is held back for longer than <paramref name="staleAfter"/>, the component gets
    /// <see cref="HeldTooLong"/> instead.
    /// </summary>
    public void Ask(Request request, TimeSpan staleAfter = default)
    {
        Invariant.That(staleAfter >= TimeSpan.Zero);
        Add(new Effect(EffectKind.Ask, request, To: default, staleAfter));
    }

    /// <summary>
    /// Delivers an event to the components of this node that subscribe to its type, within the same instant.
    /// </summary>
    public void Raise(Event raised) => Add(new Effect(EffectKind.Raise, raised, To: default, Delay: default));

    /// <summary>Answers a client on this node.</summary>
    /// <param name="isLast">False if more answers to the same call will follow.</param>
    public void Answer(ClientCall call, ClientAnswer answer, bool isLast = true) =>
        Add(new Effect(EffectKind.Answer, new Answered(call, answer, isLast), To: default, Delay: default));

    public void Clear()
    {
        // Most steps have one effect or two, for which a call of Array.Clear costs more than the loop.
        while (Count > 0)
        {
            Count--;
            _effects[Count] = default;
        }
    }

    private void Add(in Effect effect)
    {
        if (Count == _effects.Length) Array.Resize(ref _effects, Count * 2);
        _effects[Count] = effect;
        Count++;
    }
}
