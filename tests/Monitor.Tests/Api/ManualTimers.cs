using System.Collections.Concurrent;

namespace Ocf.Tests;

/// <summary>Fires one chosen timer. Advancing a clock would race with the server that sets it.</summary>
internal sealed class ManualTimers : TimeProvider
{
    private readonly ConcurrentDictionary<TimeSpan, Action> _newest = [];

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        _newest[dueTime] = () => callback(state);
        return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
    }

    public async Task FireAsync(TimeSpan dueTime, TimeSpan limit)
    {
        using var waiting = new CancellationTokenSource(limit);
        while (!_newest.ContainsKey(dueTime)) await Task.Delay(10, waiting.Token);
        _newest[dueTime]();
    }
}
