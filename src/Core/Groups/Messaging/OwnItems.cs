using Ocf.Kernel;
using static Ocf.Groups.GroupItemKind;

namespace Ocf.Groups;

/// <summary>
/// What the programs on this node do in groups, until it is in the common order. A new view gets again what the last
/// one has not put in order.
/// </summary>
internal sealed class OwnItems(NodeId self)
{
    /// <summary>The most items of programs that wait here. Leaving is always possible.</summary>
    private const int Max = 65_536;

    /// <summary>The most bytes of their contents.</summary>
    private const int MaxBytes = 16 << 20;

    /// <summary>The sequencer is given so many bytes at a time. A link that overflows ends the view.</summary>
    private const int Window = 4 << 20;

    private readonly Queue<Item> _given = new();
    private readonly Queue<Item> _new = new();

    // What waits behind the introductions of partitions that meet.
    private readonly Queue<Item> _held = new();
    private bool _isHolding;
    private ulong _last;
    private long _bytes;
    private int _givenBytes;

    /// <summary>Which life of this node it is.</summary>
    public ulong Life { get; set; }

    public bool IsEmpty => Count == 0;

    /// <summary>The sequencer has not got everything, and can be given more.</summary>
    public bool HasNew => _new.Count > 0 && _givenBytes < Window;

    public bool IsFull => Count >= Max || _bytes >= MaxBytes;

    /// <summary>Items that cannot be refused, such as the rest of a message, have doubled the limit.</summary>
    public bool IsCongested => Count >= 2 * Max || _bytes >= 2 * MaxBytes;

    public GroupServiceTold Service => new(GroupItem.MaxContent, MaxBytes, (ulong)_bytes, IsFull);

    private int Count => _given.Count + _new.Count + _held.Count;

    public bool IsOwn(ProgramCall program) => program.Node == self && program.Life == Life;

    public ProgramCall NextCall()
    {
        Invariant.That(Life > 0);
        return new ProgramCall(self, Life, ++_last);
    }

    /// <param name="item">Its number is given here.</param>
    /// <param name="speech">The request that is answered when all its items are in order.</param>
    public void Add(GroupItem item, Speech? speech = null) => Add(_isHolding ? _held : _new, item, speech);

    /// <summary>Adds an item that passes those that are held back.</summary>
    public void AddAhead(GroupItem item) => Add(_new, item, null);

    /// <summary>What the sequencer has not got yet. After that it has it.</summary>
    public IEnumerable<GroupItem> Give()
    {
        while (HasNew)
        {
            var own = _new.Dequeue();
            _givenBytes += own.Content.CountBytes();
            _given.Enqueue(own with { WasGiven = true });
            yield return own.Content;
        }
    }

    /// <summary>
    /// There is a new sequencer, which has nothing yet. What needs quorum may not wait for another view: the program is
    /// told, and decides itself.
    /// </summary>
    public void TakeBack(Effects effects)
    {
        foreach (var own in _given.Concat(_new).Concat(_held))
            if (own.Speech is { NeedsQuorum: true } speech && --speech.Left == 0)
                speech.End(GroupOutcome.Unknown, effects);
        foreach (var queue in new[] { _given, _new, _held }) AbandonParts(queue);
        Sort([_given, _new], own => own.Speech is { NeedsQuorum: true } ? null : _new);
        Sort([_held], own => own.Speech is { NeedsQuorum: true } ? null : _held);
        _givenBytes = 0;
        Invariant.That(_given.Count == 0);
    }

    /// <summary>Partitions meet: only what was given before goes on. An earlier introduction is void.</summary>
    public void HoldBack()
    {
        Invariant.That(_given.Count == 0);
        _isHolding = true;
        Sort([_new, _held], own => own.Content.Kind is Flushed or Unfinished or Present or Announced ? null
            : own.WasGiven ? _new : _held);
    }

    /// <summary>The partitions know each other.</summary>
    public void Release()
    {
        Invariant.That(_isHolding || _held.Count == 0);
        _isHolding = false;
        while (_held.TryDequeue(out var own)) _new.Enqueue(own);
    }

    /// <summary>Takes back what programs did while partitions met. A request is dropped with all its items.</summary>
    public void Drop(Func<GroupItem, bool> isVoid, Effects effects)
    {
        Invariant.That(_held.Count == 0);
        foreach (var own in _new)
            if (isVoid(own.Content) && own.Speech is { Outcome: null } speech)
                speech.End(speech.IsPartlyOrdered ? GroupOutcome.Unknown : GroupOutcome.NoMember, effects);
        Sort([_new], own => isVoid(own.Content) ? null : _new);
    }

    /// <summary>An item is in the common order.</summary>
    public void Settle(GroupItem item, Effects effects)
    {
        if (!IsOwn(item.From)) return;
        // In its own view an item has its place once, and the items of a node keep their order.
        Invariant.That(_given.Count > 0 && _given.Peek().Content.Number == item.Number);
        var own = _given.Dequeue();
        _bytes -= item.Content.Bytes.Length;
        _givenBytes -= own.Content.CountBytes();
        if (own.Speech is { } speech && --speech.Left == 0) speech.End(GroupOutcome.Done, effects);
        Invariant.That(_bytes >= 0 && _givenBytes >= 0);
        Invariant.That(_given.Count > 0 || _givenBytes == 0); // Else the window would close by and by.
    }

    private void Add(Queue<Item> queue, GroupItem item, Speech? speech)
    {
        Invariant.That(queue != _given && item.Number == 0);
        Invariant.That(IsOwn(item.From));
        _bytes += item.Content.Bytes.Length;
        queue.Enqueue(new Item(item with { Number = ++_last }, speech));
    }

    /// <summary>A part that needs quorum leaves a mark, or programs would join the parts around the gap.</summary>
    private void AbandonParts(Queue<Item> queue)
    {
        for (var left = queue.Count; left > 0; left--)
        {
            var own = queue.Dequeue();
            if (own is { Speech.NeedsQuorum: true, Content: ({ IsPart: true } or { IsRest: true }) and var part })
            {
                _bytes -= part.Content.Bytes.Length;
                own = new Item(new(Abandoned, part.Group, part.From, part.Number, default), null, own.WasGiven);
            }

            queue.Enqueue(own);
        }
    }

    /// <summary>Moves the items of some queues, in their order, each to the queue that is chosen or to none.</summary>
    private void Sort(Queue<Item>[] queues, Func<Item, Queue<Item>?> choose)
    {
        Item[] items = [.. queues.SelectMany(queue => queue)];
        foreach (var queue in queues) queue.Clear();
        foreach (var own in items)
            if (choose(own) is { } queue) queue.Enqueue(own);
            else _bytes -= own.Content.Content.Bytes.Length;
        Invariant.That(_bytes >= 0 && (Count > 0 || _bytes == 0));
    }

    /// <param name="WasGiven">Some sequencer may have put it in order.</param>
    private readonly record struct Item(GroupItem Content, Speech? Speech, bool WasGiven = false);
}

/// <summary>A request to say something.</summary>
internal sealed class Speech(ClientCall call, int messages, bool needsQuorum = false)
{
    private readonly int _messages = messages;

    public ClientCall Call { get; set; } = call;

    /// <summary>Null until it is answered.</summary>
    public GroupOutcome? Outcome { get; private set; }

    public bool NeedsQuorum { get; set; } = needsQuorum;

    /// <summary>How many of its messages are not in the common order yet.</summary>
    public int Left { get; set; } = messages;

    public bool IsPartlyOrdered => Left < _messages;

    public void End(GroupOutcome outcome, Effects effects)
    {
        Invariant.That(Outcome is null);
        Outcome = outcome;
        effects.Answer(Call, new SaidInGroup(outcome));
    }
}
