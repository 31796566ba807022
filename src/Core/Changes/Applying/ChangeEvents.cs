using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>A log line about this node's progress in applying a revision.</summary>
internal sealed record RevisionProgress(string Text, bool IsError = false) : Event;

/// <summary>The timer for the wait with the given id. It is ignored if that wait has already ended.</summary>
internal sealed record ChangeTimer(long Id) : Alarm;

/// <summary>
/// Asks a peer which incarnations of these nodes, which a revision removes from the configuration, are known to have
/// ended. The peer answers with each <see cref="RemovalProof"/> that it can give.
/// </summary>
[Wire(40, 8), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RemovalProofWanted(NodeSet Nodes) : Message;

/// <summary>
/// Reports that the sender has removed a node, and knew that this incarnation of it and all earlier ones had ended.
/// </summary>
[Wire(40, 9), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RemovalProof(NodeId Node, ulong Incarnation) : Message;

/// <summary>
/// Reports that a committed revision removes the receiver, and that the sender cannot apply it while the receiver is in
/// its view.
/// </summary>
[Wire(40, 10), Since(3)]
internal sealed partial record NodeRemoved(ulong Revision) : Message;

/// <summary>
/// The stored data from which this node sends a <see cref="RemovalProof"/>. It becomes durable before the removal does.
/// </summary>
[Wire(40, 32), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RemovalRecord(NodeId Node, ulong Incarnation) : Record
{
    public override ulong Key => Node.Index;
}
