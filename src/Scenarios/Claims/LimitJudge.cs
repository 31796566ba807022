namespace Ocf.Scenarios;

/// <summary>The result of checking one bound of a limit.</summary>
/// <param name="Actual">
/// The statistic's value; null if the metric was never measured. It is <see cref="long.MaxValue"/> for an outage that
/// had not ended when its run did.
/// </param>
/// <param name="WorstSeed">
/// The seed of the value that is furthest from what the bound demands; null if the metric was never measured.
/// </param>
public sealed record LimitResult(
    Limit Limit, LimitBound Bound, Verdict Verdict, long? Actual, ulong? WorstSeed, string Explanation);

/// <summary>
/// Judges the limits of a scenario over all its runs. A limit names a metric, such as the failover time, and has one or
/// more bounds. A bound compares a statistic of the metric's values, such as the maximum, with a number.
/// </summary>
public sealed class LimitJudge(Scenario scenario)
{
    private readonly Dictionary<string, Measured> _samplesByMetric = scenario.Expect.Limits
        .Select(limit => limit.Metric).Distinct().ToDictionary(metric => metric, _ => new Measured());

    /// <summary>Judges a single run.</summary>
    public static IReadOnlyList<LimitResult> Judge(
        Scenario scenario, ulong seed, IReadOnlyDictionary<string, IReadOnlyList<long>> values)
    {
        var judge = new LimitJudge(scenario);
        judge.Add(seed, values);
        return judge.Judge();
    }

    /// <summary>
    /// Returns the nearest-rank percentile of sorted values: the smallest value that at least that percentage of the
    /// values do not exceed.
    /// </summary>
    public static long Percentile(ReadOnlySpan<long> sorted, int percentile) =>
        sorted[(int)PercentileRank(sorted.Length, percentile) - 1];

    /// <summary>Returns the position of a percentile among sorted values, rounded up and counted from 1.</summary>
    internal static long PercentileRank(long count, int percentile) => Math.Max((count * percentile + 99) / 100, 1);

    /// <summary>Computes the bound's statistic over sorted values.</summary>
    public static long Measure(LimitBound bound, ReadOnlySpan<long> sorted)
    {
        switch (bound.Statistic)
        {
            case Statistic.Max:
                return sorted[^1];
            case Statistic.Min:
                return sorted[0];
            // An outage that never ended has the greatest possible value, and makes the mean unbounded too.
            case Statistic.Mean when sorted[^1] == OpenOutage.Duration:
                return OpenOutage.Duration;
            case Statistic.Mean:
                Int128 sum = 0;
                foreach (var value in sorted) sum += value;
                return (long)(sum / sorted.Length);
            default:
                return Percentile(sorted, bound.Percentile);
        }
    }

    /// <summary>Adds the values of one run. Runs must be added in the order of their seeds.</summary>
    /// <param name="values">For each metric, one value per measurement, in microseconds or as a count.</param>
    public void Add(ulong seed, IReadOnlyDictionary<string, IReadOnlyList<long>> values)
    {
        foreach (var (metric, samples) in _samplesByMetric)
            if (values.TryGetValue(metric, out var runValues))
                samples.Add(seed, runValues);
    }

    /// <summary>Returns one result for each bound of each limit, from all runs that were added.</summary>
    public IReadOnlyList<LimitResult> Judge()
    {
        var results = new List<LimitResult>();
        foreach (var limit in scenario.Expect.Limits)
        {
            var samples = _samplesByMetric[limit.Metric];
            long[] sorted = [.. samples.Values.Order()];
            var metric = scenario.Testbed.FindMetric(limit.Metric);
            foreach (var bound in limit.Bounds)
            {
                results.Add(sorted.Length == 0
                    ? JudgeUnmeasured(limit, bound)
                    : JudgeBound(limit, bound, sorted, samples, metric));
            }
        }

        return results;
    }

    private static LimitResult JudgeBound(
        Limit limit, LimitBound bound, long[] sorted, Measured samples, Metric? metric)
    {
        var actual = Measure(bound, sorted);
        var verdict = bound.Comparison.Compare(actual, bound.Value) ? Verdict.Held : Verdict.Failed;
        var worstSeed = IsUpperBound(bound) ? samples.SeedOfGreatest : samples.SeedOfLeast;
        var sampleCountText = sorted.Length == 1 ? "one value" : $"{sorted.Length} values";
        var description = actual == OpenOutage.Duration
            ? $"{bound.Text}: {OpenOutage.Description}"
            : $"{bound.Text}: {FormatValue(metric, actual)} over {sampleCountText}";
        if (verdict == Verdict.Failed) description += $", worst with seed {worstSeed}";
        return new LimitResult(limit, bound, verdict, actual, worstSeed, description);
    }

    /// <summary>
    /// Judges a metric that was never measured. An upper bound holds, because a failover that never happened was not
    /// too slow. A lower bound is undecided.
    /// </summary>
    private static LimitResult JudgeUnmeasured(Limit limit, LimitBound bound)
    {
        var verdict = IsUpperBound(bound) ? Verdict.Held : Verdict.Undecided;
        return new LimitResult(
            limit, bound, verdict, Actual: null, WorstSeed: null, $"{bound.Text}: {limit.Metric} was never measured");
    }

    internal static bool IsUpperBound(LimitBound bound) =>
        bound.Comparison is Comparison.Less or Comparison.LessOrEqual;

    private static string FormatValue(Metric? metric, long value) => metric?.Unit == MetricUnit.Microseconds
        ? TimeText.Write(TimeSpan.FromMicroseconds(value))
        : value.ToString();

    /// <summary>The values of one metric in all runs, and the first seeds that had its extremes.</summary>
    private sealed class Measured
    {
        private long _least = long.MaxValue;
        private long _greatest = long.MinValue;

        public List<long> Values { get; } = [];

        public ulong SeedOfLeast { get; private set; }

        public ulong SeedOfGreatest { get; private set; }

        public void Add(ulong seed, IReadOnlyList<long> values)
        {
            Values.AddRange(values);
            foreach (var value in values)
            {
                if (value < _least)
                {
                    _least = value;
                    SeedOfLeast = seed;
                }
                if (value > _greatest)
                {
                    _greatest = value;
                    SeedOfGreatest = seed;
                }
            }
        }
    }
}
