using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// The outbox for lock messages to each member of a view. Items queued at the same instant are batched into one
/// message. Messages are numbered, and a window limits how many are unacknowledged, so that a client that dies with
/// many locks does not overflow the link to a master. Items for this node itself are handled before any other event.
/// </summary>
/// <remarks>
/// <para>
/// Each lock name has a <i>master</i>, the member that grants its locks. A master may delegate a name to another node,
/// and recall it later. An item is an <i>order</i> (a request to a master), a master's <i>decision</i>, or a message
/// that recalls or returns a delegated name. An item passes through these stages:
/// <list type="number">
/// <item>It waits in a list for its destination, until <see cref="Flush"/> packs the list into messages.</item>
/// <item>The message waits in the destination's backlog, until the window has room.</item>
/// <item>The message gets its sequence number (<i>serial</i>) and is sent.</item>
/// <item>
/// The destination acknowledges all messages up to a serial with a <i>receipt</i>. That makes room in the window, and
/// proves that a master has received the releases in those messages.
/// </item>
/// </list>
/// This class also checks the serials of incoming messages.
/// </para>
/// This folder holds the requests, messages and values that the clients and masters of locks share. <c>LockKey</c>
/// identifies a lock, <c>LockMasterSelector</c> chooses its master, and <c>LockOutbox</c> sends the messages.
/// <c>LockMode</c>, <c>LockFlags</c> and <c>LockRange</c> describe what a request asks for.
/// </remarks>
internal sealed class LockOutbox(NodeId self)
{
    /// <summary>The number of messages after which the receiver is asked for a receipt.</summary>
    private const ulong ReceiptInterval = 64;

    /// <summary>The most messages to one node that may be unacknowledged.</summary>
    private const ulong WindowSize = 4 * ReceiptInterval;

    // By node index; created on first use.
    private PeerQueue?[]? _peers;

    // The nodes for which items are queued.
    private NodeSet _destinations;
    private bool _isFlushScheduled;

    // The view of the last flush. Each request for a receipt carries it.
    private ViewId _view;

    // The masters that have not yet given a receipt for the last release that was sent to them.
    private NodeSet _mastersWithUnconfirmedRelease;

    public NodeId Self => self;

    public bool IsCongested => _peers?.Any(peer => peer?.Backlog.Count > Link.MaxQueued) == true;

    /// <summary>Whether no queued item is waiting for <see cref="Flush"/>.</summary>
    public bool IsFlushed => _destinations.IsEmpty;

    /// <summary>Queues a request for the master of a name.</summary>
    public void Add(NodeId master, LockOrder order, Effects effects) =>
        ScheduleFlush(master, effects).Orders.Add(order);

    /// <summary>Queues a decision for the node of a client.</summary>
    public void Add(NodeId node, LockNews decision, Effects effects) =>
        ScheduleFlush(node, effects).Decisions.Add(decision);

    /// <summary>
    /// Queues a message about a whole name. It is sent after the decisions and before the requests of the same batch.
    /// </summary>
    public void Add(NodeId node, PostedMessage message, Effects effects)
    {
        Invariant.That(node != self);
        ScheduleFlush(node, effects).NameMessages.Add(message);
    }

    /// <summary>
    /// Drops the unsent requests for a name, because it has been delegated to this node, which now handles them itself.
    /// </summary>
    public void DropOrders(NodeId master, string name) => GetPeer(master).Orders.RemoveAll(order => order.Name == name);

    /// <summary>Removes and returns the requests and decisions that this node has queued for itself.</summary>
    /// <returns>False if there is nothing.</returns>
    public bool TryDequeueLocal(out LockOrder[] orders, out LockNews[] decisions)
    {
        orders = [];
        decisions = [];
        if (!_destinations.Contains(self)) return false;
        _destinations -= self;
        var peer = GetPeer(self);
        Invariant.That(peer.NameMessages.Count == 0 && peer.SentSerial == 0);
        orders = [.. peer.Orders];
        decisions = [.. peer.Decisions];
        peer.Clear();
        return true;
    }

    /// <summary>Discards everything at the start of a new view, whose recovery makes up for the unsent items.</summary>
    public void Clear()
    {
        _peers = null;
        _destinations = NodeSet.Empty;
        _mastersWithUnconfirmedRelease = NodeSet.Empty;
    }

    /// <summary>Packs the queued items into messages, and sends as many as the windows allow.</summary>
    /// <param name="lastToken">The greatest fencing token that this node has issued or seen.</param>
    public void Flush(ViewId view, ulong lastToken, Effects effects)
    {
        Invariant.That(_isFlushScheduled && !_destinations.Contains(self));
        _view = view;
        foreach (var node in _destinations)
        {
            var peer = GetPeer(node);
            Invariant.That(peer.Backlog.Count == 0 || peer.SentSerial - peer.AcknowledgedSerial == WindowSize);
            foreach (var decisions in peer.Decisions.Chunk(LockLimits.Parts))
                peer.Backlog.Enqueue(new LocksDecided(view, decisions));
            foreach (var message in peer.NameMessages) peer.Backlog.Enqueue(message);
            foreach (var orders in peer.Orders.Chunk(LockLimits.Parts))
                peer.Backlog.Enqueue(new LocksOrdered(view, orders, lastToken));
            if (peer.Orders.Exists(order => order.Kind is LockOrderKind.Release or LockOrderKind.Abandon))
            {
                // Orders were queued last, so this is the serial that the last message with orders will get.
                peer.LastReleaseSerial = peer.SentSerial + (ulong)peer.Backlog.Count;
                _mastersWithUnconfirmedRelease += node;
            }
            peer.Clear();
            Transmit(node, effects);
        }

        _isFlushScheduled = false;
        _destinations = NodeSet.Empty;
    }

    /// <summary>
    /// Accepts a message only if it is the next in sequence. Messages are lost when contact breaks, and contact can
    /// return before the view changes. Everything after such a gap is dropped, because a release could otherwise arrive
    /// without the value written before it. The next view's recovery makes up for the loss.
    /// </summary>
    public bool TryAccept(NodeId from, PostedMessage message)
    {
        Invariant.That(from != self && message.Serial > 0);
        var peer = GetPeer(from);
        if (message.Serial != peer.LastReceivedSerial + 1) return false;
        peer.LastReceivedSerial++;
        return true;
    }

    public bool IsNextInSequence(NodeId from, PostedMessage message) =>
        message.Serial == GetPeer(from).LastReceivedSerial + 1;

    /// <summary>
    /// Reports an accepted message that turns out to contradict this node's state; the caller drops the rest of it.
    /// Resetting the accepted serial makes all later messages from that node in this view look out of sequence, so they
    /// are dropped too.
    /// </summary>
    public void ReportInconsistentMessage(NodeId from, PostedMessage message, Effects effects)
    {
        GetPeer(from).LastReceivedSerial = 0;
        effects.ReportInconsistent(from, message);
    }

    /// <summary>
    /// Whether a receipt acknowledges something new, and no more than this node has asked for. A receipt's
    /// <c>Count</c> is the serial of the last message that it acknowledges.
    /// </summary>
    public bool IsExpectedReceipt(NodeId from, LockReceipt receipt) =>
        receipt.Count > GetPeer(from).AcknowledgedSerial && receipt.Count <= GetPeer(from).ReceiptRequestedSerial;

    public void OnReceipt(NodeId from, LockReceipt receipt, Effects effects)
    {
        var peer = GetPeer(from);
        Invariant.That(receipt.Count > peer.AcknowledgedSerial && receipt.Count <= peer.ReceiptRequestedSerial);
        peer.AcknowledgedSerial = receipt.Count;
        if (peer.AcknowledgedSerial >= peer.LastReleaseSerial) _mastersWithUnconfirmedRelease -= from;
        Transmit(from, effects);
    }

    /// <summary>Asks the masters to acknowledge all releases so far, and returns the serials to wait for.</summary>
    public ReceiptMark[] RequestReceipts(Effects effects)
    {
        Invariant.That(IsFlushed);
        foreach (var node in _mastersWithUnconfirmedRelease)
        {
            GetPeer(node).ClientAwaitedSerial = GetPeer(node).LastReleaseSerial;
            Transmit(node, effects);
        }

        return _mastersWithUnconfirmedRelease.Select(node => new ReceiptMark(node, GetPeer(node).LastReleaseSerial));
    }

    public bool HasReceipts(ReceiptMark[] marks) =>
        marks.All(mark => GetPeer(mark.Node).AcknowledgedSerial >= mark.Serial);

    /// <summary>Numbers and sends the node's waiting messages, as far as its window has room.</summary>
    private void Transmit(NodeId node, Effects effects)
    {
        var peer = GetPeer(node);
        Invariant.That(peer.AcknowledgedSerial <= peer.SentSerial);
        while (peer.SentSerial - peer.AcknowledgedSerial < WindowSize && peer.Backlog.TryDequeue(out var message))
        {
            peer.SentSerial++;
            effects.Send(node, message with { Serial = peer.SentSerial });
            if (peer.SentSerial % ReceiptInterval == 0) RequestReceipt(node, peer, effects);
        }

        // A client that waits for a release needs a receipt before the next regular one. Only one such request is in
        // flight at a time, so that many releases do not double the messages on the link.
        var isReceiptAwaited = peer.ClientAwaitedSerial > peer.AcknowledgedSerial;
        var isRequestInFlight = peer.ReceiptRequestedSerial != peer.AcknowledgedSerial;
        if (isReceiptAwaited && !isRequestInFlight) RequestReceipt(node, peer, effects);
        Invariant.That(peer.SentSerial - peer.AcknowledgedSerial <= WindowSize);
    }

    private void RequestReceipt(NodeId node, PeerQueue peer, Effects effects)
    {
        peer.ReceiptRequestedSerial = peer.SentSerial;
        effects.Send(node, new LockReceiptWanted(_view, peer.SentSerial));
    }

    /// <summary>Marks a node as having queued items, sets the flush timer if needed, and returns its state.</summary>
    private PeerQueue ScheduleFlush(NodeId to, Effects effects)
    {
        _destinations += to;

        // Items for this node itself need no flush, because TryDequeueLocal collects them.
        if (to != self && !_isFlushScheduled)
        {
            effects.After(TimeSpan.Zero, LockPostDue.Instance);
            _isFlushScheduled = true;
        }

        return GetPeer(to);
    }

    private PeerQueue GetPeer(NodeId node)
    {
        _peers ??= new PeerQueue?[NodeSet.Capacity];
        return _peers[node.Index] ??= new PeerQueue();
    }

    /// <summary>The queued items and the sequence numbers (serials) of the exchange with one node.</summary>
    private sealed class PeerQueue
    {
        public List<LockOrder> Orders { get; } = [];

        public List<LockNews> Decisions { get; } = [];

        /// <summary>The messages that recall or return a delegated name.</summary>
        public List<PostedMessage> NameMessages { get; } = [];

        /// <summary>Messages of earlier batches that wait for room in the window.</summary>
        public Queue<PostedMessage> Backlog { get; } = [];

        /// <summary>The serial of the last message that was sent.</summary>
        public ulong SentSerial { get; set; }

        /// <summary>The serial up to which the node has given a receipt.</summary>
        public ulong AcknowledgedSerial { get; set; }

        /// <summary>The serial of the last message for which a receipt was requested.</summary>
        public ulong ReceiptRequestedSerial { get; set; }

        /// <summary>The serial of the last message with a release.</summary>
        public ulong LastReleaseSerial { get; set; }

        /// <summary>The serial of the last message for whose receipt a client waits.</summary>
        public ulong ClientAwaitedSerial { get; set; }

        /// <summary>The serial of the last message that has arrived from the node without a gap.</summary>
        public ulong LastReceivedSerial { get; set; }

        /// <summary>Clears the items of the current batch. The backlog and the serials are kept.</summary>
        public void Clear()
        {
            Orders.Clear();
            Decisions.Clear();
            NameMessages.Clear();
        }
    }
}

/// <summary>A point to wait for: the node must have acknowledged all messages up to the serial.</summary>
internal readonly record struct ReceiptMark(NodeId Node, ulong Serial);
