using Ocf.Configuration;

namespace Ocf.Pacemaker;

/// <summary>
/// Adapts fence devices, levels and options so that Pacemaker fences as Ocf does, and writes the SBD configuration. The
/// latter is the reverse of <see cref="SbdImport"/>.
/// </summary>
internal sealed class FencingExport(ClusterConfiguration given)
{
    /// <summary>The cluster, with the fence devices and levels that go into the CIB.</summary>
    public ClusterConfiguration Cluster { get; } = Adapt(given);

    /// <summary>Returns the cluster options that Pacemaker needs for watchdog fencing.</summary>
    public IEnumerable<(string Name, string Value)> Options()
    {
        if (given.Fencing.Any(device => device.IsWatchdog)) yield return ("have-watchdog", "true");
        foreach (var device in given.Fencing.Where(each => each.Agent == FencingDevice.WatchdogAgent).Take(1))
            yield return ("stonith-watchdog-timeout", ExportedCluster.Text(device.Timeout));
    }

    /// <summary>Returns the text of SBD's configuration file, or null if the cluster needs no SBD.</summary>
    public string? SbdFile()
    {
        if (given.Fencing.Where(each => each.IsWatchdog).MinBy(each => each.Timeout) is not { } device) return null;
        var disks = given.Fencing.Where(each => each.IsPoisonPill).Select(each => Parameter(each, "disk")).Distinct();
        var diskLine = disks.Any() ? $"SBD_DEVICE={Quote(string.Join(';', disks))}\n" : "";
        return diskLine
            + $"SBD_PACEMAKER=yes\nSBD_WATCHDOG_DEV={Quote(Parameter(device, "device") ?? "/dev/watchdog")}\n"
            + $"SBD_WATCHDOG_TIMEOUT={Seconds(device) / 2}\n";
    }

    public IEnumerable<string> Notes()
    {
        // In 'sbd create', -1 is the watchdog timeout and -4 is msgwait, both in seconds.
        foreach (var pill in given.Fencing.Where(each => each.IsPoisonPill))
            yield return $"{pill.Id} became fence_sbd: once Ocf has stopped on all nodes, run "
                + $"sbd -d {Quote(Parameter(pill, "disk") ?? "")} -1 {Seconds(pill) / 2} -4 {Seconds(pill)} create";
        var unordered = given.AllNodes.Where(node =>
            given.Topology.All(level => level.Target != node) && given.LevelsOf(node).Count > 1);
        if (!unordered.IsEmpty)
            yield return $"Pacemaker may try the fence devices of {string.Join(", ", unordered.Select(given.NameOf))} "
                + "in another order than that of the file; a 'fencing-topology' keeps it";
    }

    /// <summary>
    /// Drops the devices that would be unsafe under Pacemaker, and the levels that use them. Pacemaker would use a
    /// device without targets for any node, and would treat the fencing of one resource's path as the fencing of the
    /// whole node. The devices of each level are also sorted, because Pacemaker runs them in their listed order.
    /// </summary>
    private static ClusterConfiguration Adapt(ClusterConfiguration cluster)
    {
        cluster = cluster.WithDevices(ForSbd);
        return cluster with
        {
            Fencing = [.. cluster.Fencing.Where(IsSafe)],
            Topology =
            [
                .. cluster.Topology.Where(level => level.Devices.All(IsSafe))
                    .Select(level => new FencingLevel(level.Target, [.. level.Guards, .. level.Switches])),
            ],
        };

        static bool IsSafe(FencingDevice device) => !device.Targets.IsEmpty && device.Resources.Count == 0;
    }

    /// <summary>
    /// Converts a watchdog or poison pill device to its SBD form. The pill's timeout becomes SBD's msgwait, and the
    /// timeout of fence_sbd is 1.2 times that, rounded up. A second is added if the result equals the default fencing
    /// timeout, because an import derives no msgwait from the default.
    /// </summary>
    private static FencingDevice ForSbd(FencingDevice device)
    {
        if (!device.IsPoisonPill) return device.IsWatchdog ? device with { Reboots = true, Parameters = [] } : device;
        var timeout = TimeSpan.FromSeconds((Seconds(device) * 6 + 4) / 5);
        return device with
        {
            Agent = "fence_sbd",
            Reboots = true,
            Parameters =
                [new("devices", Parameter(device, "disk") ?? ""), new("power_timeout", $"{Seconds(device) + 1}")],
            Timeout = timeout + TimeSpan.FromSeconds(timeout == ClusterProperties.Default.FencingTimeout ? 1 : 0),
        };
    }

    /// <summary>Returns the timeout in whole seconds. It is at least 2, so that half of it is not zero.</summary>
    private static long Seconds(FencingDevice device) => Math.Max(2, (long)device.Timeout.TotalSeconds);

    private static string? Parameter(FencingDevice device, string name) =>
        device.Parameters.FirstOrDefault(each => each.Key == name).Value;

    private static string Quote(string text) => $"'{text.Replace("'", @"'\''")}'";
}
