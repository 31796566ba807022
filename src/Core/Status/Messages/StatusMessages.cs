using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Which resources run where? The node asks the other members, and answers in parts, which together show one moment:
/// each list of the status is the concatenation of that list in all parts.
/// </summary>
/// <param name="IsDetailed">Asks for the <see cref="StatusDetails"/> too.</param>
/// <param name="Timeout">How long the node waits for other members: at most a minute, and a token if zero.</param>
/// <param name="Explain">A resource or group whose placement the details are to explain; empty for none.</param>
/// <param name="Only">
/// Unless empty, asks only for the groups, unique clones and bundles with these ids or members. They come without
/// obstacles, the details have only the node, its version, view and quorum, and other members are asked only if one of
/// them is promoted on this node, or runs here and is no anonymous clone. An earlier release sends the whole status.
/// </param>
[Wire(7, 20), Since(2)]
public sealed partial record GetStatus(
    [Since(3)] bool IsDetailed,
    [Since(3)] TimeSpan Timeout,
    [Since(3), Max(WireBounds.Id)] string Explain,
    [Since(4), Max(GetStatus.MaxOnly, WireBounds.Id)] IReadOnlyList<string> Only) : HostedRequest
{
    internal const int MaxOnly = 1000;

    /// <summary>The timeout for a person, who prefers a partial status to a long wait.</summary>
    public static readonly TimeSpan InteractiveTimeout = TimeSpan.FromSeconds(1);

    /// <summary>With the fields of protocol level 2.</summary>
    public GetStatus() : this(false, TimeSpan.Zero)
    {
    }

    /// <summary>With the fields of protocol level 3.</summary>
    public GetStatus(bool IsDetailed, TimeSpan Timeout, string Explain) : this(IsDetailed, Timeout, Explain, [])
    {
    }

    public GetStatus(bool IsDetailed, TimeSpan Timeout) : this(IsDetailed, Timeout, "")
    {
    }

    public void Deconstruct(out bool IsDetailed, out TimeSpan Timeout, out string Explain) =>
        (IsDetailed, Timeout, Explain, _) = this;
}

/// <summary>The status of the cluster, or a part of it.</summary>
/// <param name="Nodes">All configured nodes in the first part, and none in the others.</param>
/// <param name="Resources">The next resources, in the order of the configuration.</param>
/// <param name="Details">In the parts behind the resources, if the request asked for them.</param>
[Wire(7, 21), Since(2), ReleasedAt(2)]
public sealed partial record StatusTold(
    [Max(NodeSet.Capacity)] IReadOnlyList<NodeSummary> Nodes,
    [Max(StatusTold.MaxResources)] IReadOnlyList<ResourceSummary> Resources,
    [Since(3)] StatusDetails? Details) : ClientAnswer
{
    /// <summary>So many fit a frame even if each has failed on each of 64 nodes.</summary>
    public const int MaxResources = 20;

    internal override bool IsObservation => true;

    /// <summary>The whole status, from all answers to one request.</summary>
    public static StatusTold Join(IReadOnlyList<StatusTold> parts) => new(
        [.. parts.SelectMany(part => part.Nodes)],
        [.. parts.SelectMany(part => part.Resources)],
        StatusDetails.Join([.. parts.Select(part => part.Details).OfType<StatusDetails>()]));

    /// <summary>
    /// What is not as a finished command wanted it: the obstacle of its subject, or of a resource that is still on the
    /// node in standby. Null if there is none.
    /// </summary>
    public string? ShortfallOf(OrderGiven command) => new CommandedState(this, command).Shortfall;

    internal IReadOnlyList<StatusTold> Split() =>
    [
        .. Resources.Chunk(MaxResources).DefaultIfEmpty([])
            .Select((some, index) => new StatusTold(index == 0 ? Nodes : [], some)),
        .. (Details?.Split() ?? []).Select(part => new StatusTold([], [], part)),
    ];
}

/// <summary>A configured node, as the resource manager sees it.</summary>
/// <param name="HasReported">The node is a member and has said what it runs. Else its resources are not known.</param>
/// <param name="IsStandby">An operator keeps the node free of resources.</param>
/// <param name="IsInMaintenance">The cluster neither starts nor stops anything on the node.</param>
/// <param name="Number">By which views name the node.</param>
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

/// <summary>The flags of a <see cref="NodeSummary"/> in one of Pacemaker's words.</summary>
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
/// <param name="Obstacle">What keeps its group from being as operators want it, in a clause; else empty.</param>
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

    /// <summary>The instances of which there can be too many: of an anonymous clone, only the promoted ones.</summary>
    internal IEnumerable<InstanceSummary> Rivals => Instances.Where(
        each => InClone is { IsUnique: false } ? each.State == ResourceState.Promoted : each.State.IsRunning());

    /// <summary>Whether the id is its own, or that of its group, unique clone or bundle.</summary>
    public bool IsPartOf(string id) =>
        id == Id || id == Group || (InClone is { IsUnique: true, Id: var all } && (all == id || all == $"{id}-clone"));

    /// <summary>Whether that node reports any state but stopped.</summary>
    public bool MayBeOn(string node) => Instances.Any(each => each.Node == node && each.State != ResourceState.Stopped);
}

/// <summary>The clone or bundle that a resource belongs to.</summary>
/// <param name="Id">As Pacemaker would call it.</param>
/// <param name="IsUnique">Each instance is a group of its own.</param>
[Wire]
public sealed partial record CloneSummary([Max(2 * WireBounds.Id)] string Id, bool IsUnique, bool IsPromotable);

/// <summary>A resource on one node.</summary>
/// <param name="Reason">Why the resource failed there last; empty if it has not.</param>
/// <param name="IsDegraded">It runs, but not as it should; the reason says how.</param>
/// <param name="Failed">The action of the agent that failed last.</param>
/// <param name="FailedAt">The time of the last failure, in seconds since 1970; zero if unknown.</param>
[Wire, ReleasedAt(2)]
public readonly partial record struct InstanceSummary(
    [Max(MemberTold.MaxName)] string Node,
    ResourceState State,
    [Max(int.MaxValue)] int FailCount,
    [Max(ResourceStatus.MaxReason * 4)] string Reason,
    [Since(3)] bool IsDegraded,
    [Since(3)] FailedAction? Failed,
    [Since(3)] long FailedAt = 0)
{
    /// <summary>Null unless its agent has said which: an action is under way, or has failed halfway.</summary>
    internal bool? IsActive => State switch
    {
        ResourceState.Stopped => false,
        ResourceState.Started or ResourceState.Promoting or ResourceState.Promoted or ResourceState.Demoting => true,
        ResourceState.Failed when Failed is { Action: AgentAction.Monitor, ExitCode: AgentVerdict.NotRunning } => false,
        _ => null,
    };
}

/// <summary>A client may have waited long enough for the reports of the members.</summary>
public sealed record StatusOverdue : Alarm;
