namespace Ocf.Tests;

/// <summary>One machine on loopback: a daemon, its monitor, an snmpd with its trap receiver, and its alerts.</summary>
internal sealed class MonitoredNode : IAsyncDisposable
{
    private readonly DirectoryInfo _folder;
    private readonly OcfProgram _monitor;

    /// <param name="cluster">Holds the key and the fence agent.</param>
    public MonitoredNode(string name, TemporaryFolder cluster, string configuration, NetSnmp snmp)
    {
        (Name, Snmp, _folder) = (name, snmp, Directory.CreateDirectory(cluster.At(name)));
        File.WriteAllText(At("cluster.yaml"), configuration);
        File.WriteAllText(At("alerts.log"), "");
        cluster.Script($"{name}/ocf/resource.d/test/file", $"""
            case $1 in
                monitor) [ -e {At("running")} ] || exit 7 ;;
                start) touch {At("running")} ;;
                stop) rm -f {At("running")} ;;
            esac
            """);
        _monitor = new OcfProgram(
            _folder, "monitor", "--socket", Socket, "--listen", Address, "--agentx", snmp.AgentX,
            "--state-dir", At("monitor"));
        Daemon = new OcfProgram(
            _folder, "node", "run", "--config", "cluster.yaml", "--node", name, "--data", "data", "--socket", Socket,
            "--agents", "ocf", "--fence-agents", cluster.Path);
    }

    public string Name { get; }

    public OcfProgram Daemon { get; }

    public NetSnmp Snmp { get; }

    public string Address { get; } = $"127.0.0.1:{FreePort.Take()}";

    public string Socket => At("node.sock");

    public string[] Alerts => File.ReadAllLines(At("alerts.log"));

    public bool IsListening => _monitor.Output.Contains("listening") && File.Exists(Socket);

    public void FailResource() => File.Delete(At("running"));

    public async ValueTask DisposeAsync()
    {
        _monitor.Dispose();
        Daemon.Dispose();
        await Snmp.DisposeAsync();
    }

    public override string ToString() => string.Join(
        '\n', [$"=== {Name}: {Daemon}", $"monitor: {_monitor}", .. Alerts, .. Snmp.Traps.Select(trap => $"{trap}")]);

    private string At(string file) => Path.Combine(_folder.FullName, file);
}
