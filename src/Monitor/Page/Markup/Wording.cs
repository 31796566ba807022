using System.Text.Json;

namespace Ocf.Monitor;

/// <summary>Numbers, times and lists as the page writes them.</summary>
internal static class Wording
{
    public static string Count(long number, string noun) => $"{number:N0} {noun}{(number == 1 ? "" : "s")}";

    /// <summary>
    /// Lists the first names and how many more there are. Pass <paramref name="total"/> if the list is incomplete.
    /// </summary>
    public static string ListFirst(IEnumerable<string> names, int limit = 4, int? total = null)
    {
        string[] all = [.. names];
        var omitted = (total ?? all.Length) - Math.Min(all.Length, limit);
        return string.Join(", ", all.Take(limit)) + (omitted > 0 ? $" and {omitted:N0} more" : "");
    }

    /// <summary>Returns an enum value as lower-case words, such as "stop failed".</summary>
    public static string ToWords(Enum value) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString()).Replace('-', ' ');

    /// <summary>Formats a duration. The unit grows at 2 minutes, at 2 hours and at 2 days.</summary>
    public static string Duration(TimeSpan span) => span.TotalSeconds switch
    {
        < 120 => $"{Math.Max(0, span.TotalSeconds):0.#} s",
        < 7200 => $"{(int)span.TotalMinutes} min",
        < 172_800 => $"{(int)span.TotalHours} h {span.Minutes} min",
        _ => $"{span.Days} days",
    };

    /// <summary>Formats a time in UTC, like <c>ocf status</c>. The date is included unless it is today.</summary>
    public static Html Time(DateTimeOffset at, DateTimeOffset now)
    {
        var text = at.UtcDateTime.ToString(at.UtcDateTime.Date == now.UtcDateTime.Date ? "HH:mm:ss" : "MMM d HH:mm:ss");
        return $"<time>{text}</time>";
    }

    public static Html Time(long unixMilliseconds, DateTimeOffset now) =>
        Html.If(unixMilliseconds > 0, Time(DateTimeOffset.FromUnixTimeMilliseconds(unixMilliseconds), now));
}
