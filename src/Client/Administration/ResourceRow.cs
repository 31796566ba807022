using Ocf.Resources;

namespace Ocf.Client;

/// <summary>
/// A row of the resource list in every format: an active instance, or a resource that is active nowhere. As in
/// <c>crm_mon</c>, a failed instance counts as started, because it may still be active.
/// </summary>
internal sealed class ResourceRow(ClusterStatus status, ResourceSummary resource, InstanceSummary? activeInstance)
{
    public ResourceSummary Resource => resource;

    /// <summary>
    /// The resource's group, or empty if it is in none. The status gives such a resource its own id as its group.
    /// </summary>
    public string Group => resource.Group == resource.Id ? "" : resource.Group;

    /// <summary>The instance's node. Empty if the resource is active on no node that has reported.</summary>
    public string Node => activeInstance?.Node ?? "";

    public ResourceState State
    {
        get
        {
            if (IsFailed) return ResourceState.Started;
            return activeInstance?.State ?? (IsKnownStopped ? ResourceState.Stopped : ResourceState.Unknown);
        }
    }

    public bool IsFailed => activeInstance?.State is ResourceState.Failed or ResourceState.StopFailed;

    /// <summary>Whether the instance's stop has failed, so that it may still be active.</summary>
    public bool IsBlocked => activeInstance?.State == ResourceState.StopFailed;

    public bool IsManaged => resource.IsManaged && !status.Nodes.Any(node => node.IsInMaintenance && node.Name == Node);

    /// <summary>Whether no instance is active, and no node's report is missing that could show one.</summary>
    private bool IsKnownStopped =>
        ResourceHealthEvaluator.AreReportsComplete(status.Nodes)
            && resource.Instances.All(each => each.State == ResourceState.Stopped);

    /// <summary>Returns a row for each active instance, and one for each resource that has none.</summary>
    public static IReadOnlyList<ResourceRow> ListRows(ClusterStatus status)
    {
        List<ResourceRow> rows = [];
        foreach (var resource in status.Resources)
        {
            var activeRows = GetKnownInstances(status, resource)
                .Where(each => each.State is not (ResourceState.Stopped or ResourceState.Unknown))
                .Select(instance => new ResourceRow(status, resource, instance));
            rows.AddRange(activeRows.DefaultIfEmpty(new ResourceRow(status, resource, activeInstance: null)));
        }

        return rows;
    }

    /// <summary>Returns the instances with a fail count. One without a reason gets the reason "failed".</summary>
    public static List<(ResourceSummary Resource, InstanceSummary Instance)> ListFailures(ClusterStatus status) =>
    [
        .. from resource in status.Resources
           from instance in GetKnownInstances(status, resource)
           where instance.FailCount > 0
           select (resource, instance.Reason == "" ? instance with { Reason = "failed" } : instance),
    ];

    /// <summary>
    /// Returns a resource's instances, the local node's first. Until all members have reported, returns only the local
    /// one.
    /// </summary>
    private static IEnumerable<InstanceSummary> GetKnownInstances(ClusterStatus status, ResourceSummary resource) =>
        resource.Instances.Where(each => each.Node == status.Details.Node || status.IsComplete)
            .OrderBy(each => each.Node != status.Details.Node);
}
