using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// An agent action that the coordinator should request now. Actions that depend on it are planned only after it has
/// ended.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct PlannedAction(int Resource, NodeId Node, AgentAction Action)
{
    /// <summary>For a live migration, the node at its other end.</summary>
    public NodeId? Peer { get; init; }
}

/// <summary>The progress of an action that was sent, as reported by its node.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum Progress
{
    /// <summary>The action was sent, and the node has not answered yet.</summary>
    Ordered,

    /// <summary>The node has accepted the action.</summary>
    TakenUp,

    /// <summary>The node has refused the action.</summary>
    Refused,
}

/// <summary>An action that a node was ordered to carry out and has not ended yet.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PendingAction(long ActionId, NodeId Node, AgentAction Action, Progress Progress)
{
    /// <summary>For an <see cref="AgentAction.Notify"/>, the notification about the clone's other instances.</summary>
    public PeerNews? News { get; init; }

    /// <summary>
    /// How many times the request was sent. Sends that were held back to wait for this node's disk do not count.
    /// </summary>
    public int Copies { get; init; }

    /// <summary>See <see cref="PlannedAction.Peer"/>.</summary>
    public NodeId? Peer { get; init; }
}
