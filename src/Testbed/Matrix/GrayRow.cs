using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// One row of the gray failure matrix (<c>ocf sim matrix</c>), whose runs crash one node while another is degraded. A
/// cell is one kind of degradation in one cluster size. The row aggregates a cell's runs, and checks them against the
/// cell's bounds on the failover time and on the number of views.
/// </summary>
/// <param name="Baseline">The p99 of the failover in a cluster of this size without a degraded node.</param>
internal sealed record GrayRow(GrayCell Cell, IReadOnlyList<GrayRun> Runs, TimeSpan Baseline)
{
    private readonly long[] _sortedFailoverTicks = [.. Runs.Select(run => run.Failover.Ticks).Order()];

    /// <summary>The limit on the p99 of the failover time.</summary>
    public TimeSpan FailoverBound => Cell.GetFailoverBound(Baseline);

    public long MaxViewCount => Runs.Max(run => run.Views);

    /// <summary>Runs in which a healthy node was fenced.</summary>
    public int HealthyFencedRuns => Runs.Count(run => run.IsHealthyNodeFenced);

    /// <summary>The ids of the invariants that any run broke, separated by spaces; empty if there are none.</summary>
    public string BrokenInvariants =>
        string.Join(' ', Runs.Select(run => run.BrokenInvariant).Where(id => id != "").Distinct().Order());

    public bool MeetsBounds => MissedRequirements == "";

    /// <summary>The requirements that the cell missed, worst first; empty if it meets them all.</summary>
    public string MissedRequirements => string.Join(", ", DescribeMisses());

    /// <summary>
    /// The seed of the run that best shows the missed requirement. A fenced healthy node ranks first, and a broken
    /// invariant second. Then comes the longest failover if the cell is too slow, and otherwise the most views.
    /// </summary>
    public ulong WorstSeed => Runs
        .OrderByDescending(run => run.IsHealthyNodeFenced)
        .ThenByDescending(run => run.BrokenInvariant != "")
        .ThenByDescending(run => GetFailoverPercentile(99) > FailoverBound ? run.Failover.Ticks : run.Views)
        .First().Seed;

    public TimeSpan GetFailoverPercentile(int percentile) =>
        new(LimitJudge.Percentile(_sortedFailoverTicks, percentile));

    private IEnumerable<string> DescribeMisses()
    {
        if (HealthyFencedRuns > 0)
            yield return $"a healthy node fenced in {HumanFormat.Count(HealthyFencedRuns, "run")}";
        if (BrokenInvariants != "") yield return $"broken: {BrokenInvariants}";
        if (GetFailoverPercentile(99) > FailoverBound)
        {
            var excess = RoundToTenths(GetFailoverPercentile(99) - FailoverBound);
            yield return $"failover {HumanFormat.ExactDuration(excess)} too long";
        }

        if (MaxViewCount > Cell.MaxViews) yield return HumanFormat.Count(MaxViewCount, "view");
    }

    private static TimeSpan RoundToTenths(TimeSpan span) => TimeSpan.FromSeconds(Math.Round(span.TotalSeconds, 1));
}
