using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Imports the fence devices of a CIB, including those inside clones and groups, and their fencing levels.
/// </summary>
/// <remarks>
/// To "consume" an option is to read it and mark it as translated. The ledger collects the remarks for the user.
/// </remarks>
internal sealed class FencingImport(
    SchedulerInput input, IReadOnlyList<CibFencingLevel> levels, NodeImport nodes, Attributes options,
    ImportLedger ledger)
{
    private const string ActionOption = "fencing-action|stonith-action";

    private readonly List<FencingDevice> _devices = [];

    // The targets of each device, and of each clone or group that consists only of devices, by its id in the CIB.
    private readonly Dictionary<string, NodeSet> _targetsById = new(StringComparer.Ordinal);

    /// <summary>Returns the resource without its fence devices, or null if nothing else remains.</summary>
    public static ResourceDefinition? WithoutDevices(ResourceDefinition resource)
    {
        if (resource.Children.Count == 0) return resource.Class == "stonith" ? null : resource;
        var remainingChildren = resource.Children.Select(WithoutDevices).OfType<ResourceDefinition>().ToList();
        return remainingChildren.Count == 0 ? null : resource with { Children = remainingChildren };
    }

    /// <summary>
    /// Returns the targets of a fence device, or of a clone or group of devices. Returns null for any other id.
    /// </summary>
    public NodeSet? FindTargets(string id) => _targetsById.TryGetValue(id, out var targets) ? targets : null;

    /// <summary>Returns the cluster with the imported fence devices and levels.</summary>
    /// <param name="sbdFile">The settings of SBD; empty if its file was not given.</param>
    /// <param name="cluster">The cluster, still with its Corosync name.</param>
    public ClusterConfiguration AddTo(ClusterConfiguration cluster, CorosyncSection sbdFile)
    {
        var sbd = new SbdImport(sbdFile, options, cluster, ledger);
        var reboots = options.Consume(ActionOption, DeviceImport.ParseIsReboot) ?? true;
        foreach (var resource in input.Resources) ImportDevices([resource]);
        var watchdog = sbd.CreateImpliedWatchdog(_devices);
        if (watchdog is not null) _devices.Add(watchdog);
        if (!reboots && _devices.Exists(device => device.IsWatchdog))
            options.AddRemark(
                ActionOption, ImportImpact.Fencing, "does not apply to a watchdog, which resets its node");
        return cluster with { Fencing = _devices, Topology = BuildTopology(watchdog) };

        // Imports the devices in a resource, and returns their targets. The path lists the resource and then its
        // containers, from the innermost to the outermost.
        NodeSet ImportDevices(ResourceDefinition[] path)
        {
            var resource = path[0];
            var targets = NodeSet.Empty;
            foreach (var child in resource.Children) targets |= ImportDevices([child, .. path]);
            var hasOrdinaryResources = WithoutDevices(resource) is not null;
            if (hasOrdinaryResources) return targets;

            // The resource is a fence device, or a clone or group that holds nothing else.
            if (resource.Kind != ResourceKind.Primitive)
            {
                OmitContainerOptions(resource);
            }
            else
            {
                var import = new DeviceImport(path, nodes, cluster, ledger);
                if (import.Translate(reboots, GuessTarget(resource.Id), sbd) is { } device)
                {
                    _devices.Add(device with { Index = _devices.Count });
                    targets = device.Targets;
                }
            }

            _targetsById[resource.Id] = targets;
            return targets;
        }
    }

    private void OmitContainerOptions(ResourceDefinition container)
    {
        foreach (var set in container.Meta)
            ledger.ReportOmitted(
                set, ImportImpact.Cosmetic, $"the options of {container.Id} are left out: every node can use a device");
    }

    /// <summary>
    /// Guesses a device's target: the only node whose levels use the device, or else the only node that the device
    /// avoids. Empty if there is no such node.
    /// </summary>
    private NodeSet GuessTarget(string id)
    {
        var inLevels = nodes.FindAll(levels.Where(each => each.Devices.Contains(id)).Select(each => each.Target));
        var avoided = nodes.FindAll(
            input.Locations.Where(each => each.Score < 0 && each.Resources.Contains(id)).Select(each => each.Node));
        if (inLevels.Count == 1) return inLevels;
        return avoided.Count == 1 ? avoided : NodeSet.Empty;
    }

    /// <summary>Builds the fencing levels of each node, and reports the levels that apply to no node.</summary>
    /// <param name="watchdog">
    /// The watchdog that SBD implies, or null. It becomes the last level of each node that has other levels.
    /// </param>
    private List<FencingLevel> BuildTopology(FencingDevice? watchdog)
    {
        var topology = new List<FencingLevel>();
        var unusedLevels = levels.ToList();
        foreach (var node in nodes.Ids)
        {
            // A level selects its nodes by name (Target), by pattern or by attribute, and a node obeys the levels of
            // only one such selector. The levels that name the node win, so they are sorted first. Without such levels,
            // the first pattern or attribute that matches wins.
            var matching = levels.Where(level => AppliesTo(level, node)).OrderBy(level => level.Target is null);
            var levelsBySelector = matching.GroupBy(level => (level.Pattern, level.Attribute));
            var levelsOfNode = levelsBySelector.FirstOrDefault()?.ToList() ?? [];
            unusedLevels.RemoveAll(levelsOfNode.Contains);
            var imported = levelsOfNode.OrderBy(level => level.Index).GroupBy(level => level.Index)
                .Select(sameIndex => BuildLevel(node, [.. sameIndex])).OfType<FencingLevel>().ToList();
            topology.AddRange(imported);
            if (imported.Count > 0 && watchdog is not null) topology.Add(new FencingLevel(node, [watchdog]));
        }

        foreach (var element in unusedLevels.Select(level => level.Element))
            ledger.ReportOmitted(
                element, ImportImpact.Fencing, $"the level {element.Id} is left out: it applies to no node");
        return topology;
    }

    private bool AppliesTo(CibFencingLevel level, NodeId node)
    {
        if (level.Target is { } name) return nodes.Find(name) == node;
        if (level.Pattern is { } pattern)
            return CibValue.Match(level.Element, pattern, nodes.PacemakerNames[node.Index]).Success;
        return nodes.All[node.Index].Attributes.Any(each => (each.Key, each.Value) == level.Attribute);
    }

    /// <summary>Merges a node's CIB levels with the same index into one. Returns null if it is left out.</summary>
    private FencingLevel? BuildLevel(NodeId node, CibFencingLevel[] sameIndexLevels)
    {
        var deviceIds =
            sameIndexLevels.SelectMany(part => part.Devices).Select(NameSanitizer.Sanitize).Distinct().ToList();
        var usableDevices = deviceIds.SelectMany(
            id => _devices.Where(device => device.Id == id && device.Targets.Contains(node))).ToList();
        var canAllFenceNode = usableDevices.Count == deviceIds.Count;
        if (canAllFenceNode && usableDevices.Count is > 0 and <= FencingLevel.MaxDevices)
            return new(node, usableDevices);
        ledger.AddRemark(
            sameIndexLevels[0].Element, ImportImpact.Fencing,
            $"the level {sameIndexLevels[0].Element.Id} is left out: it needs 1 to {FencingLevel.MaxDevices} "
            + $"devices that all "
            + $"can fence {nodes.NameOf(node)}");
        return null;
    }
}
