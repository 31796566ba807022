using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Runs the cells of the gray failure matrix, and the baseline ("quiet") clusters without a degraded node that they are
/// compared with.
/// </summary>
internal sealed class GrayMatrix(SeedSet seeds, ProgressLine progress, CancellationToken stop)
{
    /// <summary>Long enough to measure a failover that misses its bound.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    // The p99 of the baseline failover, by number of nodes.
    private readonly Dictionary<int, TimeSpan> _quiet = [];

    public GrayRow Run(GrayCell cell) => new(cell, RunAll(cell), QuietFailover(cell.Nodes));

    /// <summary>The p99 of the failover in a cluster of that size without a degraded node.</summary>
    public TimeSpan QuietFailover(int nodes)
    {
        if (_quiet.TryGetValue(nodes, out var failover)) return failover;
        var cell = new GrayCell(GrayWay.Quiet, IsCoordinator: false, nodes);
        var baseline = new GrayRow(cell, RunAll(cell), TimeSpan.Zero).Failover(percentile: 99);
        _quiet[nodes] = baseline;
        return baseline;
    }

    private List<GrayRun> RunAll(GrayCell cell)
    {
        var scenario = EmbeddedScenario.Parse(cell.Write(seeds, Timeout), cell.Name);
        var options = new RunOptions { StopAtFailure = false };
        var runs = new List<GrayRun>();
        SeedSweep.Run(
            scenario, seeds.All(), options, Environment.ProcessorCount, run => runs.Add(GrayRun.Of(run)),
            () => progress.Advance(cell.Name), stop);
        return runs;
    }
}
