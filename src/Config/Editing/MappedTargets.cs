using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Keeps the <c>targets</c> of a fence device in step with its <c>pcmk_host_map</c>. As in Pacemaker, the map defines
/// the targets unless a list overrides it, so targets that equal the mapped nodes are derived again after each change.
/// The map may name machines that are not nodes yet.
/// </summary>
internal static class MappedTargets
{
    /// <summary>Returns an updated device with its targets derived again, if the update changed its map.</summary>
    /// <param name="nodes">The names of the cluster's nodes.</param>
    public static YamlMapping AfterUpdate(YamlMapping previous, YamlMapping device, string[] nodes)
    {
        var hasNewTargets = !ReferenceEquals(device.Find("targets"), previous.Find("targets"));
        var mappedNames = GetMappedNames(device);
        if (hasNewTargets || mappedNames.Length == 0 || mappedNames.SequenceEqual(GetMappedNames(previous)))
            return device;
        if (DeviceTree.TargetsOf(device).Length > 0 && !TargetsMatchMap(previous, nodes)) return device;
        // A map that names no node has a typo. Use its names anyway, so that the file's validation reports them.
        var mappedNodes = Array.FindAll(mappedNames, name => nodes.Any(node => NodeName.Same(node, name)));
        return device.Put("targets", MappingBuilder.Words(mappedNodes.Length > 0 ? mappedNodes : mappedNames));
    }

    /// <summary>Returns the device with a new node among its targets, if the map defines them and names it.</summary>
    /// <param name="nodes">The names of the cluster's nodes before the addition.</param>
    public static YamlMapping WithNode(YamlMapping device, string[] nodes, string added)
    {
        var becomesTarget =
            TargetsMatchMap(device, nodes) && GetMappedNames(device).Any(name => NodeName.Same(name, added));
        if (!becomesTarget) return device;
        return device.Put("targets", MappingBuilder.Words([.. DeviceTree.TargetsOf(device), added]));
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
