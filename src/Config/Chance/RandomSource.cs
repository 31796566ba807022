
namespace Ocf.Scenarios;

/// <summary>
/// The simulator's random source: draws numbers, events and durations from one stream of choices. It uses only integer
/// arithmetic, so every machine gets the same results.
/// </summary>
internal readonly struct RandomSource(IChoices choices, string domain, string owner)
{
    /// <summary>The number 1 in the fixed-point format of <see cref="FixedPoint"/>.</summary>
    private const int FixedPointOne = 65536;

    private readonly int _stream = choices.Open(domain, owner);

    public long Below(long count) => choices.Choose(_stream, count);

    /// <summary>Draws a number in a range that includes both bounds.</summary>
    public long Between(long min, long max) => min + choices.Choose(_stream, max - min + 1);

    /// <summary>Returns true with the given probability. A certain or impossible event consumes no choice.</summary>
    public bool Happens(Probability chance) =>
        chance == Probability.Always || (chance != Probability.Never && Below(1_000_000) < chance.PerMillion);

    public bool CoinFlip() => choices.Choose(_stream, count: 2) == 1;

    public T OneOf<T>(params ReadOnlySpan<T> items) => items[(int)Below(items.Length)];

    public TimeSpan DrawTime(SpanDistribution span) => new(Draw(span));

    /// <summary>Draws a duration, in ticks.</summary>
    public long Draw(SpanDistribution span) => span.Kind switch
    {
        DistributionKind.Fixed => span.First.Ticks,
        DistributionKind.Uniform => Between(span.First.Ticks, span.Second.Ticks),
        DistributionKind.Normal =>
            // First is the mean, and Second is the standard deviation.
            Math.Max(0, span.First.Ticks + DrawStandardNormal() * span.Second.Ticks / FixedPointOne),
        DistributionKind.Exponential =>
            // First is the mean. For a uniform fraction u, the duration is mean * -ln(u).
            span.First.Ticks * FixedPoint.NegativeNaturalLog(DrawNonZeroFraction()) / FixedPointOne,
        // Pareto. First is the minimum. For a uniform fraction u, the duration is minimum * 2^(-log2(u) / shape).
        _ => FixedPoint.Power(
            span.First.Ticks, FixedPoint.NegativeBinaryLog(DrawNonZeroFraction()), span.ShapeThousandths),
    };

    /// <summary>
    /// Draws from the standard normal distribution, in fixed point. The sum of twelve uniform draws has variance one,
    /// approximates a normal distribution out to six standard deviations, and needs no logarithm.
    /// </summary>
    private long DrawStandardNormal()
    {
        long sum = 0;
        for (var i = 0; i < 12; i++) sum += choices.Choose(_stream, count: FixedPointOne);
        // Subtract the mean of the sum, which is 12 * (FixedPointOne - 1) / 2.
        return sum - 6 * FixedPointOne + 6;
    }

    /// <summary>Draws a uniform fraction of 2^32. It is never zero, so that its logarithm exists.</summary>
    private uint DrawNonZeroFraction() => (uint)choices.Choose(_stream, uint.MaxValue) + 1;
}
