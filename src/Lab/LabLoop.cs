using System.Collections.Concurrent;
using System.Diagnostics;

namespace Ocf.Lab;

/// <summary>
/// The lab's single-threaded event loop. All observations, actions and checks run here, in one order, and other threads
/// post work to it. It polls the machines every few milliseconds, because their files give no notice of a change.
/// </summary>
/// <param name="pollInterval">The longest time between two checks.</param>
internal sealed class LabLoop(TimeSpan pollInterval)
{
    private readonly BlockingCollection<Action> _posted = new(new ConcurrentQueue<Action>());
    private readonly PriorityQueue<Action, (TimeSpan At, long Order)> _timers = new();
    private readonly List<(Func<bool> Condition, Action Then)> _watches = [];
    private readonly long _createdAt = Stopwatch.GetTimestamp();
    private long _startedAt = Stopwatch.GetTimestamp();
    private long _nextTimerOrder;

    /// <summary>The time since the scenario began.</summary>
    public TimeSpan Now => Stopwatch.GetElapsedTime(_startedAt);

    /// <summary>The time since the lab was created.</summary>
    public TimeSpan Age => Stopwatch.GetElapsedTime(_createdAt);

    public void Post(Action action) => _posted.Add(action);

    /// <summary>Runs something on the lab's thread and waits for its end.</summary>
    public Task<T> InvokeAsync<T>(Func<T> function)
    {
        var source = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        Post(() => source.SetResult(function()));
        return source.Task;
    }

    public void After(TimeSpan delay, Action action) => _timers.Enqueue(action, (Now + delay, _nextTimerOrder++));

    /// <summary>
    /// Runs an action as soon as the condition holds. The condition is evaluated whenever something has changed.
    /// </summary>
    public void When(Func<bool> condition, Action action)
    {
        if (condition()) action();
        else _watches.Add((condition, action));
    }

    public void RestartClock() => _startedAt = Stopwatch.GetTimestamp();

    /// <summary>Runs posted actions, timers and checks until <paramref name="isOver"/> returns true.</summary>
    /// <param name="isOver">Is evaluated before each round.</param>
    /// <param name="check">Polls the machines, and returns true if anything has changed.</param>
    /// <param name="onActivity">Is called after anything has happened, to run the checkers.</param>
    public void Run(Func<bool> isOver, Func<bool> check, Action onActivity)
    {
        while (!isOver())
        {
            var hasActivity = false;
            if (_posted.TryTake(out var action, GetWaitTime()))
            {
                action();
                hasActivity = true;
                while (_posted.TryTake(out action)) action();
            }

            while (_timers.TryPeek(out var timer, out var due) && due.At <= Now)
            {
                _timers.Dequeue();
                timer();
                hasActivity = true;
            }

            hasActivity |= check();
            if (!hasActivity) continue;
            onActivity();
            CheckWatches();
        }
    }

    private TimeSpan GetWaitTime()
    {
        if (!_timers.TryPeek(out _, out var due)) return pollInterval;
        var remaining = due.At - Now;
        if (remaining <= TimeSpan.Zero) return TimeSpan.Zero;
        return remaining < pollInterval ? remaining : pollInterval;
    }

    private void CheckWatches()
    {
        // A watch that one of these actions adds goes to the end of the list, and waits for the next round.
        var watchCount = _watches.Count;
        for (var i = 0; i < watchCount; i++)
        {
            if (!_watches[i].Condition()) continue;
            var action = _watches[i].Then;
            _watches.RemoveAt(i);
            i--;
            watchCount--;
            action();
        }
    }
}
