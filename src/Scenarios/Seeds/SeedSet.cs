using System.Globalization;

namespace Ocf.Scenarios;

/// <summary>The seeds of a scenario in the order in which they run, stored as ranges.</summary>
public sealed record SeedSet(IReadOnlyList<SeedRange> Ranges)
{
    /// <summary>The set that has only the seed 1.</summary>
    public static SeedSet One { get; } = new([new SeedRange(First: 1, Count: 1)]);

    public ulong Count
    {
        get
        {
            ulong count = 0;
            foreach (var range in Ranges) count += range.Count;
            return count;
        }
    }

    /// <summary>Enumerates every seed, range by range.</summary>
    public IEnumerable<ulong> All()
    {
        foreach (var range in Ranges)
            for (ulong i = 0; i < range.Count; i++)
                yield return range.First + i;
    }

    public override string ToString() => string.Join(",", Ranges);
}

/// <summary>A run of consecutive seeds.</summary>
public readonly record struct SeedRange(ulong First, ulong Count)
{
    /// <summary>The largest seed. Larger numbers would lose precision in JSON.</summary>
    public const ulong Max = (1UL << 53) - 1;

    /// <summary>
    /// Parses <c>42</c> or <c>1..200</c>, from a file or a command line. On failure, <paramref name="wrong"/> receives
    /// the error message.
    /// </summary>
    public static bool TryParse(string text, out SeedRange range, out string wrong)
    {
        range = new SeedRange(First: 1, Count: 1);
        var dots = text.IndexOf("..", StringComparison.Ordinal);
        var low = dots < 0 ? text : text[..dots];
        var high = dots < 0 ? text : text[(dots + 2)..];
        if (!TryParseSeed(low, out var first) || !TryParseSeed(high, out var last))
        {
            wrong = $"'{text}' is not a seed; write one such as 42, or a range such as 1..200";
            return false;
        }

        if (first > last)
        {
            wrong = $"the range {text} is the wrong way round; write {high}..{low}";
            return false;
        }

        wrong = "";
        range = new SeedRange(first, last - first + 1);
        return true;
    }

    public override string ToString() => Count == 1 ? $"{First}" : $"{First}..{First + Count - 1}";

    private static bool TryParseSeed(string text, out ulong seed) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out seed) && seed <= Max;
}
