using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>A line for the log about how this node follows a revision.</summary>
internal sealed record RevisionProgress(string Text, bool IsError = false) : Event;

/// <summary>Ends the wait with that number, unless it is over.</summary>
internal sealed record ChangeTimer(long Id) : Alarm;

/// <summary>Asks which incarnations of removed nodes are known to be over.</summary>
[Wire(40, 8), Since(3)]
public sealed partial record RemovalProofWanted(NodeSet Nodes) : Message;

/// <summary>The sender has removed a node, and knew this incarnation of it and all earlier ones to be over.</summary>
[Wire(40, 9), Since(3)]
public sealed partial record RemovalProof(NodeId Node, ulong Incarnation) : Message;

/// <summary>That committed revision lacks the receiver, and the sender cannot apply it beside the receiver.</summary>
[Wire(40, 10), Since(3)]
internal sealed partial record NodeRemoved(ulong Revision) : Message;

/// <summary>What this node answers as a <see cref="RemovalProof"/>. It is durable before the removal is.</summary>
[Wire(40, 32), Since(3)]
public sealed partial record RemovalRecord(NodeId Node, ulong Incarnation) : Record
{
    public override ulong Key => Node.Index;
}
