using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The kinds of component that a fault can take away from a cluster.</summary>
internal enum FailureDomainKind
{
    /// <summary>A command, a false report, or any other fault that no architecture claims to survive.</summary>
    Unknown,

    /// <summary>Nothing is lost: the step repairs something, or only makes it slower.</summary>
    None,

    /// <summary>The listed nodes, or parts that only they use: disks, agents, cables and paths to a device.</summary>
    Nodes,

    /// <summary>Links between nodes, of which neither end is to blame.</summary>
    Network,

    /// <summary>A fence device or a witness.</summary>
    SharedPart,
}

/// <summary>
/// Describes which components a fault makes unavailable. Invariant L11 (<c>served-during-faults</c>) uses it to decide
/// whether the cluster must keep serving.
/// </summary>
/// <param name="SyncTime">For a fault that slows a disk: how long a write to that disk may take.</param>
internal readonly record struct FailureDomain(
    FailureDomainKind Kind, NodeSet Nodes = default, TimeSpan SyncTime = default)
{
    public static FailureDomain None => new(FailureDomainKind.None);

    public static FailureDomain Network => new(FailureDomainKind.Network);

    /// <summary>Returns the domain of a fault that affects these nodes.</summary>
    /// <param name="nodes">A selector that has been resolved to the names of nodes.</param>
    public static FailureDomain ForNodes(NodeSelector nodes) => new(FailureDomainKind.Nodes, nodes.Named);

    /// <summary>
    /// Returns the domain of a fault of a fence device or a witness. If it fails only for some nodes, the fault counts
    /// as one of those nodes.
    /// </summary>
    public static FailureDomain ForSharedComponent(NodeSelector affectedNodes) =>
        affectedNodes == NodeSelector.All ? new(FailureDomainKind.SharedPart) : ForNodes(affectedNodes);
}

/// <summary>Records when a fault was injected, and which components it affects.</summary>
/// <param name="At">In ticks since the run began.</param>
internal readonly record struct InjectedFault(long At, FailureDomain Domain);
