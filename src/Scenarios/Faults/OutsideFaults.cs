using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A fault of a power switch that lasts for a given number of requests, or until it is removed.</summary>
internal sealed class DeviceFault(DeviceFaultKind kind, int? count, SpanDistribution duration)
{
    public DeviceFaultKind Kind { get; } = kind;

    /// <summary>How many more requests the fault affects; null for no limit.</summary>
    public int? Remaining { get; set; } = count;

    public SpanDistribution Duration { get; } = duration;

    /// <summary>The nodes whose requests go wrong; null for all.</summary>
    public NodeSet? AffectedNodes { get; init; }

    public bool Affects(NodeId requester) =>
        Remaining != 0 && (AffectedNodes is not { } nodes || nodes.Contains(requester));
}

/// <summary>
/// A fault in one action of a resource's agent, which lasts for a given number of calls or until it is removed. All
/// affected nodes share one object, and so share the count.
/// </summary>
internal sealed class AgentFault(int resource, AgentAction action, ResourceFaultKind kind, int? count)
{
    public int Resource { get; } = resource;

    public AgentAction Action { get; } = action;

    public ResourceFaultKind Kind { get; } = kind;

    /// <summary>How many more calls the fault affects; null for no limit.</summary>
    public int? Remaining { get; set; } = count;

    public int ExitCode { get; init; }

    public SpanDistribution Duration { get; init; } = SpanDistribution.Zero;

    /// <summary>Identifies the verb of the scenario that has set this fault; null if the world has.</summary>
    public object? Cause { get; init; }

    /// <summary>Whether an action with this fault has ended, so that the cluster has had to deal with it.</summary>
    public bool HasTakenEffect { get; set; }
}
