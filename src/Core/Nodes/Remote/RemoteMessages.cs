using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Attaches remote nodes to a view, so that they work for it. The coordinator of a view with quorum sends this message
/// to the view's remote nodes.
/// </summary>
/// <remarks>
/// Sent as a datagram, like <see cref="Install"/>. In an ordered stream it could be stuck behind a message that is too
/// large for the link (scenario <c>a-coordinator-that-loses-large-packets-keeps-its-remote-node</c>).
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

/// <summary>Stores the newest protocol level of a view to which this remote node was attached.</summary>
[Wire(29, 32), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record AttachedRecord([Max(int.MaxValue)] int Level) : Record, ILevelRecord;

/// <summary>
/// The timer that a remote node starts when it loses the coordinator of the given view. If the node is not attached to
/// a new view by then, it gives up quorum.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DetachedTooLong(ViewId View) : Alarm;
