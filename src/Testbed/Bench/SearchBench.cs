using System.Diagnostics;
using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.Sim.Coyote;

namespace Ocf.TestbedCli;

/// <summary>
/// Measures how fast the simulator searches for failures. It times whole runs on all cores, and short schedules on one
/// core. A schedule is one order in which the nodes' inputs are delivered (see <see cref="ScheduleBench"/>).
/// </summary>
internal static class SearchBench
{
    /// <summary>The number of rows that <see cref="RunAll"/> yields.</summary>
    public const int Count = 3;

    private const int Schedules = 3000;
    private const int CoyoteSchedules = 600;

    private static readonly TimeSpan ExploreWallTime = TimeSpan.FromSeconds(5);

    /// <summary>Runs the benchmarks. <paramref name="scale"/> multiplies the amount of work of each.</summary>
    public static IEnumerable<BenchRow> RunAll(double scale)
    {
        yield return MeasureWholeRuns(ExploreWallTime * scale);
        MeasureSeededSchedules((int)(Schedules * scale)); // Warm up the JIT before measuring.
        yield return MeasureSeededSchedules((int)(Schedules * scale));
        yield return MeasureCoyoteSchedules((uint)(CoyoteSchedules * scale));
    }

    /// <summary>
    /// Measures swarm runs of one virtual minute, with every checker enabled and one thread per processor.
    /// </summary>
    private static BenchRow MeasureWholeRuns(TimeSpan wallTimeBudget)
    {
        var scenario = EmbeddedScenario.Read("Bench.swarm.yaml");
        var runs = 0L;
        var events = 0L;
        var virtualTime = TimeSpan.Zero;
        var clock = Stopwatch.StartNew();
        OrderedWork<ulong, RunResult>.Run(
            EnumerateSeeds().TakeWhile(_ => clock.Elapsed < wallTimeBudget), seed => ScenarioRunner.Run(scenario, seed),
            AddToTotals,
            Environment.ProcessorCount);
        return new BenchRow(
            "explore", scenario.Cluster.Nodes.Count, virtualTime, clock.Elapsed, events, AllocatedBytes: 0, runs);

        void AddToTotals(RunResult run)
        {
            runs++;
            events += run.Events;
            virtualTime += run.VirtualTime;
        }
    }

    /// <summary>Measures schedules whose choices come from the simulator's own seeded generator.</summary>
    private static BenchRow MeasureSeededSchedules(int schedules)
    {
        var bytes = GC.GetAllocatedBytesForCurrentThread();
        var clock = Stopwatch.StartNew();
        var events = EnumerateSeeds().Take(schedules).Sum(seed => ScheduleBench.Run(seed, choose: null));
        bytes = GC.GetAllocatedBytesForCurrentThread() - bytes;
        return new BenchRow("schedules", Nodes: 3, TimeSpan.Zero, clock.Elapsed, events, bytes, schedules);
    }

    /// <summary>Measures schedules whose choices come from Microsoft's Coyote, a concurrency testing tool.</summary>
    private static BenchRow MeasureCoyoteSchedules(uint schedules)
    {
        var seed = 0UL;
        var events = 0L;
        var clock = Stopwatch.StartNew();
        CoyoteEngine.Run(seed: 1, schedules, choose => events += ScheduleBench.Run(++seed, choose));
        return new BenchRow("coyote", Nodes: 3, TimeSpan.Zero, clock.Elapsed, events, AllocatedBytes: 0, schedules);
    }

    private static IEnumerable<ulong> EnumerateSeeds()
    {
        for (var seed = 1UL; ; seed++) yield return seed;
    }
}
