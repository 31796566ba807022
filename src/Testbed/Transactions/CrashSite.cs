using System.Diagnostics;
using Ocf.Cli;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.TestbedCli;

/// <summary>
/// The test environment of <see cref="CrashMatrix"/>: three real nodes, a PostgreSQL server and a MariaDB server in a
/// temporary folder. Each can be killed and restarted.
/// </summary>
internal sealed class CrashSite : IDisposable
{
    public const string PostgreSql = "postgresql";
    public const string MariaDb = "mariadb";

    /// <summary>The node that the client uses, whose transaction monitor coordinates the transactions.</summary>
    public const string Coordinator = "a";

    /// <summary>The node whose own store takes part in the transactions.</summary>
    public const string Participant = "b";

    /// <summary>The node that only stores the commit decisions.</summary>
    public const string Member = "c";

    private static readonly string[] NodeNames = [Coordinator, Participant, Member];
    private static readonly TimeSpan JoinTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly Dictionary<string, ServerProcess> _nodes = [];
    private readonly Dictionary<string, DatabaseServer> _databases = [];

    public string Folder { get; } = Directory.CreateTempSubdirectory("ocf-crash-").FullName;

    /// <summary>Returns a client for one node of the site in the given folder.</summary>
    public static Cluster CreateClient(string folder, string node) => new($"{folder}/{node}.sock");

    public async Task CreateAsync(CancellationToken stop)
    {
        // PostgreSQL may run as another user.
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(Folder, File.GetUnixFileMode(Folder) | UnixFileMode.OtherExecute);
        _databases[PostgreSql] = DatabaseServer.DefinePostgreSql($"{Folder}/{PostgreSql}");
        _databases[MariaDb] = DatabaseServer.DefineMariaDb($"{Folder}/{MariaDb}");
        await Task.WhenAll(_databases.Values.Select(database => database.CreateAsync(stop)));
        // Derive the loopback addresses from the process id, so that concurrent runs do not collide.
        var id = Environment.ProcessId;
        var nodes =
            NodeNames.Select((name, i) => $"  {name}: {{address: 127.{90 + i}.{id / 250 % 250}.{id % 250 + 1}}}\n");
        await File.WriteAllTextAsync(
            $"{Folder}/cluster.yaml",
            $"name: crash\nkey-file: key\nproperties: {{fencing-enabled: false}}\nnodes:\n{string.Concat(nodes)}",
            stop);
        ClusterKey.Create($"{Folder}/key");
        foreach (var name in NodeNames)
            _nodes[name] = new ServerProcess($"{Folder}/{name}.log", [
                Lab.InstalledPrograms.Node, "node", "run", "--config", $"{Folder}/cluster.yaml", "--node", name,
                "--data", $"{Folder}/{name}", "--socket", $"{Folder}/{name}.sock", "--no-realtime",
            ]);
    }

    public void Kill(string victim)
    {
        if (_databases.TryGetValue(victim, out var database)) database.Kill();
        else _nodes[victim].Kill();
    }

    /// <summary>
    /// Restarts the stores that were killed. Other nodes stay down, because recovery must not depend on them.
    /// </summary>
    public async Task StartStoresAsync(CancellationToken stop)
    {
        _nodes[Participant].Start();
        foreach (var database in _databases.Values) await database.StartAsync(stop);
    }

    /// <summary>Starts the nodes that are down, and waits until each of them sees all nodes as members.</summary>
    public async Task StartNodesAsync(CancellationToken stop)
    {
        foreach (var node in _nodes.Values) node.Start();
        var clock = Stopwatch.StartNew();
        foreach (var (name, node) in _nodes)
            while (!await SeesAllNodesAsync(name, stop))
            {
                if (clock.Elapsed > JoinTimeout)
                    throw new CommandFailure(ExitCode.Unavailable, $"node {name} does not join: {node.LogTail}");
                await Task.Delay(PollInterval, stop);
            }
    }

    public void Dispose()
    {
        foreach (var node in _nodes.Values) node.Dispose();
        foreach (var database in _databases.Values) database.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private async Task<bool> SeesAllNodesAsync(string node, CancellationToken stop)
    {
        try
        {
            var membership = await CreateClient(Folder, node).GetMembershipAsync(stop);
            return membership.IsQuorate && membership.Members.Count == NodeNames.Length;
        }
        catch (NodeUnavailableException)
        {
            return false;
        }
    }
}
