using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// A node's current view and quorum state. Every answer to a client carries it, so that the client can distinguish a
/// stale answer from a fresh one.
/// </summary>
/// <param name="View">
/// The node's view, as a number that grows with every view; zero without one. While the view has quorum the number is a
/// fencing token: storage that has seen a greater number can refuse requests that carry this one.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct Standing(ulong View, bool IsQuorate);

/// <summary>The component that provides the node's view and quorum state.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IStanding : IComponent
{
    Standing Standing { get; }
}
