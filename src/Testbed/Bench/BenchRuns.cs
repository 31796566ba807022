using System.Diagnostics;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Runs the benchmark workloads: idle clusters of growing size, five nodes under faults, a thousand resources,
/// searches, and the history checker on a valid and an invalid history. All use one core, except the search over whole
/// runs.
/// </summary>
internal static class BenchRuns
{
    private static readonly (int Nodes, TimeSpan VirtualTime)[] IdleWorkloads =
    [
        (3, TimeSpan.FromHours(12)),
        (5, TimeSpan.FromHours(4)),
        (16, TimeSpan.FromMinutes(24)),
        (64, TimeSpan.FromSeconds(80)),
    ];

    private const int WarmUpRounds = 5;

    private static readonly TimeSpan ScenarioWallTimeBudget = TimeSpan.FromSeconds(2);

    private const int HistoryOperationCount = 10_000;
    private const int MaxResourceCount = 1000;

    /// <summary>
    /// The number of rows that <see cref="RunAll"/> yields. The 4 counts "faults", "resources", "history" and
    /// "violated".
    /// </summary>
    public static int Count => IdleWorkloads.Length + 4 + SearchBench.Count;

    /// <summary>Runs the workloads one by one, and yields the result of each as it ends.</summary>
    /// <param name="scale">Scales the length of each workload: 0.01 for a test, and 1 for a measurement.</param>
    public static IEnumerable<BenchRow> RunAll(double scale)
    {
        // Warm up without measuring, because the first rounds are slow while the JIT compiles the code.
        for (var round = 0; round < WarmUpRounds; round++) IdleBench.Run(nodes: 5, TimeSpan.FromHours(2) * scale);
        foreach (var (nodes, virtualTime) in IdleWorkloads)
        {
            var result = IdleBench.Run(nodes, virtualTime * scale);
            yield return new BenchRow(
                "idle", nodes, result.VirtualTime, result.WallTime, result.Events, result.AllocatedBytes);
        }

        yield return Measure("faults", EmbeddedScenario.Read("Bench.faults.yaml"), ScenarioWallTimeBudget * scale);
        var resourceCount = (int)(MaxResourceCount * Math.Min(scale, 1));
        yield return Measure("resources", CreateResourcesScenario(resourceCount), ScenarioWallTimeBudget * scale);
        foreach (var row in SearchBench.RunAll(scale)) yield return row;
        var operations = (int)(HistoryOperationCount * scale);
        yield return HistoryBench.Run("history", operations, isViolated: false);
        yield return HistoryBench.Run("violated", operations, isViolated: true);
    }

    /// <summary>
    /// Reads the "resources" scenario. Its template line, which contains <c>-each</c>, is repeated with the numbers
    /// from 1 to <paramref name="count"/>.
    /// </summary>
    private static Scenario CreateResourcesScenario(int count)
    {
        var lines =
            EmbeddedScenario.ReadText("Bench.resources.yaml").Split('\n').SelectMany(line => line.Contains("-each")
                ? Enumerable.Range(1, count).Select(number => line.Replace("-each", $"{number}"))
                : [line]);
        var text = string.Join('\n', lines);
        return EmbeddedScenario.Parse(text, "resources");
    }

    /// <summary>Runs the scenario with one seed after another, until the seeds or the wall time are used up.</summary>
    private static BenchRow Measure(string workload, Scenario scenario, TimeSpan wallTimeBudget)
    {
        ScenarioRunner.Run(scenario, seed: 0); // Warm up the JIT before measuring.
        var virtualTime = TimeSpan.Zero;
        var events = 0L;
        var bytes = GC.GetAllocatedBytesForCurrentThread();
        var clock = Stopwatch.StartNew();
        foreach (var seed in scenario.Seeds.All())
        {
            var run = ScenarioRunner.Run(scenario, seed);
            virtualTime += run.VirtualTime;
            events += run.Events;
            if (clock.Elapsed >= wallTimeBudget) break;
        }

        var wallTime = clock.Elapsed;
        bytes = GC.GetAllocatedBytesForCurrentThread() - bytes;
        return new BenchRow(workload, scenario.Cluster.Nodes.Count, virtualTime, wallTime, events, bytes);
    }
}
