using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Gives a node's status access to the state of fencing. Any component that fills the <c>fencing</c> part of a node
/// implements it.
/// </summary>
public interface IFencing : IComponent
{
    /// <summary>Nodes outside the view that are certainly off.</summary>
    NodeSet KnownOff { get; }

    /// <summary>Nodes that are being fenced by this coordinator.</summary>
    NodeSet Pending { get; }

    /// <summary>Why the nodes in <see cref="Pending"/> are being fenced, as text.</summary>
    string Reason { get; }

    /// <summary>The attempts that this node has yet to enter into the history, oldest first.</summary>
    IReadOnlyList<FenceEntry> Backlog { get; }
}
