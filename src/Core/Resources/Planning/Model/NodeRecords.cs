namespace Ocf.Resources.Scheduling;

/// <summary>How a node takes part in the cluster.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum NodeKind
{
    Member,

    /// <summary>Runs resources through a connection, without a vote.</summary>
    Remote,

    /// <summary>A remote node inside a resource: a virtual machine or a container.</summary>
    Guest,
}

/// <summary>A node as it is configured, for the scheduler's input.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NodeDefinition(string Id, string Name, NodeKind Kind)
{
    /// <summary>The score of every resource on this node.</summary>
    public int Score { get; init; }

    /// <summary>
    /// Whether this is a remote node of Ocf. It has no connection resource, so the scheduler treats it as a member, and
    /// only rules see the difference.
    /// </summary>
    public bool IsAttached { get; init; }

    public IReadOnlyList<AttributeBlock> Attributes { get; init; } = [];

    public IReadOnlyList<AttributeBlock> Utilization { get; init; } = [];

    /// <summary>Replaces <see cref="Utilization"/> in an Ocf cluster.</summary>
    internal KeyValuePair<string, int>[]? Capacity { get; init; }
}

/// <summary>What the cluster has recorded of a node, with Pacemaker's names.</summary>
/// <param name="InCluster">Whether the messaging layer counts the node as a member; null if it was never seen.</param>
/// <param name="ProcessOnline">Whether the node's cluster manager answers.</param>
/// <param name="Join">The node's join state: down, pending or member.</param>
/// <param name="Expected">The expected join state: member, or down once the node was asked to leave.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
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

/// <summary>The history of one resource on one node: its agent, and the last results of its operations.</summary>
/// <param name="Container">For the connection to a guest node: the resource in which the guest ran.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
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

/// <summary>How an operation ended, with Pacemaker's numbers. Numbers without a name here are other failures.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum OperationStatus
{
    Pending = -1,
    Done = 0,
    Cancelled = 1,
    NotInstalled = 7,
}

/// <summary>The last result of one operation.</summary>
/// <param name="Expected">The exit code that the cluster expected.</param>
/// <param name="Call">The call id, which orders the operations on a node; negative while one is pending.</param>
/// <param name="ChangedAt">When the result last changed, in seconds since 1970; zero if not recorded.</param>
/// <param name="Digest">The checksum of the parameters with which the operation ran.</param>
/// <param name="RestartDigest">The checksum of only those parameters whose change requires a restart.</param>
/// <param name="RestartParameters">The names of those parameters, separated by spaces.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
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

    /// <summary>The checksum without the secret parameters, for a CIB in which their values are masked.</summary>
    public string? SecureDigest { get; init; }

    /// <summary>The names of the secret parameters, separated by spaces.</summary>
    public string? SecureParameters { get; init; }
}
