using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Completes a <see cref="ClusterDescription"/> for export as a CIB, which is Pacemaker's XML configuration. It adds
/// the fence devices, and the settings that the description omits because the scheduler does not need them.
/// </summary>
internal static class ExportedCluster
{
    /// <summary>
    /// Completes the input for export. Ocf keeps each instance of a unique clone as a separate resource, so this also
    /// replaces those instances with one Pacemaker clone where possible.
    /// </summary>
    /// <param name="cluster">The configuration that is exported.</param>
    /// <param name="input">Its description for the scheduler.</param>
    /// <param name="bundles">The ids of the clones that become Pacemaker bundles, in which replicas may differ.</param>
    public static SchedulerInput Build(ClusterConfiguration cluster, SchedulerInput input, string[] bundles)
    {
        // Each unique clone has one instance with the number 0, whose Owner is that clone.
        var firstInstances = cluster.Groups.Select(group => group.Instance).OfType<CloneInstance>()
            .Where(each => each.Number == 0);
        var result = WithSeparateInstances(cluster, input);
        foreach (var firstInstance in firstInstances)
            result = new ExportedInstances(cluster, firstInstance.Owner, bundles.Contains(firstInstance.Owner.Id))
                .FoldInto(result);
        return result;
    }

    /// <summary>
    /// Completes the input, but leaves the instances of a globally unique clone or a bundle as separate resources.
    /// </summary>
    public static SchedulerInput WithSeparateInstances(ClusterConfiguration cluster, SchedulerInput input)
    {
        // With stonith-action=off, Pacemaker never reboots a node, whatever a device says. With 'reboot', each device
        // can still override the action.
        var fencingAction =
            CreateBlock([("stonith-action", cluster.Fencing.Any(each => each.Reboots) ? "reboot" : "off")]);
        // Drop the resources before listing the settings. Only the properties are needed, and listing the settings of
        // thousands of resources takes long.
        var withoutResources =
            cluster with { Groups = [], Locations = [], Colocations = [], Orders = [], Tickets = [] };
        // The properties of a cluster file have Pacemaker's names. The exceptions are left out or renamed here.
        var options = SettingList.Of(withoutResources).All
            .Where(each => each.Path.StartsWith("properties.", StringComparison.Ordinal))
            .Select(each => (Name: each.Path.Split('.')[1], each.Value))
            .Where(each => each.Name is not ("fencing-enabled" or "resource-stickiness" or "agent-environment"))
            .Select(each => each.Name == "fencing-timeout" ? ("stonith-timeout", each.Value) : each);
        return input with
        {
            Options = [fencingAction, .. input.Options, CreateBlock([("cluster-name", cluster.Name), .. options])],
            Nodes = [.. input.Nodes.Select(WithAttributes)],
            Resources = [.. cluster.Fencing.Select(each => ToFenceResource(each, cluster)),
                .. input.Resources.Select(WithMetaAttributes)],
        };

        NodeDefinition WithAttributes(NodeDefinition node) => node with
        {
            Attributes =
                [new(Id: "", Score: 0, Rule: null, cluster.Nodes.First(each => each.Name == node.Name).Attributes)],
        };

        ResourceDefinition WithMetaAttributes(ResourceDefinition resource) => resource with
        {
            Children = [.. resource.Children.Select(WithMetaAttributes)],
            Meta = [.. resource.Meta, CreateBlock(GetMetaAttributes(resource, cluster))],
        };
    }

    /// <summary>Returns the meta attributes that state the configured options of a clone, group or resource.</summary>
    private static IEnumerable<(string, string)> GetMetaAttributes(
        ResourceDefinition definition, ClusterConfiguration cluster)
    {
        if (definition.Kind == ResourceKind.Clone)
            return cluster.Groups[cluster.FindGroup(definition.Children[0].Id)].CloneOptions is { } clone
                ? ResourceOptions.Clone.ToMetaAttributes(clone)
                : [];
        // An index is negative if the id is not found. A resource outside a group is its own group, and matches both.
        var groupIndex = cluster.FindGroup(definition.Id);
        var resourceIndex = cluster.FindResource(definition.Id);
        return
        [
            .. groupIndex < 0 ? [] : ResourceOptions.Group.ToMetaAttributes(cluster.Groups[groupIndex]),
            .. resourceIndex < 0 ? [] : ResourceOptions.Meta.ToMetaAttributes(cluster.Resources[resourceIndex]),
            .. resourceIndex < 0 ? [] : ResourceOptions.Member.ToMetaAttributes(cluster.Resources[resourceIndex]),
        ];
    }

    private static ResourceDefinition ToFenceResource(FencingDevice device, ClusterConfiguration cluster)
    {
        var targets = cluster.Names.Where(name => cluster.FindNode(name) is { } node && device.Targets.Contains(node));
        List<(string Name, string Value)> pcmkParameters =
        [
            ("pcmk_host_list", string.Join(' ', targets)), ("pcmk_off_timeout", FormatDuration(device.Timeout)),
            ("pcmk_reboot_timeout", FormatDuration(device.Timeout)),
            ("pcmk_delay_base", FormatBaseDelay(device, cluster)),
            ("pcmk_delay_max", FormatDuration(device.DelayMax)),
        ];
        // Make a device that must not reboot its target answer a request for a reboot with its 'off' action.
        if (!device.Reboots)
            pcmkParameters.Add(("pcmk_reboot_action", new FenceParameters(device).GetActionOverride("off") ?? "off"));
        return new ResourceDefinition(ResourceKind.Primitive, device.Id)
        {
            Class = "stonith",
            Type = device.Agent,
            Parameters =
            [
                new(Id: "", Score: 0, Rule: null, device.Parameters),
                // Leave out the timeouts and delays that are zero.
                CreateBlock(pcmkParameters.Where(each => each.Value != FormatDuration(TimeSpan.Zero))),
            ],
            // A device that cuts only storage or network must also restore them.
            Meta = device.LeavesPower ? [CreateBlock([("provides", "unfencing")])] : [],
        };
    }

    /// <summary>
    /// Returns the value of <c>pcmk_delay_base</c>. Pacemaker's delay depends only on the target, so each target gets
    /// the longest delay with which any other node would fence it.
    /// </summary>
    private static string FormatBaseDelay(FencingDevice device, ClusterConfiguration cluster)
    {
        var delays = device.Targets.Select(target =>
        {
            // Delays is indexed by the node that fences, and TargetDelays by the node that is fenced.
            var delaysOfOtherNodes = device.Delays.Where((_, i) => i != target.Index);
            var longest = delaysOfOtherNodes.Append(device.TargetDelays.ElementAtOrDefault(target.Index)).Max();
            return (Node: cluster.NameOf(target), Time: FormatDuration(longest));
        });
        // The value is one time if all targets agree, and otherwise a list of NODE:TIME pairs.
        return delays.Select(each => each.Time).Distinct().ToList() is [var commonDelay]
            ? commonDelay
            : HostMap.Write(delays);
    }

    public static string FormatDuration(TimeSpan span) =>
        span.Milliseconds == 0 ? $"{(long)span.TotalSeconds}s" : $"{(long)span.TotalMilliseconds}ms";

    public static AttributeBlock CreateBlock(IEnumerable<(string Name, string Value)> values) =>
        new(Id: "", Score: 0, Rule: null, [.. values.Select(each => KeyValuePair.Create(each.Name, each.Value))]);
}
