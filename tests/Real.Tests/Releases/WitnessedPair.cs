using System.Text.Json.Nodes;

namespace Ocf.Tests;

/// <summary>
/// The nodes a and b of any release from protocol level 3 on, with an arbiter or a quorum disk, and a monitor beside a.
/// A recording has the whole folder, because the arbiter knows the cluster by its key and the nodes know its address.
/// </summary>
internal sealed class WitnessedPair : IDisposable
{
    public const string Arbiter = "arbiter";
    public const string Disk = "disk";

    private const string Address = "127.61.1.1";
    private const string ArbiterPort = "5416";
    private const string MonitorAddress = $"{Address}:9664";

    /// <summary>A cluster file names its disk by an absolute path, and each run has another folder.</summary>
    private const string Device = $"/proc/self/cwd/{Disk}";

    public ReleaseCluster Cluster { get; } = new(Address, ["a", "b"]);

    /// <summary>The number of the last alert that the monitor has stored as delivered.</summary>
    public long AlertsDelivered => Directory.Exists(Cluster.At("monitor/alerts"))
        ? Directory.GetFiles(Cluster.At("monitor/alerts"))
            .Sum(cursor => long.TryParse(File.ReadAllText(cursor).Split(' ')[0], out var last) ? last : 0)
        : 0;

    public void Dispose() => Cluster.Dispose();

    public Task StartArbiterAsync()
    {
        string[] options = ["--data", Arbiter, "--address", Address, "--port", ArbiterPort];
        Cluster.Start(Arbiter, [Cluster.Program, "arbiter", "run", .. options]);
        return Cluster.UntilLoggedAsync(Arbiter, "arbiter at");
    }

    public Task StartMonitorAsync()
    {
        Cluster.Start(
            "monitor",
            [
                Cluster.Program, "monitor", "--socket", Cluster.SocketOf("a"), "--state-dir", "monitor",
                "--listen", MonitorAddress,
            ]);
        return Cluster.UntilLoggedAsync("monitor", "the next number is");
    }

    /// <summary>With the commands of the manual. The arbiter also gets a ticket, and the monitor an alert.</summary>
    public async Task AddArbiterAsync()
    {
        await StartArbiterAsync();
        var admit = await Cluster.RunAsync("arbiter request --config a/cluster.yaml");
        var add = await Cluster.RunAsync($"{admit["ocf ".Length..]} --data {Arbiter}");
        var fingerprint = add.Split(' ').Single(word => word.Length == 64);
        await File.WriteAllTextAsync(Cluster.At("a/next.yaml"), Cluster.Configuration + $$"""
            alerts: [{id: log, path: /bin/true}]
            tickets:
              - id: geo
                sites: [kept, other]
                arbiters: [{host: {{Address}}, port: {{ArbiterPort}}, fingerprint: '{{fingerprint}}'}]
            """);
        await Cluster.RunAsync("a", "config apply a/next.yaml");
        await Cluster.RunAsync("a", add["ocf ".Length..]);
        await UntilEnrolledAsync();
        await Cluster.RunAsync("a", "ticket grant geo --force --no-wait");
    }

    public async Task AddDiskAsync()
    {
        await File.WriteAllBytesAsync(Cluster.At(Disk), new byte[1 << 20]);
        await Cluster.RunAsync($"quorum disk init {Device} --config a/cluster.yaml");
        await Cluster.RunAsync("a", $"quorum disk add {Device}");
        await UntilEnrolledAsync();
    }

    public Task<string> ArbiterStatusAsync(string format = "text") =>
        Cluster.RunAsync($"arbiter status --data {Arbiter} -o {format}");

    /// <summary>The events that the monitor has kept, as JSON, up to the first loss of b.</summary>
    public async Task<List<string>> EventsAsync()
    {
        using var limit = new CancellationTokenSource(Polling.Limit);
        using var client = new HttpClient();
        using var stream = new StreamReader(await client.GetStreamAsync($"http://{MonitorAddress}/events?after=0"));
        var events = new List<string>();
        while (events is not [.., var last] || $"{JsonNode.Parse(last)!["kind"]}" != "node-left")
        {
            var line = await stream.ReadLineAsync(limit.Token);
            Assert.NotNull(line);
            if (line.StartsWith("data: ")) events.Add(line["data: ".Length..]);
        }

        return events;
    }

    /// <summary>Of the outputs that only a cluster with an arbiter and a monitor has, while a runs alone.</summary>
    public async Task<SortedSet<string>> JsonKeysAsync() => ProgramSurface.KeysOf(
        ("quorum", await Cluster.RunAsync("a", "quorum -o json")),
        ("arbiter status", await ArbiterStatusAsync("json")),
        ("events", string.Join('\n', await EventsAsync())));

    private async Task UntilEnrolledAsync()
    {
        foreach (var node in (string[])["a", "b"])
            await Polling.UntilAsync(
                async () => (await Cluster.RunAsync(node, "quorum")).Contains(": enrolled"), $"{node} has the witness");
    }
}
