using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Asks which resources run where. The node queries the other members and answers in several parts, which describe the
/// same moment. The client concatenates each list over all parts.
/// </summary>
/// <param name="IsDetailed">Asks for the <see cref="StatusDetails"/> too.</param>
/// <param name="Timeout">
/// How long the node waits for other members, at most a minute. Zero means one token timeout.
/// </param>
/// <param name="Explain">A resource or group whose placement the details are to explain; empty for none.</param>
/// <param name="Only">
/// The ids of the groups, unique clones and bundles to report; a member's id selects what contains that member. An
/// empty list asks for the whole status. Otherwise the answer is reduced: resources have no <c>Obstacle</c>, and the
/// details contain only the node, its version, view and quorum. The node then queries other members only if a selected
/// resource is promoted on this node, or runs here and is not an anonymous clone. An earlier release ignores this
/// field, and sends the whole status.
/// </param>
[Wire(7, 20), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GetStatus(
    [Since(3)] bool IsDetailed,
    [Since(3)] TimeSpan Timeout,
    [Since(3), Max(WireBounds.Id)] string Explain,
    [Since(4), Max(GetStatus.MaxSelectedIds, WireBounds.Id)] IReadOnlyList<string> Only) : HostedRequest
{
    internal const int MaxSelectedIds = 1000;

    /// <summary>The timeout for interactive use, where a partial status is better than a long wait.</summary>
    public static readonly TimeSpan InteractiveTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Creates a request with the fields of protocol level 2.</summary>
    public GetStatus() : this(IsDetailed: false, TimeSpan.Zero)
    {
    }

    /// <summary>Creates a request with the fields of protocol level 3.</summary>
    public GetStatus(bool IsDetailed, TimeSpan Timeout, string Explain) : this(IsDetailed, Timeout, Explain, Only: [])
    {
    }

    public GetStatus(bool IsDetailed, TimeSpan Timeout) : this(IsDetailed, Timeout, Explain: "")
    {
    }

    public void Deconstruct(out bool IsDetailed, out TimeSpan Timeout, out string Explain) =>
        (IsDetailed, Timeout, Explain, _) = this;
}

/// <summary>The answer to <see cref="GetStatus"/>: the status of the cluster, or a part of it.</summary>
/// <param name="Nodes">All configured nodes in the first part, and none in the others.</param>
/// <param name="Resources">The next resources, in the order of the configuration.</param>
/// <param name="Details">Sent in the parts that follow the resources, if the request asked for details.</param>
[Wire(7, 21), Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StatusTold(
    [Max(NodeSet.Capacity)] IReadOnlyList<NodeSummary> Nodes,
    [Max(StatusTold.MaxResources)] IReadOnlyList<ResourceSummary> Resources,
    [Since(3)] StatusDetails? Details) : ClientAnswer
{
    /// <summary>This many resources fit in one frame even if each has failed on all 64 nodes.</summary>
    public const int MaxResources = 20;

    internal override bool IsObservation => true;

    /// <summary>Joins all answers to one request into the whole status.</summary>
    public static StatusTold Join(IReadOnlyList<StatusTold> parts) => new(
        [.. parts.SelectMany(part => part.Nodes)],
        [.. parts.SelectMany(part => part.Resources)],
        StatusDetails.Join([.. parts.Select(part => part.Details).OfType<StatusDetails>()]));

    /// <summary>
    /// Describes how the status differs from what a finished command intended. For example, the command's resource
    /// cannot start, or a resource is still on a node in standby. Returns null if there is no difference.
    /// </summary>
    public string? ShortfallOf(OrderGiven command) => new CommandEffectCheck(this, command).UnmetEffectReason;

    /// <summary>Splits the status into parts that each fit in one frame.</summary>
    internal IReadOnlyList<StatusTold> Split() =>
    [
        .. Resources.Chunk(MaxResources).DefaultIfEmpty([])
            .Select((chunk, index) => new StatusTold(index == 0 ? Nodes : [], chunk)),
        .. (Details?.Split() ?? []).Select(part => new StatusTold(Nodes: [], Resources: [], part)),
    ];
}

/// <summary>A configured node, as the resource manager sees it.</summary>
/// <param name="HasReported">
/// The node is a member and has reported what it runs. Otherwise its resources are unknown.
/// </param>
/// <param name="IsStandby">An operator keeps the node free of resources.</param>
/// <param name="IsInMaintenance">The cluster neither starts nor stops anything on the node.</param>
/// <param name="Number">The number that identifies the node in views.</param>
/// <param name="IsUnclean">The node is lost and not confirmed off, so it may still run resources.</param>
/// <param name="IsPending">This is the node that answers, and it has no view yet.</param>
/// <param name="IsDetached">Its daemon was stopped and has left resources running.</param>
[Wire, ReleasedAt(2)]
public readonly partial record struct NodeSummary(
    [Max(MemberTold.MaxName)] string Name, bool IsMember, bool HasReported, bool IsStandby, bool IsInMaintenance,
    [Since(3), Max(NodeSet.Capacity - 1)] int Number, [Since(3)] bool IsRemote, [Since(3)] bool IsUnclean,
    [Since(3)] bool IsPending, [Since(3)] bool IsDetached = false)
{
    public NodeCondition Condition => this switch
    {
        { IsMember: true, IsInMaintenance: true } => NodeCondition.Maintenance,
        { IsMember: true } => IsStandby ? NodeCondition.Standby : NodeCondition.Online,
        { IsPending: true } => NodeCondition.Pending,
        { IsDetached: true } => NodeCondition.Detached,
        _ => IsUnclean ? NodeCondition.Unclean : NodeCondition.Offline,
    };
}

/// <summary>
/// The state of a node in Pacemaker's terms, derived from the flags of its <see cref="NodeSummary"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum NodeCondition
{
    Online,
    Standby,
    Maintenance,
    Pending,
    Offline,
    Unclean,
    Detached,
}

/// <summary>A resource, and its instances on the node that answers and on the members that have reported.</summary>
/// <param name="Group">The id of its resource group or clone; its own id if it stands alone.</param>
/// <param name="IsDisabled">The configuration or an operator keeps the resource stopped.</param>
/// <param name="IsManaged">The cluster starts and stops the resource.</param>
/// <param name="Obstacle">A clause that says what keeps its group from the requested state; empty if nothing.</param>
/// <param name="Instances">Members on which the resource is stopped and has not failed are left out.</param>
/// <param name="MigrationThreshold">Failures on one node after which the resource leaves it; zero for never.</param>
[Wire, ReleasedAt(2)]
public sealed partial record ResourceSummary(
    [Max(WireBounds.Id)] string Id,
    [Max(WireBounds.Id)] string Group,
    bool IsDisabled,
    bool IsManaged,
    [Max(1000)] string Obstacle,
    [Max(NodeSet.Capacity)] IReadOnlyList<InstanceSummary> Instances,
    [Since(3), Max(WireBounds.Text)] string Agent,
    [Since(3)] int MigrationThreshold,
    [Since(3)] CloneSummary? InClone)
{
    /// <summary>The names of the nodes on which the resource runs, in any role.</summary>
    public IEnumerable<string> RunsOn => Instances.Where(each => each.State.IsRunning()).Select(each => each.Node);

    /// <summary>
    /// The instances that count when checking whether too many are active. An anonymous (not unique) clone may run on
    /// many nodes, so only its promoted instances count. For any other resource, the running instances count.
    /// </summary>
    internal IEnumerable<InstanceSummary> CompetingInstances => Instances.Where(
        each => InClone is { IsUnique: false } ? each.State == ResourceState.Promoted : each.State.IsRunning());

    /// <summary>Whether the id names this resource, or its group, unique clone or bundle.</summary>
    public bool IsPartOf(string id) =>
        id == Id || id == Group
            // A unique clone's id has the suffix "-clone", which the caller may leave out.
            || (InClone is { IsUnique: true, Id: var cloneId } && (cloneId == id || cloneId == $"{id}-clone"));

    /// <summary>Whether that node reports any state but stopped.</summary>
    public bool MayBeOn(string node) => Instances.Any(each => each.Node == node && each.State != ResourceState.Stopped);
}

/// <summary>The clone or bundle that a resource belongs to.</summary>
/// <param name="Id">The id that Pacemaker would give it.</param>
/// <param name="IsUnique">Each instance is a group of its own.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record CloneSummary([Max(2 * WireBounds.Id)] string Id, bool IsUnique, bool IsPromotable);

/// <summary>A resource on one node.</summary>
/// <param name="Reason">Why the resource failed there last; empty if it has not.</param>
/// <param name="IsDegraded">It runs, but not as it should; the reason says how.</param>
/// <param name="Failed">The action of the agent that failed last.</param>
/// <param name="FailedAt">The time of the last failure, in seconds since 1970; zero if unknown.</param>
[Wire, ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct InstanceSummary(
    [Max(MemberTold.MaxName)] string Node,
    ResourceState State,
    [Max(int.MaxValue)] int FailCount,
    [Max(ResourceStatus.MaxReason * 4)] string Reason,
    [Since(3)] bool IsDegraded,
    [Since(3)] FailedAction? Failed,
    [Since(3)] long FailedAt = 0)
{
    /// <summary>
    /// Whether the resource is active. Null if the agent has not reported that, because an action is under way or has
    /// failed halfway.
    /// </summary>
    internal bool? IsActive => State switch
    {
        ResourceState.Stopped => false,
        ResourceState.Started or ResourceState.Promoting or ResourceState.Promoted or ResourceState.Demoting => true,
        ResourceState.Failed when Failed is { Action: AgentAction.Monitor, ExitCode: AgentVerdict.NotRunning } => false,
        _ => null,
    };
}

/// <summary>The timer that ends a client's wait for the reports of the members.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StatusOverdue : Alarm;
