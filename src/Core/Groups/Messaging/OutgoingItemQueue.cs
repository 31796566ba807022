using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The outgoing queue of this node's items, from a client's request until local delivery. It also provides flow
/// control. An item is sent once, and is delivered in the view in which it was sent.
/// </summary>
/// <remarks>
/// An item is a message or a change in a process group. It waits as unsent until this node has its turn to send, and
/// then as sent until it is delivered here. While partitions merge, the nodes must first announce their groups' members
/// to each other, so all other items wait in a third queue, as held. A long message consists of several items:
/// <c>IsPart</c> means that more follow, and <c>IsRest</c> that an earlier one has come. A safe item is one that is
/// normally delivered only after all members of the view have received it.
/// </remarks>
internal sealed class OutgoingItemQueue(NodeId self)
{
    /// <summary>The most items that may wait here. A leave is accepted even beyond this limit.</summary>
    private const int MaxItems = 65_536;

    /// <summary>The most bytes that the contents of the waiting items may have in total.</summary>
    private const int MaxBytes = 16 << 20;

    // Items that were sent and are not delivered yet, and items that wait for this node's turn.
    private readonly Queue<QueuedItem> _sent = new();
    private readonly Queue<QueuedItem> _unsent = new();

    // Items that wait until merging partitions have announced their members.
    private readonly Queue<QueuedItem> _held = new();
    private bool _isHolding;

    // The last number that was assigned. Items and client ids share this counter.
    private ulong _lastNumber;

    // The total size of the contents in all three queues.
    private long _bytes;

    /// <summary>This node's incarnation.</summary>
    public ulong Incarnation { get; set; }

    public bool IsEmpty => Count == 0;

    /// <summary>Whether any items are waiting for this node's turn to send.</summary>
    public bool HasUnsent => _unsent.Count > 0;

    public bool IsFull => Count >= MaxItems || _bytes >= MaxBytes;

    /// <summary>
    /// Whether items that cannot be refused, such as the rest of a long message, have filled the queue to twice its
    /// limit.
    /// </summary>
    public bool IsCongested => Count >= 2 * MaxItems || _bytes >= 2 * MaxBytes;

    /// <summary>The limits and the current load of this queue, as reported to clients.</summary>
    public GroupServiceTold ServiceStatus => new(GroupItem.MaxContent, MaxBytes, (ulong)_bytes, IsFull);

    private int Count => _sent.Count + _unsent.Count + _held.Count;

    /// <summary>Whether the client belongs to this node's current incarnation.</summary>
    public bool IsOwn(ProgramCall client) => client.Node == self && client.Life == Incarnation;

    /// <summary>Returns a new id for a client of this node.</summary>
    public ProgramCall CreateClientId()
    {
        Invariant.That(Incarnation > 0);
        _lastNumber++;
        return new ProgramCall(self, Incarnation, _lastNumber);
    }

    /// <summary>Queues an item. During a merge it is held back until all nodes have announced their members.</summary>
    /// <param name="item">The item, which gets its number here.</param>
    /// <param name="pendingSend">The request to answer once all its items are ordered.</param>
    public void Add(GroupItem item, PendingSend? pendingSend = null) =>
        Add(_isHolding ? _held : _unsent, item, pendingSend);

    /// <summary>Queues an item ahead of those that are held back during a merge.</summary>
    public void AddAhead(GroupItem item) => Add(_unsent, item, pendingSend: null);

    /// <summary>Returns as many unsent items as fit into one message, and marks them as sent.</summary>
    public IReadOnlyList<GroupItem> DequeueBatch()
    {
        Invariant.That(HasUnsent); // No item is dropped between the request for a turn and that turn.
        var items = new List<GroupItem>();
        var bytes = 0;
        while (_unsent.TryPeek(out var queued) && ItemsOrdered.TryAdd(items, ref bytes, queued.GroupItem))
            _sent.Enqueue(_unsent.Dequeue());
        return items;
    }

    /// <summary>
    /// Refuses the unsent items that need quorum. They must not carry over into another view, so the client decides
    /// whether to retry.
    /// </summary>
    public void EndView(Effects effects)
    {
        Invariant.That(_sent.Count == 0);
        // A request can have several items. The test for a null outcome makes sure that it is answered only once.
        foreach (var queued in _unsent.Concat(_held))
            if (queued.Request is { NeedsQuorum: true, Outcome: null } pendingSend)
                pendingSend.Complete(GroupOutcome.Busy, effects);
        TransformQueue(_unsent, DropIfQuorumNeeded);
        TransformQueue(_held, DropIfQuorumNeeded);
    }

    /// <summary>
    /// Holds all items back behind the announcements of a merge. Announcements from an earlier merge are dropped.
    /// </summary>
    public void HoldBack()
    {
        Invariant.That(_sent.Count == 0);
        TransformQueue(_unsent, queued => queued.GroupItem.IsMergeAnnouncement ? null : queued);
        Invariant.That(_unsent.Count == 0 || _held.Count == 0); // Else older items would wait behind newer ones.
        _isHolding = true;
        while (_unsent.TryDequeue(out var queued)) _held.Enqueue(queued);
        Invariant.That(_held.All(queued => !queued.GroupItem.IsMergeAnnouncement));
    }

    /// <summary>Releases the held items, once the merge is complete.</summary>
    public void ReleaseHeld()
    {
        Invariant.That(_isHolding || _held.Count == 0);
        _isHolding = false;
        while (_held.TryDequeue(out var queued)) _unsent.Enqueue(queued);
    }

    /// <summary>Drops unsent items that a merge has made invalid. A request is dropped with all its items.</summary>
    public void DropUnsent(Func<GroupItem, bool> isInvalid, Effects effects)
    {
        Invariant.That(_held.Count == 0);
        foreach (var queued in _unsent)
            if (isInvalid(queued.GroupItem) && queued.Request is { Outcome: null } pendingSend)
                pendingSend.Complete(GroupOutcome.NoMember, effects);
        TransformQueue(_unsent, queued => isInvalid(queued.GroupItem) ? null : queued);
    }

    /// <summary>
    /// Removes an item of this node from the queue once it is delivered, and reports the outcome to its request.
    /// </summary>
    /// <param name="refusal">Why no client receives the item; null if clients do.</param>
    /// <param name="isTransitional">
    /// Whether the view is ending with a loss of nodes. The lost nodes may lack the item, and the quorum may have gone
    /// with them.
    /// </param>
    public void OnDelivered(GroupItem item, GroupOutcome? refusal, bool isTransitional, Effects effects)
    {
        if (!IsOwn(item.From)) return;
        Invariant.That(_sent.Count > 0 && _sent.Peek().GroupItem.Number == item.Number);
        var queued = _sent.Dequeue();
        _bytes -= item.Content.Bytes.Length;
        // A safe message that needs quorum promises that a quorum has it. After a loss of nodes that cannot be
        // confirmed, so its outcome is unknown.
        var isInDoubt = isTransitional && item.IsSafe && queued.Request is { NeedsQuorum: true };
        queued.Request?.RecordOutcome(refusal ?? (isInDoubt ? GroupOutcome.Unknown : GroupOutcome.Done), effects);
        Invariant.That(_bytes >= 0);
    }

    private void Add(Queue<QueuedItem> queue, GroupItem item, PendingSend? pendingSend)
    {
        Invariant.That(queue != _sent && item.Number == 0);
        Invariant.That(IsOwn(item.From));
        _bytes += item.Content.Bytes.Length;
        _lastNumber++;
        queue.Enqueue(new QueuedItem(item with { Number = _lastNumber }, pendingSend));
    }

    /// <summary>
    /// Returns null for an item that needs quorum, which drops it, and any other item unchanged. A part of a long
    /// message is not just dropped but replaced by an item that abandons the message. Otherwise the receivers would
    /// join the parts before and after the gap.
    /// </summary>
    private static QueuedItem? DropIfQuorumNeeded(QueuedItem queued)
    {
        if (queued.Request is not { NeedsQuorum: true }) return queued;
        var part = queued.GroupItem;
        if (!part.IsPart && !part.IsRest) return null;
        var abandonment = new GroupItem(GroupItemKind.Abandoned, part.Group, part.From, part.Number, Content: default);
        return new QueuedItem(abandonment, Request: null);
    }

    /// <summary>Replaces each item of a queue in place by the function's result, or drops it for null.</summary>
    private void TransformQueue(Queue<QueuedItem> queue, Func<QueuedItem, QueuedItem?> transform)
    {
        for (var remaining = queue.Count; remaining > 0; remaining--)
        {
            var queued = queue.Dequeue();
            _bytes -= queued.GroupItem.Content.Bytes.Length;
            if (transform(queued) is not { } changed) continue;
            _bytes += changed.GroupItem.Content.Bytes.Length;
            queue.Enqueue(changed);
        }

        Invariant.That(_bytes >= 0 && (Count > 0 || _bytes == 0));
    }

    /// <summary>A queued item, and the client's request that waits for its delivery, if there is one.</summary>
    private readonly record struct QueuedItem(GroupItem GroupItem, PendingSend? Request);
}
