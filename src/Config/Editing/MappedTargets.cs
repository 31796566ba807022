using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Keeps the <c>targets</c> of a fence device in step with its <c>pcmk_host_map</c> when the cluster file is edited.
/// For example, the map <c>n1:1;n2:2</c> gives the targets n1 and n2. Targets that differ from the mapped nodes were
/// chosen by the operator, and override the map as in Pacemaker. The map may name machines that are not nodes yet.
/// </summary>
internal static class MappedTargets
{
    /// <summary>Returns an updated device with its targets derived again, if the update changed its map.</summary>
    /// <param name="nodes">The names of the cluster's nodes.</param>
    public static YamlMapping DeriveTargetsAfterUpdate(YamlMapping previous, YamlMapping device, string[] nodes)
    {
        var hasNewTargets = !ReferenceEquals(device.Find("targets"), previous.Find("targets"));
        var mappedNames = GetMappedNames(device);
        if (hasNewTargets || mappedNames.Length == 0 || mappedNames.SequenceEqual(GetMappedNames(previous)))
            return device;
        var hasCustomTargets = DeviceTree.TargetsOf(device).Length > 0 && !TargetsMatchMap(previous, nodes);
        if (hasCustomTargets) return device;
        // A map that names no node has a typo. Use its names anyway, so that the file's validation reports them.
        var mappedNodes = Array.FindAll(mappedNames, name => nodes.Any(node => NodeName.Same(node, name)));
        return device.Put("targets", MappingBuilder.CreateSequence(mappedNodes.Length > 0 ? mappedNodes : mappedNames));
    }

    /// <summary>Adds a new node to the device's targets, if they follow the map and the map names that node.</summary>
    /// <param name="nodes">The names of the cluster's nodes before the addition.</param>
    public static YamlMapping WithNode(YamlMapping device, string[] nodes, string added)
    {
        var becomesTarget =
            TargetsMatchMap(device, nodes) && GetMappedNames(device).Any(name => NodeName.Same(name, added));
        if (!becomesTarget) return device;
        return device.Put("targets", MappingBuilder.CreateSequence([.. DeviceTree.TargetsOf(device), added]));
    }

    /// <summary>Returns whether the targets are exactly those nodes of the cluster that the map names.</summary>
    private static bool TargetsMatchMap(YamlMapping device, string[] nodes)
    {
        var targets = DeviceTree.TargetsOf(device);
        if (targets.Length == 0) return false;
        var mappedNodes = GetMappedNames(device).Intersect(nodes, StringComparer.OrdinalIgnoreCase);
        return targets.ToHashSet(StringComparer.OrdinalIgnoreCase).SetEquals(mappedNodes);
    }

    private static string[] GetMappedNames(YamlMapping device) =>
        [.. DeviceTree.HostMapOf(device).Select(each => each.Node)];
}
