using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Answers queries about a recorded simulator run, such as what a node did before a given event.
/// </summary>
/// <remarks>
/// A run is a sequence of simulator events, numbered from 1. Three kinds of records carry the <c>Number</c> of the
/// event in which they occurred:
/// <list type="bullet">
/// <item>A step is one component handling one input.</item>
/// <item>A key event is an entry of the run's timeline (<c>Run.Story</c>), such as a new view or a power cut.</item>
/// <item>An action (<see cref="RecordedDeed"/>) is a fault or command that the scenario injected.</item>
/// </list>
/// </remarks>
internal sealed class RecordedRun(Scenario scenario, RunResult run)
{
    public Scenario Scenario { get; } = scenario;

    public RunResult Run { get; } = run;

    public Recording Recording { get; } =
        run.Recording ?? throw new ArgumentException("the run was not recorded", nameof(run));

    public string NameOf(NodeId node) => Scenario.Cluster.NameOf(node);

    public string NamesOf(NodeSet nodes) => string.Join(" and ", nodes.Select(NameOf));

    public RecordedEvent EventAt(long eventNumber) => Recording.Events[(int)eventNumber - 1];

    /// <summary>Returns the number of the last event at or before that time.</summary>
    public long FindLastEventNumber(TimeSpan time)
    {
        // Numbers count from 1, so the index of the first later event is the number of the event before it.
        return FindFirstIndex(Recording.Events, each => each.Time > time.Ticks);
    }

    public IEnumerable<RecordedStep> StepsIn(long eventNumber)
    {
        var steps = Recording.Steps;
        var first = FindFirstIndex(steps, step => step.Number >= eventNumber);
        for (var i = first; i < steps.Count && steps[i].Number == eventNumber; i++) yield return steps[i];
    }

    public IEnumerable<KeyEvent> KeyEventsIn(long eventNumber)
    {
        var keyEvents = Run.Story;
        var first = FindFirstIndex(keyEvents, keyEvent => keyEvent.Number >= eventNumber);
        for (var i = first; i < keyEvents.Count && keyEvents[i].Number == eventNumber; i++) yield return keyEvents[i];
    }

    /// <summary>
    /// Returns the steps of a node's components up to an event, newest first, back to the node's last start.
    /// </summary>
    public IEnumerable<RecordedStep> StepsUpTo(long eventNumber, NodeId node)
    {
        var steps = Recording.Steps;
        for (var i = FindFirstIndex(steps, step => step.Number > eventNumber) - 1; i >= 0; i--)
        {
            if (steps[i].Node != node) continue;
            if (steps[i].Happened is Started) yield break;
            yield return steps[i];
        }
    }

    /// <summary>Returns the newest matching key event up to that event number, or null.</summary>
    public KeyEvent? FindLastKeyEvent(long eventNumber, Predicate<KeyEvent> matches)
    {
        for (var i = FindFirstIndex(Run.Story, keyEvent => keyEvent.Number > eventNumber) - 1; i >= 0; i--)
            if (matches(Run.Story[i]))
                return Run.Story[i];
        return null;
    }

    public bool HasPower(NodeId node, long eventNumber)
    {
        var lastPowerChange =
            FindLastKeyEvent(eventNumber, keyEvent => keyEvent.Node == node && keyEvent.What is PowerChanged);
        return lastPowerChange?.What is PowerChanged { IsOn: true };
    }

    /// <summary>Returns the newest action of the scenario up to that event whose verb matches, or null.</summary>
    public RecordedDeed? FindLastAction(long eventNumber, Predicate<Verb> matches) =>
        Recording.Deeds.LastOrDefault(action => action.Number <= eventNumber && matches(action.Verb));

    /// <summary>
    /// Returns by binary search the index of the first item that matches. All later items must match too.
    /// </summary>
    private static int FindFirstIndex<T>(IReadOnlyList<T> list, Predicate<T> matches)
    {
        var low = 0;
        var high = list.Count;
        while (low < high)
        {
            var middle = low + (high - low) / 2;
            if (matches(list[middle])) high = middle;
            else low = middle + 1;
        }

        return low;
    }
}
