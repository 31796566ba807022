using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Reads <c>fencing-topology</c>: for each node the levels that are tried in turn. A level is a device, or a list of
/// devices that are all needed.
/// </summary>
internal sealed class TopologyReader(ValueReader values, NodeNames nodes, IReadOnlyList<DeviceEntry> devices)
{
    private const string AllNodesKey = "all";

    /// <summary>
    /// Reads the levels of all nodes. Each key is the name of a node, or <c>all</c> for the nodes that have no key of
    /// their own.
    /// </summary>
    public IReadOnlyList<FencingLevel> Read(YamlNode? node)
    {
        var levels = new List<FencingLevel>();
        if (values.Mapping(node, "'fencing-topology'") is not { } topology) return levels;
        var nodesWithOwnLevels = NodeSet.Empty;
        foreach (var (key, _) in topology.Mapping.Entries)
            if (key.Value != AllNodesKey && nodes.Find(key.Value, key.Place) is { } target)
                nodesWithOwnLevels += target;
        foreach (var (key, value) in topology.Mapping.Entries)
        {
            var targets = NodeSet.Empty;
            if (key.Value == AllNodesKey) targets = nodes.Ids - nodesWithOwnLevels;
            else if (nodes.TryFind(key.Value) is { } target) targets = NodeSet.Of(target);
            foreach (var item in values.List(value, $"the levels of '{key.Value}'"))
                levels.AddRange(ReadLevel(item, targets));
        }

        return levels;
    }

    /// <summary>Reads one level, and returns a copy for each target. Returns none if a device is unknown.</summary>
    private List<FencingLevel> ReadLevel(YamlNode node, NodeSet targets)
    {
        IReadOnlyList<YamlNode> items = node is YamlSequence list ? list.Items : [node];
        var levelDevices = new List<FencingDevice>();
        foreach (var item in items)
            if (values.Scalar(item, "a device of a level") is { } id && FindDevice(id) is { } device)
                levelDevices.Add(device);
        var hasDuplicates = levelDevices.Distinct().Count() != levelDevices.Count;
        if (items.Count is 0 or > FencingLevel.MaxDevices || hasDuplicates)
            values.Diagnostics.Error(
                node.Place, Codes.OutOfBounds, $"a level has 1 to {FencingLevel.MaxDevices} different devices");
        var levels = new List<FencingLevel>();
        if (levelDevices.Count != items.Count || levelDevices.Count == 0) return levels;
        foreach (var target in targets)
        {
            if (levelDevices.Find(device => !device.Targets.Contains(target)) is { } unfitDevice)
                values.Diagnostics.Error(
                    node.Place, Codes.BadCluster,
                    $"'{unfitDevice.Id}' does not have {nodes.NameOf(target)} among its 'targets'");
            levels.Add(new FencingLevel(target, levelDevices));
        }

        return levels;
    }

    private FencingDevice? FindDevice(YamlScalar id)
    {
        foreach (var entry in devices)
            if (entry.Device.Id == id.Value)
                return entry.Device;
        var hint = Suggestion.Hint(id.Value, devices.Select(each => each.Device.Id), "fencing devices");
        values.Diagnostics.Error(id.Place, Codes.UnknownDevice, $"unknown fencing device '{id.Value}'.{hint}");
        return null;
    }
}
