using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Counts lifetimes down by this node's monotonic clock, because the wall clocks of the node that got a command and of
/// the one that ends it may differ. A node learns what is left only after that was written, so none ends early.
/// </summary>
internal sealed class Countdowns
{
    /// <summary>What is left is recorded once a tenth of it has passed, but within these bounds.</summary>
    private const long MinRecordSeconds = 10, MaxRecordSeconds = 600;

    /// <summary>The date and the count are both in whole seconds.</summary>
    private const long Rounding = 2;

    private SortedDictionary<(ulong Epoch, ulong Change), (Instant At, long Date)> _ends = [];
    private Instant _now;
    private long _date;

    public void Follow(IReadOnlyList<Lifetime> lifetimes, Instant now, long date)
    {
        var known = _ends;
        (_ends, _now, _date) = ([], now, date);
        foreach (var each in lifetimes.Where(each => each.Left > 0))
        {
            var (key, end) = ((each.Epoch, each.Change), now + TimeSpan.FromSeconds(each.Left));
            var (earlier, shown) = known.GetValueOrDefault(key, (end, each.Until));
            if (earlier < end) end = earlier;
            var due = date + SecondsUntil(end);
            _ends[key] = (end, Math.Abs(due - each.Until) <= 1 ? each.Until
                : Math.Abs(due - shown) <= Rounding ? shown : Math.Clamp(due, 1, Lifetime.LastDate));
        }
    }

    /// <summary>In seconds, rounded up, as of the last <see cref="Follow"/>.</summary>
    public long LeftOf(Lifetime lifetime) =>
        lifetime.Left > 0 && _ends.TryGetValue((lifetime.Epoch, lifetime.Change), out var end)
            ? SecondsUntil(end.At)
            : lifetime.Until - _date;

    /// <summary>
    /// By this node's wall clock. Nodes whose clocks agree show the same second, and rounding does not change it.
    /// </summary>
    public long EndOf(Lifetime lifetime) =>
        lifetime.Left > 0 && _ends.TryGetValue((lifetime.Epoch, lifetime.Change), out var end)
            ? end.Date
            : lifetime.Until;

    /// <summary>A node that starts counts from the last record. Without one, each restart begins anew.</summary>
    public bool IsRecordDue(Lifetime lifetime) => lifetime.Left > 0
        && lifetime.Left - LeftOf(lifetime) >= Math.Clamp(lifetime.Left / 10, MinRecordSeconds, MaxRecordSeconds);

    /// <summary>Without what is over, and with the records that are due.</summary>
    public OperatorState Apply(OperatorState state)
    {
        foreach (var over in state.Lifetimes.Where(each => LeftOf(each) <= 0))
            state = state.Without(over.Group, over.Banned);
        var recorded = state.Lifetimes.Select(each => IsRecordDue(each) ? each with { Left = LeftOf(each) } : each);
        return state with { Lifetimes = [.. recorded] };
    }

    private long SecondsUntil(Instant end) =>
        ((end - _now).Ticks + TimeSpan.TicksPerSecond - 1) / TimeSpan.TicksPerSecond;
}
