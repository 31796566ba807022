using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Asks a node with another configuration for a change that the sender does not know.</summary>
/// <param name="After">The last change that the sender knows.</param>
[Wire(12, 0), Since(2)]
public sealed partial record ChangeWanted(ulong After) : Message;

/// <summary>A configuration that members have agreed on.</summary>
/// <param name="Number">Of the change that led to it.</param>
[Wire(12, 1), Since(2)]
public sealed partial record ChangeGiven(ulong Number, [Max(StateLimits.Value)] string Text) : Message;

/// <summary>A majority of these nodes has formed a view by that change, so it has known the others to be off.</summary>
/// <param name="Nodes">All nodes of the configuration after the change.</param>
[Wire(12, 2), Since(2)]
public sealed partial record ChangeSettled(ulong Number, NodeSet Nodes) : Message;

/// <summary>The newest <see cref="ChangeSettled"/> that this node has been part of.</summary>
[Wire(12, 32), Since(2)]
public sealed partial record SettledRecord(ulong Number, NodeSet Nodes) : Record;
