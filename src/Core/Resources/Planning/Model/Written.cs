using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Parses booleans, scores and durations in Pacemaker's notation.</summary>
public static class Written
{
    /// <summary>A duration with more digits is read as zero.</summary>
    private const int MaxDurationDigits = 15;

    public static bool IsTrue(string text) => text.ToLowerInvariant() is "true" or "on" or "yes" or "y" or "1";

    /// <summary>Parses a score. A fraction is dropped, and a text that is no number gives zero.</summary>
    public static int Score(string text) => text switch
    {
        "INFINITY" or "+INFINITY" => Resources.Score.Infinity,
        "-INFINITY" => Resources.Score.MinusInfinity,
        _ => long.TryParse(
                text.AsSpan(0, text.IndexOf('.') is >= 0 and var dot ? dot : text.Length),
                NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? (int)Math.Clamp(number, Resources.Score.MinusInfinity, Resources.Score.Infinity)
            : 0,
    };

    /// <summary>Reads <c>30</c>, <c>30s</c>, <c>500ms</c>, <c>5min</c>, <c>1h</c> and <c>PT5M</c>.</summary>
    public static long Milliseconds(string text)
    {
        if (text.StartsWith('P')) return IsoDuration(text);
        var digits = text.TakeWhile(char.IsAsciiDigit).Count();
        if (digits is 0 or > MaxDurationDigits) return 0;
        var number = long.Parse(text.AsSpan(0, digits), CultureInfo.InvariantCulture);
        return text[digits..].Trim().ToLowerInvariant() switch
        {
            "ms" or "msec" => number,
            "us" or "usec" => number / 1000,
            "m" or "min" => number * 60_000,
            "h" or "hr" => number * 3_600_000,
            _ => number * 1000,
        };
    }

    private static long IsoDuration(string text)
    {
        Invariant.That(text.StartsWith('P'));
        long total = 0, number = 0;
        var inTime = false;
        foreach (var letter in text.AsSpan(1))
        {
            if (char.IsAsciiDigit(letter))
            {
                number = Math.Min(number * 10 + (letter - '0'), 1_000_000_000);
                continue;
            }

            inTime |= letter == 'T';
            // Seconds per unit. M means minutes after the T, and months of 30 days before it.
            total += number * letter switch
            {
                'D' => 86_400,
                'W' => 604_800,
                'H' => 3600,
                'M' when inTime => 60,
                'M' => 2_592_000,
                'S' => 1,
                _ => 0,
            };
            number = 0;
        }

        return total * 1000;
    }
}
