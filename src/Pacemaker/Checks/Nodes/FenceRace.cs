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
        var isPairWithFencing = files.Members.Count == 2 && devices.Count > 0
            && files.IsOptionTrue("stonith-enabled", defaultValue: true);
        if (!isPairWithFencing) yield break;
        var hasPriorityDelay = files.FindOption("priority-fencing-delay") is { } delay
            && Written.Milliseconds(ClusterFiles.GetAttribute(delay, "value")) > 0;
        if (hasPriorityDelay) yield break;
        if (!BothMayFence(files)) yield break;
        // If a node cannot be fenced, it always wins, so there is no race.
        if (UnfencedNode.FindUnfencedMembers(files).Any()) yield break;
        if (GetCommonDelayMs(files, devices) is not { } commonMs) yield break;
        yield return Finding.Warning(
            devices[0],
            "after a cut link the two nodes can fence each other at the same time"
            + (commonMs == 0 ? "" : ", because both have the same delay"),
            commonMs == 0
                ? "set pcmk_delay_base=5s on the device that fences the more important node, or priority-fencing-delay"
                : "keep the delay only for fencing the more important node, or set priority-fencing-delay");
    }

    /// <summary>The delay before either node is fenced; null if it is random, or may differ between them.</summary>
    private static long? GetCommonDelayMs(ClusterFiles files, List<XElement> devices)
    {
        var delays = (
            from node in files.Members
            from device in devices
            where UnfencedNode.MayFence(files, device, node)
            select (Node: node, Ms: GetDelayMs(files, device, ClusterFiles.GetAttribute(node, "uname")))).ToList();
        if (delays.Exists(each => each.Ms is null)) return null;
        // A device without a list of hosts may serve either node, so any difference may decide the race. Otherwise,
        // compare the longest delay of each node.
        var hasDeviceWithoutHosts = devices.Exists(device => UnfencedNode.GetListedHosts(files, device) is null);
        var delaysToCompare = hasDeviceWithoutHosts
            ? delays.Select(each => each.Ms)
            : delays.GroupBy(each => each.Node, (_, nodeDelays) => nodeDelays.Max(each => each.Ms));
        var distinctDelays = delaysToCompare.Distinct().ToList();
        return distinctDelays is [var common] ? common : null;
    }

    /// <summary>
    /// Returns how long a device waits before it fences a target, or null if the time is random. This is the sum of
    /// Pacemaker's own delay (<c>pcmk_delay_base</c> and <c>pcmk_delay_max</c>) and the fence agent's <c>delay</c>.
    /// </summary>
    private static long? GetDelayMs(ClusterFiles files, XElement device, string target)
    {
        var text = files.FindParameterValue(device, "pcmk_delay_base") ?? "";
        // The value is either one time for all targets, or NODE:TIME pairs in the syntax of a host map.
        var targetDelay = text.Contains(':')
            ? HostMap.Read(text).FirstOrDefault(entry => NodeName.Same(entry.Node, target)).Item2
            : text;
        var baseMs = Written.Milliseconds(targetDelay ?? "");
        var maxMs = Written.Milliseconds(files.FindParameterValue(device, "pcmk_delay_max") ?? "");
        // A maximum above the base adds a random delay. A maximum below it caps the base. Zero means that none is set.
        if (maxMs > baseMs) return null;
        var pacemakerMs = maxMs > 0 ? maxMs : baseMs;
        var agentMs = Written.Milliseconds(files.FindParameterValue(device, "delay") ?? "");
        return pacemakerMs + agentMs;
    }

    /// <summary>
    /// Whether both nodes may fence during a split. Without a Corosync file they are assumed to, because pcs and crmsh
    /// set <c>two_node</c> for two nodes, which gives each node quorum alone. A tie breaker gives it to only one.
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
