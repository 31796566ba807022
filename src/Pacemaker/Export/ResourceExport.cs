using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Rewrites the scheduler's description of the resources so that it states the cluster file's settings in Pacemaker's
/// terms.
/// </summary>
internal static class ResourceExport
{
    private const string Stickiness = "resource-stickiness";
    /// <summary>How much a monitor's interval is increased if another operation has the same one.</summary>
    private const int StepMs = 1000;

    public static SchedulerInput Of(ClusterConfiguration cluster)
    {
        var input = ClusterDescription.Of(cluster);
        var defaultValue = cluster.Properties.Stickiness;
        return input with
        {
            ResourceDefaults = defaultValue == 0 ? [] : [ExportedCluster.Block([(Stickiness, $"{defaultValue}")])],
            Resources = [.. input.Resources.Select(each => Adapt(each, cluster))],
            Colocations =
                [.. input.Colocations.Zip(
                    cluster.Colocations, (constraint, own) => constraint with { Influence = own.Influence })],
            // Omit the generated orders. For an order after any of several resources, Pacemaker derives the stops
            // itself.
            Orders = [.. input.Orders.Where(each => each.Id != ""), .. InstanceLimits.Orders(cluster.Groups)],
        };
    }

    /// <summary>
    /// Removes the meta attributes that only Ocf knows. Defaults are removed too, so that a clone on all nodes grows
    /// when the Pacemaker cluster gets another node.
    /// </summary>
    public static ResourceDefinition WithoutOwnOptions(ResourceDefinition resource, ClusterConfiguration cluster)
    {
        var unwanted = "quorum-scope=* requires=network promotable=false promoted-max=0 clone-min=0 "
            + $"clone-max={cluster.AllNodes.Count}" + (resource.Kind == ResourceKind.Group ? " ordered=true" : "");
        var kept = MetaOf(resource).Where(each => !Leftovers.Matches(unwanted, $"{each.Name}={each.Value}"));
        return resource with
        {
            Meta = [ExportedCluster.Block(kept)],
            Children = [.. resource.Children.Select(each => WithoutOwnOptions(each, cluster))],
        };
    }

    private static IEnumerable<(string Name, string Value)> MetaOf(ResourceDefinition resource) =>
        resource.Meta.SelectMany(block => block.Values).Select(each => (each.Key, each.Value));

    private static ResourceDefinition Adapt(ResourceDefinition definition, ClusterConfiguration cluster)
    {
        definition = definition with { Children = [.. definition.Children.Select(each => Adapt(each, cluster))] };
        if (definition.Kind == ResourceKind.Clone) return definition;
        var meta = MetaOf(definition).Where(each => each.Name != Stickiness);
        if (StickinessOf(definition.Id, cluster) is { } score) meta = meta.Append((Stickiness, $"{score}"));
        return definition with
        {
            Meta = [ExportedCluster.Block(meta)],
            Operations = definition.Kind == ResourceKind.Primitive
                ? Operations(cluster.Resources[definition.Index], definition.Operations)
                : [],
        };
    }

    /// <summary>
    /// Returns the stickiness to export for a group or member, or null if the inherited value is right. Pacemaker
    /// counts a group's stickiness once for each member that inherits it, whereas Ocf counts it once in total. It is
    /// therefore divided among the members, or else assigned to the first one.
    /// </summary>
    private static int? StickinessOf(string id, ClusterConfiguration cluster)
    {
        var group = cluster.Groups[cluster.FindGroupWith(id)];
        var defaultValue = cluster.Properties.Stickiness;
        var heirs = group.Members.Count(each => each.Stickiness == 0);
        var isShared = group.Members.All(each => each.Started && each.Stickiness != defaultValue)
            && (long)defaultValue * heirs == group.Stickiness;
        if (id == group.Id) return isShared || group.Stickiness == defaultValue ? null : group.Stickiness;
        var own = group.Members.First(each => each.Id == id).Stickiness;
        if (isShared) return own == 0 ? null : own;
        if (id == group.Members[0].Id) own = Score.Add(own, group.Stickiness);
        return own == group.Stickiness ? null : own;
    }

    private static List<OperationDefinition> Operations(Resource resource, IEnumerable<OperationDefinition> described)
    {
        var all = described.Where(each => each.Name != "monitor").ToList();
        var plain = new RecurringMonitor(resource.Monitor, resource.MonitorTimeout);
        var probe = Monitor(resource, plain, intervalMs: 0, Role.Unknown);
        if (resource.CloneOptions is { Notifies: true }) all.Add(probe with { Name = "notify", OnFail = null });
        // Without a recurring monitor, one with the interval zero carries the monitor's timeout.
        if (resource.Monitor == TimeSpan.Zero) all.Add(probe);
        foreach (var monitor in resource.Watch.Monitors.Prepend(plain).Where(each => each.Interval > TimeSpan.Zero))
        foreach (var role in RolesOf(monitor, resource))
        {
            // Pacemaker tells the monitors of a resource apart by their intervals alone.
            var interval = (long)Math.Ceiling(monitor.Interval.TotalMilliseconds);
            while (all.Exists(each => each.IntervalMs == interval)) interval += StepMs;
            all.Add(Monitor(resource, monitor, interval, role));
        }

        return all;
    }

    /// <summary>
    /// Returns the roles for which a monitor is exported. In Pacemaker, a monitor without a role does not cover a
    /// promoted instance.
    /// </summary>
    private static Role[] RolesOf(RecurringMonitor monitor, Resource resource)
    {
        if (monitor.Role != MonitorRole.Started) return [Enum.Parse<Role>($"{monitor.Role}")];
        return resource.IsPromotable ? [Role.Unknown, Role.Promoted] : [Role.Unknown];
    }

    private static OperationDefinition Monitor(Resource resource, RecurringMonitor monitor, long intervalMs, Role role)
    {
        var response = resource.OnFail.Monitor;
        var grace = intervalMs > 0 ? resource.Watch.StartGrace : default;
        var isDefault = response == OnFail.Restart || (response == OnFail.Demote && role != Role.Promoted);
        var onFailText = isDefault ? null : $"{response}".ToLowerInvariant();
        return new OperationDefinition(
            Id: "", "monitor", intervalMs, role, Enabled: true, onFailText, ExportedCluster.Text(monitor.Timeout),
            grace == TimeSpan.Zero ? [] : [ExportedCluster.Block([("start-delay", ExportedCluster.Text(grace))])])
        {
            Parameters = monitor.Depth == 0 ? [] : [ExportedCluster.Block([("OCF_CHECK_LEVEL", $"{monitor.Depth}")])],
        };
    }
}
