namespace Ocf.Resources.Scheduling;

/// <summary>The complete input of the scheduler. It is plain data, so a decision can be reproduced anywhere.</summary>
/// <remarks>
/// This folder holds the top level of the scheduler's data. <c>SchedulerInput</c> combines the definitions and records
/// of the parent folder, and <c>ClusterOptions</c> has the options for the whole cluster.
/// The scheduler plans both Ocf clusters and CIBs, which are Pacemaker's XML configurations.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SchedulerInput
{
    /// <summary>Seconds since 1970 in UTC.</summary>
    public required long Now { get; init; }

    public bool HasQuorum { get; init; } = true;

    /// <summary>Whether the partition has had quorum since it began. Only then can it have lost quorum.</summary>
    public bool HadQuorum { get; init; }

    /// <summary>The id of the coordinator node.</summary>
    public string? Coordinator { get; init; }

    /// <summary>The cluster options of a CIB, as unparsed attributes.</summary>
    public IReadOnlyList<AttributeBlock> Options { get; init; } = [];

    /// <summary>Replaces <see cref="Options"/> in an Ocf cluster.</summary>
    internal ClusterOptions? Settings { get; init; }

    public IReadOnlyList<AttributeBlock> ResourceDefaults { get; init; } = [];

    public IReadOnlyList<AttributeBlock> OperationDefaults { get; init; } = [];

    public IReadOnlyList<NodeDefinition> Nodes { get; init; } = [];

    public IReadOnlyList<ResourceDefinition> Resources { get; init; } = [];

    public IReadOnlyList<LocationConstraint> Locations { get; init; } = [];

    public IReadOnlyList<OrderConstraint> Orders { get; init; } = [];

    public IReadOnlyList<ColocationConstraint> Colocations { get; init; } = [];

    public IReadOnlyList<TicketConstraint> TicketConstraints { get; init; } = [];

    public IReadOnlyList<TicketState> Tickets { get; init; } = [];

    /// <summary>Names for several resources: tags, and templates for the resources made from them.</summary>
    public IReadOnlyList<KeyValuePair<string, IReadOnlyList<string>>> Tags { get; init; } = [];

    /// <summary>The status section of a CIB: what is recorded of each node and its resources.</summary>
    public IReadOnlyList<NodeRecord> Status { get; init; } = [];

    /// <summary>Whether to plan as Pacemaker does, including the needless steps that an Ocf cluster avoids.</summary>
    public bool IsOfPacemaker { get; init; }

    /// <summary>
    /// Computes the checksum that a node records of an operation's parameters. If null, changed parameters are not
    /// detected.
    /// </summary>
    public Func<IReadOnlyList<KeyValuePair<string, string>>, string>? Digest { get; init; }
}
