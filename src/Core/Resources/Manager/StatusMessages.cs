using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Which resources run where? The node asks the other members, and answers within a token: in parts, which together
/// show one moment.
/// </summary>
[Wire(7, 20), Since(2)]
public sealed partial record GetStatus : ClientRequest;

/// <summary>A part of the status of the cluster.</summary>
/// <param name="Nodes">All configured nodes in the first part, and none in the others.</param>
/// <param name="Resources">The next resources, in the order of the configuration.</param>
[Wire(7, 21), Since(2)]
public sealed partial record StatusTold(
    [Max(NodeSet.Capacity)] IReadOnlyList<NodeSummary> Nodes,
    [Max(StatusTold.MaxResources)] IReadOnlyList<ResourceSummary> Resources) : ClientAnswer
{
    /// <summary>So many fit a frame even if each has failed on each of 64 nodes.</summary>
    public const int MaxResources = 20;
}

/// <summary>A configured node, as the resource manager sees it.</summary>
/// <param name="HasReported">The node is a member and has said what it runs. Else its resources are not known.</param>
/// <param name="IsStandby">An operator keeps the node free of resources.</param>
/// <param name="IsInMaintenance">The cluster neither starts nor stops anything on the node.</param>
[Wire]
public readonly partial record struct NodeSummary(
    [Max(MemberTold.MaxName)] string Name, bool IsMember, bool HasReported, bool IsStandby, bool IsInMaintenance);

/// <summary>A resource, and its instances on the members that have reported.</summary>
/// <param name="Group">The id of its resource group or clone; its own id if it stands alone.</param>
/// <param name="IsDisabled">The configuration or an operator keeps the resource stopped.</param>
/// <param name="IsManaged">The cluster starts and stops the resource.</param>
/// <param name="Obstacle">What keeps its group from being as operators want it, in a clause; else empty.</param>
/// <param name="Instances">Members on which the resource is stopped and has not failed are left out.</param>
[Wire]
public sealed partial record ResourceSummary(
    [Max(WireBounds.Id)] string Id,
    [Max(WireBounds.Id)] string Group,
    bool IsDisabled,
    bool IsManaged,
    [Max(1000)] string Obstacle,
    [Max(NodeSet.Capacity)] IReadOnlyList<InstanceSummary> Instances)
{
    /// <summary>The names of the nodes on which the resource runs, in any role.</summary>
    public IEnumerable<string> RunsOn => Instances.Where(each => each.State.IsRunning()).Select(each => each.Node);
}

/// <summary>A resource on one node.</summary>
/// <param name="Reason">Why the resource failed there last; empty if it has not.</param>
[Wire]
public readonly partial record struct InstanceSummary(
    [Max(MemberTold.MaxName)] string Node,
    ResourceState State,
    [Max(int.MaxValue)] int FailCount,
    [Max(ResourceStatus.MaxReason * 4)] string Reason);

/// <summary>A program may have waited long enough for the reports of the members.</summary>
public sealed record StatusOverdue : Alarm;
