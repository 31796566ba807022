using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Imports the fence devices of a CIB, including those inside clones and groups, and their fencing levels.
/// </summary>
internal sealed class FencingImport(
    SchedulerInput input, IReadOnlyList<CibFencingLevel> levels, NodeImport nodes, Attributes options,
    ImportLedger ledger)
{
    private const string Action = "fencing-action|stonith-action";

    private readonly List<FencingDevice> _devices = [];
    private readonly Dictionary<string, NodeSet> _targets = new(StringComparer.Ordinal);

    /// <summary>Returns the resource without its fence devices, or null if nothing else remains.</summary>
    public static ResourceDefinition? WithoutDevices(ResourceDefinition resource)
    {
        if (resource.Children.Count == 0) return resource.Class == "stonith" ? null : resource;
        var rest = resource.Children.Select(WithoutDevices).OfType<ResourceDefinition>().ToList();
        return rest.Count == 0 ? null : resource with { Children = rest };
    }

    /// <summary>
    /// Returns the targets of a fence device, or of a clone or group of devices. Returns null for any other id.
    /// </summary>
    public NodeSet? TargetsOf(string id) => _targets.TryGetValue(id, out var targets) ? targets : null;

    /// <summary>Returns the cluster with the imported fence devices and levels.</summary>
    /// <param name="cluster">The cluster, still with its Corosync name.</param>
    public ClusterConfiguration AddTo(ClusterConfiguration cluster, CorosyncSection sbdFile)
    {
        var sbd = new SbdImport(sbdFile, options, cluster, ledger);
        var reboots = options.Consume(Action, DeviceImport.IsReboot) ?? true;
        foreach (var resource in input.Resources) Collect([resource]);
        var watchdog = sbd.ImpliedWatchdog(_devices);
        if (watchdog is not null) _devices.Add(watchdog);
        if (!reboots && _devices.Exists(device => device.IsWatchdog))
            options.Remark(Action, ImportImpact.Fencing, "does not apply to a watchdog, which resets its node");
        return cluster with { Fencing = _devices, Topology = Topology(watchdog) };

        // Imports the devices in a resource, and returns their targets. The path lists the resource and then its
        // containers, from the innermost to the outermost.
        NodeSet Collect(ResourceDefinition[] path)
        {
            var resource = path[0];
            var targets = NodeSet.Empty;
            foreach (var child in resource.Children) targets |= Collect([child, .. path]);
            if (WithoutDevices(resource) is not null) return targets;
            if (resource.Kind != ResourceKind.Primitive)
                OmitWrapper(resource);
            else if (new DeviceImport(path, nodes, cluster, ledger).Make(reboots, LikelyTarget(resource.Id), sbd)
                is { } device)
            {
                _devices.Add(device with { Index = _devices.Count });
                targets = device.Targets;
            }

            _targets[resource.Id] = targets;
            return targets;
        }
    }

    private void OmitWrapper(ResourceDefinition wrapper)
    {
        foreach (var set in wrapper.Meta)
            ledger.Omit(
                set, ImportImpact.Cosmetic, $"the options of {wrapper.Id} are left out: every node can use a device");
    }

    /// <summary>
    /// Guesses a device's target: the only node whose levels use the device, or else the only node that the device
    /// avoids. Empty if there is no such node.
    /// </summary>
    private NodeSet LikelyTarget(string id)
    {
        var inLevels = nodes.FindAll(levels.Where(each => each.Devices.Contains(id)).Select(each => each.Target));
        var avoided = nodes.FindAll(
            input.Locations.Where(each => each.Score < 0 && each.Resources.Contains(id)).Select(each => each.Node));
        if (inLevels.Count == 1) return inLevels;
        return avoided.Count == 1 ? avoided : NodeSet.Empty;
    }

    /// <summary>Builds the fencing levels of each node, and reports the levels that apply to no node.</summary>
    /// <param name="watchdog">Becomes the last level. Pacemaker uses it only for a node without a device.</param>
    private List<FencingLevel> Topology(FencingDevice? watchdog)
    {
        var topology = new List<FencingLevel>();
        var unused = levels.ToList();
        foreach (var node in nodes.Ids)
        {
            // A node uses the levels of only one target. Its own name takes precedence over patterns and attributes.
            var matching = levels.Where(level => Fits(level, node)).OrderBy(level => level.Target is null);
            var own = matching.GroupBy(level => (level.Pattern, level.Attribute)).FirstOrDefault()?.ToList() ?? [];
            unused.RemoveAll(own.Contains);
            var made = own.OrderBy(level => level.Index).GroupBy(level => level.Index)
                .Select(same => Level(node, [.. same])).OfType<FencingLevel>().ToList();
            topology.AddRange(made);
            if (made.Count > 0 && watchdog is not null) topology.Add(new FencingLevel(node, [watchdog]));
        }

        foreach (var element in unused.Select(level => level.Element))
            ledger.Omit(element, ImportImpact.Fencing, $"the level {element.Id} is left out: it applies to no node");
        return topology;
    }

    private bool Fits(CibFencingLevel level, NodeId node)
    {
        if (level.Target is { } name) return nodes.Find(name) == node;
        if (level.Pattern is { } pattern)
            return CibValue.Match(level.Element, pattern, nodes.PacemakerNames[node.Index]).Success;
        return nodes.All[node.Index].Attributes.Any(each => (each.Key, each.Value) == level.Attribute);
    }

    /// <summary>Merges a node's CIB levels with the same index into one. Returns null if it is left out.</summary>
    private FencingLevel? Level(NodeId node, CibFencingLevel[] parts)
    {
        var named = parts.SelectMany(part => part.Devices).Select(PlainName.Of).Distinct().ToList();
        var found = named.SelectMany(id => _devices.Where(it => it.Id == id && it.Targets.Contains(node))).ToList();
        if (found.Count == named.Count && found.Count is > 0 and <= FencingLevel.MaxDevices) return new(node, found);
        ledger.Add(
            parts[0].Element, ImportImpact.Fencing,
            $"the level {parts[0].Element.Id} is left out: it needs 1 to {FencingLevel.MaxDevices} devices that all "
            + $"can fence {nodes.NameOf(node)}");
        return null;
    }
}
