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
    private const string StickinessKey = "resource-stickiness";

    /// <summary>How much a monitor's interval is increased if another operation has the same one.</summary>
    private const int IntervalStepMs = 1000;

    public static SchedulerInput Describe(ClusterConfiguration cluster)
    {
        var input = ClusterDescription.Of(cluster);
        var defaultStickiness = cluster.Properties.Stickiness;
        return input with
        {
            ResourceDefaults =
                defaultStickiness == 0 ? [] : [ExportedCluster.CreateBlock([(StickinessKey, $"{defaultStickiness}")])],
            Resources = [.. input.Resources.Select(each => Adapt(each, cluster))],
            // The description lists the colocations in the configuration's order. Use the influence as configured.
            Colocations =
                [.. input.Colocations.Zip(
                    cluster.Colocations,
                    (constraint, configured) => constraint with { Influence = configured.Influence })],
            // An order without an id was generated only for Ocf's scheduler, and is omitted. For an order such as
            // "a or b then c", Pacemaker derives the order of the stops itself.
            Orders =
                [.. input.Orders.Where(each => each.Id != ""), .. InstanceLimits.CreateInstanceOrders(cluster.Groups)],
        };
    }

    /// <summary>
    /// Removes the meta attributes that only Ocf knows, and those that have their default value. A default is better
    /// left unstated: without <c>clone-max</c>, a clone on all nodes grows when the cluster gets another node.
    /// </summary>
    public static ResourceDefinition WithoutOcfOnlyOptions(ResourceDefinition resource, ClusterConfiguration cluster)
    {
        // Wildcard patterns for NAME=VALUE, separated by spaces.
        var omittedPatterns = "quorum-scope=* requires=network promotable=false promoted-max=0 clone-min=0 "
            + $"clone-max={cluster.AllNodes.Count}" + (resource.Kind == ResourceKind.Group ? " ordered=true" : "");
        var exported =
            GetMetaAttributes(resource).Where(each => !Leftovers.Matches(omittedPatterns, $"{each.Name}={each.Value}"));
        return resource with
        {
            Meta = [ExportedCluster.CreateBlock(exported)],
            Children = [.. resource.Children.Select(each => WithoutOcfOnlyOptions(each, cluster))],
        };
    }

    private static IEnumerable<(string Name, string Value)> GetMetaAttributes(ResourceDefinition resource) =>
        resource.Meta.SelectMany(block => block.Values).Select(each => (each.Key, each.Value));

    /// <summary>Gives a resource and those inside it the stickiness and the operations that Pacemaker needs.</summary>
    private static ResourceDefinition Adapt(ResourceDefinition definition, ClusterConfiguration cluster)
    {
        definition = definition with { Children = [.. definition.Children.Select(each => Adapt(each, cluster))] };
        if (definition.Kind == ResourceKind.Clone) return definition;
        var meta = GetMetaAttributes(definition).Where(each => each.Name != StickinessKey);
        if (GetExportedStickiness(definition.Id, cluster) is { } score) meta = meta.Append((StickinessKey, $"{score}"));
        return definition with
        {
            Meta = [ExportedCluster.CreateBlock(meta)],
            Operations = definition.Kind == ResourceKind.Primitive
                ? BuildOperations(cluster.Resources[definition.Index], definition.Operations)
                : [],
        };
    }

    /// <summary>
    /// Returns the stickiness to export for a group or member, or null if the inherited value is right. Stickiness is
    /// the score with which a resource prefers its current node. Pacemaker counts a group's stickiness once for each
    /// member that inherits it, whereas Ocf counts it once in total. So the group's stickiness is either divided among
    /// the members, or else assigned to the first member.
    /// </summary>
    private static int? GetExportedStickiness(string id, ClusterConfiguration cluster)
    {
        var group = cluster.Groups[cluster.FindGroupWith(id)];
        var defaultStickiness = cluster.Properties.Stickiness;
        // A member whose own stickiness is zero is exported without one, and so inherits one in Pacemaker.
        var inheritingMembers = group.Members.Count(each => each.Stickiness == 0);

        // Dividing works if the default stickiness of the inheriting members adds up to the group's stickiness. For
        // example, a group of 200 with two members and a default of 100 needs no setting at all.
        var isDividedAmongMembers = group.Members.All(each => each.Started && each.Stickiness != defaultStickiness)
            && (long)defaultStickiness * inheritingMembers == group.Stickiness;

        // The id is that of the group itself.
        if (id == group.Id)
            return isDividedAmongMembers || group.Stickiness == defaultStickiness ? null : group.Stickiness;

        // The id is that of a member.
        var memberStickiness = group.Members.First(each => each.Id == id).Stickiness;
        if (isDividedAmongMembers) return memberStickiness == 0 ? null : memberStickiness;

        // Otherwise the first member carries the group's stickiness in addition to its own. Each member states its
        // value, even zero, unless it would inherit exactly that value from the group.
        if (id == group.Members[0].Id) memberStickiness = Score.Add(memberStickiness, group.Stickiness);
        return memberStickiness == group.Stickiness ? null : memberStickiness;
    }

    private static List<OperationDefinition> BuildOperations(
        Resource resource, IEnumerable<OperationDefinition> describedOperations)
    {
        var operations = describedOperations.Where(each => each.Name != "monitor").ToList();
        var mainMonitor = new RecurringMonitor(resource.Monitor, resource.MonitorTimeout);
        var probe = CreateMonitor(resource, mainMonitor, intervalMs: 0, Role.Unknown);
        // Ocf gives a notification the same timeout as a probe.
        if (resource.CloneOptions is { Notifies: true }) operations.Add(probe with { Name = "notify", OnFail = null });
        // Without a recurring monitor, one with the interval zero carries the monitor's timeout.
        if (resource.Monitor == TimeSpan.Zero) operations.Add(probe);
        var recurringMonitors =
            resource.Watch.Monitors.Prepend(mainMonitor).Where(each => each.Interval > TimeSpan.Zero);
        foreach (var monitor in recurringMonitors)
        {
            foreach (var role in GetExportedRoles(monitor, resource))
            {
                // Pacemaker tells the monitors of a resource apart by their intervals alone.
                var interval = (long)Math.Ceiling(monitor.Interval.TotalMilliseconds);
                while (operations.Exists(each => each.IntervalMs == interval)) interval += IntervalStepMs;
                operations.Add(CreateMonitor(resource, monitor, interval, role));
            }
        }

        return operations;
    }

    /// <summary>
    /// Returns the roles for which a monitor is exported. In Pacemaker, a monitor without a role does not cover a
    /// promoted instance.
    /// </summary>
    private static Role[] GetExportedRoles(RecurringMonitor monitor, Resource resource)
    {
        if (monitor.Role != MonitorRole.Started) return [Enum.Parse<Role>($"{monitor.Role}")];
        // Role.Unknown is written as no role.
        return resource.IsPromotable ? [Role.Unknown, Role.Promoted] : [Role.Unknown];
    }

    private static OperationDefinition CreateMonitor(
        Resource resource, RecurringMonitor monitor, long intervalMs, Role role)
    {
        var onFail = resource.OnFail.Monitor;
        // The start grace becomes start-delay, which applies only to a recurring monitor.
        var grace = intervalMs > 0 ? resource.Watch.StartGrace : TimeSpan.Zero;
        // Restart is Pacemaker's default. An instance that is not promoted cannot be demoted, so it is restarted too.
        var isDefault = onFail == OnFail.Restart || (onFail == OnFail.Demote && role != Role.Promoted);
        var onFailText = isDefault ? null : $"{onFail}".ToLowerInvariant();
        return new OperationDefinition(
            Id: "", "monitor", intervalMs, role, Enabled: true, onFailText,
            ExportedCluster.FormatDuration(monitor.Timeout),
            grace == TimeSpan.Zero
                ? []
                : [ExportedCluster.CreateBlock([("start-delay", ExportedCluster.FormatDuration(grace))])])
        {
            Parameters =
                monitor.Depth == 0 ? [] : [ExportedCluster.CreateBlock([("OCF_CHECK_LEVEL", $"{monitor.Depth}")])],
        };
    }
}
