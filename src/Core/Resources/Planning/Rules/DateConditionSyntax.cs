using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Parses and formats the date conditions of rules, in the syntax of <c>pcs constraint</c>: <c>date gt 2026-12-24</c>,
/// <c>date in_range 2026-12-24T18:00 to duration hours=30</c>, <c>date-spec hours=9-16 weekdays=1-5</c>. All times are
/// in UTC.
/// </summary>
internal static class DateConditionSyntax
{
    /// <summary>The largest number allowed, and so the last year.</summary>
    private const int MaxNumber = 9999;

    private static readonly string[] DurationUnits =
        ["years", "months", "weeks", "days", "hours", "minutes", "seconds"];

    /// <summary>
    /// Parses a date condition, or returns null if the words are not one. The caller has already consumed the keyword
    /// <paramref name="keyword"/>.
    /// </summary>
    public static DateCondition? Parse(string keyword, Queue<string> words)
    {
        Invariant.That(keyword is "date" or "date-spec");
        if (keyword == "date-spec")
        {
            if (ParseParts(words) is not { Count: > 0 } parts) return null;
            if (!parts.TrueForAll(each => CivilTime.IsPartName(each.Key))) return null;
            return new DateCondition("date_spec", Start: null, End: null, new DateSpecification(parts));
        }

        if (!words.TryDequeue(out var operation) || !words.TryDequeue(out var word)) return null;
        var date = ParseDateTime(word);
        if (operation is "gt" or "lt")
        {
            if (date is null) return null;
            return operation == "gt"
                ? new DateCondition(operation, date, End: null, Specification: null)
                : new DateCondition(operation, Start: null, date, Specification: null);
        }

        // A range is either "in_range START to END" or, without a start, "in_range to END".
        if (operation != "in_range") return null;
        var hasStart = date is not null;
        // After a start, the next word must be "to". Without a start, the word that was already read must be "to".
        var hasSeparator = hasStart ? words.TryDequeue(out var to) && to == "to" : word == "to";
        if (!hasSeparator) return null;
        if (!words.TryDequeue(out var end)) return null;
        var endSeconds = ParseDateTime(end) ?? ParseDurationEnd(end, date, words);
        return endSeconds is null ? null : new DateCondition("in_range", date, endSeconds, Specification: null);
    }

    /// <summary>Formats a date condition, or returns null if the syntax cannot express it.</summary>
    public static string? Format(DateCondition condition) => condition switch
    {
        { Specification: { } specification } when specification.Ranges.Any(each => each.Value.Most > MaxNumber) => null,
        { Operation: "date_spec", Specification: { } parts } => "date-spec " + string.Join(' ', parts.Ranges.Select(
            each => each.Value.Least == each.Value.Most
                ? $"{each.Key}={each.Value.Least}"
                : $"{each.Key}={each.Value.Least}-{each.Value.Most}")),
        { Operation: "gt", Start: { } start } => $"date gt {CivilTime.Format(start)}",
        { Operation: "lt", End: { } end } => $"date lt {CivilTime.Format(end)}",
        { Operation: "in_range", Start: { } start, End: { } end } =>
            $"date in_range {CivilTime.Format(start)} to {CivilTime.Format(end)}",
        { Operation: "in_range", End: { } end } => $"date in_range to {CivilTime.Format(end)}",
        _ => null,
    };

    /// <summary>Parses an end such as <c>duration hours=30</c>, which counts from the start of the range.</summary>
    private static long? ParseDurationEnd(string word, long? start, Queue<string> words)
    {
        if (word != "duration" || start is not { } startSeconds || ParseParts(words) is not { Count: > 0 } parts)
            return null;
        var isDuration =
            parts.TrueForAll(each => DurationUnits.Contains(each.Key) && each.Value.Least == each.Value.Most);
        if (!isDuration) return null;
        // A unit that is not named counts as 0.
        int[] amounts = [.. DurationUnits.Select(name => parts.Find(each => each.Key == name).Value.Least)];
        return new CivilTime(startSeconds).AddDuration(amounts);
    }

    /// <summary>Parses parts such as <c>hours=9-16</c>. Returns null if one is invalid.</summary>
    private static List<KeyValuePair<string, (int Least, int Most)>>? ParseParts(Queue<string> words)
    {
        var parts = new List<KeyValuePair<string, (int, int)>>();
        while (words.TryPeek(out var word) && word.Split('=') is [var name, var range])
        {
            words.Dequeue();
            var bounds = range.Split('-');
            if (bounds.Length > 2 || ParseNumber(bounds[0]) is not { } min || ParseNumber(bounds[^1]) is not { } max)
                return null;
            parts.Add(KeyValuePair.Create(name, (min, max)));
        }

        return parts;
    }

    /// <summary>
    /// Parses a day with an optional time and Z, as in <c>2026-12-24T18:00:00</c>. Returns seconds since 1970, or null
    /// if the text is invalid.
    /// </summary>
    public static long? ParseDateTime(string word)
    {
        var dateAndTime = word.TrimEnd('Z').Split('T');
        int?[] time = dateAndTime.Length > 1 ? [.. dateAndTime[1].Split(':').Select(ParseNumber)] : [0, 0];
        if (dateAndTime.Length > 2) return null;
        var dayStart = ParseDay(dateAndTime[0]);
        // A time on 1 January 1970 equals the seconds since midnight.
        long? secondOfDay = time switch
        {
            [{ } hour, { } minute] => CivilTime.FromDateTime(year: 1970, month: 1, day: 1, hour, minute, second: 0),
            [{ } hour, { } minute, { } second] =>
                CivilTime.FromDateTime(year: 1970, month: 1, day: 1, hour, minute, second),
            _ => null,
        };
        // The sum is null if the day or the time is invalid.
        return dayStart + secondOfDay;
    }

    /// <summary>
    /// Parses the three forms of ISO 8601: <c>2026-12-24</c>, <c>2026-358</c> and <c>2026-W52-4</c>. Returns the start
    /// of the day in seconds since 1970, or null.
    /// </summary>
    public static long? ParseDay(string text)
    {
        var parts = text.Split('-');
        // A part that is no number, such as "W52", becomes null.
        return Array.ConvertAll(parts, ParseNumber) switch
        {
            [{ } year, { } month, { } day] => CivilTime.FromDateTime(year, month, day, hour: 0, minute: 0, second: 0),
            [{ } year, { } day] when parts[1].Length == 3 => CivilTime.FromOrdinalDate(year, day),
            [{ } year, null, { } day] when parts[1] is ['W', .. var weekText] && ParseNumber(weekText) is { } week =>
                CivilTime.FromWeekDate(year, week, day),
            _ => null,
        };
    }

    private static int? ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= MaxNumber
            ? number
            : null;
}
