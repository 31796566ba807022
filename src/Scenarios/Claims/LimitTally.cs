namespace Ocf.Scenarios;

/// <summary>
/// Decides one bound as <see cref="LimitJudge"/> does, but from counts instead of stored values, so that the results of
/// a search's shards can be merged exactly. A percentile is below the bound if enough of the values are.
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
        var isThisWorse = Worst == other.Worst
            ? WorstSeed < other.WorstSeed
            : (Worst > other.Worst) == LimitJudge.IsUpperBound(Bound);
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
