using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Carries a reliable message from the host to the link component, which sends it to the other nodes until it arrives.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Outgoing(NodeSet To, Message Message) : Event;

/// <summary>
/// Raised by the link component for a reliable message that it has received. The host delivers the message to the
/// component that owns its type.
/// </summary>
public sealed record Arrived(NodeId From, Message Message) : Event;
