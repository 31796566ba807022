using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Reports nodes that no device can fence. The loss of such a node blocks the recovery of everything that it ran.
/// </summary>
internal static class UnfencedNode
{
    public static Check Check { get; } = new("unfenced-node", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from node in In(files)
        where !HasWatchdogs(files)
        // No enabled device can fence the node, so a device that is found here is disabled.
        let disabled = files.FenceDevices.FirstOrDefault(device => Reaches(files, device, node))
        select Finding.Error(
            node,
            $"no fence device can switch '{ClusterFiles.Text(node, "uname")}' off",
            disabled is not null
                ? $"enable {ClusterFiles.IdOf(disabled)}, which has target-role=Stopped"
                : "add the node to the pcmk_host_list of "
                    + string.Join(" or ", files.FenceDevices.Select(ClusterFiles.IdOf)));

    /// <summary>
    /// Returns the members that no enabled device can fence. Returns none if the cluster has no fence devices, which is
    /// a separate finding.
    /// </summary>
    public static IEnumerable<XElement> In(ClusterFiles files) => files.Members.Where(
        node => files.FenceDevices.Any() && !files.EnabledFenceDevices.Any(device => Reaches(files, device, node)));

    /// <summary>
    /// Whether SBD's watchdog covers all nodes. SBD fences each node that has no device, unless a <c>fence_watchdog</c>
    /// device lists the nodes.
    /// </summary>
    private static bool HasWatchdogs(ClusterFiles files)
    {
        if (files.Option("stonith-watchdog-timeout") is not { } wait) return false;
        if (!files.IsOn("have-watchdog", otherwise: true)) return false;
        // A negative timeout also enables the watchdog: Pacemaker then derives the time from SBD's.
        var timeout = CibValue.Timeout(ClusterFiles.Text(wait, "value").TrimStart('-'));
        if (timeout is null) return false;
        return files.FenceDevices.All(device => files.TypeOf(device) != FencingDevice.WatchdogAgent);
    }

    /// <summary>
    /// Returns whether the device may be able to fence the node. A device without a host list, or with a host check
    /// other than static-list, counts as able, because it is either queried for its nodes or fences any node.
    /// </summary>
    public static bool Reaches(ClusterFiles files, XElement device, XElement node) =>
        files.Parameter(device, "pcmk_host_check") is not (null or "static-list")
        || HostsOf(files, device) is not { } hosts
        || hosts.Contains(ClusterFiles.Text(node, "uname"), StringComparer.OrdinalIgnoreCase);

    /// <summary>The nodes that a device names; null if it names none.</summary>
    public static List<string>? HostsOf(ClusterFiles files, XElement device)
    {
        var list = files.Parameter(device, "pcmk_host_list")?
            .Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries);
        var map = files.Parameter(device, HostMap.Parameter) is { } text
            ? HostMap.Read(text).Select(entry => entry.Node)
            : null;
        return list is null && map is null ? null : [.. list ?? [], .. map ?? []];
    }
}
