using System.Globalization;

namespace Ocf.Cli;

/// <summary>Formats numbers, durations and times for the human-readable output of commands.</summary>
internal static class HumanFormat
{
    /// <summary>Formats a count with its noun: <c>1 node</c>, <c>3 nodes</c>.</summary>
    public static string Count(long number, string noun) =>
        $"{Number(number)} {noun}{(number == 1 ? "" : "s")}";

    public static string Number(long number) => number.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>Formats a duration with about three significant figures: <c>1.84 s</c>, <c>4 min 10 s</c>.</summary>
    public static string Duration(TimeSpan span)
    {
        if (span < TimeSpan.FromSeconds(1)) return WithThreeFigures(span.TotalMilliseconds, "ms");
        if (span < TimeSpan.FromMinutes(2)) return WithThreeFigures(span.TotalSeconds, "s");
        if (span < TimeSpan.FromHours(2)) return $"{(int)span.TotalMinutes} min {span.Seconds} s";
        if (span < TimeSpan.FromDays(2)) return $"{(int)span.TotalHours} h {span.Minutes} min";
        return $"{(int)span.TotalDays} days {span.Hours} h";
    }

    /// <summary>Formats a configured duration exactly: <c>30 s</c>, <c>1.5 s</c>.</summary>
    public static string ExactDuration(TimeSpan span) =>
        (span.Ticks / (decimal)TimeSpan.TicksPerSecond).ToString("0.######", CultureInfo.InvariantCulture) + " s";

    /// <summary>Formats a time within a run as seconds since its start, truncated to milliseconds.</summary>
    public static string RunTime(TimeSpan elapsed) =>
        (elapsed.Ticks / TimeSpan.TicksPerMillisecond / 1000m).ToString("F3", CultureInfo.InvariantCulture) + " s";

    /// <summary>Formats a Unix time in UTC, in the format that <c>crm_mon</c> uses.</summary>
    public static string UnixTime(long seconds) =>
        DateTimeOffset.FromUnixTimeSeconds(seconds).ToString("ddd MMM d HH:mm:ss yyyy", CultureInfo.InvariantCulture);

    private static string WithThreeFigures(double value, string unit)
    {
        var format = value switch { < 10 => "F2", < 100 => "F1", _ => "F0" };
        return value.ToString(format, CultureInfo.InvariantCulture) + " " + unit;
    }
}
