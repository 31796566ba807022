using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Parses and formats the date conditions of rules, in the syntax of <c>pcs constraint</c>: <c>date gt 2026-12-24</c>,
/// <c>date in_range 2026-12-24T18:00 to duration hours=30</c>, <c>date-spec hours=9-16 weekdays=1-5</c>. All times are
/// in UTC.
/// </summary>
internal static class DateText
{
    /// <summary>The largest number allowed, and so the last year.</summary>
    private const int MostNumber = 9999;

    private static readonly string[] Lengths = ["years", "months", "weeks", "days", "hours", "minutes", "seconds"];

    /// <summary>
    /// Parses a date condition, or returns null if the words are not one. The caller has already consumed the keyword
    /// <paramref name="first"/>.
    /// </summary>
    public static DateCondition? Read(string first, Queue<string> rest)
    {
        Invariant.That(first is "date" or "date-spec");
        if (first == "date-spec")
        {
            if (ReadParts(rest) is not { Count: > 0 } parts) return null;
            if (!parts.TrueForAll(each => CivilTime.IsPart(each.Key))) return null;
            return new DateCondition("date_spec", Start: null, End: null, new DateSpecification(parts));
        }

        if (!rest.TryDequeue(out var operation) || !rest.TryDequeue(out var word)) return null;
        var date = ReadDate(word);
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
        if (!hasStart && word != "to") return null;
        if (hasStart && word == "to") return null;
        if (hasStart && !(rest.TryDequeue(out var to) && to == "to")) return null;
        if (!rest.TryDequeue(out var end)) return null;
        var last = ReadDate(end) ?? ReadEnd(end, date, rest);
        return last is null ? null : new DateCondition("in_range", date, last, Specification: null);
    }

    /// <summary>Formats a date condition, or returns null if the syntax cannot express it.</summary>
    public static string? Write(DateCondition condition) => condition switch
    {
        { Specification: { } open } when open.Ranges.Any(each => each.Value.Most > MostNumber) => null,
        { Operation: "date_spec", Specification: { } parts } => "date-spec " + string.Join(' ', parts.Ranges.Select(
            each => each.Value.Least == each.Value.Most
                ? $"{each.Key}={each.Value.Least}"
                : $"{each.Key}={each.Value.Least}-{each.Value.Most}")),
        { Operation: "gt", Start: { } start } => $"date gt {CivilTime.Write(start)}",
        { Operation: "lt", End: { } end } => $"date lt {CivilTime.Write(end)}",
        { Operation: "in_range", Start: { } start, End: { } end } =>
            $"date in_range {CivilTime.Write(start)} to {CivilTime.Write(end)}",
        { Operation: "in_range", End: { } end } => $"date in_range to {CivilTime.Write(end)}",
        _ => null,
    };

    /// <summary>Parses an end such as <c>duration hours=30</c>, which counts from the start of the range.</summary>
    private static long? ReadEnd(string word, long? start, Queue<string> rest)
    {
        if (word != "duration" || start is not { } since || ReadParts(rest) is not { Count: > 0 } parts) return null;
        var isDuration = parts.TrueForAll(each => Lengths.Contains(each.Key) && each.Value.Least == each.Value.Most);
        if (!isDuration) return null;
        // A unit that is not named counts as 0.
        int[] amounts = [.. Lengths.Select(name => parts.Find(each => each.Key == name).Value.Least)];
        return new CivilTime(since).After(amounts);
    }

    /// <summary>Parses parts such as <c>hours=9-16</c>. Returns null if one is invalid.</summary>
    private static List<KeyValuePair<string, (int Least, int Most)>>? ReadParts(Queue<string> rest)
    {
        var parts = new List<KeyValuePair<string, (int, int)>>();
        while (rest.TryPeek(out var word) && word.Split('=') is [var name, var range])
        {
            rest.Dequeue();
            var bounds = range.Split('-');
            if (bounds.Length > 2 || ReadNumber(bounds[0]) is not { } least || ReadNumber(bounds[^1]) is not { } most)
                return null;
            parts.Add(KeyValuePair.Create(name, (least, most)));
        }

        return parts;
    }

    /// <summary>
    /// Parses a day with an optional time and Z, as in <c>2026-12-24T18:00:00</c>. Returns seconds since 1970, or null
    /// if the text is invalid.
    /// </summary>
    public static long? ReadDate(string word)
    {
        var halves = word.TrimEnd('Z').Split('T');
        int?[] time = halves.Length > 1 ? [.. halves[1].Split(':').Select(ReadNumber)] : [0, 0];
        if (halves.Length > 2) return null;
        var dayStart = ReadDay(halves[0]);
        // A time on 1 January 1970 equals the seconds since midnight.
        long? secondOfDay = time switch
        {
            [{ } hour, { } minute] => CivilTime.At(year: 1970, month: 1, day: 1, hour, minute, second: 0),
            [{ } hour, { } minute, { } second] => CivilTime.At(year: 1970, month: 1, day: 1, hour, minute, second),
            _ => null,
        };
        return dayStart + secondOfDay;
    }

    /// <summary>
    /// Parses the three forms of ISO 8601: <c>2026-12-24</c>, <c>2026-358</c> and <c>2026-W52-4</c>. Returns the start
    /// of the day in seconds since 1970, or null.
    /// </summary>
    public static long? ReadDay(string text)
    {
        var parts = text.Split('-');
        return Array.ConvertAll(parts, ReadNumber) switch
        {
            [{ } year, { } month, { } day] => CivilTime.At(year, month, day, hour: 0, minute: 0, second: 0),
            [{ } year, { } day] when parts[1].Length == 3 => CivilTime.AtOrdinal(year, day),
            [{ } year, null, { } day] when parts[1] is ['W', .. var rest] && ReadNumber(rest) is { } week =>
                CivilTime.AtWeek(year, week, day),
            _ => null,
        };
    }

    private static int? ReadNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= MostNumber
            ? number
            : null;
}
