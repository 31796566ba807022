using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Parses booleans, scores and durations in Pacemaker's notation.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Written
{
    /// <summary>A duration with more digits is read as zero.</summary>
    private const int MaxDurationDigits = 15;

    /// <summary>Longer durations are capped at this, so that callers can add up several without an overflow.</summary>
    private const long MaxSeconds = 1_000_000_000_000_000;

    public static bool IsTrue(string text) => text.ToLowerInvariant() is "true" or "on" or "yes" or "y" or "1";

    /// <summary>Parses a score. A fraction is dropped, and a text that is no number gives zero.</summary>
    public static int Score(string text)
    {
        if (text is "INFINITY" or "+INFINITY") return Resources.Score.Infinity;
        if (text == "-INFINITY") return Resources.Score.MinusInfinity;
        var dot = text.IndexOf('.');
        var wholePart = text.AsSpan(0, dot >= 0 ? dot : text.Length);
        if (!long.TryParse(wholePart, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
            return 0;
        return (int)Math.Clamp(number, Resources.Score.MinusInfinity, Resources.Score.Infinity);
    }

    /// <summary>
    /// Parses a duration such as <c>30</c>, <c>30s</c>, <c>500ms</c>, <c>5min</c>, <c>1h</c> or <c>PT5M</c> into
    /// milliseconds. A number without a known unit means seconds.
    /// </summary>
    public static long Milliseconds(string text)
    {
        if (text.StartsWith('P')) return ParseIsoDuration(text);
        var digitCount = text.TakeWhile(char.IsAsciiDigit).Count();
        if (digitCount is 0 or > MaxDurationDigits) return 0;
        var number = long.Parse(text.AsSpan(0, digitCount), CultureInfo.InvariantCulture);
        return text[digitCount..].Trim().ToLowerInvariant() switch
        {
            "ms" or "msec" => number,
            "us" or "usec" => number / 1000,
            "m" or "min" => ToMilliseconds(number * 60),
            "h" or "hr" => ToMilliseconds(number * 3600),
            _ => ToMilliseconds(number),
        };
    }

    private static long ToMilliseconds(long seconds) => Math.Min(seconds, MaxSeconds) * 1000;

    /// <summary>Parses an ISO 8601 duration into milliseconds. Years are ignored.</summary>
    private static long ParseIsoDuration(string text)
    {
        Invariant.That(text.StartsWith('P'));
        long totalSeconds = 0, number = 0;
        var isInTimePart = false;
        foreach (var letter in text.AsSpan(1))
        {
            if (char.IsAsciiDigit(letter))
            {
                // The cap prevents an overflow.
                number = Math.Min(number * 10 + (letter - '0'), 1_000_000_000);
                continue;
            }

            isInTimePart |= letter == 'T';
            // Seconds per unit. M means minutes after the T, and months of 30 days before it.
            totalSeconds += number * letter switch
            {
                'D' => 86_400,
                'W' => 604_800,
                'H' => 3600,
                'M' when isInTimePart => 60,
                'M' => 2_592_000,
                'S' => 1,
                _ => 0,
            };
            totalSeconds = Math.Min(totalSeconds, MaxSeconds);
            number = 0;
        }

        return ToMilliseconds(totalSeconds);
    }
}
