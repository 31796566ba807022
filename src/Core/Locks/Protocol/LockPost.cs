using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// The outbox for lock messages to each member of a view. Items queued at the same instant are batched into one
/// message. Messages are numbered, and a window limits how many are unacknowledged, so that a client that dies with
/// many locks does not overflow the link to a master. Items for this node itself are handled before any other event.
/// </summary>
/// <remarks>
/// This folder holds the requests, messages and values that the clients and masters of locks share. <c>LockKey</c>
/// identifies a lock, <c>LockPlace</c> chooses its master, and <c>LockPost</c> sends the messages. <c>LockMode</c>,
/// <c>LockFlags</c> and <c>LockRange</c> describe what a request asks for.
/// </remarks>
internal sealed class LockPost(NodeId self)
{
    /// <summary>The number of messages after which the receiver is asked for a receipt.</summary>
    private const ulong Batch = 64;

    /// <summary>The most messages to one node that may be unacknowledged.</summary>
    private const ulong Window = 4 * Batch;

    // By node index; created on first use.
    private Box?[]? _boxes;

    // The nodes for which items are queued.
    private NodeSet _to;
    private bool _isDue;
    private ViewId _view;

    // The masters that have given no receipt for the last release that was sent to them.
    private NodeSet _unconfirmed;

    public NodeId Self => self;

    public bool IsCongested => _boxes?.Any(box => box?.Ready.Count > Link.MaxQueued) == true;

    /// <summary>Whether no queued item is waiting for <see cref="Send"/>.</summary>
    public bool IsFlushed => _to.IsEmpty;

    /// <summary>Queues a request for the master of a name.</summary>
    public void Add(NodeId master, LockOrder order, Effects effects) => SendSoon(master, effects).Orders.Add(order);

    /// <summary>Queues a decision for the node of a client.</summary>
    public void Add(NodeId node, LockNews update, Effects effects) => SendSoon(node, effects).Updates.Add(update);

    /// <summary>
    /// Queues a message about a whole name. It is sent after the decisions and before the requests of the same batch.
    /// </summary>
    public void Add(NodeId node, PostedMessage message, Effects effects)
    {
        Invariant.That(node != self);
        SendSoon(node, effects).Others.Add(message);
    }

    /// <summary>
    /// Drops the unsent requests for a name, because it has been delegated to this node, which now handles them itself.
    /// </summary>
    public void Forget(NodeId master, string name) => BoxOf(master).Orders.RemoveAll(order => order.Name == name);

    /// <summary>Removes and returns the requests and decisions that this node has queued for itself.</summary>
    /// <returns>False if there is nothing.</returns>
    public bool TryTakeOwn(out LockOrder[] orders, out LockNews[] update)
    {
        orders = [];
        update = [];
        if (!_to.Contains(self)) return false;
        _to -= self;
        var box = BoxOf(self);
        Invariant.That(box.Others.Count == 0 && box.Sent == 0);
        orders = [.. box.Orders];
        update = [.. box.Updates];
        box.Clear();
        return true;
    }

    /// <summary>Discards everything at the start of a new view, whose recovery makes up for the unsent items.</summary>
    public void Clear()
    {
        _boxes = null;
        _to = NodeSet.Empty;
        _unconfirmed = NodeSet.Empty;
    }

    /// <summary>Packs the queued items into messages, and sends as many as the windows allow.</summary>
    /// <param name="last">The greatest token that this node has issued or seen.</param>
    public void Send(ViewId view, ulong last, Effects effects)
    {
        Invariant.That(_isDue && !_to.Contains(self));
        _view = view;
        foreach (var node in _to)
        {
            var box = BoxOf(node);
            Invariant.That(box.Ready.Count == 0 || box.Sent - box.Received == Window);
            foreach (var update in box.Updates.Chunk(LockLimits.Parts))
                box.Ready.Enqueue(new LocksDecided(view, update));
            foreach (var message in box.Others) box.Ready.Enqueue(message);
            foreach (var some in box.Orders.Chunk(LockLimits.Parts))
                box.Ready.Enqueue(new LocksOrdered(view, some, last));
            if (box.Orders.Exists(order => order.Kind is LockOrderKind.Release or LockOrderKind.Abandon))
            {
                box.LastRelease = box.Sent + (ulong)box.Ready.Count;
                _unconfirmed += node;
            }
            box.Clear();
            Transmit(node, effects);
        }

        _isDue = false;
        _to = NodeSet.Empty;
    }

    /// <summary>
    /// Accepts a message only if it is the next in sequence. Messages are lost when contact breaks, and contact can
    /// return before the view changes. Everything after such a gap is dropped, because a release could otherwise arrive
    /// without the value written before it. The next view's recovery makes up for the loss.
    /// </summary>
    public bool TryAccept(NodeId from, PostedMessage message)
    {
        Invariant.That(from != self && message.Serial > 0);
        var box = BoxOf(from);
        if (message.Serial != box.Accepted + 1) return false;
        box.Accepted++;
        return true;
    }

    public bool IsNext(NodeId from, PostedMessage message) => message.Serial == BoxOf(from).Accepted + 1;

    /// <summary>
    /// Disputes a message that was accepted, and drops its remainder. That leaves a gap, so later messages are dropped
    /// too.
    /// </summary>
    public void Dispute(NodeId from, PostedMessage message, Effects effects)
    {
        BoxOf(from).Accepted = 0;
        effects.Dispute(from, message);
    }

    public bool HasRequested(NodeId from, LockReceipt receipt) =>
        receipt.Count > BoxOf(from).Received && receipt.Count <= BoxOf(from).Requested;

    public void OnReceipt(NodeId from, LockReceipt receipt, Effects effects)
    {
        var box = BoxOf(from);
        Invariant.That(receipt.Count > box.Received && receipt.Count <= box.Requested);
        box.Received = receipt.Count;
        if (box.Received >= box.LastRelease) _unconfirmed -= from;
        Transmit(from, effects);
    }

    /// <summary>Asks the masters to acknowledge all releases so far, and returns the serials to wait for.</summary>
    public PostMark[] RequestReceipts(Effects effects)
    {
        Invariant.That(IsFlushed);
        foreach (var node in _unconfirmed)
        {
            BoxOf(node).Awaited = BoxOf(node).LastRelease;
            Transmit(node, effects);
        }

        return _unconfirmed.Select(node => new PostMark(node, BoxOf(node).LastRelease));
    }

    public bool HasReceipts(PostMark[] marks) => marks.All(mark => BoxOf(mark.Node).Received >= mark.Serial);

    /// <summary>Numbers and sends the node's waiting messages, as far as its window has room.</summary>
    private void Transmit(NodeId node, Effects effects)
    {
        var box = BoxOf(node);
        Invariant.That(box.Received <= box.Sent);
        while (box.Sent - box.Received < Window && box.Ready.TryDequeue(out var message))
        {
            box.Sent++;
            effects.Send(node, message with { Serial = box.Sent });
            if (box.Sent % Batch == 0) RequestReceipt(node, box, effects);
        }

        // One extra request at a time, so that many releases do not double the messages on the link.
        if (box.Awaited > box.Received && box.Requested == box.Received) RequestReceipt(node, box, effects);
        Invariant.That(box.Sent - box.Received <= Window);
    }

    private void RequestReceipt(NodeId node, Box peer, Effects effects)
    {
        peer.Requested = peer.Sent;
        effects.Send(node, new LockReceiptWanted(_view, peer.Sent));
    }

    /// <summary>Marks a node as having queued items, sets the flush timer if needed, and returns its state.</summary>
    private Box SendSoon(NodeId to, Effects effects)
    {
        _to += to;
        if (!_isDue && to != self) effects.After(TimeSpan.Zero, LockPostDue.Instance);
        _isDue |= to != self;
        return BoxOf(to);
    }

    private Box BoxOf(NodeId node)
    {
        _boxes ??= new Box?[NodeSet.Capacity];
        return _boxes[node.Index] ??= new Box();
    }

    /// <summary>The queued items and the sequence numbers (serials) of the exchange with one node.</summary>
    private sealed class Box
    {
        public List<LockOrder> Orders { get; } = [];

        public List<LockNews> Updates { get; } = [];

        public List<PostedMessage> Others { get; } = [];

        /// <summary>Messages of earlier batches that wait for room in the window.</summary>
        public Queue<PostedMessage> Ready { get; } = [];

        /// <summary>The serial of the last message that was sent.</summary>
        public ulong Sent { get; set; }

        /// <summary>The serial up to which the node has given a receipt.</summary>

        public ulong Received { get; set; }

        /// <summary>The serial of the last message for which a receipt was requested.</summary>
        public ulong Requested { get; set; }

        /// <summary>The serial of the last message with a release.</summary>
        public ulong LastRelease { get; set; }

        /// <summary>The serial of the last message for whose receipt a client waits.</summary>
        public ulong Awaited { get; set; }

        /// <summary>The serial of the last message that has arrived from the node without a gap.</summary>
        public ulong Accepted { get; set; }

        public void Clear()
        {
            Orders.Clear();
            Updates.Clear();
            Others.Clear();
        }
    }
}

/// <summary>A point to wait for: the node must have acknowledged all messages up to the serial.</summary>
internal readonly record struct PostMark(NodeId Node, ulong Serial);
