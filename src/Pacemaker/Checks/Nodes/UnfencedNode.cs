using System.Xml.Linq;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>A node that no device can switch off blocks the recovery of everything that it ran.</summary>
internal static class UnfencedNode
{
    public static Check Check { get; } = new("unfenced-node", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from node in In(files)
        let disabled = files.FenceDevices.FirstOrDefault(device => Reaches(files, device, node))
        select Finding.Error(
            node,
            $"no fence device can switch '{ClusterFiles.Text(node, "uname")}' off",
            disabled is not null
                ? $"enable {ClusterFiles.IdOf(disabled)}, which has target-role=Stopped"
                : "add the node to the pcmk_host_list of "
                    + string.Join(" or ", files.FenceDevices.Select(ClusterFiles.IdOf)));

    /// <summary>None in a cluster without devices, which is another finding.</summary>
    public static IEnumerable<XElement> In(ClusterFiles files) => files.Members.Where(
        node => files.FenceDevices.Any() && !files.EnabledFenceDevices.Any(device => Reaches(files, device, node)));

    /// <summary>A device without a list is asked for its nodes, or fences any.</summary>
    private static bool Reaches(ClusterFiles files, XElement device, XElement node) =>
        HostsOf(files, device)?.Contains(ClusterFiles.Text(node, "uname"), StringComparer.OrdinalIgnoreCase) ?? true;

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
