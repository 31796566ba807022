namespace Ocf.Scenarios;

/// <summary>
/// Decides one bound of a scenario's limit, such as "the 99th percentile of a metric is below 5 s". It agrees with
/// <see cref="LimitJudge"/>, but keeps counts instead of all values, so that tallies from parallel parts of a search
/// can be merged exactly. Counts suffice, because a percentile is below the bound if enough of the values are.
/// </summary>
/// <param name="Below">The number of values below the bound's value.</param>
/// <param name="Above">The number of values above the bound's value.</param>
/// <param name="Worst">The value that is furthest from what the bound demands.</param>
public sealed record LimitTally(
    string Metric, LimitBound Bound, long Count, long Below, long Above, decimal Sum, long Worst, ulong WorstSeed)
{
    /// <summary>Whether the bound is violated. False for a metric that was never measured.</summary>
    public bool IsBroken => Count > 0 && !Bound.Comparison.Compare(ComparisonWithBound, 0);

    /// <summary>Negative, zero or positive, as the statistic is below, at or above the bound's value.</summary>
    private int ComparisonWithBound => Bound.Statistic switch
    {
        // An outage that never ended is recorded as the greatest possible value, so the mean exceeds every bound.
        Statistic.Mean when Sum >= OpenOutage.Duration => 1,
        Statistic.Mean => decimal.Truncate(Sum / Count).CompareTo(Bound.Value),
        Statistic.Min => CompareRankWithBound(1),
        Statistic.Max => CompareRankWithBound(Count),
        _ => CompareRankWithBound(LimitJudge.PercentileRank(Count, Bound.Percentile)),
    };

    /// <summary>Creates the tally of the values that one run measured.</summary>
    public static LimitTally Of(string metric, LimitBound bound, ulong seed, IReadOnlyList<long> values)
    {
        var below = values.Count(each => each < bound.Value);
        var above = values.Count(each => each > bound.Value);
        var sum = values.Sum(each => (decimal)each);
        if (values.Count == 0) return new(metric, bound, Count: 0, below, above, sum, Worst: 0, WorstSeed: 0);
        var worst = LimitJudge.IsUpperBound(bound) ? values.Max() : values.Min();
        return new(metric, bound, values.Count, below, above, sum, worst, seed);
    }

    /// <summary>Merges two tallies of one bound. If their worst values are equal, the lower seed is kept.</summary>
    public LimitTally Plus(LimitTally other)
    {
        if (Count == 0 || other.Count == 0) return Count == 0 ? other : this;
        // Against an upper bound the greater value is worse, and against a lower bound the smaller one.
        var isFurtherOut = LimitJudge.IsUpperBound(Bound) ? Worst > other.Worst : Worst < other.Worst;
        var isThisWorse = Worst == other.Worst ? WorstSeed < other.WorstSeed : isFurtherOut;
        return (isThisWorse ? this : other) with
        {
            Count = Count + other.Count,
            Below = Below + other.Below,
            Above = Above + other.Above,
            Sum = Sum + other.Sum,
        };
    }

    /// <summary>Compares the value at this position in sorted order, counted from 1, with the bound's value.</summary>
    private int CompareRankWithBound(long rank)
    {
        if (rank <= Below) return -1;
        return rank <= Count - Above ? 0 : 1;
    }
}
