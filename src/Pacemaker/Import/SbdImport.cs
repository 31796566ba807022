using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates SBD fencing. SBD with a disk becomes a poison pill device, and diskless SBD becomes a watchdog device.
/// </summary>
/// <remarks>
/// SBD is Pacemaker's daemon for self-fencing. The "wait" is how long the other nodes wait before they assume that a
/// lost node has reset itself, and becomes the device's timeout. For a disk, SBD calls it <c>msgwait</c>. A
/// <c>Consume…</c> call reads a setting and marks it as translated, whereas <c>Peek</c> only reads it.
/// </remarks>
/// <param name="sbdSettings">The settings of <c>/etc/sysconfig/sbd</c>. Empty if that file was not given.</param>
/// <param name="clusterProperties">The cluster properties of the CIB.</param>
/// <param name="cluster">The cluster as it has been imported so far.</param>
/// <param name="ledger">Receives the remarks.</param>
internal sealed class SbdImport(
    CorosyncSection sbdSettings, Attributes clusterProperties, ClusterConfiguration cluster, ImportLedger ledger)
{
    public const string SectionName = "sbd";
    public const string TwoNodeWatchdogMessage =
        "watchdogs cannot fence with two_node; use a quorum device or auto-tie-breaker";

    // The option's new and old name. The '|' separates such aliases.
    private const string WatchdogTimeoutOption = "fencing-watchdog-timeout|stonith-watchdog-timeout";
    private const string PlaceholderDisk = "/dev/disk/by-id/REPLACE-ME";
    private const int DefaultWatchdogSeconds = 5;

    /// <summary>Whether the resource, or one inside it, is a fence device that uses an SBD disk.</summary>
    public static bool UsesSbdDisk(ResourceDefinition resource) =>
        resource is { Class: "stonith", Type: "external/sbd" or "fence_sbd" } || resource.Children.Any(UsesSbdDisk);

    /// <summary>
    /// Whether the cluster properties turn on watchdog fencing, which needs no disk. Any timeout but zero does, even a
    /// negative one.
    /// </summary>
    public static bool IsDiskless(Attributes clusterProperties) =>
        CibValue.ParseTimeout(clusterProperties.Peek(WatchdogTimeoutOption)?.TrimStart('-') ?? "") is not null;

    /// <summary>
    /// Parses SBD's configuration file, which consists of shell assignments. An empty value means the default.
    /// </summary>
    public static CorosyncSection Parse(string name, string text)
    {
        var section = new CorosyncSection(name, SectionName, Line: 1);
        foreach (var (index, rawLine) in text.Split('\n').Index())
        {
            var line = rawLine.Split(" #")[0].Trim(); // Drops a trailing comment.
            if (line is "" or ['#', ..]) continue;
            if (line.Split('=', 2) is not [var key, var quoted])
            {
                section.SkippedLines.Add(index + 1);
                continue;
            }

            // Taking the last word of the key drops a leading 'export'.
            var variable = key.Trim().Split(' ')[^1];
            var value = quoted.Trim('"', '\'');
            if (value != "") section.Set(variable, value, index + 1);
        }

        return section;
    }

    /// <summary>
    /// Returns the watchdog device that <c>stonith-watchdog-timeout</c> implies. Returns null if the option is off or
    /// cannot be used, or if a resource already defines such a device.
    /// </summary>
    public FencingDevice? CreateImpliedWatchdog(IReadOnlyList<FencingDevice> devices)
    {
        if (ConsumeWatchdogTimeout() is not { } wait || devices.Any(each => each.Agent == FencingDevice.WatchdogAgent))
            return null;
        if (FindWatchdogObstacle(devices) is { } obstacle)
        {
            clusterProperties.AddRemark(WatchdogTimeoutOption, ImportImpact.Fencing, $"is left out: {obstacle}");
            return null;
        }

        var parameters = GetWatchdogParameters();
        var timeout = RaiseToMinimum(
            wait, isPoisonPill: false,
            outcome => clusterProperties.AddRemark(WatchdogTimeoutOption, ImportImpact.Fencing, outcome));
        return new FencingDevice(
            Index: devices.Count, "watchdog", FencingDevice.WatchdogAgent, cluster.AllNodes, parameters, timeout,
            Delays: new TimeSpan[cluster.Nodes.Count]);
    }

    /// <summary>Sets the parameters and the timeout of a watchdog or poison pill device.</summary>
    public FencingDevice CompleteDevice(FencingDevice device, ResourceDefinition resource, Attributes parameters)
    {
        var id = resource.Id;
        var hasDisk = UsesSbdDisk(resource);

        // The device is one of three: SBD's own agent for a disk, whose wait must be estimated; Ocf's poison pill
        // agent, whose timeout is already the wait; or a plain watchdog, whose wait is a cluster property.
        TimeSpan wait;
        if (hasDisk) wait = EstimateMsgwait(device);
        else if (device.IsPoisonPill) wait = device.Timeout;
        else wait = ConsumeWatchdogTimeout() ?? device.Timeout;

        var deviceParameters =
            hasDisk ? [new("disk", ChooseDisk(id, parameters))] : parameters.ConsumeAll(["disk", "device"]);
        var timeout = RaiseToMinimum(
            wait, device.IsPoisonPill,
            outcome => ledger.AddRemark(id, ImportImpact.Fencing, $"the wait of {id} {outcome}"));
        if (hasDisk)
            ledger.AddRemark(
                id, ImportImpact.Setup,
                $"the msgwait of {id} is estimated as {TimeText.Write(wait)}: compare 'timeout' with 'sbd dump'");

        // The resource's own parameters take precedence over those from SBD's file.
        var allParameters = deviceParameters.UnionBy(GetWatchdogParameters(), each => each.Key);
        return device with { Timeout = timeout, Parameters = [.. allParameters] };
    }

    /// <summary>Returns the reason why the cluster cannot get an implied watchdog device, or null if it can.</summary>
    private string? FindWatchdogObstacle(IReadOnlyList<FencingDevice> devices)
    {
        if (devices.Any(each => each.IsPoisonPill)) return "a node obeys either a poison pill or a plain watchdog";
        if (!clusterProperties.ConsumeBoolean("have-watchdog", defaultValue: true))
            return "have-watchdog says that SBD does not run";
        return cluster.Quorum.TwoNode ? TwoNodeWatchdogMessage : null;
    }

    /// <summary>
    /// Returns the watchdog timeout, or null without watchdog fencing. A negative value means that it is derived from
    /// SBD's own setting.
    /// </summary>
    private TimeSpan? ConsumeWatchdogTimeout()
    {
        var timeout = clusterProperties.Consume(
            WatchdogTimeoutOption, text => text is ['-', ..] ? GetDefaultWait() : CibValue.ParseDuration(text));
        return timeout is { Ticks: > 0 } ? timeout : null;
    }

    /// <summary>Returns twice SBD's watchdog timeout, which is the default wait for a node to reset itself.</summary>
    private TimeSpan GetDefaultWait() =>
        2 * TimeSpan.FromSeconds(sbdSettings.ConsumeNumber("SBD_WATCHDOG_TIMEOUT") ?? DefaultWatchdogSeconds);

    /// <summary>
    /// Estimates msgwait, which is stored only on the disk. Vendors advise a fencing timeout of 1.2 times msgwait, so
    /// the estimate is five sixths of the device's timeout. If that timeout is the default, SBD's default is assumed.
    /// </summary>
    private TimeSpan EstimateMsgwait(FencingDevice device) => device.Timeout == ClusterProperties.Default.FencingTimeout
        ? GetDefaultWait()
        : TimeSpan.FromSeconds((long)device.Timeout.TotalSeconds * 5 / 6);

    /// <summary>Raises a wait to the minimum that Ocf's watchdog fencing needs, and reports if it does so.</summary>
    private TimeSpan RaiseToMinimum(TimeSpan wait, bool isPoisonPill, Action<string> report)
    {
        // The wait must last at least LeastTokens token timeouts. In a cluster with a witness, a plain watchdog must
        // also outlast the wait for that witness.
        var tokenMinimum = cluster.Timing.Token * WatchdogTimes.LeastTokens;
        var minimum = !isPoisonPill && cluster.Quorum.Witness is { } witness
            ? WatchdogTimes.GetMinimumWaitWithWitness(witness, cluster.Timing)
            : tokenMinimum;
        if (wait >= minimum) return wait;

        // The message names the settings that would lower the minimum. Each explanation ends in "a", because the
        // sentence continues with "shorter 'token'".
        var explanation = minimum > tokenMinimum
            ? "must outlast the wait for the quorum device; a shorter 'timeout' there or a"
            : $"needs at least {WatchdogTimes.LeastTokens} tokens here; a";
        report($"became {TimeText.Write(minimum)}: a watchdog {explanation} shorter 'token' allows a faster failover");
        return minimum;
    }

    /// <summary>Returns the parameter that names the watchdog device, or none if it is the default one.</summary>
    private KeyValuePair<string, string>[] GetWatchdogParameters() =>
        sbdSettings.Consume("SBD_WATCHDOG_DEV") is { } path and not "/dev/watchdog" ? [new("device", path)] : [];

    /// <summary>Returns the first SBD disk, or a placeholder if none is known. Ocf uses only one disk.</summary>
    private string ChooseDisk(string id, Attributes parameters)
    {
        var disks = $"{parameters.Consume("devices|sbd_device")};{sbdSettings.Consume("SBD_DEVICE")}"
            .Split([';', ',', ' '], StringSplitOptions.RemoveEmptyEntries).Distinct().ToList();
        if (disks.Count > 1)
            ledger.AddRemark(
                id, ImportImpact.Fencing, $"{id} uses one disk here; left out: {string.Join(", ", disks.Skip(1))}");
        ledger.AddRemark(id, ImportImpact.Setup, disks is [var disk, ..]
            ? $"{id} became a poison pill, which needs 17 MiB of zeros on {disk}: erase it once SBD has stopped"
            : $"the disk of {id} is not known: replace {PlaceholderDisk}, or give /etc/sysconfig/sbd too");
        return disks.FirstOrDefault(PlaceholderDisk);
    }
}
