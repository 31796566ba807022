using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Tells the scheduler the date, for rules that ask for it. It is always that of the last moment at which one of them
/// may have changed, so that no plan is made anew because time has passed.
/// </summary>
internal sealed class DateRules(ClusterConfiguration configuration)
{
    /// <summary>A wall clock that was set is noticed within so many seconds.</summary>
    public const long RecheckSeconds = 10;

    private Rule[] _rules = RulesOf(configuration);
    private long _nextChange;
    private long _changes;

    /// <summary>In seconds since 1970; zero if no rule asks.</summary>
    public long Date { get; private set; }

    /// <summary>Takes a reading of the wall clock; true if a rule may say something else now.</summary>
    public bool Take(long date, Effects effects)
    {
        if (_rules.Length == 0) return false;
        Invariant.That(Date <= _nextChange);
        var isNews = date < Date || date >= _nextChange;
        if (isNews) (Date, _nextChange) = (date, NextChangeAfter(date));
        Invariant.That(_nextChange > date); // Or the timer would ring for ever.
        effects.After(TimeSpan.FromSeconds(Math.Min(_nextChange, date + RecheckSeconds) - date), new DateDue(_changes));
        return isNews;
    }

    public bool OnDue(DateDue due, Effects effects) => due.Changes == _changes && Take(due.Date, effects);

    public void OnReconfigured(Reconfigured changed, Effects effects)
    {
        (_rules, Date, _nextChange) = (RulesOf(changed.Next), 0, 0);
        _changes++;
        Take(changed.Date, effects);
        Invariant.That(_rules.Length > 0 || Date == 0);
    }

    private static Rule[] RulesOf(ClusterConfiguration configuration) =>
        [.. configuration.Locations.SelectMany(each => each.Rules).Where(DateChanges.Has)];

    private long NextChangeAfter(long date) => _rules.Min(rule => DateChanges.After(date, rule)) ?? long.MaxValue;
}
