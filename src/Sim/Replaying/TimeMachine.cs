using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A run that can be paused at any event, inspected, rewound and forked. Rewinding reruns it from the beginning, which
/// takes less than a second for minutes of simulated time and needs no copy of any state.
/// </summary>
public sealed class TimeMachine
{
    private readonly Scenario _scenario;
    private readonly ulong _seed;
    private readonly RunOptions _options;

    // In the order of the run: after each of these events, the random choices come from the new seed.
    private readonly List<(long Event, ulong Seed)> _forks = [];
    private ForkedChoices _choices;
    private ScenarioRun _run;

    // How many of the forks the current run has already switched to.
    private int _forksPassed;

    /// <param name="options">As for <see cref="ScenarioRunner"/>; the run is always recorded.</param>
    public TimeMachine(Scenario scenario, ulong seed, RunOptions? options = null)
    {
        _scenario = scenario.For(seed);
        _seed = seed;
        _options = (options ?? RunOptions.Default) with { Record = true };
        (_choices, _run) = StartRun();
    }

    /// <summary>The number of the last event that has happened; 0 before the first.</summary>
    public long Event => _run.World.Simulation.EventCount;

    public TimeSpan Time => new(_run.World.Simulation.Now);

    /// <summary>The run has come to its end.</summary>
    public bool IsOver { get; private set; }

    /// <summary>The internal error of Ocf that ended the run; empty if there was none.</summary>
    public string Bug { get; private set; } = "";

    /// <summary>The run up to now, event by event.</summary>
    public Recording Recording => _run.Recording ?? throw new InvalidOperationException();

    /// <summary>The key events up to now.</summary>
    public IReadOnlyList<KeyEvent> Story => _run.World.Chronicle.Events;

    /// <summary>The hash of the run so far. It is equal for two instances at the same event of the same run.</summary>
    public ulong TraceHash => _run.World.Trace.Hash;

    /// <summary>Returns a snapshot of the cluster after the current event.</summary>
    public Moment Look() => WorldSnapshotter.Capture(_run.World);

    /// <summary>Moves forward or back to just after this event, or to the end if the run is shorter.</summary>
    public void GoTo(long number)
    {
        if (number < Event) Rewind();
        while (Event < number && TryStep())
        {
        }
    }

    /// <summary>Moves forward or back to the last event at or before this time.</summary>
    public void GoTo(TimeSpan time)
    {
        if (time < Time) Rewind();
        while (_run.World.Simulation.NextTime is { } next && next <= time.Ticks && TryStep())
        {
        }
    }

    /// <summary>
    /// Advances to the next matching key event. If there is none, stops at the end of the run and returns false.
    /// </summary>
    public bool GoToNext(Predicate<KeyEvent> wanted)
    {
        var storyLength = Story.Count;
        while (TryStep())
        {
            for (; storyLength < Story.Count; storyLength++)
                if (wanted(Story[storyLength]))
                    return true;
        }

        return false;
    }

    /// <summary>Continues the run with another seed from this event on. Earlier events are unchanged.</summary>
    public void Fork(ulong seed)
    {
        var currentEvent = Event;
        _forks.RemoveAll(fork => fork.Event >= currentEvent);
        _forks.Add((currentEvent, seed));
        Rewind();
        GoTo(currentEvent);
    }

    private bool TryStep()
    {
        if (_forksPassed < _forks.Count && _forks[_forksPassed].Event == Event)
        {
            _choices.Fork();
            _forksPassed++;
        }

        try
        {
            if (!IsOver && _run.TryStep()) return true;
        }
        catch (InvariantViolation violation)
        {
            Bug = violation.Message;
        }

        IsOver = true;
        return false;
    }

    private void Rewind()
    {
        _forksPassed = 0;
        IsOver = false;
        Bug = "";
        (_choices, _run) = StartRun();
    }

    private (ForkedChoices Choices, ScenarioRun Run) StartRun()
    {
        var choices = new ForkedChoices(
            [_options.Choices(_seed), .. _forks.Select(fork => new SeededChoices(fork.Seed))]);
        var run = new ScenarioRun(_scenario, _seed, _options with { Choices = _ => choices });
        run.Begin();
        return (choices, run);
    }
}
