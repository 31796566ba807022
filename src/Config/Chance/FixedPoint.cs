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
    private const long One = 1 << 16;

    private const long NaturalLogOfTwo = 45426;

    /// <summary>The largest multiple of its minimum that a heavy-tailed draw may reach.</summary>
    private const long TailLimit = 1000;

    private const int MaxPower = 10;
    private const int KeptPlaces = 10;

    // 2 ^ (2 ^ -i) for i = 1, 2, ... with 16 fractional bits.
    private static readonly long[] Roots =
    [
        92682, 77936, 71468, 68438, 66971, 66250, 65892, 65714,
        65625, 65580, 65558, 65547, 65542, 65539, 65537, 65537,
    ];

    // Precomputed powers of two, indexed by the integer part and the first fractional bits of the exponent. The table
    // saves time, because every simulated packet may need a power.
    private static readonly int[] PowerTable =
    [
        .. from first in Enumerable.Range(0, MaxPower << KeptPlaces)
           select (int)WithRoots(One << (first >> KeptPlaces), first << 16 - KeptPlaces, first: 0, KeptPlaces),
    ];

    /// <summary>-ln(fraction / 2^32).</summary>
    public static long NaturalLog(uint fraction) => BinaryLog(fraction) * NaturalLogOfTwo >> 16;

    /// <summary>
    /// Returns -log2(fraction / 2^32). The highest set bit gives the integer part, and each squaring gives one
    /// fractional bit.
    /// </summary>
    public static long BinaryLog(uint fraction)
    {
        var whole = BitOperations.LeadingZeroCount(fraction) + 1;
        var mantissa = (ulong)fraction << whole - 1;
        long places = 0;
        for (var place = 0; place < 16; place++)
        {
            mantissa = unchecked(mantissa * mantissa) >> 31;
            var carry = unchecked((int)(mantissa >> 32));
            mantissa >>= carry;
            places = places << 1 | (long)carry;
        }

        return (whole << 16) - places;
    }

    /// <summary>
    /// Returns least * 2 ^ (log / exponent), capped so that one draw from the tail cannot take up a whole run.
    /// </summary>
    public static long Power(long least, long log, long exponentThousandths)
    {
        var power = log * 1000 / exponentThousandths;
        if (power >> 16 >= MaxPower) return least * TailLimit;
        var factor = WithRoots(PowerTable[power >> 16 - KeptPlaces], power, KeptPlaces, end: 16);
        return least * Math.Min(factor, TailLimit * One) >> 16;
    }

    /// <summary>
    /// Multiplies the factor by the matching root of two for each fractional bit of <c>power</c> that is set, from
    /// <c>first</c> up to but excluding <c>end</c>.
    /// </summary>
    private static long WithRoots(long factor, long power, int first, int end)
    {
        for (var i = first; i < end; i++) factor = factor * (One + (Roots[i] - One) * (power >> 15 - i & 1)) >> 16;
        return factor;
    }
}
