using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// A calendar date and time in UTC, for the date conditions of rules. All methods that return a moment give it in
/// seconds since 1970.
/// </summary>
internal readonly struct CivilTime
{
    private const long SecondsOfDay = 86_400;

    /// <summary>The days from 1 January of the year 1 to 1 January 1970.</summary>
    private const long DaysBefore1970 = 719_162;

    private readonly long _seconds;
    private readonly long _day;

    public CivilTime(long secondsSince1970)
    {
        _day = Floor(secondsSince1970, SecondsOfDay);
        _seconds = secondsSince1970 - _day * SecondsOfDay;
        Invariant.That(_seconds is >= 0 and < SecondsOfDay);
        (Year, Month, MonthDay) = FromDays(_day);
    }

    public int Year { get; }

    public int Month { get; }

    public int MonthDay { get; }

    /// <summary>Returns the moment in seconds since 1970, or null if the date or time is invalid.</summary>
    public static long? At(int year, int month, int day, int hour, int minute, int second)
    {
        var isValidDate = year > 0 && month is > 0 and <= 12 && day > 0 && day <= LengthsOf(year)[month - 1];
        var isMoment = isValidDate && hour < 24 && minute < 60 && second < 60;
        Invariant.That(hour >= 0 && minute >= 0 && second >= 0);
        return isMoment ? DayOf(year, month, day) * SecondsOfDay + hour * 3600 + minute * 60 + second : null;
    }

    /// <summary>Returns the start of a day of the year, counted from 1, or null if the year has no such day.</summary>
    public static long? AtOrdinal(int year, int day) =>
        year > 0 && day > 0 && day <= LengthsOf(year).Sum() ? (ToDays(year) + day - 1) * SecondsOfDay : null;

    /// <summary>
    /// The start of a day of an ISO week, or null if there is no such day. Week 1 contains 4 January.
    /// </summary>
    public static long? AtWeek(int year, int week, int day)
    {
        if (AtOrdinal(year, day: 4) is not { } fourth || day is < 1 or > 7) return null;
        var start = fourth + (7L * (week - 1) + day - new CivilTime(fourth).WeekDay) * SecondsOfDay;
        return new CivilTime(start).WeekYear == year ? start : null;
    }

    /// <summary>Formats a moment as <c>2026-12-24</c>, adding the time if that is not midnight.</summary>
    public static string Write(long seconds)
    {
        var time = new CivilTime(seconds);
        var date = $"{time.Year:D4}-{time.Month:D2}-{time.MonthDay:D2}";
        var rest = time._seconds;
        Invariant.That(time.Year > 0);
        return rest == 0 ? date : $"{date}T{rest / 3600:D2}:{rest / 60 % 60:D2}:{rest % 60:D2}";
    }

    public static bool IsPart(string name) => new CivilTime(0).Part(name) is not null;

    public bool Fits(DateSpecification specification)
    {
        Invariant.That(Month is > 0 and <= 12);
        foreach (var (name, (least, most)) in specification.Ranges)
            if (Part(name) is { } part && (part < least || part > most))
                return false;
        return true;
    }

    /// <summary>Adds a duration. If the resulting month lacks the day, its last day is used.</summary>
    /// <param name="parts">Years, months, weeks, days, hours, minutes and seconds.</param>
    public long After(ReadOnlySpan<int> parts)
    {
        Invariant.That(parts.Length == 7);
        var months = Month - 1 + parts[1];
        var year = Year + parts[0] + months / 12;
        var month = months % 12 + 1;
        var day = DayOf(year, month, Math.Min(MonthDay, LengthsOf(year)[month - 1])) + 7L * parts[2] + parts[3];
        return day * SecondsOfDay + _seconds + 3600L * parts[4] + 60L * parts[5] + parts[6];
    }

    /// <summary>Returns the value of a <c>date-spec</c> field, or null if there is no field of that name.</summary>
    public long? Part(string name) => name switch
    {
        "years" => Year,
        "months" => Month,
        "monthdays" => MonthDay,
        "yeardays" => YearDay,
        "weekdays" => WeekDay,
        "weeks" => Week,
        "weekyears" => WeekYear,
        "hours" => _seconds / 3600,
        "minutes" => _seconds / 60 % 60,
        "seconds" => _seconds % 60,
        _ => null,
    };

    /// <summary>Monday is 1. Day 0, 1 January 1970, was a Thursday.</summary>
    private long WeekDay => Modulo(_day + 3, by: 7) + 1;

    private long YearDay => _day - ToDays(Year) + 1;

    /// <summary>The Thursday of this week, which decides the year that an ISO week belongs to.</summary>
    private long Thursday => _day - WeekDay + 4;

    private int WeekYear => FromDays(Thursday).Year;

    private long Week => (Thursday - ToDays(WeekYear)) / 7 + 1;

    /// <summary>The first of January, in days since 1970.</summary>
    private static long ToDays(long year)
    {
        var before = year - 1;
        return before * 365 + Floor(before, by: 4) - Floor(before, by: 100) + Floor(before, by: 400) - DaysBefore1970;
    }

    private static (int Year, int Month, int Day) FromDays(long day)
    {
        // Start from an estimate that is never too late, and count up.
        var year = 1970 + Floor(day, day < 0 ? 365 : 366);
        while (ToDays(year + 1) <= day) year++;
        var left = (int)(day - ToDays(year));
        Invariant.That(left is >= 0 and < 366);
        var lengths = LengthsOf(year);
        var month = 0;
        while (left >= lengths[month])
        {
            left -= lengths[month];
            month++;
        }

        return ((int)year, month + 1, left + 1);
    }

    private static int[] LengthsOf(long year) =>
        [31, ToDays(year + 1) - ToDays(year) == 366 ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

    private static long DayOf(int year, int month, int day) =>
        ToDays(year) + LengthsOf(year).Take(month - 1).Sum() + day - 1;

    private static long Floor(long value, long by) => (value - Modulo(value, by)) / by;

    /// <summary>Unlike <c>%</c>, never returns a negative remainder, which matters for dates before 1970.</summary>
    private static long Modulo(long value, long by) => (value % by + by) % by;
}
