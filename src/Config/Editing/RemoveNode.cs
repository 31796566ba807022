using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Removes a node from a cluster file, together with the fence devices, levels and locations that concern only that
/// node. The other nodes keep their numbers, and <c>two-node</c> is set or cleared for the new size.
/// </summary>
internal sealed record RemoveNode(string Name) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        if (file.Find("nodes") is not YamlMapping nodes || nodes.KeyOfNode(Name) is not { } key)
            return new EditFault(EditFaultKind.Unknown, $"there is no node '{Name}'; see 'ocf status'");
        var isMember = (nodes.Find(key) as YamlMapping)?.FlagOf("remote") != true;
        // A node without a 'number' is numbered by its position. The nodes after the removed one will move up, so write
        // their numbers down first.
        var fromRemovedNode = nodes.Entries.Index().SkipWhile(each => each.Item.Key.Value != key);
        foreach (var (position, entry) in fromRemovedNode)
            if ((entry.Value as YamlMapping)?.Find("number") is null)
                nodes = nodes.Put(entry.Key.Value, "number", $"{position}");
        file = file.Put("nodes", nodes.Put(key, null));

        file = WithoutNodeEntry(file, "fencing-topology");
        file = MapItems(file, "resources", WithoutScores);
        file = MapItems(file, "templates", WithoutScores);
        var remainingNodes = DeviceTree.NodesOf(file);
        file = MapItems(file, DeviceTree.Key, device => WithoutObsoleteDelay(device, remainingNodes));
        file = MapItems(file, DeviceTree.Key, WithoutTarget);
        file = MapItems(file, "constraints", each => IsLocationOnNode(each) ? null : each);

        // Fencing is on unless the file turns it off. An empty value removes 'two-node'.
        var hasFencing = (file.Find("properties") as YamlMapping)?.FlagOf("fencing-enabled") != false;
        var needsTwoNode = TwoNodeOption.IsApplicable(file) && hasFencing;
        if (isMember) file = file.Put("quorum", "two-node", needsTwoNode ? "true" : "");
        return null;
    }

    /// <summary>Returns the mapping with each item changed in the list under a key.</summary>
    /// <param name="change">Returns the changed item, or null to remove it.</param>
    private static YamlMapping MapItems(YamlMapping mapping, string listKey, Func<YamlMapping, YamlMapping?> change) =>
        mapping.ItemsOf(listKey) is [_, ..] items
            ? mapping.PutItems(listKey, [.. items.OfType<YamlMapping>().Select(change).OfType<YamlNode>()])
            : mapping;

    /// <summary>Returns whether a constraint is <c>location ... on NODE</c> for this node, without a rule.</summary>
    private bool IsLocationOnNode(YamlMapping constraint) =>
        ConstraintTree.FormatName(constraint).Split(' ') is ["location", .. var subject, "on", var node]
        && !subject.Contains("if") && NodeName.Same(node, Name);

    /// <summary>Removes this node's entry from a nested mapping whose keys are names of nodes.</summary>
    private YamlMapping WithoutNodeEntry(YamlMapping mapping, string sectionKey) =>
        (mapping.Find(sectionKey) as YamlMapping)?.KeyOfNode(Name) is { } key
            ? mapping.Put(sectionKey, key, "")
            : mapping;

    /// <summary>Removes this node's scores from a resource, and from the members if it is a group.</summary>
    private YamlMapping WithoutScores(YamlMapping resource)
    {
        resource = WithoutNodeEntry(resource, "prefer");
        resource = WithoutNodeEntry(resource, "avoid");
        return MapItems(resource, "group", WithoutScores);
    }

    /// <summary>Removes this node from a fence device. Returns null if it was the only target.</summary>
    private YamlMapping? WithoutTarget(YamlMapping device)
    {
        var targets = device.Find("targets") is YamlScalar singleTarget ? [singleTarget] : device.ItemsOf("targets");
        YamlNode[] otherTargets = [.. targets.OfType<YamlScalar>().Where(each => !NodeName.Same(each.Value, Name))];
        // Remove the device, because without a list of targets it would claim to fence all nodes.
        if (otherTargets.Length == 0 && targets.Count > 0) return null;
        if (otherTargets.Length < targets.Count) device = device.PutItems("targets", otherTargets);
        device = WithoutNodeEntry(device, "delay");
        device = WithoutNodeEntry(device, "target-delay");
        return WithoutPlug(device);
    }

    /// <summary>
    /// Removes a device's <c>delay</c> if its only purpose was to let the removed node win when two nodes try to fence
    /// each other. That is the case if the removed node had no delay, and all remaining nodes have the same one. Such a
    /// delay would favour no node any more, but would still override the default delay of a two-node cluster.
    /// </summary>
    private YamlMapping WithoutObsoleteDelay(YamlMapping device, string[] remainingNodes)
    {
        if (device.Find("delay") is not YamlMapping delays || delays.KeyOfNode(Name) is not null) return device;
        var targets = DeviceTree.TargetsOf(device);
        var fencesAll = targets is [] or ["all"]
            || remainingNodes.All(node => targets.Any(target => NodeName.Same(target, node)));
        var times = remainingNodes.Select(node => delays.KeyOfNode(node) is { } key ? delays.TextOf(key) : "");
        return fencesAll && times.Distinct().Count() == 1 ? device.Put("delay", null) : device;
    }

    /// <summary>
    /// Removes the node from the device's host map, which maps node names to power outlets (plugs). The plug may feed
    /// another machine by the time a node of this name is added again.
    /// </summary>
    private YamlMapping WithoutPlug(YamlMapping device)
    {
        var map = DeviceTree.HostMapOf(device);
        var otherPlugs = map.Where(each => !NodeName.Same(each.Node, Name)).ToList();
        return otherPlugs.Count < map.Count
            ? device.Put("params", HostMap.Parameter, HostMap.Write(otherPlugs))
            : device;
    }
}
