namespace Ocf.Resources.Scheduling;

[EditorBrowsable(EditorBrowsableState.Never)]
public enum ResourceKind
{
    Primitive,
    Group,
    Clone,
    Bundle,
}

/// <summary>A resource as an administrator configures it. Templates are already filled in.</summary>
/// <remarks>
/// This folder holds the scheduler's plain data, in Pacemaker's terms. <c>ResourceDefinition</c>,
/// <c>ResourceSettings</c> and <c>CloneSettings</c> describe resources, and records such as <c>LocationConstraint</c>
/// and <c>Rule</c> constrain them. <c>NodeRecord</c> and <c>OperationRecord</c> describe the observed state, and a
/// <c>Reason</c> explains a decision.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ResourceDefinition(ResourceKind Kind, string Id)
{
    /// <summary>The first part of the agent's name, <c>class:provider:type</c>, such as <c>ocf</c>.</summary>
    public string Class { get; init; } = "";

    public string Provider { get; init; } = "";

    public string Type { get; init; } = "";

    /// <summary>The meta attributes of a Pacemaker configuration: the options that the cluster itself reads.</summary>
    public IReadOnlyList<AttributeBlock> Meta { get; init; } = [];

    public IReadOnlyList<AttributeBlock> Parameters { get; init; } = [];

    public IReadOnlyList<AttributeBlock> Utilization { get; init; } = [];

    public IReadOnlyList<OperationDefinition> Operations { get; init; } = [];

    /// <summary>The members of a group, or the one resource inside a clone or bundle.</summary>
    public IReadOnlyList<ResourceDefinition> Children { get; init; } = [];

    /// <summary>The containers of a bundle; null for any other resource.</summary>
    public ContainerDefinition? Container { get; init; }

    /// <summary>
    /// Whether the resource is generated from another one, such as the containers and addresses of a bundle, rather
    /// than named in the configuration.
    /// </summary>
    internal bool IsImplied { get; init; }

    /// <summary>The <see cref="Resource.Index"/> of a primitive in an Ocf cluster.</summary>
    internal int Index { get; init; }

    /// <summary>Replaces <see cref="Meta"/> in an Ocf cluster.</summary>
    internal ResourceSettings? Settings { get; init; }

    /// <summary>Replaces <see cref="Utilization"/> in an Ocf cluster.</summary>
    internal KeyValuePair<string, int>[]? CapacityNeeds { get; init; }

    internal ResourceDefinition WithSettings(Func<ResourceSettings, ResourceSettings> change) =>
        this with { Settings = change(Settings ?? ResourceSettings.None) };
}

/// <summary>An operation of a resource: a recurring monitor, or an action with other than default settings.</summary>
/// <param name="Role">The role in which a recurring monitor runs; unknown for every active role.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OperationDefinition(
    string Id,
    string Name,
    long IntervalMs,
    Role Role,
    bool Enabled,
    string? OnFail,
    string? Timeout,
    IReadOnlyList<AttributeBlock> Meta)
{
    /// <summary>Parameters for this operation alone.</summary>
    public IReadOnlyList<AttributeBlock> Parameters { get; init; } = [];
}

/// <summary>The containers of a bundle: each replica is one container, its address and its connection.</summary>
/// <param name="Technology">The agent of the container: docker, podman or rkt.</param>
/// <param name="FirstAddress">The first of the replicas' addresses; null if they have none.</param>
/// <param name="HasConnection">Whether a remote executor runs inside, which makes each replica a guest node.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ContainerDefinition(
    string Technology,
    int Replicas,
    int ReplicasPerHost,
    int PromotedMax,
    string? FirstAddress,
    bool HasConnection)
{
    /// <summary>The parameters of the agent that starts a container. No plan depends on them.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Parameters { get; init; } = [];

    /// <summary>The address of the replicas, with its netmask and interface.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Network { get; init; } = [];
}
