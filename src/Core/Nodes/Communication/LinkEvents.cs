using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// One message of an ordered stream. <paramref name="To"/> is the incarnation of the receiver that it is meant for:
/// what was sent to a node before it crashed must not reach the one that booted after.
/// </summary>
/// <param name="Stream">Grows whenever the sender gave the receiver up, so that an old stream cannot go on.</param>
[Wire(2, 0)]
public sealed partial record Data(ulong From, ulong To, ulong Stream, ulong Sequence, Message Payload)
    : Message, IWireChecked
{
    public bool IsWellFormed() => Payload.Channel != Channel.Datagram;
}

/// <summary>Everything of that stream up to and including <paramref name="Sequence"/> has arrived.</summary>
[Wire(2, 1)]
public sealed partial record Acknowledge(ulong From, ulong To, ulong Stream, ulong Sequence) : Message;

/// <summary>Time to say again what was not acknowledged, if that stream still waits.</summary>
public sealed record ResendDue(NodeId Peer, ulong Stream) : Alarm;

/// <summary>A message to these peers, or from them, was repeated several times and has not arrived.</summary>
public sealed record DeliveryStalled(NodeSet Peers) : Event;

/// <summary>A peer takes in less than it is sent, or nothing at all: its stream was given up.</summary>
public sealed record PeerStuck(NodeId Node) : Event;

/// <summary>
/// Sent by the layer that watches the peers: which of them this node is in contact with, in both directions, and which
/// incarnation of each.
/// </summary>
public abstract record ContactsChanged : Event
{
    public abstract NodeSet Reachable { get; }

    /// <summary>Zero while nothing was ever heard of that node.</summary>
    public abstract ulong LifeOf(NodeId node);
}
