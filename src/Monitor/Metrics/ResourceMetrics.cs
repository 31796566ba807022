using System.Text.Json;
using Ocf.Monitoring;
using Ocf.Resources;
using static Ocf.Monitor.Metric;

namespace Ocf.Monitor;

/// <summary>Metrics of resources and their failures.</summary>
/// <remarks>
/// Each entry has a name, its label names if any, a help text, and a function that reads the value or the samples from
/// a <see cref="Snapshot"/> <c>s</c>. A "target" is how many instances of a clone should run, and be promoted. Only an
/// anonymous clone, whose instances are interchangeable and share one id, has a configured target.
/// </remarks>
internal static class ResourceMetrics
{
    private static readonly Dictionary<ResourceState, string> StateLabels = Enum.GetValues<ResourceState>()
        .ToDictionary(state => state, state => JsonNamingPolicy.KebabCaseLower.ConvertName(state.ToString()));

    public static IReadOnlyList<Metric> All { get; } =
    [
        Flag("ocf_status_complete", "Whether all members have reported what they run. If not, nothing is counted.",
            s => s.Status.IsComplete),
        Flag("ocf_maintenance", "Whether the whole cluster is in maintenance.", s => s.Inventory?.IsInMaintenance),
        new("ocf_resource_managed", ["resource"], "Whether the cluster starts and stops the resource.",
            s => s.Status.Resources.Select(each => new Sample(each.IsManaged, each.Id))),
        new("ocf_resource_state", ["resource", "node", "state"],
            "1 for each instance that is not stopped: started, promoted, stopping, failed, stop-failed and so on.", s =>
            from resource in s.Status.Resources
            from instance in resource.Instances
            where instance.State != ResourceState.Stopped
            select new Sample(1, resource.Id, instance.Node, StateLabels[instance.State])),
        new("ocf_resource_degraded", ["resource", "node"], "1 for each instance that runs, but not as it should.", s =>
            from resource in s.Status.Resources
            from instance in resource.Instances
            where instance.IsDegraded
            select new Sample(1, resource.Id, instance.Node)),
        new("ocf_resource_failures", ["resource", "node"], "The fail count, where the resource runs or has failed.",
            s =>
            from resource in s.Status.Resources
            from instance in resource.Instances
            select new Sample(instance.FailCount, resource.Id, instance.Node)),
        new("ocf_resource_running_instances", ["resource"], "The instances that are known to run, in any role.",
            s => GetResourcesIfComplete(s).Select(each => new Sample(each.RunsOn.Count(), each.Id))),
        // How many instances of each resource should run at this site.
        new("ocf_resource_wanted_instances", ["resource"], "Those that should run; 0 if disabled or at another site.",
            s =>
            from each in PairWithSiteTargets(s)
            select new Sample(CountWantedInstances(each.Resource, each.Target), each.Resource.Id)),
        new("ocf_clone_promoted_instances", ["clone"], "The promoted instances of a promotable clone.", s =>
            from resource in GetResourcesIfComplete(s)
            where resource.InClone is { IsPromotable: true }
            group resource by resource.InClone?.Id into resourcesOfClone
            select new Sample(CountPromoted(resourcesOfClone), resourcesOfClone.Key)),
        // How many instances of each promotable clone should be promoted at this site. Each resource of a cloned group
        // has its own count, and the lowest is reported.
        new("ocf_clone_wanted_promoted_instances", ["clone"], "Those that an anonymous clone should have.", s =>
            from each in PairWithSiteTargets(s)
            where each.Resource.InClone is { IsPromotable: true }
            let wantedPromoted = each.Resource.IsDisabled ? 0 : each.Target?.Promoted
            group wantedPromoted by each.Resource.InClone?.Id into countsOfMembers
            select new Sample(countsOfMembers.Min(), countsOfMembers.Key)),
    ];

    /// <summary>Returns how many instances should run. Null for an anonymous clone whose target is unknown.</summary>
    private static int? CountWantedInstances(ResourceSummary resource, CloneTarget? target)
    {
        if (resource.IsDisabled) return 0;
        if (target is not null) return target.Instances;
        var isAnonymousClone = resource.InClone is { IsUnique: false };
        return isAnonymousClone ? null : 1;
    }

    /// <summary>
    /// Returns each resource with its wanted instance counts at this site. A ticket can be required to start a group
    /// (<c>ToStart</c>) or to promote it (<c>ToPromote</c>). If another site holds that ticket, none are wanted here.
    /// </summary>
    private static IEnumerable<(ResourceSummary Resource, CloneTarget? Target)> PairWithSiteTargets(
        Snapshot snapshot) =>
        PairWithConfiguredTargets(snapshot).LeftJoin(
            snapshot.Status.Facts.Targets, each => each.Resource.Group, each => each.Group,
            (each, ticketStatus) => (each.Resource, LimitToSite(
                each.Resource.Group,
                each.Target,
                runsElsewhere: ticketStatus is { ToStart: TicketLack.Elsewhere },
                isPromotedElsewhere: ticketStatus is { ToPromote: TicketLack.Elsewhere })));

    /// <summary>Reduces a group's configured target by the roles whose ticket another site holds.</summary>
    private static CloneTarget? LimitToSite(
        string group, CloneTarget? configured, bool runsElsewhere, bool isPromotedElsewhere)
    {
        if (runsElsewhere) return new CloneTarget(group, Instances: 0, Promoted: 0);
        if (isPromotedElsewhere && configured is not null) return configured with { Promoted = 0 };
        return configured;
    }

    /// <summary>Returns the resources, or none while a member has not reported, because counts would be low.</summary>
    private static IReadOnlyList<ResourceSummary> GetResourcesIfComplete(Snapshot snapshot) =>
        snapshot.Status.IsComplete ? snapshot.Status.Resources : [];

    /// <summary>
    /// Counts the promoted instances. The members of a cloned group on one node count as one instance.
    /// </summary>
    private static int CountPromoted(IEnumerable<ResourceSummary> resourcesOfClone) => (
        from member in resourcesOfClone
        from instance in member.Instances
        where instance.State == ResourceState.Promoted
        select (member.Group, instance.Node)).Distinct().Count();

    /// <summary>Pairs each resource with the instance counts that its clone should have, if there are any.</summary>
    public static IEnumerable<(ResourceSummary Resource, CloneTarget? Target)> PairWithConfiguredTargets(
        Snapshot snapshot) =>
        snapshot.Status.Resources.LeftJoin(
            snapshot.Inventory?.Clones ?? [], each => each.Group, each => each.Group, (each, target) => (each, target));
}
