using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Reliable node communication (paper 4.2.2): delivers messages exactly once and in order between two incarnations,
/// over a network that loses, duplicates and reorders them. It uses a sliding window with cumulative acknowledgements
/// and retransmission. A stream ends when either node restarts or contact is lost, and the layers above start over with
/// the next view.
/// </summary>
/// <remarks>
/// A stream is the sequence of messages in one direction between two incarnations. When a stream ends, its undelivered
/// messages are lost. If contact returns, the next stream can begin before a new view is installed, so a component can
/// see a gap in a peer's messages within one view. A component that cannot tolerate that numbers its own messages.
/// <para>
/// This folder holds the reliable transport between nodes. <c>Link</c> sends <c>Data</c> until an <c>Acknowledge</c>
/// confirms it, and reports a peer that makes no progress with <c>DeliveryStalled</c> and <c>PeerStuck</c>.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Link(NodeId self, NodeSet members, TimingOptions timing) : IComponent, IDescribed
{
    /// <summary>The most messages that are queued for one peer. Beyond that the peer counts as stuck.</summary>
    public const int MaxQueued = 1024;

    public static ComponentKind Kind { get; } = new("communication", "link", Family: 2)
    {
        RunsOnRemoteNodes = true,
        Create = node => new Link(node.Self, node.Configuration.AllNodes, node.Configuration.Timing),
        Messages = [Data.Wire, Acknowledge.Wire],
        Hears = [typeof(Outgoing), typeof(ContactsChanged), typeof(Reconfigured)],
        Raises = [typeof(Arrived), typeof(PeerStuck), typeof(DeliveryStalled)],
    };

    /// <summary>How many unacknowledged messages may be in flight to one peer.</summary>
    private const int WindowSize = 32;

    /// <summary>How many times the retransmission delay may double.</summary>
    private const int MaxBackoffExponent = 5;

    /// <summary>The number of retransmissions without progress at which <c>DeliveryStalled</c> is raised.</summary>
    private const int AttemptsToStall = 3;

    // The sending and the receiving side of the streams, both by node index.
    private Outbox[] _outboxes = GrowToFit<Outbox>(boxes: [], members);
    private Inbox[] _inboxes = GrowToFit<Inbox>(boxes: [], members);
    private ulong _incarnation;

    // The nodes with which this node is in contact, as liveness last reported them.
    private NodeSet _reachable;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Outgoing outgoing:
                OnOutgoing(outgoing, effects);
                break;
            case Data data:
                OnData(input.From, data, effects);
                break;
            case Acknowledge acknowledge:
                OnAcknowledge(input.From, acknowledge, effects);
                break;
            case ResendDue due:
                OnResendDue(due, effects);
                break;
            case ContactsChanged changed:
                OnContactsChanged(changed);
                break;
            case Reconfigured changed:
                OnReconfigured(changed);
                break;
            case Started started:
                OnStarted(started);
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnStarted(Started started)
    {
        Invariant.That(_incarnation == 0 && started.Incarnation > 0);
        _incarnation = started.Incarnation;
    }

    public void Describe(StateText state)
    {
        state.Add("incarnation", _incarnation);
        state.Add("reachable", _reachable);
        foreach (var peer in members - self)
            state.Add(
                $"to {state.NameOf(peer)}",
                $"stream {_outboxes[peer.Index].Stream}, {_outboxes[peer.Index].Unacknowledged.Count} "
                + $"unacknowledged, next in "
                + $"{_inboxes[peer.Index].NextSequence}");
    }

    private void OnReconfigured(Reconfigured changed)
    {
        // The streams of a removed node are kept, because it may be added again in the same incarnation.
        timing = changed.Next.Timing;
        members |= changed.Next.AllNodes;
        _outboxes = GrowToFit(_outboxes, members);
        _inboxes = GrowToFit(_inboxes, members);
    }

    private void OnOutgoing(Outgoing outgoing, Effects effects)
    {
        Invariant.That(_incarnation > 0);
        Invariant.That(members.Contains(outgoing.To) && !outgoing.To.Contains(self));
        // The receiver rejects a datagram message inside a stream, which would stall the stream.
        Invariant.That(outgoing.Message.Channel != Channel.Datagram);
        foreach (var peer in outgoing.To)
        {
            var outbox = _outboxes[peer.Index];
            // Drop the message: a peer that is not in contact is in no view that matters.
            if (!_reachable.Contains(peer) || outbox.PeerIncarnation == 0) continue;

            // The sender of such a message repeats it anyway, so one unsent copy is enough.
            if (outgoing.Message.Channel == Channel.Repeated && outbox.HasUnsentCopyOf(outgoing.Message)) continue;
            if (outbox.Unacknowledged.Count >= MaxQueued)
            {
                // Give up the queued messages, and start a new stream to the same incarnation.
                outbox.Reset(outbox.PeerIncarnation);
                effects.Raise(new PeerStuck(peer));
                continue;
            }

            outbox.Unacknowledged.Add(outgoing.Message);
            Invariant.That(outbox.Unacknowledged.Count <= MaxQueued);
            var position = outbox.Unacknowledged.Count - 1;
            if (position < WindowSize) Transmit(peer, position, effects);
            if (!outbox.IsTimerSet) effects.After(ResendDelay(0), new ResendDue(peer, outbox.Stream));
            outbox.IsTimerSet = true;
        }
    }

    private void OnData(NodeId from, Data data, Effects effects)
    {
        // In Data and Acknowledge, From and To are the incarnations of the sender and the receiver. Drop a message that
        // is meant for an earlier incarnation of this node.
        if (data.To != _incarnation || !members.Contains(from)) return;
        var inbox = _inboxes[from.Index];
        var isFromOldStream =
            data.From < inbox.PeerIncarnation || (data.From == inbox.PeerIncarnation && data.Stream < inbox.Stream);
        if (isFromOldStream) return;
        var startsNewStream = data.From > inbox.PeerIncarnation || data.Stream > inbox.Stream;
        if (startsNewStream) inbox.StartStream(data.From, data.Stream);
        Invariant.That(inbox.PeerIncarnation == data.From && inbox.Stream == data.Stream);

        var isEarlyButInWindow = data.Sequence > inbox.NextSequence && data.Sequence - inbox.NextSequence < WindowSize;
        if (isEarlyButInWindow) inbox.BufferOutOfOrder(data.Sequence, data.Payload);

        // If this is the expected message, deliver it and then the buffered messages that directly follow it.
        var next = data.Sequence == inbox.NextSequence ? data.Payload : null;
        while (next is not null)
        {
            inbox.NextSequence++;
            effects.Raise(new Arrived(from, next));
            next = inbox.DequeueBuffered();
        }

        // Acknowledge even a duplicate, because the earlier acknowledgement may have been lost.
        effects.Send(from, new Acknowledge(_incarnation, data.From, data.Stream, inbox.NextSequence - 1));
    }

    private void OnAcknowledge(NodeId from, Acknowledge acknowledge, Effects effects)
    {
        if (!members.Contains(from)) return;
        var outbox = _outboxes[from.Index];

        // Ignore an acknowledgement that belongs to another stream, or that confirms nothing new.
        if (acknowledge.To != _incarnation || acknowledge.From != outbox.PeerIncarnation
            || acknowledge.Stream != outbox.Stream) return;
        if (acknowledge.Sequence < outbox.FirstSequence) return;
        Invariant.That(outbox.IsTimerSet || outbox.Unacknowledged.Count == 0);

        // An acknowledgement covers all messages up to its sequence number.
        var acknowledgedCount =
            (int)Math.Min(acknowledge.Sequence - outbox.FirstSequence + 1, (ulong)outbox.Unacknowledged.Count);
        outbox.Unacknowledged.RemoveRange(0, acknowledgedCount);
        outbox.FirstSequence += (ulong)acknowledgedCount;
        Invariant.That(outbox.FirstSequence > acknowledge.Sequence || outbox.Unacknowledged.Count == 0);
        outbox.RetryCount = 0;

        // Send the messages that have just moved into the window.
        var windowEnd = Math.Min(WindowSize, outbox.Unacknowledged.Count);
        for (var i = Math.Max(0, WindowSize - acknowledgedCount); i < windowEnd; i++) Transmit(from, i, effects);
    }

    private void OnResendDue(ResendDue timer, Effects effects)
    {
        Invariant.That(timer.Peer != self);
        var outbox = _outboxes[timer.Peer.Index];
        // Stream numbers never go back. If they did, the timer of an ended stream could match a later stream.
        Invariant.That(timer.Stream <= outbox.Stream);
        if (timer.Stream != outbox.Stream) return;
        outbox.IsTimerSet = outbox.Unacknowledged.Count > 0;
        if (!outbox.IsTimerSet) return;
        Invariant.That(outbox.FirstSequenceAtLastTimer <= outbox.FirstSequence);

        // Retransmit only if nothing was acknowledged for a whole timer period, that is, if the oldest unacknowledged
        // message is the same as when the timer last fired.
        var hasMadeNoProgress = outbox.FirstSequenceAtLastTimer == outbox.FirstSequence;
        if (hasMadeNoProgress)
        {
            outbox.RetryCount = Math.Min(outbox.RetryCount + 1, MaxBackoffExponent);
            if (outbox.RetryCount >= AttemptsToStall) effects.Raise(new DeliveryStalled(NodeSet.Of(timer.Peer)));
            for (var i = 0; i < Math.Min(WindowSize, outbox.Unacknowledged.Count); i++)
                Transmit(timer.Peer, i, effects);
        }

        outbox.FirstSequenceAtLastTimer = outbox.FirstSequence;
        effects.After(ResendDelay(outbox.RetryCount), timer);
    }

    /// <summary>Starts a new outgoing stream to each peer that has restarted or with which contact was lost.</summary>
    private void OnContactsChanged(ContactsChanged contacts)
    {
        foreach (var peer in members - self)
        {
            var incarnation = contacts.LifeOf(peer);
            Invariant.That(incarnation > 0 || !contacts.Reachable.Contains(peer));
            var outbox = _outboxes[peer.Index];
            var hasLostContact = _reachable.Contains(peer) && !contacts.Reachable.Contains(peer);
            if (hasLostContact || incarnation != outbox.PeerIncarnation) outbox.Reset(incarnation);
            Invariant.That(contacts.Reachable.Contains(peer) || outbox.Unacknowledged.Count == 0);
        }

        _reachable = contacts.Reachable;
        Invariant.That(members.Contains(_reachable));
    }

    private void Transmit(NodeId peer, int position, Effects effects)
    {
        var outbox = _outboxes[peer.Index];
        Invariant.That(_reachable.Contains(peer) && outbox.PeerIncarnation > 0);
        Invariant.That(position < Math.Min(WindowSize, outbox.Unacknowledged.Count));
        var sequence = outbox.FirstSequence + (ulong)position;
        effects.Send(peer,
            new Data(_incarnation, outbox.PeerIncarnation, outbox.Stream, sequence, outbox.Unacknowledged[position]));
    }

    /// <summary>Returns the retransmission delay: the <c>join</c> interval, doubled for each attempt.</summary>
    private TimeSpan ResendDelay(int attempt)
    {
        Invariant.That(attempt is >= 0 and <= MaxBackoffExponent);
        return new TimeSpan(timing.Join.Ticks << attempt);
    }

    /// <summary>Grows an array that is indexed by node to cover the members, and fills its empty slots.</summary>
    private static T[] GrowToFit<T>(T[] boxes, NodeSet members)
        where T : class, new()
    {
        members.MakeRoomIn(ref boxes);
        for (var i = 0; i < boxes.Length; i++) boxes[i] ??= new T();
        return boxes;
    }

    /// <summary>The sending side of the stream to one peer.</summary>
    private sealed class Outbox
    {
        /// <summary>The unacknowledged messages, oldest first. Only those within the window have been sent.</summary>
        public readonly List<Message> Unacknowledged = [];

        /// <summary>The peer's incarnation; zero until the peer has been heard.</summary>
        public ulong PeerIncarnation;

        /// <summary>The number of the current stream, which grows with each <see cref="Reset"/>.</summary>
        public ulong Stream;

        /// <summary>The sequence number of the oldest unacknowledged message.</summary>
        public ulong FirstSequence = 1;

        /// <summary>
        /// The oldest unacknowledged sequence number when the resend timer last fired. If it is the same at the next
        /// timer, the stream has made no progress.
        /// </summary>
        public ulong FirstSequenceAtLastTimer;

        /// <summary>The number of retransmissions since the last progress.</summary>
        public int RetryCount;

        /// <summary>Whether a <c>ResendDue</c> timer is running for the current stream.</summary>
        public bool IsTimerSet;

        /// <summary>
        /// Whether an equal message is already queued beyond the window, and so has not been sent yet.
        /// </summary>
        public bool HasUnsentCopyOf(Message message) =>
            Unacknowledged.Count > WindowSize && Unacknowledged.IndexOf(message, WindowSize) >= 0;

        /// <summary>Drops all queued messages, and starts a new stream to the given incarnation.</summary>
        public void Reset(ulong peerIncarnation)
        {
            Invariant.That(peerIncarnation >= PeerIncarnation);
            IsTimerSet = false;
            Unacknowledged.Clear();
            PeerIncarnation = peerIncarnation;
            Stream++;
            FirstSequence = 1;
            FirstSequenceAtLastTimer = 0;
            RetryCount = 0;
        }
    }

    /// <summary>The receiving side of the stream from one peer.</summary>
    private sealed class Inbox
    {
        // The messages that have arrived early, each at its sequence number modulo the window size. Created on demand.
        private Message?[]? _outOfOrder;
        public ulong PeerIncarnation;
        public ulong Stream;

        /// <summary>The sequence number of the next message to deliver.</summary>
        public ulong NextSequence = 1;

        public void StartStream(ulong peerIncarnation, ulong stream)
        {
            Invariant.That(
                peerIncarnation > PeerIncarnation || (peerIncarnation == PeerIncarnation && stream > Stream));
            _outOfOrder = null;
            PeerIncarnation = peerIncarnation;
            Stream = stream;
            NextSequence = 1;
        }

        /// <summary>Buffers a message that has arrived out of order.</summary>
        public void BufferOutOfOrder(ulong sequence, Message message)
        {
            // A sequence number outside the window could take the slot of the message that is due.
            Invariant.That(sequence > NextSequence && sequence - NextSequence < WindowSize);
            _outOfOrder ??= new Message?[WindowSize];
            _outOfOrder[(int)(sequence % WindowSize)] = message;
        }

        /// <summary>Removes and returns the next message in order; null if it has not arrived yet.</summary>
        public Message? DequeueBuffered()
        {
            if (_outOfOrder is null) return null;
            var slot = (int)(NextSequence % WindowSize);
            var message = _outOfOrder[slot];
            _outOfOrder[slot] = null;
            return message;
        }
    }
}
