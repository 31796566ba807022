namespace Ocf.Kernel;

/// <summary>
/// Reports that a peer has sent a message that no correct node sends. The message was dropped before it changed
/// anything. Any component may raise this event without declaring it, and the membership component decides what to do
/// about the peer.
/// </summary>
/// <param name="IsSenderAtFault">
/// The sender is certainly at fault: no third node can have misled it or this node.
/// </param>
internal sealed record PeerMisbehaved(NodeId Node, Message Message, bool IsSenderAtFault) : Event;

/// <summary>
/// Reports invalid messages from peers. A handler calls these methods instead of asserting on what it has received.
/// </summary>
internal static class PeerReporting
{
    /// <summary>Reports a message that is invalid whatever other nodes have sent, so its sender is at fault.</summary>
    public static void ReportInvalid(this Effects effects, NodeId from, Message message) =>
        effects.Raise(new PeerMisbehaved(from, message, IsSenderAtFault: true));

    /// <summary>Reports a message that contradicts this node's state. A third node may be the cause.</summary>
    public static void ReportInconsistent(this Effects effects, NodeId from, Message message) =>
        effects.Raise(new PeerMisbehaved(from, message, IsSenderAtFault: false));
}
