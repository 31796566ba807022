using System.CommandLine;
using System.Diagnostics;
using System.Globalization;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf real aging</c>: compares the cost of each kind of work in an aged cluster and in a new one.
/// </summary>
internal static class AgingCommand
{
    private const int Writers = 64;

    /// <summary>
    /// The monitor caches a reading for a second, and a scrape that hits this cache does not query the node.
    /// </summary>
    private static readonly TimeSpan BetweenScrapes = TimeSpan.FromMilliseconds(1100);

    /// <summary>How long a short operation is repeated to get one measurement.</summary>
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(1);

    /// <summary>The first rows of the report. Each has a label, and a function that makes one measurement.</summary>
    private static readonly (string Name, Func<ServiceCluster, CancellationToken, Task<TimeSpan>> Measure)[] Kinds =
    [
        ("a write", (cluster, stop) => RepeatAsync(node => cluster.Clients[node].State.SetAsync("key", "value", stop))),
        ($"a write, of {Writers} clients", WriteTogetherAsync),
        ("a lock", (cluster, stop) => RepeatAsync(async node =>
        {
            var heldLock = await cluster.Clients[node].Locks.AcquireAsync($"lock/{node}", cancellation: stop);
            await heldLock.DisposeAsync();
        })),
        ("`ocf status`", (cluster, stop) => RepeatAsync(node => cluster.ShowStatusAsync(node, stop))),
        ("its request alone", (cluster, stop) => RepeatAsync(node => cluster.Clients[node].GetStatusAsync(stop))),
        ("a scrape", ScrapeAsync),
    ];

    public static Command Create(Terminal terminal)
    {
        var rounds = NumberOption.Create(
            "--rounds", "N", "How often each kind of work is measured", defaultValue: 7, most: 100);
        var command = new Command("aging", "Measure a cluster whose histories are all full, beside a new one")
        {
            rounds,
        };
        command.SetAction((parsed, stop) => CompareAsync(parsed.GetValue(rounds), terminal.Output, stop));
        return command;
    }

    /// <summary>
    /// Creates the hidden command <c>aged-backup</c>, for scripts that also measure other stacks and start their own
    /// nodes.
    /// </summary>
    public static Command Backup()
    {
        var file = new Argument<FileInfo>("FILE").AcceptExistingOnly();
        var backup = new Argument<string>("BACKUP");
        var command = new Command("aged-backup", "Write a backup of a cluster file with full histories")
        {
            file, backup,
        };
        command.Hidden = true;
        command.SetAction(parsed =>
            AgedState.Of(parsed.GetRequiredValue(file).FullName).Backup.Write(parsed.GetRequiredValue(backup)));
        return command;
    }

    private static async Task CompareAsync(int rounds, TextWriter output, CancellationToken stop)
    {
        using ServiceCluster young = new(isAged: false), aged = new(isAged: true);
        await Task.WhenAll(young.StartAsync(stop), aged.StartAsync(stop));
        await AgingWork.RunAsync(aged.Clients, stop);
        await output.WriteLineAsync("| time for | new | aged | aged : new |\n|---|--:|--:|--:|");
        foreach (var kind in Kinds) await RunAsync([kind]);
        // These three steps depend on each other, so each round runs them in this order.
        await RunAsync(
        [
            ("a failover", (cluster, token) => cluster.FailOverAsync(token)),
            ("a restart, until the node has read its store", (cluster, token) => cluster.RestartAsync(token)),
            ("and then until it serves", (cluster, token) => cluster.RejoinAsync(token)),
        ]);

        // Measures the steps in each round, and prints a table row with the medians of each step. It alternates between
        // the clusters, so that other load on the machine slows both equally.
        async Task RunAsync((string Name, Func<ServiceCluster, CancellationToken, Task<TimeSpan>> Measure)[] steps)
        {
            var times = new List<(string Name, ServiceCluster Cluster, double Milliseconds)>();
            for (var round = 0; round < rounds; round++)
                foreach (var cluster in new[] { young, aged })
                    foreach (var (name, measure) in steps)
                        times.Add((name, cluster, (await measure(cluster, stop)).TotalMilliseconds));
            var taken = times.ToLookup(each => (each.Name, each.Cluster), each => each.Milliseconds);
            foreach (var (name, _) in steps)
            {
                var before = Median(taken[(name, young)]);
                var after = Median(taken[(name, aged)]);
                await output.WriteLineAsync(string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {name} | {before:F2} ms | {after:F2} ms | {after / before:F2} |"));
            }
        }

        double Median(IEnumerable<double> times) => times.Order().ElementAt(rounds / 2);
    }

    /// <summary>
    /// Repeats the work for one round and returns its mean duration. It rotates over the nodes, so that it does not
    /// matter which one is the coordinator.
    /// </summary>
    private static async Task<TimeSpan> RepeatAsync(Func<int, Task> work)
    {
        var clock = Stopwatch.StartNew();
        var count = 0;
        for (; clock.Elapsed < Round; count++) await work(count % ServiceCluster.Members);
        return clock.Elapsed / count;
    }

    /// <summary>Runs concurrent writers, and returns the time per write at their combined throughput.</summary>
    private static async Task<TimeSpan> WriteTogetherAsync(ServiceCluster cluster, CancellationToken stop)
    {
        var times = await Task.WhenAll(Enumerable.Range(0, Writers).Select(client => RepeatAsync(_ =>
            cluster.Clients[client % ServiceCluster.Members].State.SetAsync($"keys/{client}", "value", stop))));
        var writesPerSecond = times.Sum(timePerWrite => 1 / timePerWrite.TotalSeconds);
        return TimeSpan.FromSeconds(1 / writesPerSecond);
    }

    private static async Task<TimeSpan> ScrapeAsync(ServiceCluster cluster, CancellationToken stop)
    {
        await Task.Delay(BetweenScrapes, stop);
        var clock = Stopwatch.StartNew();
        await cluster.ScrapeAsync(stop);
        return clock.Elapsed;
    }
}
