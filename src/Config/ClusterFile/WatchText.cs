using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes the <c>watch</c> section of a resource, which configures failure detection beyond the regular
/// monitor: further monitors, heartbeats, and a pid file, cgroup or file to observe. With <c>reports</c>, clients on
/// the node may report the resource's health. A heartbeat is such a report.
/// </summary>
internal static class WatchText
{
    private const int MaxDepth = 100;

    private static readonly TimeSpan ShortestHeartbeat = TimeSpan.FromMilliseconds(100);

    private static readonly (string, MonitorRole)[] Roles =
        [.. Enum.GetValues<MonitorRole>().Select(role => (role.ToString(), role))];

    /// <returns>The resource with the watch options of the YAML node applied.</returns>
    public static Resource Read(ValueReader values, YamlNode? node, Resource resource)
    {
        if (values.Mapping(node, $"'watch' of resource '{resource.Id}'") is not { } section) return resource;
        var failures = values.Number(
            section.Get("failures"), "'failures'", otherwise: 1, min: 1, WatchOptions.MaxWindow);
        var watch = ResourceOptions.Watch.Read(values, section, WatchOptions.None) with
        {
            Monitors = [.. ReadMonitors(values, section.Get("monitors"), resource.MonitorTimeout)],
            // The resource counts as failed after 'failures' failed checks out of the last 'out-of'.
            Failures = failures,
            Window = values.Number(
                section.Get("out-of"), "'out-of'", otherwise: failures, min: failures, WatchOptions.MaxWindow),
        };
        // The default of 'reports' depends on the heartbeat timeout, so it can be applied only now.
        if (section.Get("reports") is null) watch = watch with { TakesReports = GetDefaults(watch).TakesReports };
        section.Finish(); // Reports any unknown keys.
        foreach (var (key, error) in FindErrors(watch, resource.Monitor))
            values.Diagnostics.Error(
                (section.Mapping.Find(key) ?? section.Mapping).Place, Codes.Contradiction, $"'{key}' {error}");
        return resource with { Watch = watch };
    }

    public static MappingBuilder Write(Resource resource)
    {
        var watch = resource.Watch;
        var monitors = watch.Monitors.Select(monitor => new MappingBuilder()
            .AddTime("interval", monitor.Interval)
            .AddTime("timeout", monitor.Timeout, resource.MonitorTimeout)
            .AddUnless(monitor.Depth == 0, "depth", $"{monitor.Depth}")
            .AddUnless(monitor.Role == MonitorRole.Started, "role", $"{monitor.Role}")
            .Mapping);
        return new MappingBuilder()
            .Add("monitors", watch.Monitors.Count == 0 ? null : new YamlSequence(Place: default, [.. monitors]))
            .AddUnless(watch.Failures == 1, "failures", $"{watch.Failures}")
            .AddUnless(watch.Window == watch.Failures, "out-of", $"{watch.Window}")
            .AddOptions(ResourceOptions.Watch, watch, GetDefaults(watch));
    }

    /// <summary>Returns the default options. Reports are on by default if there is a heartbeat timeout.</summary>
    private static WatchOptions GetDefaults(WatchOptions watch) =>
        WatchOptions.None with { TakesReports = watch.HeartbeatTimeout > TimeSpan.Zero };

    private static IEnumerable<RecurringMonitor> ReadMonitors(ValueReader values, YamlNode? node, TimeSpan timeout)
    {
        foreach (var item in values.List(node, "'monitors'"))
        {
            if (values.Mapping(item, "a monitor") is not { } monitor) continue;
            yield return new RecurringMonitor(
                values.Time(monitor.Require("interval"), "'interval'", TimeSpan.Zero),
                values.Time(monitor.Get("timeout"), "'timeout'", timeout),
                values.Number(monitor.Get("depth"), "'depth'", otherwise: 0, min: 0, MaxDepth),
                values.Word(monitor.Get("role"), "'role'", MonitorRole.Started, Roles));
            monitor.Finish();
        }
    }

    /// <summary>Returns each invalid or contradictory option, as its key and the rest of the error message.</summary>
    private static IEnumerable<(string Key, string Fault)> FindErrors(WatchOptions watch, TimeSpan regularInterval)
    {
        if (watch.Monitors.Count > WatchOptions.MaxMonitors)
            yield return ("monitors", $"has more than {WatchOptions.MaxMonitors} entries");
        var intervals = watch.Monitors.Select(monitor => monitor.Interval).Append(regularInterval);
        if (intervals.Any(interval => interval > TimeSpan.Zero && interval <= watch.Jitter))
            yield return ("jitter", "must be shorter than the interval of every monitor");
        var hasHeartbeatWarning = watch.HeartbeatWarning > TimeSpan.Zero;
        if (hasHeartbeatWarning && watch.HeartbeatWarning >= watch.HeartbeatTimeout)
            yield return ("heartbeat-warning", "needs a longer 'heartbeat-timeout'");
        if (watch.HeartbeatLimit > TimeSpan.Zero && watch.HeartbeatLimit < ShortestHeartbeat)
            yield return (
                hasHeartbeatWarning ? "heartbeat-warning" : "heartbeat-timeout",
                $"is at least {TimeText.Write(ShortestHeartbeat)}");
        if (watch.HeartbeatTimeout > TimeSpan.Zero && !watch.TakesReports)
            yield return ("reports", "cannot be false beside 'heartbeat-timeout': a heartbeat is a report");
        (string, string)[] paths = [("pid-file", watch.PidFile), ("cgroup", watch.Cgroup), ("file", watch.File)];
        foreach (var (key, path) in paths)
            if (path != "" && !path.StartsWith('/'))
                yield return (key, "must be a path that begins with '/'");
    }
}
