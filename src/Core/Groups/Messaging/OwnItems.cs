using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The outgoing queue of this node's items, from a client's request until local delivery. It also provides flow
/// control. An item is sent once, and is delivered in the view in which it was sent.
/// </summary>
internal sealed class OwnItems(NodeId self)
{
    /// <summary>The most items that may wait here. A leave is accepted even beyond this limit.</summary>
    private const int Max = 65_536;

    /// <summary>The most bytes that the contents of the waiting items may have in total.</summary>
    private const int MaxBytes = 16 << 20;

    // Items that were sent and are not delivered yet, and items that wait for this node's turn.
    private readonly Queue<Item> _sent = new();
    private readonly Queue<Item> _new = new();

    // Items that wait until merging partitions have announced their members.
    private readonly Queue<Item> _held = new();
    private bool _isHolding;

    // The last number that was assigned. Items and client ids share this counter.
    private ulong _last;
    private long _bytes;

    /// <summary>This node's incarnation.</summary>
    public ulong Incarnation { get; set; }

    public bool IsEmpty => Count == 0;

    /// <summary>Whether any items are waiting for this node's turn to send.</summary>
    public bool HasNew => _new.Count > 0;

    public bool IsFull => Count >= Max || _bytes >= MaxBytes;

    /// <summary>
    /// Whether items that cannot be refused, such as the rest of a long message, have filled the queue to twice its
    /// limit.
    /// </summary>
    public bool IsCongested => Count >= 2 * Max || _bytes >= 2 * MaxBytes;

    /// <summary>The limits and the current load of this queue, as reported to clients.</summary>
    public GroupServiceTold Service => new(GroupItem.MaxContent, MaxBytes, (ulong)_bytes, IsFull);

    private int Count => _sent.Count + _new.Count + _held.Count;

    public bool IsOwn(ProgramCall client) => client.Node == self && client.Life == Incarnation;

    /// <summary>Returns a new id for a client of this node.</summary>
    public ProgramCall NextCall()
    {
        Invariant.That(Incarnation > 0);
        _last++;
        return new ProgramCall(self, Incarnation, _last);
    }

    /// <summary>Queues an item. During a merge it is held back until all nodes have announced their members.</summary>
    /// <param name="item">The item, which gets its number here.</param>
    /// <param name="speech">The request to answer once all its items are ordered.</param>
    public void Add(GroupItem item, PendingSend? speech = null) => Add(_isHolding ? _held : _new, item, speech);

    /// <summary>Queues an item ahead of those that are held back during a merge.</summary>
    public void AddAhead(GroupItem item) => Add(_new, item, speech: null);

    /// <summary>Returns as many unsent items as fit into one message, and marks them as sent.</summary>
    public IReadOnlyList<GroupItem> NextBatch()
    {
        Invariant.That(HasNew); // No item is dropped between the request for a turn and that turn.
        var items = new List<GroupItem>();
        var bytes = 0;
        while (_new.TryPeek(out var own) && ItemsOrdered.TryAdd(items, ref bytes, own.Content))
            _sent.Enqueue(_new.Dequeue());
        return items;
    }

    /// <summary>
    /// Refuses the unsent items that need quorum. They must not carry over into another view, so the client decides
    /// whether to retry.
    /// </summary>
    public void EndView(Effects effects)
    {
        Invariant.That(_sent.Count == 0);
        foreach (var own in _new.Concat(_held))
            if (own.Speech is { NeedsQuorum: true, Outcome: null } speech)
                speech.End(GroupOutcome.Busy, effects);
        Rewrite(_new, WithoutQuorum);
        Rewrite(_held, WithoutQuorum);
    }

    /// <summary>
    /// Holds all items back behind the announcements of a merge. Announcements from an earlier merge are dropped.
    /// </summary>
    public void HoldBack()
    {
        Invariant.That(_sent.Count == 0);
        Rewrite(_new, own => own.Content.IsIntroduction ? null : own);
        Invariant.That(_new.Count == 0 || _held.Count == 0); // Else older items would wait behind newer ones.
        _isHolding = true;
        while (_new.TryDequeue(out var own)) _held.Enqueue(own);
        Invariant.That(_held.All(each => !each.Content.IsIntroduction));
    }

    /// <summary>Releases the held items, once the merge is complete.</summary>
    public void Release()
    {
        Invariant.That(_isHolding || _held.Count == 0);
        _isHolding = false;
        while (_held.TryDequeue(out var own)) _new.Enqueue(own);
    }

    /// <summary>Drops unsent items that a merge has made invalid. A request is dropped with all its items.</summary>
    public void Drop(Func<GroupItem, bool> isVoid, Effects effects)
    {
        Invariant.That(_held.Count == 0);
        foreach (var own in _new)
            if (isVoid(own.Content) && own.Speech is { Outcome: null } speech)
                speech.End(GroupOutcome.NoMember, effects);
        Rewrite(_new, own => isVoid(own.Content) ? null : own);
    }

    /// <summary>
    /// Removes an item of this node from the queue once it is delivered, and reports the outcome to its request.
    /// </summary>
    /// <param name="refusal">Why no client receives the item; null if clients do.</param>
    /// <param name="isTransitional">
    /// Whether the view is ending with a loss of nodes. The lost nodes may lack the item, and the quorum may have gone
    /// with them.
    /// </param>
    public void Settle(GroupItem item, GroupOutcome? refusal, bool isTransitional, Effects effects)
    {
        if (!IsOwn(item.From)) return;
        Invariant.That(_sent.Count > 0 && _sent.Peek().Content.Number == item.Number);
        var own = _sent.Dequeue();
        _bytes -= item.Content.Bytes.Length;
        var isInDoubt = isTransitional && item.IsSafe && own.Speech is { NeedsQuorum: true };
        own.Speech?.Settle(refusal ?? (isInDoubt ? GroupOutcome.Unknown : GroupOutcome.Done), effects);
        Invariant.That(_bytes >= 0);
    }

    private void Add(Queue<Item> queue, GroupItem item, PendingSend? speech)
    {
        Invariant.That(queue != _sent && item.Number == 0);
        Invariant.That(IsOwn(item.From));
        _bytes += item.Content.Bytes.Length;
        _last++;
        queue.Enqueue(new Item(item with { Number = _last }, speech));
    }

    /// <summary>
    /// Drops an item that needs quorum. A part of a long message is replaced by an abandonment, or clients would
    /// assemble the parts around the gap.
    /// </summary>
    private static Item? WithoutQuorum(Item own)
    {
        if (own.Speech is not { NeedsQuorum: true }) return own;
        var part = own.Content;
        if (!part.IsPart && !part.IsRest) return null;
        var abandonment = new GroupItem(GroupItemKind.Abandoned, part.Group, part.From, part.Number, Content: default);
        return new Item(abandonment, Speech: null);
    }

    /// <summary>Replaces each item of a queue in place by the function's result, or drops it for null.</summary>
    private void Rewrite(Queue<Item> queue, Func<Item, Item?> change)
    {
        for (var left = queue.Count; left > 0; left--)
        {
            var own = queue.Dequeue();
            _bytes -= own.Content.Content.Bytes.Length;
            if (change(own) is not { } changed) continue;
            _bytes += changed.Content.Content.Bytes.Length;
            queue.Enqueue(changed);
        }

        Invariant.That(_bytes >= 0 && (Count > 0 || _bytes == 0));
    }

    /// <summary>A queued item, and the client's request that waits for its delivery, if there is one.</summary>
    private readonly record struct Item(GroupItem Content, PendingSend? Speech);
}
