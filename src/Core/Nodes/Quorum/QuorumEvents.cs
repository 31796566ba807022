using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Reports whether this node's view has quorum. Raised after every installed view, and again when the answer changes
/// within a view. It carries the view, so the layers above need to subscribe only to this event.
/// </summary>
public sealed record QuorumDecided(View View, bool Quorate) : Event
{
    /// <summary>
    /// Whether this node had quorum until now and a witness is still deciding the view. Nothing new starts meanwhile,
    /// but nothing is given up.
    /// </summary>
    internal bool IsPending { get; init; }

    /// <summary>Whether the view has no quorum, and is not about to get it.</summary>
    internal bool IsLost => !Quorate && !IsPending;

    /// <summary>See <see cref="View.WithRemotes"/>.</summary>
    public QuorumDecided WithRemotes() => View.Remotes.IsEmpty ? this : this with { View = View.WithRemotes() };
}

/// <summary>
/// Sent by fencing for every view: these nodes are confirmed off (or left cleanly) and were not seen since. "If one
/// side fully fenced the other, it can be sure that only itself has quorum" (paper 4.4.3).
/// </summary>
/// <param name="Fenced">The nodes in <paramref name="Nodes"/> that were fenced, instead of leaving cleanly.</param>
public sealed record NodesKnownOff(NodeSet Nodes, NodeSet Fenced) : Event
{
    /// <summary>The view for which the report holds. Null if it comes from a plug-in's fencing component.</summary>
    internal ViewId? View { get; init; }

    /// <summary>
    /// The nodes in <see cref="Nodes"/> that have detached, and whose daemon has ended. Their resources may still run.
    /// </summary>
    internal NodeSet Ended { get; init; }
}

/// <summary>Sent to a view's members by a node whose wait-for-all has ended because it has seen every node.</summary>
[Wire(4, 0)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record AllSeen(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}
