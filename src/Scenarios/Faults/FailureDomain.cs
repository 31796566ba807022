using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The kinds of component that a fault can take away from a cluster.</summary>
internal enum FailureDomainKind
{
    /// <summary>A command, a false report, or any other fault that no architecture claims to survive.</summary>
    Unknown,

    /// <summary>Nothing is lost: the step repairs something, or only makes it slower.</summary>
    None,

    /// <summary>These machines, or what only they have: their disks, agents, cables and paths to a device.</summary>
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
/// <param name="SyncTime">How long a write to a disk may take from then on.</param>
internal readonly record struct FailureDomain(
    FailureDomainKind Kind, NodeSet Nodes = default, TimeSpan SyncTime = default)
{
    public static FailureDomain None => new(FailureDomainKind.None);

    public static FailureDomain Network => new(FailureDomainKind.Network);

    /// <param name="nodes">The nodes of a concrete verb, whose selector has been resolved to names.</param>
    public static FailureDomain ForNodes(NodeSelector nodes) => new(FailureDomainKind.Nodes, nodes.Named);

    /// <param name="affectedNodes">The nodes for which the device or the witness fails.</param>
    public static FailureDomain ForSharedComponent(NodeSelector affectedNodes) =>
        affectedNodes == NodeSelector.All ? new(FailureDomainKind.SharedPart) : ForNodes(affectedNodes);
}

/// <summary>Records when a fault was injected, and which components it affects.</summary>
/// <param name="At">In ticks since the run began.</param>
internal readonly record struct InjectedFault(long At, FailureDomain Domain);
