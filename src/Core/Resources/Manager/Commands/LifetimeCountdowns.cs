using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Counts down the lifetimes of moves and bans on this node's monotonic clock, because the wall clocks of the node that
/// received a command and of the one that expires it may differ. A node learns the remaining time only after it was
/// written, so no lifetime ends early.
/// </summary>
internal sealed class LifetimeCountdowns
{
    /// <summary>
    /// The remaining time is recorded once a tenth of it has passed, but at intervals within these bounds.
    /// </summary>
    private const long MinRecordSeconds = 10, MaxRecordSeconds = 600;

    /// <summary>
    /// The tolerance in seconds, because both the date and the countdown are rounded to whole seconds.
    /// </summary>
    private const long RoundingToleranceSeconds = 2;

    // The end of each lifetime, on the monotonic clock and as a date. The key is the number of the decision.
    private SortedDictionary<(ulong Epoch, ulong Change), (Instant At, long Date)> _ends = [];
    private Instant _now;
    private long _unixTimeSeconds;

    /// <summary>
    /// Updates the countdowns. A lifetime's <c>Left</c> is its recorded remaining time in seconds, and <c>Until</c> is
    /// its recorded end as a date. A known countdown is never extended.
    /// </summary>
    public void Update(IReadOnlyList<Lifetime> lifetimes, Instant now, long unixTimeSeconds)
    {
        var previousEnds = _ends;
        _ends = [];
        _now = now;
        _unixTimeSeconds = unixTimeSeconds;
        foreach (var lifetime in lifetimes.Where(lifetime => lifetime.Left > 0))
        {
            var key = (lifetime.Epoch, lifetime.Change);
            var end = now + TimeSpan.FromSeconds(lifetime.Left);
            var (previousEnd, previousEndDate) = previousEnds.GetValueOrDefault(key, (end, lifetime.Until));
            if (previousEnd < end) end = previousEnd;
            // Show the recorded date, or else the one shown before, as long as it is close to the computed one.
            var endDate = unixTimeSeconds + SecondsUntil(end);
            if (Math.Abs(endDate - lifetime.Until) <= 1) endDate = lifetime.Until;
            else if (Math.Abs(endDate - previousEndDate) <= RoundingToleranceSeconds) endDate = previousEndDate;
            else endDate = Math.Clamp(endDate, 1, Lifetime.LastDate);
            _ends[key] = (end, endDate);
        }
    }

    /// <summary>Returns the remaining seconds, rounded up, as of the last <see cref="Update"/>.</summary>
    public long GetRemainingSeconds(Lifetime lifetime) =>
        lifetime.Left > 0 && _ends.TryGetValue((lifetime.Epoch, lifetime.Change), out var end)
            ? SecondsUntil(end.At)
            : lifetime.Until - _unixTimeSeconds;

    /// <summary>
    /// Returns the end of a lifetime by this node's wall clock. Nodes whose clocks agree show the same second, and
    /// rounding does not make it fluctuate.
    /// </summary>
    public long GetEndDate(Lifetime lifetime) =>
        lifetime.Left > 0 && _ends.TryGetValue((lifetime.Epoch, lifetime.Change), out var end)
            ? end.Date
            : lifetime.Until;

    /// <summary>
    /// Whether the remaining time should be recorded. A starting node counts from the last record, so without records
    /// each restart would begin the lifetime again.
    /// </summary>
    public bool IsRecordDue(Lifetime lifetime) => lifetime.Left > 0
        && lifetime.Left - GetRemainingSeconds(lifetime) >= Math.Clamp(
            lifetime.Left / 10, MinRecordSeconds, MaxRecordSeconds);

    /// <summary>
    /// Returns the state without the expired moves and bans, and with the remaining times that are due to be recorded.
    /// </summary>
    public OperatorState Apply(OperatorState state)
    {
        foreach (var expired in state.Lifetimes.Where(lifetime => GetRemainingSeconds(lifetime) <= 0))
            state = state.WithoutMoveOrBan(expired.Group, expired.Banned);
        var recorded = state.Lifetimes.Select(
            lifetime => IsRecordDue(lifetime) ? lifetime with { Left = GetRemainingSeconds(lifetime) } : lifetime);
        return state with { Lifetimes = [.. recorded] };
    }

    private long SecondsUntil(Instant end) =>
        ((end - _now).Ticks + TimeSpan.TicksPerSecond - 1) / TimeSpan.TicksPerSecond;
}
