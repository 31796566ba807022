namespace Ocf.Cli;

/// <summary>
/// The paths of the files of one machine in a development cluster. The fence agent <c>fence_dev</c> uses the same
/// paths.
/// </summary>
internal sealed record MachineFolder(string ClusterFolder, string Name)
{
    public static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    public string Config => PathOf("cluster.yaml");

    public string Log => PathOf("log");

    /// <summary>The folder for volatile files, like <c>/run</c>. It exists while the machine has power.</summary>
    public string RunFolder => PathOf("run");

    public string Socket => Path.Combine(ClusterFolder, $"{Name}.sock");

    /// <summary>The node's pid file, which exists while the node runs.</summary>
    public string PidFile => PathOf("pid");

    public string MonitorLog => PathOf("monitor.log");

    /// <summary>The monitor's pid file, which exists while the monitor runs.</summary>
    public string MonitorPidFile => PathOf("monitor.pid");

    /// <summary>The address that the monitor logged when it first started listening, or null if it has not.</summary>
    public string? MonitorAddress
    {
        get
        {
            if (!File.Exists(MonitorLog)) return null;
            // Look for the line "listening on http://ADDRESS/".
            foreach (var line in File.ReadLines(MonitorLog))
                if (line.Split('/') is ["listening on http:", "", var address, ""])
                    return address;
            return null;
        }
    }

    public string PathOf(string file) => Path.Combine(ClusterFolder, Name, file);

    /// <summary>
    /// Requests a power change by creating a file, and waits until the machine's process has deleted it.
    /// </summary>
    /// <param name="request"><c>on</c> or <c>off</c>.</param>
    public async Task SwitchAsync(string request, CancellationToken stop)
    {
        File.OpenHandle(PathOf(request), FileMode.Create, FileAccess.Write, FileShare.ReadWrite).Dispose();
        while (File.Exists(PathOf(request))) await Task.Delay(PollInterval, stop);
    }
}
