using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Sent by the coordinator of a view with quorum to the view's remote nodes, to make them work for it.
/// </summary>
/// <remarks>
/// Sent as a datagram, like <see cref="Install"/>. In a stream it would wait behind a message that is too large for the
/// link (scenario a-coordinator-that-loses-large-packets-keeps-its-remote-node).
/// </remarks>
[Wire(29, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Attach(View View) : Message
{
    internal override bool IsPlausible => View.IsPlausible;
}

/// <summary>
/// The timer for resending <see cref="Attach"/> to the remote nodes that have not accepted this view.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AttachDue(ViewId View) : Alarm;

/// <summary>The newest protocol level of a view to which this remote node was attached.</summary>
[Wire(29, 32), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record AttachedRecord([Max(int.MaxValue)] int Level) : Record, ILevelRecord;

/// <summary>A remote node has waited too long for a view to follow the given one, and gives up quorum.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DetachedTooLong(ViewId View) : Alarm;
