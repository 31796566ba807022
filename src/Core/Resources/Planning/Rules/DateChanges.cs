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

    private static readonly (string Part, long Seconds)[] Fine = [("seconds", 1), ("minutes", 60), ("hours", 3600)];

    public static bool Has(Rule rule) => ConditionsOf(rule).Any();

    /// <summary>
    /// Returns the first moment after now at which the rule's result may change; null if there is none.
    /// </summary>
    public static long? After(long now, Rule rule)
    {
        var next = default(long?);
        foreach (var date in ConditionsOf(rule))
            foreach (var moment in MomentsOf(date, now))
                if (moment > now && (next is null || moment < next))
                    next = moment;
        return next;
    }

    private static IEnumerable<DateCondition> ConditionsOf(Rule rule) => rule.Conditions.SelectMany(each => each switch
    {
        NestedCondition nested => ConditionsOf(nested.Rule),
        DateCondition date => [date],
        _ => [],
    });

    /// <summary>
    /// The moments at which a condition may change. A missing bound yields <c>now</c>, which the caller ignores. One
    /// second is added where the result changes only after the bound.
    /// </summary>
    private static long[] MomentsOf(DateCondition date, long now) => date switch
    {
        { Specification: { } parts } => [ChangeOf(parts, now)],
        { Operation: "lt", End: { } end } => [end],
        { Operation: "gt" } => [(date.Start + 1) ?? now, (date.End + 1) ?? now],
        _ => [date.Start ?? now, (date.End + 1) ?? now],
    };

    private static long ChangeOf(DateSpecification parts, long now)
    {
        // Advance in the smallest unit that the specification names, or else in days.
        var unit = Fine.FirstOrDefault(each => parts.Ranges.Any(range => range.Key == each.Part)).Seconds;
        if (unit == 0) unit = SecondsPerDay;
        // Round down to the start of the current unit, also for moments before 1970.
        var moment = now - (now % unit + unit) % unit;
        for (var step = 0; step < MaxSteps; step++)
        {
            moment += unit;
            if (new CivilTime(moment).Fits(parts) != new CivilTime(now).Fits(parts)) break;
        }

        Invariant.That(moment > now);
        return moment;
    }
}
