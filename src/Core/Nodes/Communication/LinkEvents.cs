using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// One message of an ordered stream. <paramref name="To"/> is the incarnation of the receiver, so that a message which
/// was sent before the receiver crashed is not delivered after the receiver has restarted.
/// </summary>
/// <param name="From">The incarnation of the sender.</param>
/// <param name="Stream">
/// Grows whenever the sender resets its stream to the receiver, so that an old stream cannot continue.
/// </param>
[Wire(2, 0)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Data(ulong From, ulong To, ulong Stream, ulong Sequence, Message Payload)
    : Message, IWireChecked
{
    public bool IsWellFormed() => Payload.Channel != Channel.Datagram;
}

/// <summary>
/// Confirms that all messages of a stream up to and including <paramref name="Sequence"/> have arrived.
/// <paramref name="From"/> and <paramref name="To"/> are the incarnations of this message's sender and receiver.
/// </summary>
[Wire(2, 1)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Acknowledge(ulong From, ulong To, ulong Stream, ulong Sequence) : Message;

/// <summary>The timer for retransmitting the unacknowledged messages of a stream.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ResendDue(NodeId Peer, ulong Stream) : Alarm;

/// <summary>A message to these peers, or from them, was repeated several times and has not arrived.</summary>
public sealed record DeliveryStalled(NodeSet Peers) : Event;

/// <summary>
/// A peer acknowledges too slowly or not at all, so its queue has overflowed and its stream was reset.
/// </summary>
public sealed record PeerStuck(NodeId Node) : Event;

/// <summary>
/// Raised by the layer that monitors the peers. Says which of them this node has two-way contact with, and the
/// incarnation of each.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record ContactsChanged : Event
{
    public abstract NodeSet Reachable { get; }

    /// <summary>Returns the incarnation of a node; zero if nothing has ever been received from it.</summary>
    public abstract ulong LifeOf(NodeId node);
}
