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
        if (text.Any(char.IsWhiteSpace)) return $"'{text}' has a space in it; write {RemoveWhitespace(text)}";
        if (text[0] == 'P') return ReadIso(text, out span);
        var totalTicks = 0m;
        var position = 0;
        while (position < text.Length)
        {
            var numberLength = NumberLength(text, position);
            if (numberLength is 0 or > MaxNumberLength)
                return $"'{text}' is not a time; write a number and a unit, such as 500ms or 1m30s";
            var unitLength = UnitLength(text, position + numberLength);
            if (unitLength == 0 && position + numberLength < text.Length)
                return $"'{text}' is not a time; write a number and a unit, such as 500ms or 1m30s";
            if (unitLength == 0) return $"'{text}' lacks its unit; write {text}s or {text}ms (ns, us, ms, s, m, h, d)";
            var unitText = text.Substring(position + numberLength, unitLength);
            if (TicksOf(unitText) is not { } ticks)
                return $"'{unitText}' is not a unit of time; use ns, us, ms, s, m, h or d";
            totalTicks += decimal.Parse(text.AsSpan(position, numberLength)) * ticks;
            if (totalTicks > Max.Ticks) return $"'{text}' is longer than 1000 days";
            position += numberLength + unitLength;
        }

        if (totalTicks != decimal.Truncate(totalTicks)) return $"'{text}' is finer than a clock tick of 100ns";
        span = new TimeSpan((long)totalTicks);
        return null;
    }

    /// <summary>Parses a duration with an optional sign. Returns the error, or null on success.</summary>
    public static string? ReadSigned(string text, out TimeSpan span)
    {
        var signed = text.StartsWith('+') || text.StartsWith('-');
        var error = Read(signed ? text[1..] : text, out span);
        if (error is null && text.StartsWith('-')) span = -span;
        return error;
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
        if (!IsoDurationPattern().IsMatch(text))
        {
            // Before the 'T', an 'M' means months. After it, minutes.
            var hasMonthsOrYears = text.Split('T')[0].AsSpan().ContainsAny('Y', 'M');
            return hasMonthsOrYears
                ? $"'{text}' counts months or years, which vary in length; write days as P30D, and minutes as PT1M"
                : $"'{text}' is not an ISO 8601 duration, such as PT30S or P1DT12H";
        }

        // Convert P1DT12H to 1d12h and parse that. An error message must still quote the original text.
        var converted = text[1..].Replace("T", "", StringComparison.Ordinal).ToLowerInvariant();
        return Read(converted, out span)?.Replace($"'{converted}'", $"'{text}'", StringComparison.Ordinal);
    }

    /// <summary>
    /// Matches an ISO 8601 duration without years and months. Each <c>(?=.)</c> demands that something follows.
    /// </summary>
    [GeneratedRegex(@"^P(?=.)(\d+W)?(\d+D)?(T(?=.)(\d+H)?(\d+M)?(\d+(\.\d+)?S)?)?$")]
    private static partial Regex IsoDurationPattern();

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
        var position = SkipDigits(text, from);
        if (position == from) return 0;
        if (position < text.Length - 1 && text[position] == '.' && char.IsAsciiDigit(text[position + 1]))
            position = SkipDigits(text, position + 1);
        return position - from;
    }

    private static int SkipDigits(string text, int from)
    {
        while (from < text.Length && char.IsAsciiDigit(text[from])) from++;
        return from;
    }

    private static int UnitLength(string text, int from)
    {
        var position = from;
        while (position < text.Length && char.IsLetter(text[position])) position++;
        return position - from;
    }

    private static string RemoveWhitespace(string text) => string.Concat(text.Where(each => !char.IsWhiteSpace(each)));
}
