using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// A calendar date and time in UTC, for the date conditions of rules. All methods that return a moment give it in
/// seconds since 1970.
/// </summary>
internal readonly struct CivilTime
{
    private const long SecondsPerDay = 86_400;

    /// <summary>The days from 1 January of the year 1 to 1 January 1970.</summary>
    private const long DaysBefore1970 = 719_162;

    private readonly long _secondOfDay;
    private readonly long _daysSince1970;

    public CivilTime(long secondsSince1970)
    {
        _daysSince1970 = FloorDivide(secondsSince1970, SecondsPerDay);
        _secondOfDay = secondsSince1970 - _daysSince1970 * SecondsPerDay;
        Invariant.That(_secondOfDay is >= 0 and < SecondsPerDay);
        (Year, Month, MonthDay) = GetDateOfDay(_daysSince1970);
    }

    public int Year { get; }

    public int Month { get; }

    public int MonthDay { get; }

    /// <summary>Returns the moment in seconds since 1970, or null if the date or time is invalid.</summary>
    public static long? FromDateTime(int year, int month, int day, int hour, int minute, int second)
    {
        var isValidDate = year > 0 && month is > 0 and <= 12 && day > 0 && day <= GetMonthLengths(year)[month - 1];
        var isValid = isValidDate && hour < 24 && minute < 60 && second < 60;
        Invariant.That(hour >= 0 && minute >= 0 && second >= 0);
        return isValid ? GetDaysSince1970(year, month, day) * SecondsPerDay + hour * 3600 + minute * 60 + second : null;
    }

    /// <summary>Returns the start of a day of the year, counted from 1, or null if the year has no such day.</summary>
    public static long? FromOrdinalDate(int year, int day) =>
        year > 0 && day > 0 && day <= GetMonthLengths(year).Sum()
            ? (GetFirstDayOfYear(year) + day - 1) * SecondsPerDay
            : null;

    /// <summary>
    /// The start of a day of an ISO week, or null if there is no such day. Week 1 contains 4 January.
    /// </summary>
    public static long? FromWeekDate(int year, int week, int day)
    {
        if (FromOrdinalDate(year, day: 4) is not { } january4 || day is < 1 or > 7) return null;
        var start = january4 + (7L * (week - 1) + day - new CivilTime(january4).WeekDay) * SecondsPerDay;
        // A week number that the year does not have leads into another year.
        return new CivilTime(start).WeekYear == year ? start : null;
    }

    /// <summary>Formats a moment as <c>2026-12-24</c>, adding the time if that is not midnight.</summary>
    public static string Format(long seconds)
    {
        var time = new CivilTime(seconds);
        var date = $"{time.Year:D4}-{time.Month:D2}-{time.MonthDay:D2}";
        var secondOfDay = time._secondOfDay;
        Invariant.That(time.Year > 0);
        return secondOfDay == 0
            ? date
            : $"{date}T{secondOfDay / 3600:D2}:{secondOfDay / 60 % 60:D2}:{secondOfDay % 60:D2}";
    }

    public static bool IsPartName(string name) => new CivilTime(0).GetPart(name) is not null;

    public bool Matches(DateSpecification specification)
    {
        Invariant.That(Month is > 0 and <= 12);
        foreach (var (name, (min, max)) in specification.Ranges)
            // A range with an unknown name is ignored.
            if (GetPart(name) is { } part && (part < min || part > max))
                return false;
        return true;
    }

    /// <summary>Adds a duration. If the resulting month lacks the day, its last day is used.</summary>
    /// <param name="parts">Years, months, weeks, days, hours, minutes and seconds.</param>
    public long AddDuration(ReadOnlySpan<int> parts)
    {
        Invariant.That(parts.Length == 7);
        var years = parts[0];
        var months = parts[1];
        var weeks = parts[2];
        var days = parts[3];
        var hours = parts[4];
        var minutes = parts[5];
        var seconds = parts[6];
        var monthsSinceJanuary = Month - 1 + months;
        var year = Year + years + monthsSinceJanuary / 12;
        var month = monthsSinceJanuary % 12 + 1;
        var monthDay = Math.Min(MonthDay, GetMonthLengths(year)[month - 1]);
        var day = GetDaysSince1970(year, month, monthDay) + 7L * weeks + days;
        return day * SecondsPerDay + _secondOfDay + 3600L * hours + 60L * minutes + seconds;
    }

    /// <summary>Returns the value of a <c>date-spec</c> field, or null if there is no field of that name.</summary>
    public long? GetPart(string name) => name switch
    {
        "years" => Year,
        "months" => Month,
        "monthdays" => MonthDay,
        "yeardays" => YearDay,
        "weekdays" => WeekDay,
        "weeks" => Week,
        "weekyears" => WeekYear,
        "hours" => _secondOfDay / 3600,
        "minutes" => _secondOfDay / 60 % 60,
        "seconds" => _secondOfDay % 60,
        _ => null,
    };

    /// <summary>Monday is 1. Day 0, 1 January 1970, was a Thursday.</summary>
    private long WeekDay => Modulo(_daysSince1970 + 3, divisor: 7) + 1;

    private long YearDay => _daysSince1970 - GetFirstDayOfYear(Year) + 1;

    /// <summary>The Thursday of this week, which decides the year that an ISO week belongs to.</summary>
    private long Thursday => _daysSince1970 - WeekDay + 4;

    private int WeekYear => GetDateOfDay(Thursday).Year;

    private long Week => (Thursday - GetFirstDayOfYear(WeekYear)) / 7 + 1;

    /// <summary>The first of January, in days since 1970.</summary>
    private static long GetFirstDayOfYear(long year)
    {
        var precedingYears = year - 1;
        // Every fourth year is a leap year, except those centuries that are not divisible by 400.
        var leapDays = FloorDivide(precedingYears, divisor: 4) - FloorDivide(precedingYears, divisor: 100)
            + FloorDivide(precedingYears, divisor: 400);
        return precedingYears * 365 + leapDays - DaysBefore1970;
    }

    private static (int Year, int Month, int Day) GetDateOfDay(long day)
    {
        // Start from an estimate that is never too late, and count up.
        var year = 1970 + FloorDivide(day, day < 0 ? 365 : 366);
        while (GetFirstDayOfYear(year + 1) <= day) year++;
        var remainingDays = (int)(day - GetFirstDayOfYear(year));
        Invariant.That(remainingDays is >= 0 and < 366);
        var lengths = GetMonthLengths(year);
        var month = 0;
        while (remainingDays >= lengths[month])
        {
            remainingDays -= lengths[month];
            month++;
        }

        return ((int)year, month + 1, remainingDays + 1);
    }

    private static int[] GetMonthLengths(long year)
    {
        var isLeapYear = GetFirstDayOfYear(year + 1) - GetFirstDayOfYear(year) == 366;
        return [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
    }

    private static long GetDaysSince1970(int year, int month, int day) =>
        GetFirstDayOfYear(year) + GetMonthLengths(year).Take(month - 1).Sum() + day - 1;

    private static long FloorDivide(long value, long divisor) => (value - Modulo(value, divisor)) / divisor;

    /// <summary>Unlike <c>%</c>, never returns a negative remainder, which matters for dates before 1970.</summary>
    private static long Modulo(long value, long divisor) => (value % divisor + divisor) % divisor;
}
