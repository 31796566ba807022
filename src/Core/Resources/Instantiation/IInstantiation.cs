using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The component that runs a node's resources (the part <c>instantiation</c>; by default <see cref="Executor"/>). It
/// exposes each resource's status on that node, by the resource's index in the configuration.
/// </summary>
public interface IInstantiation : IComponent
{
    ResourceState StateOf(int resource);

    int FailCountOf(int resource);

    /// <summary>Why the resource failed last on this node; empty if it did not.</summary>
    string ReasonOf(int resource);

    /// <summary>The action of the agent that failed last; null if none did.</summary>
    FailedAction? FailedActionOf(int resource);

    /// <summary>The time of the last failure, in seconds since 1970; zero if unknown.</summary>
    long FailedAt(int resource) => 0;

    /// <summary>Whether the resource runs here, but is reported as degraded.</summary>
    bool IsDegraded(int resource);
}
