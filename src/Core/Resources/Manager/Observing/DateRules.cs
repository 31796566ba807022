using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Provides the scheduler with the date for date-dependent rules. The date advances only at moments when a rule's
/// result may change, so the mere passing of time causes no replanning.
/// </summary>
internal sealed class DateRules(ClusterConfiguration configuration)
{
    /// <summary>The wall clock is read at least this often, so that a jump of the clock is noticed.</summary>
    public const long RecheckSeconds = 10;

    private Rule[] _rules = FindDateRules(configuration);

    // The next date at which a rule's result may change.
    private long _nextChangeDate;

    // Timers carry this count, so that one set under an earlier configuration is ignored.
    private long _configurationChanges;

    /// <summary>The date in seconds since 1970; zero if no rule depends on it.</summary>
    public long Date { get; private set; }

    /// <summary>Handles a reading of the wall clock. Returns true if a rule's result may have changed.</summary>
    public bool OnClockRead(long date, Effects effects)
    {
        if (_rules.Length == 0) return false;
        Invariant.That(Date <= _nextChangeDate);
        // A date before the last one means that the clock was set back.
        var mayHaveChanged = date < Date || date >= _nextChangeDate;
        if (mayHaveChanged)
        {
            Date = date;
            _nextChangeDate = NextChangeAfter(date);
        }
        Invariant.That(_nextChangeDate > date); // Otherwise the timer would fire endlessly.
        var nextReading = Math.Min(_nextChangeDate, date + RecheckSeconds);
        effects.After(TimeSpan.FromSeconds(nextReading - date), new DateDue(_configurationChanges));
        return mayHaveChanged;
    }

    /// <summary>Handles the timer for the next clock reading. Returns true if a rule's result may differ now.</summary>
    public bool OnTimer(DateDue due, Effects effects) =>
        due.Changes == _configurationChanges && OnClockRead(due.Date, effects);

    public void OnReconfigured(Reconfigured changed, Effects effects)
    {
        _rules = FindDateRules(changed.Next);
        Date = 0;
        _nextChangeDate = 0;
        _configurationChanges++;
        OnClockRead(changed.Date, effects);
        Invariant.That(_rules.Length > 0 || Date == 0);
    }

    private static Rule[] FindDateRules(ClusterConfiguration configuration) =>
        [.. configuration.Locations.SelectMany(each => each.Rules).Where(DateChanges.DependsOnDate)];

    private long NextChangeAfter(long date) =>
        _rules.Min(rule => DateChanges.FindNextChange(date, rule)) ?? long.MaxValue;
}
