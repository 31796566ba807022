using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf real aging</c>: compares the cost of each kind of work in an aged cluster and in a new one. In an aged
/// cluster every bounded history, such as that of fencings, is full, as after long use.
/// </summary>
internal static class AgingCommand
{
    private const int Writers = 64;

    /// <summary>
    /// The pause before each scrape of the metrics. The monitor caches a reading for a second, and a scrape that hit
    /// this cache would not query the node.
    /// </summary>
    private static readonly TimeSpan BetweenScrapes = TimeSpan.FromMilliseconds(1100);

    /// <summary>How long a short operation is repeated to get one measurement.</summary>
    private static readonly TimeSpan RoundDuration = TimeSpan.FromSeconds(1);

    /// <summary>The first rows of the report. Each has a label, and a function that makes one measurement.</summary>
    private static readonly (string Name, Func<ServiceCluster, CancellationToken, Task<TimeSpan>> Measure)[] Workloads =
    [
        ("a write", (cluster, stop) =>
            MeasureMeanAsync(node => cluster.Clients[node].State.SetAsync("key", "value", stop))),
        ($"a write, of {Writers} clients", MeasureConcurrentWritesAsync),
        ("a lock", (cluster, stop) => MeasureMeanAsync(async node =>
        {
            var heldLock = await cluster.Clients[node].Locks.AcquireAsync($"lock/{node}", cancellation: stop);
            await heldLock.DisposeAsync();
        })),
        ("`ocf status`", (cluster, stop) => MeasureMeanAsync(node => cluster.ShowStatusAsync(node, stop))),
        // Only the status request that `ocf status` sends, without the rest of that command.
        ("its request alone", (cluster, stop) => MeasureMeanAsync(node => cluster.Clients[node].GetStatusAsync(stop))),
        ("a scrape", MeasureScrapeAsync),
    ];

    public static Command Create(Terminal terminal)
    {
        var rounds = NumberOption.Create(
            "--rounds", "N", "How often each kind of work is measured", defaultValue: 7, max: 100);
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
    public static Command CreateBackupCommand()
    {
        var file = new Argument<FileInfo>("FILE").AcceptExistingOnly();
        var backup = new Argument<string>("BACKUP");
        var command = new Command("aged-backup", "Write a backup of a cluster file with full histories")
        {
            file, backup,
        };
        command.Hidden = true;
        command.SetAction(parsed =>
        {
            var agedBackup = AgedState.BuildBackup(parsed.GetRequiredValue(file).FullName).Backup;
            agedBackup.Write(parsed.GetRequiredValue(backup));
        });
        return command;
    }

    private static async Task CompareAsync(int rounds, TextWriter output, CancellationToken stop)
    {
        using ServiceCluster newCluster = new(isAged: false), agedCluster = new(isAged: true);
        await Task.WhenAll(newCluster.StartAsync(stop), agedCluster.StartAsync(stop));
        await AgingWorkload.RunAsync(agedCluster.Clients, stop);
        await output.WriteLineAsync("| time for | new | aged | aged : new |\n|---|--:|--:|--:|");
        foreach (var workload in Workloads) await MeasureAndPrintAsync([workload]);
        // These three steps depend on each other, so each round runs them in this order.
        await MeasureAndPrintAsync(
        [
            ("a failover", (cluster, token) => cluster.FailOverAsync(token)),
            ("a restart, until the node has read its store", (cluster, token) => cluster.RestartAsync(token)),
            ("and then until it serves", (cluster, token) => cluster.RejoinAsync(token)),
        ]);

        // Measures the steps in each round, and prints a table row with the medians of each step. It alternates between
        // the clusters, so that other load on the machine slows both equally.
        async Task MeasureAndPrintAsync(
            (string Name, Func<ServiceCluster, CancellationToken, Task<TimeSpan>> Measure)[] steps)
        {
            var times = new List<(string Name, ServiceCluster Cluster, double Milliseconds)>();
            for (var round = 0; round < rounds; round++)
                foreach (var cluster in new[] { newCluster, agedCluster })
                    foreach (var (name, measure) in steps)
                        times.Add((name, cluster, (await measure(cluster, stop)).TotalMilliseconds));
            var timesByStep = times.ToLookup(each => (each.Name, each.Cluster), each => each.Milliseconds);
            foreach (var (name, _) in steps)
            {
                var newMedian = Median(timesByStep[(name, newCluster)]);
                var agedMedian = Median(timesByStep[(name, agedCluster)]);
                await output.WriteLineAsync(string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {name} | {newMedian:F2} ms | {agedMedian:F2} ms | {agedMedian / newMedian:F2} |"));
            }
        }

        double Median(IEnumerable<double> times) => times.Order().ElementAt(rounds / 2);
    }

    /// <summary>
    /// Repeats the work for one round and returns its mean duration. It rotates over the nodes, so that it does not
    /// matter which one is the coordinator.
    /// </summary>
    private static async Task<TimeSpan> MeasureMeanAsync(Func<int, Task> work)
    {
        var clock = Stopwatch.StartNew();
        var count = 0;
        for (; clock.Elapsed < RoundDuration; count++) await work(count % ServiceCluster.NodeCount);
        return clock.Elapsed / count;
    }

    /// <summary>Runs concurrent writers, and returns the time per write at their combined throughput.</summary>
    private static async Task<TimeSpan> MeasureConcurrentWritesAsync(ServiceCluster cluster, CancellationToken stop)
    {
        var times = await Task.WhenAll(Enumerable.Range(0, Writers).Select(client => MeasureMeanAsync(_ =>
            cluster.Clients[client % ServiceCluster.NodeCount].State.SetAsync($"keys/{client}", "value", stop))));
        var writesPerSecond = times.Sum(timePerWrite => 1 / timePerWrite.TotalSeconds);
        return TimeSpan.FromSeconds(1 / writesPerSecond);
    }

    private static async Task<TimeSpan> MeasureScrapeAsync(ServiceCluster cluster, CancellationToken stop)
    {
        await Task.Delay(BetweenScrapes, stop);
        var clock = Stopwatch.StartNew();
        await cluster.ScrapeAsync(stop);
        return clock.Elapsed;
    }
}
