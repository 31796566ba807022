using System.Xml.Linq;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>A node that no device can switch off blocks the recovery of everything that it ran.</summary>
internal static class UnfencedNode
{
    public static Check Check { get; } = new("unfenced-node", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var devices = files.FenceDevices.ToList();
        // A device without a list is asked for its nodes, or fences any.
        var lists = devices.Select(device => HostsOf(files, device)).ToList();
        if (devices.Count == 0 || lists.Contains(null)) yield break;
        foreach (var node in files.Members)
        {
            var name = ClusterFiles.Text(node, "uname");
            if (!lists.Any(list => list?.Contains(name, StringComparer.OrdinalIgnoreCase) == true))
                yield return Finding.Error(
                    node,
                    $"no fence device can switch '{name}' off",
                    $"add the node to the pcmk_host_list of {string.Join(" or ", devices.Select(ClusterFiles.IdOf))}");
        }
    }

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
