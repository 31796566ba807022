using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Computes when a date-dependent rule has to be evaluated again. All moments are in seconds since 1970.
/// </summary>
internal static class DateChanges
{
    /// <summary>
    /// The most time units, such as hours, to search ahead. If nothing changes by then, the rule is checked again then.
    /// </summary>
    private const int MaxSteps = 1000;

    private const long SecondsPerDay = 86_400;

    private static readonly (string Part, long Seconds)[] SubDayUnits =
        [("seconds", 1), ("minutes", 60), ("hours", 3600)];

    public static bool DependsOnDate(Rule rule) => GetDateConditions(rule).Any();

    /// <summary>
    /// Returns the first moment after now at which the rule's result may change; null if there is none.
    /// </summary>
    public static long? FindNextChange(long now, Rule rule)
    {
        var next = default(long?);
        foreach (var date in GetDateConditions(rule))
            foreach (var moment in GetChangeCandidates(date, now))
                if (moment > now && (next is null || moment < next))
                    next = moment;
        return next;
    }

    private static IEnumerable<DateCondition> GetDateConditions(Rule rule) =>
        rule.Conditions.SelectMany(each => each switch
        {
            NestedCondition nested => GetDateConditions(nested.Rule),
            DateCondition date => [date],
            _ => [],
        });

    /// <summary>
    /// Returns the moments at which a condition may change. A missing bound yields <c>now</c>, which the caller
    /// ignores. One second is added where the result changes only after the bound: <c>gt</c> becomes true one second
    /// after its date, and a range, which includes its end, becomes false one second after the end.
    /// </summary>
    private static long[] GetChangeCandidates(DateCondition date, long now) => date switch
    {
        { Specification: { } specification } => [FindSpecificationChange(specification, now)],
        { Operation: "lt", End: { } end } => [end],
        { Operation: "gt" } => [(date.Start + 1) ?? now, (date.End + 1) ?? now],
        _ => [date.Start ?? now, (date.End + 1) ?? now],
    };

    private static long FindSpecificationChange(DateSpecification specification, long now)
    {
        // The specification lists ranges of calendar parts, such as hours 9-16. Step forward until its result changes.
        // Advance in the smallest unit that the specification names, or else in days.
        var unitSeconds =
            SubDayUnits.FirstOrDefault(each => specification.Ranges.Any(range => range.Key == each.Part)).Seconds;
        if (unitSeconds == 0) unitSeconds = SecondsPerDay;
        // Round down to the start of the current unit, also for moments before 1970.
        var moment = now - (now % unitSeconds + unitSeconds) % unitSeconds;
        for (var step = 0; step < MaxSteps; step++)
        {
            moment += unitSeconds;
            if (new CivilTime(moment).Matches(specification) != new CivilTime(now).Matches(specification)) break;
        }

        Invariant.That(moment > now);
        return moment;
    }
}
