using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The timer that starts the next try against the target, if the attempt is still current.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FenceDue(NodeId Target, ulong Id) : Alarm;

/// <summary>The timeout for the executing member's reply.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FenceOverdue(NodeId Target, ulong Id) : Alarm;

/// <summary>The timer after which a repeatedly fenced node may count as steady again.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SteadyDue(NodeId Node) : Alarm;

/// <summary>The timer for one step of the wait after which a node without a lease has been reset.</summary>
/// <param name="Call">The id of the call that this wait serves, in place of a request to a device.</param>
/// <param name="Steps">The number of steps that remain.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ResetDue(long Call, int Steps) : Alarm;

/// <summary>The timeout for the other members to report the nodes that they know to be off.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NoticesDue(ViewId View) : Alarm;
