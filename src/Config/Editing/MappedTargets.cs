using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Keeps the <c>targets</c> of a fence device in step with its <c>pcmk_host_map</c>. As in Pacemaker, the map defines
/// the targets unless a list overrides it, so targets that equal the mapped nodes are derived again after each change.
/// The map may name machines that are not nodes yet.
/// </summary>
internal static class MappedTargets
{
    /// <param name="nodes">The names of the cluster's nodes.</param>
    public static YamlMapping AfterUpdate(YamlMapping previous, YamlMapping device, string[] nodes)
    {
        var hasNewList = !ReferenceEquals(device.Find("targets"), previous.Find("targets"));
        var mapped = MappedBy(device);
        if (hasNewList || mapped.Length == 0 || mapped.SequenceEqual(MappedBy(previous))) return device;
        if (DeviceTree.TargetsOf(device).Length > 0 && !FollowsMap(previous, nodes)) return device;
        // A map that names no node has a typo. Use its names anyway, so that the file's validation reports them.
        var known = Array.FindAll(mapped, name => nodes.Any(node => NodeName.Same(node, name)));
        return device.Put("targets", MappingBuilder.Words(known.Length > 0 ? known : mapped));
    }

    /// <param name="nodes">The names of the cluster's nodes before the addition.</param>
    public static YamlMapping WithNode(YamlMapping device, string[] nodes, string added) =>
        FollowsMap(device, nodes) && MappedBy(device).Any(name => NodeName.Same(name, added))
            ? device.Put("targets", MappingBuilder.Words([.. DeviceTree.TargetsOf(device), added]))
            : device;

    private static bool FollowsMap(YamlMapping device, string[] nodes) =>
        DeviceTree.TargetsOf(device) is [_, ..] targets && targets.ToHashSet(StringComparer.OrdinalIgnoreCase)
            .SetEquals(MappedBy(device).Intersect(nodes, StringComparer.OrdinalIgnoreCase));

    private static string[] MappedBy(YamlMapping device) => [.. DeviceTree.HostMapOf(device).Select(each => each.Node)];
}
