namespace Ocf.Resources.Scheduling;

public enum NodeKind
{
    Member,

    /// <summary>Runs resources through a connection, without a vote.</summary>
    Remote,

    /// <summary>A remote node inside a resource: a virtual machine or a container.</summary>
    Guest,
}

public sealed record NodeDefinition(string Id, string Name, NodeKind Kind)
{
    /// <summary>The score of every resource on this node.</summary>
    public int Score { get; init; }

    /// <summary>A remote node of Ocf. No resource connects it, so only rules tell it from a member.</summary>
    public bool IsAttached { get; init; }

    public IReadOnlyList<AttributeBlock> Attributes { get; init; } = [];

    public IReadOnlyList<AttributeBlock> Utilization { get; init; } = [];

    /// <summary>Replaces <see cref="Utilization"/> in an Ocf cluster.</summary>
    internal KeyValuePair<string, int>[]? Capacity { get; init; }
}

/// <summary>What the cluster has recorded of a node, with Pacemaker's names.</summary>
/// <param name="InCluster">Whether the messaging layer counts it as a member; null if it was never seen.</param>
/// <param name="ProcessOnline">Whether its cluster manager answers.</param>
/// <param name="Join">How far it has come in joining: down, pending or member.</param>
/// <param name="Expected">What it should be: member, or down once it was told to leave.</param>
public sealed record NodeRecord(
    string Id,
    string Name,
    bool? InCluster,
    bool ProcessOnline,
    string Join,
    string Expected,
    bool IsRemote,
    bool Fenced,
    bool UnderMaintenance,
    IReadOnlyList<AttributeBlock> Attributes,
    IReadOnlyList<ResourceRecord> Resources);

/// <summary>What a node has done with a resource.</summary>
/// <param name="Container">The resource in which it ran, for a connection to a guest node.</param>
public sealed record ResourceRecord(
    string Id,
    string Class,
    string Provider,
    string Type,
    string? Container,
    IReadOnlyList<OperationRecord> Operations)
{
    /// <summary>When the node left while it ran the resource, in seconds since 1970; zero without a lock.</summary>
    public long ShutdownLock { get; init; }
}

/// <summary>How an operation ended, by Pacemaker's numbers. Those without a name are further failures.</summary>
public enum OperationStatus
{
    Pending = -1,
    Done = 0,
    Cancelled = 1,
    NotInstalled = 7,
}

/// <summary>The last result of one operation.</summary>
/// <param name="Expected">The exit code that the cluster expected.</param>
/// <param name="ChangedAt">Since when the result is the same, in seconds since 1970; zero if not recorded.</param>
/// <param name="Digest">The checksum of the parameters with which it ran.</param>
public sealed record OperationRecord(
    string Id,
    string Task,
    long IntervalMs,
    int ExitCode,
    int Expected,
    OperationStatus Status,
    int Call,
    long ChangedAt,
    string? Digest,
    string? RestartDigest,
    string? RestartParameters,
    string? MigrateSource,
    string? MigrateTarget)
{
    /// <summary>The <c>on-fail</c> policy at the time of the failure; null to use the one configured now.</summary>
    public string? OnFail { get; init; }

    /// <summary>The checksum without secrets, which are masked where a cluster's state is handed on.</summary>
    public string? SecureDigest { get; init; }

    public string? SecureParameters { get; init; }
}
