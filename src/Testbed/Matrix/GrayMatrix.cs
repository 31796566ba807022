using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Runs the gray failure matrix, which measures how long the failover from a dead node takes while another node is
/// degraded. Each cell of the matrix is one kind of degradation in a cluster of one size. A cell is compared with a
/// baseline: a cluster of the same size without a degraded node.
/// </summary>
internal sealed class GrayMatrix(SeedSet seeds, ProgressLine progress, CancellationToken stop)
{
    /// <summary>Long enough to measure a failover that misses its bound.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    // The p99 of the baseline failover, by number of nodes.
    private readonly Dictionary<int, TimeSpan> _baselineBySize = [];

    public GrayRow Run(GrayCell cell) => new(cell, RunAllSeeds(cell), GetBaselineFailover(cell.Nodes));

    /// <summary>The p99 of the failover in a cluster of that size without a degraded node.</summary>
    public TimeSpan GetBaselineFailover(int nodes)
    {
        if (_baselineBySize.TryGetValue(nodes, out var failover)) return failover;
        var cell = new GrayCell(GrayDegradation.Baseline, IsCoordinator: false, nodes);
        var baseline = new GrayRow(cell, RunAllSeeds(cell), TimeSpan.Zero).GetFailoverPercentile(percentile: 99);
        _baselineBySize[nodes] = baseline;
        return baseline;
    }

    private List<GrayRun> RunAllSeeds(GrayCell cell)
    {
        var scenario = EmbeddedScenario.Parse(cell.ToScenarioText(seeds, Timeout), cell.Name);
        var options = new RunOptions { StopAtFailure = false };
        var runs = new List<GrayRun>();
        SeedSweep.Run(
            scenario, seeds.All(), options, Environment.ProcessorCount, run => runs.Add(GrayRun.FromResult(run)),
            () => progress.Advance(cell.Name), stop);
        return runs;
    }
}
