using Ocf.Configuration;

namespace Ocf.Pacemaker;

/// <summary>
/// Adapts fence devices, levels and options so that Pacemaker fences as Ocf does, and writes the configuration of SBD,
/// which does watchdog and poison-pill fencing for Pacemaker. That part is the reverse of <see cref="SbdImport"/>.
/// </summary>
internal sealed class FencingExport(ClusterConfiguration original)
{
    /// <summary>The cluster, with the fence devices and levels that go into the CIB.</summary>
    public ClusterConfiguration Cluster { get; } = AdaptDevices(original);

    /// <summary>Returns the cluster options that Pacemaker needs for watchdog fencing.</summary>
    public IEnumerable<(string Name, string Value)> GetClusterOptions()
    {
        if (original.Fencing.Any(device => device.IsWatchdog)) yield return ("have-watchdog", "true");
        foreach (var device in original.Fencing.Where(each => each.Agent == FencingDevice.WatchdogAgent).Take(1))
            yield return ("stonith-watchdog-timeout", ExportedCluster.FormatDuration(device.Timeout));
    }

    /// <summary>Returns the text of SBD's configuration file, or null if the cluster needs no SBD.</summary>
    public string? BuildSbdFile()
    {
        if (original.Fencing.Where(each => each.IsWatchdog).MinBy(each => each.Timeout) is not { } device) return null;
        var disks =
            original.Fencing.Where(each => each.IsPoisonPill).Select(each => GetParameter(each, "disk")).Distinct();
        var diskLine = disks.Any() ? $"SBD_DEVICE={QuoteForShell(string.Join(';', disks))}\n" : "";

        // SBD's watchdog timeout is half of the time that the other nodes wait, which is the device's timeout.
        return diskLine
            + $"SBD_PACEMAKER=yes\n"
            + $"SBD_WATCHDOG_DEV={QuoteForShell(GetParameter(device, "device") ?? "/dev/watchdog")}\n"
            + $"SBD_WATCHDOG_TIMEOUT={GetTimeoutSeconds(device) / 2}\n";
    }

    public IEnumerable<string> GetMigrationNotes()
    {
        // In 'sbd create', -1 is the watchdog timeout and -4 is msgwait, both in seconds.
        foreach (var pill in original.Fencing.Where(each => each.IsPoisonPill))
            yield return $"{pill.Id} became fence_sbd: once Ocf has stopped on all nodes, run "
                + $"sbd -d {QuoteForShell(GetParameter(pill, "disk") ?? "")} -1 {GetTimeoutSeconds(pill) / 2} -4 "
                + $"{GetTimeoutSeconds(pill)} create";

        // These nodes have several fence devices, but no configured order for them.
        var nodesWithoutTopology = original.AllNodes.Where(node =>
            original.Topology.All(level => level.Target != node) && original.LevelsOf(node).Count > 1);
        if (!nodesWithoutTopology.IsEmpty)
            yield return $"Pacemaker may try the fence devices of "
                + $"{string.Join(", ", nodesWithoutTopology.Select(original.NameOf))} "
                + "in another order than that of the file; a 'fencing-topology' keeps it";
    }

    /// <summary>
    /// Converts watchdogs and poison pills to their SBD form, and drops unsafe devices and the levels that use them.
    /// Two kinds of device are unsafe under Pacemaker. A device without targets would be used for any node. A device
    /// that cuts off only certain resources would count as having fenced the whole node.
    /// </summary>
    private static ClusterConfiguration AdaptDevices(ClusterConfiguration cluster)
    {
        cluster = cluster.WithDevices(ToSbdDevice);
        return cluster with
        {
            Fencing = [.. cluster.Fencing.Where(IsSafe)],
            Topology =
            [
                // Pacemaker runs a level's devices in their listed order, so heuristics go before the real switches.
                .. cluster.Topology.Where(level => level.Devices.All(IsSafe))
                    .Select(level => new FencingLevel(level.Target, [.. level.Heuristics, .. level.FencingSwitches])),
            ],
        };

        static bool IsSafe(FencingDevice device) => !device.Targets.IsEmpty && device.Resources.Count == 0;
    }

    /// <summary>
    /// Converts a watchdog or poison pill device to its SBD form, and returns any other device unchanged. The pill's
    /// timeout becomes SBD's msgwait, which is how long a node waits after it has written a pill.
    /// </summary>
    private static FencingDevice ToSbdDevice(FencingDevice device)
    {
        if (!device.IsPoisonPill) return device.IsWatchdog ? device with { Reboots = true, Parameters = [] } : device;

        // The timeout of fence_sbd is 6/5 of msgwait, rounded up. An import computes msgwait back from this timeout,
        // unless the timeout equals the default fencing timeout. So add a second in that case.
        var msgwaitSeconds = GetTimeoutSeconds(device);
        var timeout = TimeSpan.FromSeconds((msgwaitSeconds * 6 + 4) / 5);
        if (timeout == ClusterProperties.Default.FencingTimeout) timeout += TimeSpan.FromSeconds(1);
        return device with
        {
            Agent = "fence_sbd",
            Reboots = true,
            Parameters =
                [new("devices", GetParameter(device, "disk") ?? ""), new("power_timeout", $"{msgwaitSeconds + 1}")],
            Timeout = timeout,
        };
    }

    /// <summary>Returns the timeout in whole seconds. It is at least 2, so that half of it is not zero.</summary>
    private static long GetTimeoutSeconds(FencingDevice device) => Math.Max(2, (long)device.Timeout.TotalSeconds);

    private static string? GetParameter(FencingDevice device, string name) =>
        device.Parameters.FirstOrDefault(each => each.Key == name).Value;

    private static string QuoteForShell(string text) => $"'{text.Replace("'", @"'\''")}'";
}
