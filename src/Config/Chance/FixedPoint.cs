using System.Numerics;

namespace Ocf.Scenarios;

/// <summary>
/// Logarithms and powers in fixed point, with 16 fractional bits. The library's floating-point functions differ in the
/// last digit between processors and C libraries, which is enough to make two machines disagree about a run.
/// </summary>
/// <remarks>
/// The loops are branch-free, because the bits are random and the processor would mispredict half of them.
/// </remarks>
internal static class FixedPoint
{
    private const int FractionBits = 16;
    private const long One = 1 << FractionBits;

    /// <summary>ln(2) in fixed point.</summary>
    private const long NaturalLogOfTwo = 45426;

    /// <summary>The largest multiple of its minimum that a heavy-tailed draw may reach.</summary>
    private const long TailLimit = 1000;

    /// <summary>The exponent from which a power of two exceeds <see cref="TailLimit"/>.</summary>
    private const int MaxPower = 10;

    /// <summary>How many fractional bits of the exponent are part of the index into <see cref="PowerTable"/>.</summary>
    private const int TableFractionBits = 10;

    // 2 ^ (2 ^ -i) for i = 1, 2, ... with 16 fractional bits.
    private static readonly long[] RootsOfTwo =
    [
        92682, 77936, 71468, 68438, 66971, 66250, 65892, 65714,
        65625, 65580, 65558, 65547, 65542, 65539, 65537, 65537,
    ];

    // Precomputed powers of two, indexed by the integer part and the first fractional bits of the exponent. The table
    // saves time, because every simulated packet may need a power.
    private static readonly int[] PowerTable =
        [.. Enumerable.Range(0, MaxPower << TableFractionBits).Select(ComputeTableEntry)];

    /// <summary>Returns -ln(fraction / 2^32).</summary>
    public static long NegativeNaturalLog(uint fraction) =>
        (NegativeBinaryLog(fraction) * NaturalLogOfTwo) >> FractionBits;

    /// <summary>
    /// Returns -log2(fraction / 2^32). The highest set bit gives the integer part, and each squaring gives one
    /// fractional bit.
    /// </summary>
    public static long NegativeBinaryLog(uint fraction)
    {
        var integerPart = BitOperations.LeadingZeroCount(fraction) + 1;
        // Normalise the mantissa to the range [1, 2), with 31 fractional bits.
        var mantissa = (ulong)fraction << (integerPart - 1);
        long fractionalPart = 0;
        for (var bitIndex = 0; bitIndex < FractionBits; bitIndex++)
        {
            mantissa = unchecked(mantissa * mantissa) >> 31;
            // If the square has reached 2, the next bit of the logarithm is 1, and the mantissa is halved.
            var carry = unchecked((int)(mantissa >> 32));
            mantissa >>= carry;
            fractionalPart = (fractionalPart << 1) | (long)carry;
        }

        return (integerPart << FractionBits) - fractionalPart;
    }

    /// <summary>
    /// Returns <paramref name="minimum"/> * 2 ^ (log / exponent), which is a draw from a Pareto distribution if
    /// <paramref name="log"/> is the <see cref="NegativeBinaryLog"/> of a random number. The result is capped, so that
    /// one draw from the tail cannot use up a whole run.
    /// </summary>
    public static long Power(long minimum, long log, long exponentThousandths)
    {
        var power = log * 1000 / exponentThousandths;
        if ((power >> FractionBits) >= MaxPower) return minimum * TailLimit;
        // Look up the leading bits of the exponent in the table, and then apply its remaining bits.
        var tableIndex = power >> (FractionBits - TableFractionBits);
        var factor = MultiplyByRoots(PowerTable[tableIndex], power, TableFractionBits, end: FractionBits);
        return (minimum * Math.Min(factor, TailLimit * One)) >> FractionBits;
    }

    private static int ComputeTableEntry(int index)
    {
        var wholePower = One << (index >> TableFractionBits);
        var exponent = index << (FractionBits - TableFractionBits);
        return (int)MultiplyByRoots(wholePower, exponent, first: 0, TableFractionBits);
    }

    /// <summary>
    /// Multiplies the factor by the matching root of two for each fractional bit of <c>power</c> that is set, from
    /// <c>first</c> up to but excluding <c>end</c>.
    /// </summary>
    private static long MultiplyByRoots(long factor, long power, int first, int end)
    {
        for (var i = first; i < end; i++)
        {
            var bit = (power >> (FractionBits - 1 - i)) & 1;
            // The multiplier is the root if the bit is set, and otherwise one.
            var multiplier = One + (RootsOfTwo[i] - One) * bit;
            factor = (factor * multiplier) >> FractionBits;
        }

        return factor;
    }
}
