namespace Ocf.Scenarios;

/// <summary>Reads amounts of data (<c>1200B</c>, <c>64kB</c>) and rates of data (<c>100kbit</c> a second).</summary>
internal static class AmountText
{
    /// <summary>The most digits that a number may have, so that parsing it cannot overflow.</summary>
    private const int MaxDigits = 12;

    public const long MaxBytes = 1_000_000_000;

    public const long MaxRate = 100_000_000_000;

    /// <summary>Parses a size in bytes. Returns the error, or null on success.</summary>
    public static string? ReadSize(string text, out long bytes)
    {
        if (TryParseAmount(
            text, [("kB", 1000), ("MB", 1_000_000), ("GB", 1_000_000_000), ("B", 1)], MaxBytes, out bytes))
            return null;
        return $"'{text}' is not an amount of data; write a whole number from 1B to 1GB, such as 1200B or 64kB";
    }

    /// <summary>Parses a rate in bits per second. Returns the error, or null on success.</summary>
    public static string? ReadRate(string text, out long bitsPerSecond)
    {
        (string, long)[] units = [("kbit", 1000), ("Mbit", 1_000_000), ("Gbit", 1_000_000_000), ("bit", 1)];
        if (TryParseAmount(text, units, MaxRate, out bitsPerSecond)) return null;
        return $"'{text}' is not a bandwidth; write a whole number from 1bit to 100Gbit a second, such as 100kbit";
    }

    public static string WriteSize(long bytes) => bytes % 1000 == 0 ? $"{bytes / 1000}kB" : $"{bytes}B";

    public static string WriteRate(long bits) => bits % 1000 == 0 ? $"{bits / 1000}kbit" : $"{bits}bit";

    /// <summary>Parses a number with a unit. The first suffix that matches is used, so the shortest is last.</summary>
    private static bool TryParseAmount(
        string text, ReadOnlySpan<(string Suffix, long Factor)> units, long max, out long amount)
    {
        amount = 0;
        foreach (var (suffix, factor) in units)
        {
            if (!text.EndsWith(suffix, StringComparison.Ordinal)) continue;
            var number = text[..^suffix.Length];
            if (number.Length is 0 or > MaxDigits || !number.All(char.IsAsciiDigit)) return false;
            var count = long.Parse(number);
            // Compare before multiplying, because the product may not fit into a long.
            if (count == 0 || count > max / factor) return false;
            amount = count * factor;
            return true;
        }

        return false;
    }
}
