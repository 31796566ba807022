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
        from node in FindUnfencedMembers(files)
        where !AreAllNodesCoveredByWatchdog(files)
        // No enabled device can fence the node, so a device that is found here is disabled.
        let disabledDevice = files.FenceDevices.FirstOrDefault(device => MayFence(files, device, node))
        select Finding.Error(
            node,
            $"no fence device can switch '{ClusterFiles.GetAttribute(node, "uname")}' off",
            disabledDevice is not null
                ? $"enable {ClusterFiles.IdOf(disabledDevice)}, which has target-role=Stopped"
                : "add the node to the pcmk_host_list of "
                    + string.Join(" or ", files.FenceDevices.Select(ClusterFiles.IdOf)));

    /// <summary>
    /// Returns the members that no enabled device can fence. Returns none if the cluster has no fence devices, which is
    /// a separate finding.
    /// </summary>
    public static IEnumerable<XElement> FindUnfencedMembers(ClusterFiles files) => files.Members.Where(
        node => files.FenceDevices.Any() && !files.EnabledFenceDevices.Any(device => MayFence(files, device, node)));

    /// <summary>
    /// Whether all nodes are covered by the watchdog of SBD, Pacemaker's self-fencing daemon. SBD covers each node that
    /// has no fence device, unless a <c>fence_watchdog</c> device restricts it to a list of nodes.
    /// </summary>
    private static bool AreAllNodesCoveredByWatchdog(ClusterFiles files)
    {
        if (files.FindOption("stonith-watchdog-timeout") is not { } timeoutOption) return false;
        if (!files.IsOptionTrue("have-watchdog", defaultValue: true)) return false;
        // A negative timeout also enables the watchdog: Pacemaker then derives the time from SBD's.
        var timeout = CibValue.ParseTimeout(ClusterFiles.GetAttribute(timeoutOption, "value").TrimStart('-'));
        if (timeout is null) return false;
        return files.FenceDevices.All(device => files.TypeOf(device) != FencingDevice.WatchdogAgent);
    }

    /// <summary>
    /// Returns whether the device may be able to fence the node. A device without a host list, or with a host check
    /// other than static-list, counts as able, because it is either queried for its nodes or fences any node.
    /// </summary>
    public static bool MayFence(ClusterFiles files, XElement device, XElement node) =>
        files.FindParameterValue(device, "pcmk_host_check") is not (null or "static-list")
        || GetListedHosts(files, device) is not { } hosts
        || hosts.Contains(ClusterFiles.GetAttribute(node, "uname"), StringComparer.OrdinalIgnoreCase);

    /// <summary>The nodes that a device names; null if it names none.</summary>
    public static List<string>? GetListedHosts(ClusterFiles files, XElement device)
    {
        var listedHosts = files.FindParameterValue(device, "pcmk_host_list")?
            .Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries);
        var mappedHosts = files.FindParameterValue(device, HostMap.Parameter) is { } text
            ? HostMap.Read(text).Select(entry => entry.Node)
            : null;
        return listedHosts is null && mappedHosts is null ? null : [.. listedHosts ?? [], .. mappedHosts ?? []];
    }
}
