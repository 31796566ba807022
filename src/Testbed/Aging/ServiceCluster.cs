using System.Diagnostics;
using Ocf.Cli;
using Ocf.Client;
using Ocf.Lab;
using Ocf.Real;

namespace Ocf.TestbedCli;

/// <summary>
/// The real cluster that <see cref="AgingCommand"/> measures: three node processes on loopback addresses, with one
/// service, a fence device that acts at once, and a monitor. The service prefers n2, and fails over to n1.
/// </summary>
internal sealed class ServiceCluster : IDisposable
{
    public const int NodeCount = 3;

    private const int Port = 21406, HttpPort = 21407;

    // This resource agent runs no process. The service counts as running while a marker file exists beside the socket.
    private const string ResourceAgentScript = """
        #!/bin/sh
        case $1 in
            meta-data) echo '<resource-agent name="App"><parameters/><actions/></resource-agent>';;
            start) : > "$OCF_SOCKET.active";;
            stop) rm -f "$OCF_SOCKET.active";;
            monitor) [ -e "$OCF_SOCKET.active" ] || exit 7;;
        esac
        """;

    // This fence agent kills nothing, because the benchmark has already killed the node when it is fenced. "off" only
    // creates the marker file fence_bench.NODE, and "status" exits with 2 (powered off) while that file exists.
    private const string FenceAgentScript = """
        #!/bin/sh
        while IFS== read -r key value; do case $key in action) action=$value;; plug | port) off=$0.$value;; esac; done
        case $action in metadata) exit 1;; off) : > "$off";; status) [ ! -e "$off" ] || exit 2;; esac
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-aging-");
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly ServerProcess[] _nodes;
    private readonly ServerProcess _monitor;
    private readonly string _network;

    /// <summary>
    /// Writes the cluster's files, and prepares its processes. If <paramref name="isAged"/> is true, the nodes start
    /// from the stored state of an old cluster (<see cref="AgedState"/>) instead of empty data directories. Node i has
    /// the cluster file <c>n{i}.yaml</c>, the data directory <c>d{i}</c> and the socket <c>s{i}</c>.
    /// </summary>
    public ServiceCluster(bool isAged)
    {
        _network = isAged ? "127.63.3" : "127.63.2";
        int[] nodeIndexes = [.. Enumerable.Range(0, NodeCount)];
        ClusterKey.Create(GetPath("key"));
        InstallScript("agents/resource.d/bench/App", ResourceAgentScript);
        InstallScript("fence_bench", FenceAgentScript);
        var nodes = nodeIndexes.Select(i => $"n{i}: {{address: {_network}.{i + 1}, port: {Port}}}");
        // The high score outweighs the placement penalty for a node that has been fenced repeatedly.
        foreach (var i in nodeIndexes)
            File.WriteAllText(GetPath($"n{i}.yaml"), $$$"""
                name: aging
                key-file: key
                nodes: { {{{string.Join(", ", nodes)}}} }
                fencing: [{id: pdu, agent: fence_bench, targets: all}]
                resources: [{id: app, agent: "ocf:bench:App", prefer: {n2: 900000, n1: 1000}}]
                """);
        if (isAged) AgedState.Restore(
            GetPath("n0.yaml"), nodeIndexes.Select(i => ($"n{i}", GetPath($"n{i}.yaml"), GetPath($"d{i}"))));
        Clients = [.. nodeIndexes.Select(i => new Cluster(GetPath($"s{i}")))];
        _nodes =
        [
            .. nodeIndexes.Select(i => new ServerProcess(GetPath($"{i}.log"),
            [
                "env", "DOTNET_GCgen0size=1000000", InstalledPrograms.Node, "node", "run", "--config",
                GetPath($"n{i}.yaml"),
                "--node", $"n{i}", "--data", GetPath($"d{i}"), "--socket", GetPath($"s{i}"), "--agents",
                GetPath("agents"),
                "--fence-agents", _folder.FullName, "--no-realtime",
            ])),
        ];
        _monitor = new ServerProcess(
            GetPath("monitor.log"),
            [InstalledPrograms.Node, "monitor", "--socket", GetPath("s0"), "--listen", $"{_network}.1:{HttpPort}"]);
    }

    public IReadOnlyList<Cluster> Clients { get; }

    public async Task StartAsync(CancellationToken stop)
    {
        // Start n0 first: the oldest node becomes coordinator, and it must not be the node that fails.
        _nodes[0].Start();
        await AgingWorkload.PollUntilAsync(
            "a node does not start", async () => (await Clients[0].GetMembershipAsync(stop)).Members.Count > 0, stop);
        foreach (var node in _nodes) node.Start();
        await WaitUntilServingAsync(stop);
        _monitor.Start();
        await AgingWorkload.PollUntilAsync(
            "the monitor does not start", async () => await ScrapeAsync(stop) != "", stop);
    }

    /// <summary>Runs the command <c>ocf status</c>.</summary>
    public async Task ShowStatusAsync(int node, CancellationToken stop)
    {
        string[] command = [InstalledPrograms.Node, "status", "--socket", GetPath($"s{node}")];
        using var status = new ServerProcess("/dev/null", command);
        if (await status.RunAsync(stop) != 0) throw new CommandFailure(ExitCode.Unavailable, "'ocf status' has failed");
    }

    public Task<string> ScrapeAsync(CancellationToken stop) =>
        _http.GetStringAsync(new Uri($"http://{_network}.1:{HttpPort}/metrics"), stop);

    /// <summary>Kills n2, which runs the service.</summary>
    /// <returns>The time until the service has started on n1.</returns>
    public async Task<TimeSpan> FailOverAsync(CancellationToken stop)
    {
        _nodes[2].Kill();
        var clock = Stopwatch.StartNew();
        // The service dies with its node, so remove its marker file.
        File.Delete(GetPath("s2.active"));
        await AgingWorkload.PollUntilAsync(
            "the service is not recovered", () => Task.FromResult(IsServiceRunningOn(1)), stop);
        return clock.Elapsed;
    }

    /// <summary>Starts n2 again after a failover.</summary>
    /// <returns>The time until the node has read its store, and answers.</returns>
    public async Task<TimeSpan> RestartAsync(CancellationToken stop)
    {
        await Clients[0].Orders.SettleAsync(TimeSpan.FromMinutes(1), stop);
        // Without this marker file, the fence agent reports the node as powered on.
        File.Delete(GetPath("fence_bench.n2"));
        var clock = Stopwatch.StartNew();
        _nodes[2].Start();
        await AgingWorkload.PollUntilAsync(
            "the node does not start", async () => await Clients[2].GetMembershipAsync(stop) is not null, stop);
        return clock.Elapsed;
    }

    /// <summary>Waits until the service has moved back to n2.</summary>
    /// <returns>The time from the end of <c>RestartAsync</c> until the restarted node runs the service again.</returns>
    public async Task<TimeSpan> RejoinAsync(CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        await AgingWorkload.PollUntilAsync(
            "the service does not return", () => Task.FromResult(IsServiceRunningOn(2)), stop);
        var elapsed = clock.Elapsed;
        await WaitUntilServingAsync(stop);
        return elapsed;
    }

    public void Dispose()
    {
        _http.Dispose();
        _monitor.Dispose();
        foreach (var node in _nodes) node.Dispose();
        _folder.Delete(recursive: true);
    }

    private async Task WaitUntilServingAsync(CancellationToken stop)
    {
        await AgingWorkload.PollUntilAsync(
            "the service does not start", () => Task.FromResult(IsServiceRunningOn(2)), stop);
        await AgingWorkload.WaitUntilFormedAsync(Clients, stop);
    }

    private bool IsServiceRunningOn(int node) => File.Exists(GetPath($"s{node}.active"));

    private string GetPath(string file) => Path.Combine(_folder.FullName, file);

    private void InstallScript(string file, string script)
    {
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        Directory.CreateDirectory(Path.GetDirectoryName(GetPath(file)) ?? _folder.FullName);
        File.WriteAllText(GetPath(file), script + "\n");
        File.SetUnixFileMode(GetPath(file), UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }
}
