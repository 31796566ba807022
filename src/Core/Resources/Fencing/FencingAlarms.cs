using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The timer that starts the next try to fence the target node. It is ignored unless <c>Id</c> is still the id of the
/// fencing attempt against that node.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FenceDue(NodeId Target, ulong Id) : Alarm;

/// <summary>The timeout for the reply of the member that was asked to fence the target node.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FenceOverdue(NodeId Target, ulong Id) : Alarm;

/// <summary>
/// The timer after which a node that was fenced repeatedly may count as steady again, so that resources no longer avoid
/// it.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SteadyDue(NodeId Node) : Alarm;

/// <summary>
/// The timer for fencing by watchdog. No device confirms such a fencing: the fencing node waits until the target's
/// watchdog must have reset it. That wait is divided into steps, and this timer ends one step.
/// </summary>
/// <param name="Call">The id of the pending fencing call, which completes when the wait is over.</param>
/// <param name="Steps">The number of steps that remain.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ResetDue(long Call, int Steps) : Alarm;

/// <summary>The timeout for the other members to report the nodes that they know to be off.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NoticesDue(ViewId View) : Alarm;
