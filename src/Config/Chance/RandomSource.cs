
namespace Ocf.Scenarios;

/// <summary>
/// The simulator's random source: draws numbers, events and durations from one stream of choices. It uses only integer
/// arithmetic, so every machine gets the same results.
/// </summary>
internal readonly struct RandomSource(IChoices choices, string domain, string owner)
{
    private readonly int _stream = choices.Open(domain, owner);

    public long Below(long count) => choices.Choose(_stream, count);

    public long Between(long least, long most) => least + choices.Choose(_stream, most - least + 1);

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
        DistributionKind.Normal => Math.Max(0, span.First.Ticks + Bell() * span.Second.Ticks / 65536),
        DistributionKind.Exponential => span.First.Ticks * FixedPoint.NaturalLog(RareFraction()) / 65536,
        _ => FixedPoint.Power(span.First.Ticks, FixedPoint.BinaryLog(RareFraction()), span.ShapeThousandths),
    };

    // The sum of twelve uniform draws has variance one. It approximates a normal distribution out to six standard
    // deviations, and needs no logarithm.
    private long Bell()
    {
        long sum = 0;
        for (var i = 0; i < 12; i++) sum += choices.Choose(_stream, count: 65536);
        return sum - 6 * 65536 + 6;
    }

    private uint RareFraction() => (uint)choices.Choose(_stream, uint.MaxValue) + 1;
}
