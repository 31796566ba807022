using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A standing fault of a power switch, for so many requests or until it is taken away.</summary>
internal sealed class DeviceFault(DeviceFaultKind how, int? count, SpanDistribution takes)
{
    public DeviceFaultKind How { get; } = how;

    public int? Remaining { get; set; } = count;

    public SpanDistribution Takes { get; } = takes;

    /// <summary>The nodes whose requests go wrong; null for all.</summary>
    public NodeSet? From { get; init; }

    public bool Concerns(NodeId requester) => Remaining != 0 && From?.Contains(requester) != false;
}

/// <summary>
/// What one action of a resource's agent does wrong, so many times or until it is taken away. On several nodes it is
/// the same object, so that they share the count.
/// </summary>
internal sealed class AgentFault(int resource, AgentAction action, ResourceFaultKind how, int? count)
{
    public int Resource { get; } = resource;

    public AgentAction Action { get; } = action;

    public ResourceFaultKind How { get; } = how;

    public int? Remaining { get; set; } = count;

    public int ExitCode { get; init; }

    public SpanDistribution Takes { get; init; } = SpanDistribution.Zero;

    /// <summary>Identifies the verb of the scenario that has set this fault; null if the world has.</summary>
    public object? Cause { get; init; }

    /// <summary>An action with this fault has ended, so the cluster has had to deal with it.</summary>
    public bool HasShown { get; set; }
}
