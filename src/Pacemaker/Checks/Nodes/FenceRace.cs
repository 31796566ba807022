using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds a two-node cluster whose nodes have the same fencing delay. When the link between them is cut, each fences the
/// other, and both succeed unless one waits longer.
/// </summary>
internal static class FenceRace
{
    public static Check Check { get; } = new("fence-race", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var devices = files.EnabledFenceDevices.ToList();
        if (files.Members.Count != 2 || devices.Count == 0
            || !files.IsOptionTrue("stonith-enabled", defaultValue: true))
            yield break;
        var hasPriorityDelay = files.FindOption("priority-fencing-delay") is { } delay
            && Written.Milliseconds(ClusterFiles.GetAttribute(delay, "value")) > 0;
        if (hasPriorityDelay) yield break;
        if (!BothMayFence(files)) yield break;
        // A node that cannot be fenced always wins.
        if (UnfencedNode.FindUnfencedMembers(files).Any()) yield break;
        if (CommonDelayMs(files, devices) is not { } commonMs) yield break;
        yield return Finding.Warning(
            devices[0],
            "after a cut link the two nodes can fence each other at the same time"
            + (commonMs == 0 ? "" : ", because both have the same delay"),
            commonMs == 0
                ? "set pcmk_delay_base=5s on the device that fences the more important node, or priority-fencing-delay"
                : "keep the delay only for fencing the more important node, or set priority-fencing-delay");
    }

    /// <summary>The delay before either node is fenced; null if it is random, or may differ between them.</summary>
    private static long? CommonDelayMs(ClusterFiles files, List<XElement> devices)
    {
        var delays = (
            from node in files.Members
            from device in devices
            where UnfencedNode.MayFence(files, device, node)
            select (Node: node, Ms: DelayMs(files, device, ClusterFiles.GetAttribute(node, "uname")))).ToList();
        if (delays.Exists(each => each.Ms is null)) return null;
        // A device without a list of hosts may serve either node, so any difference may decide the race. Otherwise,
        // compare the longest delay of each node.
        var compared = devices.Exists(device => UnfencedNode.HostsOf(files, device) is null)
            ? delays.Select(each => each.Ms)
            : delays.GroupBy(each => each.Node, (_, nodeDelays) => nodeDelays.Max(each => each.Ms));
        return compared.Distinct().ToList() is [var common] ? common : null;
    }

    /// <summary>Returns the sum of the fencer's and the agent's delay for a target, or null if it is random.</summary>
    private static long? DelayMs(ClusterFiles files, XElement device, string target)
    {
        var text = files.FindParameterValue(device, "pcmk_delay_base") ?? "";
        // The value is either one time for all targets, or NODE:TIME pairs in the syntax of a host map.
        var targetDelay = text.Contains(':')
            ? HostMap.Read(text).FirstOrDefault(entry => NodeName.Same(entry.Node, target)).Item2
            : text;
        var baseMs = Written.Milliseconds(targetDelay ?? "");
        var maxMs = Written.Milliseconds(files.FindParameterValue(device, "pcmk_delay_max") ?? "");
        // A maximum above the base adds a random delay. A maximum below it caps the base.
        if (maxMs > baseMs) return null;
        return (maxMs > 0 ? maxMs : baseMs) + Written.Milliseconds(files.FindParameterValue(device, "delay") ?? "");
    }

    /// <summary>
    /// Whether both nodes may fence during a split. Without a Corosync file they are assumed to, because pcs and crmsh
    /// set <c>two_node</c> for two nodes. A tie breaker turns that off.
    /// </summary>
    private static bool BothMayFence(ClusterFiles files)
    {
        if (files.Corosync is not { } corosync) return true;
        if (files.FindOption("no-quorum-policy") is { } policy
            && ClusterFiles.GetAttribute(policy, "value") == "ignore")
            return true;
        if (corosync.FindSection("quorum") is not { } quorum) return false;
        return quorum["two_node"] == "1" && quorum["auto_tie_breaker"] != "1";
    }
}
