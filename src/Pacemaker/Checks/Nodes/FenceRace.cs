using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>When the link between two nodes is cut, each fences the other, and without a delay both win.</summary>
internal static class FenceRace
{
    private static readonly string[] Delays = ["pcmk_delay_base", "pcmk_delay_max", "delay"];

    public static Check Check { get; } = new("fence-race", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var devices = files.EnabledFenceDevices.ToList();
        if (files.Members.Count != 2 || devices.Count == 0 || !files.IsOn("stonith-enabled", true)) yield break;
        if (files.Option("priority-fencing-delay") is { } delay
            && Written.Milliseconds(ClusterFiles.Text(delay, "value")) > 0) yield break;
        if (devices.Exists(device => Array.Exists(Delays, name => files.Parameter(device, name) is not null)))
            yield break;
        if (!BothMayFence(files)) yield break;
        // A node that cannot be fenced always wins.
        if (UnfencedNode.In(files).Any()) yield break;
        yield return Finding.Warning(
            devices[0],
            "after a cut link the two nodes can fence each other at the same time",
            "set pcmk_delay_base=5s on the device that fences the more important node, or priority-fencing-delay");
    }

    /// <summary>pcs and crmsh give a pair <c>two_node</c>. A tie breaker turns that off.</summary>
    private static bool BothMayFence(ClusterFiles files) =>
        files.Corosync is not { } corosync
        || (files.Option("no-quorum-policy") is { } policy && ClusterFiles.Text(policy, "value") == "ignore")
        || (corosync.Section("quorum") is { } quorum && quorum["two_node"] == "1" && quorum["auto_tie_breaker"] != "1");
}
