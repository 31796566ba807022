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
/// The next stream can begin before that view. A component that must not act across the gap numbers its own messages.
/// <para>
/// This folder holds the reliable transport between nodes. <c>Link</c> sends <c>Data</c> until an <c>Acknowledge</c>
/// confirms it, and reports a peer that makes no progress with <c>DeliveryStalled</c> and <c>PeerStuck</c>.
/// </para>
/// </remarks>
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
    private const int Window = 32;

    /// <summary>How many times the retransmission delay may double.</summary>
    private const int MaxBackoff = 5;

    /// <summary>The number of retransmissions without progress at which <c>DeliveryStalled</c> is raised.</summary>
    private const int AttemptsToStall = 3;

    private Outbox[] _out = Filled<Outbox>(boxes: [], members);
    private Inbox[] _in = Filled<Inbox>(boxes: [], members);
    private ulong _incarnation;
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
                $"stream {_out[peer.Index].Stream}, {_out[peer.Index].Waiting.Count} unacknowledged, next in "
                + $"{_in[peer.Index].Next}");
    }

    private void OnReconfigured(Reconfigured changed)
    {
        // The streams of a removed node are kept, because it may be added again in the same incarnation.
        timing = changed.Next.Timing;
        members |= changed.Next.AllNodes;
        _out = Filled(_out, members);
        _in = Filled(_in, members);
    }

    private void OnOutgoing(Outgoing outgoing, Effects effects)
    {
        Invariant.That(_incarnation > 0);
        Invariant.That(members.Contains(outgoing.To) && !outgoing.To.Contains(self));
        // The receiver rejects a datagram message inside a stream, which would stall the stream.
        Invariant.That(outgoing.Message.Channel != Channel.Datagram);
        foreach (var peer in outgoing.To)
        {
            var box = _out[peer.Index];
            // Drop the message: a peer that is not in contact is in no view that matters.
            if (!_reachable.Contains(peer) || box.Peer == 0) continue;

            // The sender of such a message repeats it anyway, so one unsent copy is enough.
            if (outgoing.Message.Channel == Channel.Repeated && box.HasYetToSend(outgoing.Message)) continue;
            if (box.Waiting.Count >= MaxQueued)
            {
                box.Reset(box.Peer);
                effects.Raise(new PeerStuck(peer));
                continue;
            }

            box.Waiting.Add(outgoing.Message);
            Invariant.That(box.Waiting.Count <= MaxQueued);
            var position = box.Waiting.Count - 1;
            if (position < Window) Transmit(peer, position, effects);
            if (!box.IsArmed) effects.After(ResendDelay(0), new ResendDue(peer, box.Stream));
            box.IsArmed = true;
        }
    }

    private void OnData(NodeId from, Data data, Effects effects)
    {
        if (data.To != _incarnation || !members.Contains(from)) return; // For an earlier incarnation of this node.
        var box = _in[from.Index];
        var isFromOldStream = data.From < box.Peer || (data.From == box.Peer && data.Stream < box.Stream);
        if (isFromOldStream) return;
        if (data.From > box.Peer || data.Stream > box.Stream) box.Begin(data.From, data.Stream);
        Invariant.That(box.Peer == data.From && box.Stream == data.Stream);

        if (data.Sequence > box.Next && data.Sequence - box.Next < Window)
            box.KeepEarly(data.Sequence, data.Payload);

        // If this is the expected message, deliver it and then the buffered messages that directly follow it.
        var next = data.Sequence == box.Next ? data.Payload : null;
        while (next is not null)
        {
            box.Next++;
            effects.Raise(new Arrived(from, next));
            next = box.TakeEarly();
        }

        effects.Send(from, new Acknowledge(_incarnation, data.From, data.Stream, box.Next - 1));
    }

    private void OnAcknowledge(NodeId from, Acknowledge acknowledge, Effects effects)
    {
        if (!members.Contains(from)) return;
        var box = _out[from.Index];
        if (acknowledge.To != _incarnation || acknowledge.From != box.Peer || acknowledge.Stream != box.Stream) return;
        if (acknowledge.Sequence < box.First) return;
        Invariant.That(box.IsArmed || box.Waiting.Count == 0);
        var taken = (int)Math.Min(acknowledge.Sequence - box.First + 1, (ulong)box.Waiting.Count);
        box.Waiting.RemoveRange(0, taken);
        box.First += (ulong)taken;
        Invariant.That(box.First > acknowledge.Sequence || box.Waiting.Count == 0);
        box.Attempt = 0;

        // Send the messages that have just moved into the window.
        var ready = Math.Min(Window, box.Waiting.Count);
        for (var i = Math.Max(0, Window - taken); i < ready; i++) Transmit(from, i, effects);
    }

    private void OnResendDue(ResendDue due, Effects effects)
    {
        Invariant.That(due.Peer != self);
        var box = _out[due.Peer.Index];
        Invariant.That(due.Stream <= box.Stream); // Otherwise the timer of an ended stream would become valid again.
        if (due.Stream != box.Stream) return;
        box.IsArmed = box.Waiting.Count > 0;
        if (!box.IsArmed) return;
        Invariant.That(box.ResendFrom <= box.First);

        // Only what has waited for a whole period is sent again; an acknowledgement in between restarts the count.
        if (box.ResendFrom == box.First)
        {
            box.Attempt = Math.Min(box.Attempt + 1, MaxBackoff);
            if (box.Attempt >= AttemptsToStall) effects.Raise(new DeliveryStalled(NodeSet.Of(due.Peer)));
            for (var i = 0; i < Math.Min(Window, box.Waiting.Count); i++) Transmit(due.Peer, i, effects);
        }

        box.ResendFrom = box.First;
        effects.After(ResendDelay(box.Attempt), due);
    }

    private void OnContactsChanged(ContactsChanged contacts)
    {
        foreach (var peer in members - self)
        {
            var incarnation = contacts.LifeOf(peer);
            Invariant.That(incarnation > 0 || !contacts.Reachable.Contains(peer));
            var box = _out[peer.Index];
            var lost = _reachable.Contains(peer) && !contacts.Reachable.Contains(peer);
            if (lost || incarnation != box.Peer) box.Reset(incarnation);
            Invariant.That(contacts.Reachable.Contains(peer) || box.Waiting.Count == 0);
        }

        _reachable = contacts.Reachable;
        Invariant.That(members.Contains(_reachable));
    }

    private void Transmit(NodeId peer, int position, Effects effects)
    {
        var box = _out[peer.Index];
        Invariant.That(_reachable.Contains(peer) && box.Peer > 0);
        Invariant.That(position < Math.Min(Window, box.Waiting.Count));
        var sequence = box.First + (ulong)position;
        effects.Send(peer, new Data(_incarnation, box.Peer, box.Stream, sequence, box.Waiting[position]));
    }

    private TimeSpan ResendDelay(int attempt)
    {
        Invariant.That(attempt is >= 0 and <= MaxBackoff);
        return new TimeSpan(timing.Join.Ticks << attempt);
    }

    /// <summary>Grows an array that is indexed by node to cover the members, and fills its empty slots.</summary>
    private static T[] Filled<T>(T[] boxes, NodeSet members)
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
        public readonly List<Message> Waiting = [];

        /// <summary>The peer's incarnation; zero until the peer has been heard.</summary>
        public ulong Peer;
        public ulong Stream;

        /// <summary>The sequence number of the oldest unacknowledged message.</summary>
        public ulong First = 1;

        /// <summary>
        /// The oldest unacknowledged sequence number when the resend timer last fired. If it is the same at the next
        /// timer, the stream has made no progress.
        /// </summary>
        public ulong ResendFrom;

        /// <summary>The number of retransmissions since the last progress.</summary>
        public int Attempt;
        public bool IsArmed;

        /// <summary>
        /// Whether an equal message is already queued beyond the window, and so has not been sent yet.
        /// </summary>
        public bool HasYetToSend(Message message) =>
            Waiting.Count > Window && Waiting.IndexOf(message, Window) >= 0;

        public void Reset(ulong peer)
        {
            Invariant.That(peer >= Peer);
            IsArmed = false;
            Waiting.Clear();
            Peer = peer;
            Stream++;
            First = 1;
            ResendFrom = 0;
            Attempt = 0;
        }
    }

    /// <summary>The receiving side of the stream from one peer.</summary>
    private sealed class Inbox
    {
        private Message?[]? _early;
        public ulong Peer;
        public ulong Stream;
        public ulong Next = 1;

        public void Begin(ulong peer, ulong stream)
        {
            Invariant.That(peer > Peer || (peer == Peer && stream > Stream));
            _early = null;
            Peer = peer;
            Stream = stream;
            Next = 1;
        }

        /// <summary>Buffers a message that has arrived out of order.</summary>
        public void KeepEarly(ulong sequence, Message message)
        {
            // A sequence number outside the window could take the slot of the message that is due.
            Invariant.That(sequence > Next && sequence - Next < Window);
            _early ??= new Message?[Window];
            _early[(int)(sequence % Window)] = message;
        }

        /// <summary>Removes and returns the next message in order; null if it has not arrived yet.</summary>
        public Message? TakeEarly()
        {
            if (_early is null) return null;
            var place = (int)(Next % Window);
            var message = _early[place];
            _early[place] = null;
            return message;
        }
    }
}
