using System.Globalization;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Parses the dates in the rules of a CIB, and adds durations to them.</summary>
public static class Durations
{
    /// <summary>The attributes that a <c>date_spec</c> element may have.</summary>
    internal static string[] DateParts { get; } =
    [
        "years", "months", "monthdays", "yeardays", "weekdays", "weeks", "weekyears", "hours", "minutes", "seconds",
    ];

    /// <summary>
    /// Parses an ISO 8601 calendar, ordinal or week date, with an optional time and offset. Returns null for anything
    /// else.
    /// </summary>
    public static DateTimeOffset? Date(string? text)
    {
        if (text?.Split('T', ' ')[0] is not { } day) return null;
        // Insert the hyphens into the compact forms: 2024W051 (week), 20240129 (calendar) and 2024029 (ordinal).
        var hyphenatedDay = day switch
        {
            _ when day.Contains('-') => day,
            [_, _, _, _, 'W', _, _, _] => $"{day[..4]}-{day[4..7]}-{day[7..]}",
            { Length: 8 } => $"{day[..4]}-{day[4..6]}-{day[6..]}",
            { Length: 7 } => $"{day[..4]}-{day[4..]}",
            _ => day,
        };
        // DateTimeOffset knows no week or ordinal dates, so the day is rewritten as a calendar date.
        if (DateConditionSyntax.ParseDay(hyphenatedDay) is { } start)
            text = CivilTime.Format(start) + text[day.Length..];
        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var date)
            ? date
            : null;
    }

    /// <summary>Adds a <c>duration</c> element to a date. A missing or invalid part counts as zero.</summary>
    internal static DateTimeOffset Add(DateTimeOffset date, CibElement duration)
    {
        int Part(string name) => int.TryParse(duration[name], CultureInfo.InvariantCulture, out var part) ? part : 0;
        try
        {
            return date.AddYears(Part("years")).AddMonths(Part("months")).AddDays(7L * Part("weeks") + Part("days"))
                .AddHours(Part("hours")).AddMinutes(Part("minutes")).AddSeconds(Part("seconds"));
        }
        catch (ArgumentOutOfRangeException)
        {
            throw duration.CreateException("this duration ends outside the years 1 to 9999; shorten it");
        }
    }
}
