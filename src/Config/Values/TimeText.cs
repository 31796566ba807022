using System.Text.RegularExpressions;

namespace Ocf.Scenarios;

/// <summary>Reads durations: numbers with units (<c>1m30s</c>, <c>2min</c>), or ISO 8601 (<c>PT30S</c>).</summary>
public static partial class TimeText
{
    /// <summary>
    /// The longest duration of a run or a timeout. The sum of a few such durations still overflows no clock.
    /// </summary>
    public static readonly TimeSpan Max = TimeSpan.FromDays(1000);

    /// <summary>The most characters of a number, so that multiplying it by a unit cannot overflow.</summary>
    private const int MaxNumberLength = 16;

    /// <summary>Parses a duration. Returns the error, or null on success.</summary>
    public static string? Read(string text, out TimeSpan span)
    {
        span = default;
        if (text.Length == 0) return "a time is missing; write it with its unit, such as 30s";
        if (text.Any(char.IsWhiteSpace)) return $"'{text}' has a space in it; write {Squeeze(text)}";
        if (text[0] == 'P') return ReadIso(text, out span);
        var total = 0m;
        var at = 0;
        while (at < text.Length)
        {
            var number = NumberLength(text, at);
            if (number is 0 or > MaxNumberLength)
                return $"'{text}' is not a time; write a number and a unit, such as 500ms or 1m30s";
            var unit = UnitLength(text, at + number);
            if (unit == 0 && at + number < text.Length)
                return $"'{text}' is not a time; write a number and a unit, such as 500ms or 1m30s";
            if (unit == 0) return $"'{text}' lacks its unit; write {text}s or {text}ms (ns, us, ms, s, m, h, d)";
            var unitText = text.Substring(at + number, unit);
            if (TicksOf(unitText) is not { } ticks)
                return $"'{unitText}' is not a unit of time; use ns, us, ms, s, m, h or d";
            total += decimal.Parse(text.AsSpan(at, number)) * ticks;
            if (total > Max.Ticks) return $"'{text}' is longer than 1000 days";
            at += number + unit;
        }

        if (total != decimal.Truncate(total)) return $"'{text}' is finer than a clock tick of 100ns";
        span = new TimeSpan((long)total);
        return null;
    }

    /// <summary>Parses a duration with an optional sign. Returns the error, or null on success.</summary>
    public static string? ReadSigned(string text, out TimeSpan span)
    {
        var signed = text.StartsWith('+') || text.StartsWith('-');
        var wrong = Read(signed ? text[1..] : text, out span);
        if (wrong is null && text.StartsWith('-')) span = -span;
        return wrong;
    }

    /// <summary>Formats a duration in the syntax of a scenario.</summary>
    public static string Write(TimeSpan span)
    {
        if (span < TimeSpan.Zero) return "-" + Write(-span);
        if (span.Ticks % TimeSpan.TicksPerSecond == 0) return $"{span.Ticks / TimeSpan.TicksPerSecond}s";
        if (span > TimeSpan.FromSeconds(1)) return $"{span.Ticks / (decimal)TimeSpan.TicksPerSecond:0.#######}s";
        if (span.Ticks % TimeSpan.TicksPerMillisecond == 0) return $"{span.Ticks / TimeSpan.TicksPerMillisecond}ms";
        return $"{span.Ticks / (decimal)TimeSpan.TicksPerMicrosecond:0.#}us";
    }

    private static string? ReadIso(string text, out TimeSpan span)
    {
        span = default;
        if (!Iso().IsMatch(text))
        {
            // Before the 'T', an 'M' means months. After it, minutes.
            var hasMonthsOrYears = text.Split('T')[0].AsSpan().ContainsAny('Y', 'M');
            return hasMonthsOrYears
                ? $"'{text}' counts months or years, which vary in length; write days as P30D, and minutes as PT1M"
                : $"'{text}' is not an ISO 8601 duration, such as PT30S or P1DT12H";
        }

        // Convert P1DT12H to 1d12h and parse that. An error message must still quote the original text.
        var plain = text[1..].Replace("T", "", StringComparison.Ordinal).ToLowerInvariant();
        return Read(plain, out span)?.Replace($"'{plain}'", $"'{text}'", StringComparison.Ordinal);
    }

    /// <summary>
    /// Matches an ISO 8601 duration without years and months. Each <c>(?=.)</c> demands that something follows.
    /// </summary>
    [GeneratedRegex(@"^P(?=.)(\d+W)?(\d+D)?(T(?=.)(\d+H)?(\d+M)?(\d+(\.\d+)?S)?)?$")]
    private static partial Regex Iso();

    private static decimal? TicksOf(string unit) => unit switch
    {
        "ns" => 0.01m,
        "us" or "usec" => TimeSpan.TicksPerMicrosecond,
        "ms" or "msec" => TimeSpan.TicksPerMillisecond,
        "s" or "sec" => TimeSpan.TicksPerSecond,
        "m" or "min" => TimeSpan.TicksPerMinute,
        "h" or "hr" => TimeSpan.TicksPerHour,
        "d" => TimeSpan.TicksPerDay,
        "w" => 7 * TimeSpan.TicksPerDay,
        _ => null,
    };

    private static int NumberLength(string text, int from)
    {
        var at = Digits(text, from);
        if (at == from) return 0;
        if (at < text.Length - 1 && text[at] == '.' && char.IsAsciiDigit(text[at + 1])) at = Digits(text, at + 1);
        return at - from;
    }

    private static int Digits(string text, int from)
    {
        while (from < text.Length && char.IsAsciiDigit(text[from])) from++;
        return from;
    }

    private static int UnitLength(string text, int from)
    {
        var at = from;
        while (at < text.Length && char.IsLetter(text[at])) at++;
        return at - from;
    }

    private static string Squeeze(string text) => string.Concat(text.Where(each => !char.IsWhiteSpace(each)));
}
