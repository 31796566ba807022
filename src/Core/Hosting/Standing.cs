using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Where a node stands in its cluster. Every answer to a client carries it, so that a client can tell a stale answer
/// from a fresh one.
/// </summary>
/// <param name="View">
/// The node's view, as a number that grows with every view; zero without one. While the view has quorum the number is a
/// fencing token: storage that has seen a greater one can refuse what comes with this one.
/// </param>
[Wire]
public readonly partial record struct Standing(ulong View, bool IsQuorate);

/// <summary>The component that knows where its node stands.</summary>
public interface IStanding : IComponent
{
    Standing Standing { get; }
}
