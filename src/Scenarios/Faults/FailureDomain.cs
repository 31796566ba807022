using Ocf.Kernel;

namespace Ocf.Scenarios;

internal enum FailureDomainKind
{
    /// <summary>No architecture claims anything about it: a command, a lie, or any other fault.</summary>
    Unknown,

    /// <summary>Nothing is lost. It repairs, or only makes something slower.</summary>
    None,

    /// <summary>These machines, or what only they have: their disks, agents, cables and paths to a device.</summary>
    Nodes,

    /// <summary>Links between nodes, of which neither end is to blame.</summary>
    Network,

    /// <summary>A fence device or a witness.</summary>
    SharedPart,
}

/// <summary>What a fault takes from a cluster. L11 decides by it whether the cluster must go on.</summary>
/// <param name="SyncTime">How long a write to a disk may take from then on.</param>
internal readonly record struct FailureDomain(
    FailureDomainKind Kind, NodeSet Nodes = default, TimeSpan SyncTime = default)
{
    public static FailureDomain None => new(FailureDomainKind.None);

    public static FailureDomain Network => new(FailureDomainKind.Network);

    /// <param name="nodes">Of a concrete verb.</param>
    public static FailureDomain Of(NodeSelector nodes) => new(FailureDomainKind.Nodes, nodes.Named);

    /// <param name="from">The nodes for which the device or the witness fails.</param>
    public static FailureDomain OfSharedPart(NodeSelector from) =>
        from == NodeSelector.All ? new(FailureDomainKind.SharedPart) : Of(from);
}

/// <param name="At">In ticks since the run began.</param>
internal readonly record struct InjectedFault(long At, FailureDomain Domain);
