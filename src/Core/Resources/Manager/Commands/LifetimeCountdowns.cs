using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Counts down the lifetimes of moves and bans on this node's monotonic clock, because the wall clocks of the node that
/// received a command and of the one that expires it may differ. A node learns the remaining time only after it was
/// written, so no lifetime ends early.
/// </summary>
/// <remarks>
/// An operator may limit a move or a ban of a resource to a "lifetime", such as ten minutes. The operator state stores
/// its remaining time, which is rewritten from time to time, so that a restarted node can resume the countdown.
/// </remarks>
internal sealed class LifetimeCountdowns
{
    /// <summary>
    /// Bounds of the interval at which a lifetime's remaining time is written to the operator state ("recorded"). The
    /// interval is a tenth of the remaining time that was last recorded.
    /// </summary>
    private const long MinRecordSeconds = 10, MaxRecordSeconds = 600;

    /// <summary>
    /// The tolerance in seconds, because both the date and the countdown are rounded to whole seconds.
    /// </summary>
    private const long RoundingToleranceSeconds = 2;

    // The end of each lifetime, on the monotonic clock (At) and in seconds since 1970 (Date). The key identifies the
    // command that created the move or ban.
    private SortedDictionary<(ulong Epoch, ulong Change), (Instant At, long Date)> _ends = [];
    private Instant _now;
    private long _unixTimeSeconds;

    /// <summary>
    /// Updates the countdowns. A lifetime's <c>Left</c> is its recorded remaining time in seconds, and <c>Until</c> is
    /// its recorded end as a date. A lifetime whose <c>Left</c> is zero has no countdown, and ends at <c>Until</c>. A
    /// countdown that is already running is never extended.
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
            // Compute the end date for display. Rounding must not make it fluctuate, so prefer the recorded date, and
            // then the previously displayed date, if it is close to the computed date.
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
    public bool IsRecordDue(Lifetime lifetime)
    {
        if (lifetime.Left <= 0) return false;
        var secondsSinceRecord = lifetime.Left - GetRemainingSeconds(lifetime);
        var recordIntervalSeconds = Math.Clamp(lifetime.Left / 10, MinRecordSeconds, MaxRecordSeconds);
        return secondsSinceRecord >= recordIntervalSeconds;
    }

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

    /// <summary>Returns the seconds from the last update until the instant, rounded up.</summary>
    private long SecondsUntil(Instant end) =>
        ((end - _now).Ticks + TimeSpan.TicksPerSecond - 1) / TimeSpan.TicksPerSecond;
}
