namespace Ocf.Kernel;

/// <summary>What kind of effect a component asked for.</summary>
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

/// <summary>One effect, in the order in which the component asked for it.</summary>
/// <param name="Delay">Of a timer: how long until it rings. Of what leaves the node: how long it may be held.</param>
public readonly record struct Effect(EffectKind Kind, Event Event, NodeSet To, TimeSpan Delay);

/// <summary>
/// Everything a component may do, in seven verbs. The host carries them out after the step, in order, and holds what
/// leaves the node (<see cref="Send(NodeSet, Message, TimeSpan)"/>, <see cref="Ask"/>, <see cref="Answer"/>) until
/// every <see cref="Write"/> that caused it is durable: write, then say.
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
    /// How long the disk that holds the message back may have been silent, counted from its last answer. If that was
    /// longer, the component gets <see cref="HeldTooLong"/> instead, and decides anew. Zero: any time.
    /// </param>
    public void Send(NodeSet to, Message message, TimeSpan staleAfter = default)
    {
        Invariant.That(staleAfter >= TimeSpan.Zero);
        if (!to.IsEmpty) Add(new Effect(EffectKind.Send, message, to, staleAfter));
    }

    /// <summary>Wakes this component after a delay on the node's own clock.</summary>
    public void After(TimeSpan delay, Alarm alarm)
    {
        Invariant.That(delay >= TimeSpan.Zero);
        Add(new Effect(EffectKind.After, alarm, default, delay));
    }

    /// <summary>Keeps a fact beyond a crash, in place of the record with the same tag and key.</summary>
    public void Write(Record record) => Add(new Effect(EffectKind.Write, record, default, default));

    /// <summary>Forgets records for good. What is said after it waits for it, as for a <see cref="Write"/>.</summary>
    public void Delete(RecordRange range) => Add(new Effect(EffectKind.Delete, range, default, default));

    /// <summary>
    /// Asks the outside world; exactly one <see cref="Reply"/> follows, if the node lives and the request was not held
    /// back for longer than <paramref name="staleAfter"/>, which gives <see cref="HeldTooLong"/>.
    /// </summary>
    public void Ask(Request request, TimeSpan staleAfter = default)
    {
        Invariant.That(staleAfter >= TimeSpan.Zero);
        Add(new Effect(EffectKind.Ask, request, default, staleAfter));
    }

    /// <summary>Tells the components of this node that hear its type, within the same instant.</summary>
    public void Raise(Event raised) => Add(new Effect(EffectKind.Raise, raised, default, default));

    /// <summary>Answers a client on this node.</summary>
    /// <param name="isLast">False if more answers to the same call will follow.</param>
    public void Answer(ClientCall call, ClientAnswer answer, bool isLast = true) =>
        Add(new Effect(EffectKind.Answer, new Answered(call, answer, isLast), default, default));

    public void Clear()
    {
        // Most steps have one effect or two, for which a call of Array.Clear costs more than the loop.
        while (Count > 0) _effects[--Count] = default;
    }

    private void Add(in Effect effect)
    {
        if (Count == _effects.Length) Array.Resize(ref _effects, Count * 2);
        _effects[Count++] = effect;
    }
}
