using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Answers queries about a recorded run, such as which key events an event reported, or what a node did before it.
/// </summary>
internal sealed class RecordedRun(Scenario scenario, RunResult run)
{
    public Scenario Scenario { get; } = scenario;

    public RunResult Run { get; } = run;

    public Recording Recording { get; } =
        run.Recording ?? throw new ArgumentException("the run was not recorded", nameof(run));

    public string NameOf(NodeId node) => Scenario.Cluster.NameOf(node);

    public string NamesOf(NodeSet nodes) => string.Join(" and ", nodes.Select(NameOf));

    public RecordedEvent EventAt(long number) => Recording.Events[(int)number - 1];

    /// <summary>Returns the number of the last event at or before that time.</summary>
    public long LastUpTo(TimeSpan time) => FirstWhere(Recording.Events, each => each.Time > time.Ticks);

    public IEnumerable<RecordedStep> StepsIn(long number)
    {
        var steps = Recording.Steps;
        var first = FirstWhere(steps, step => step.Number >= number);
        for (var i = first; i < steps.Count && steps[i].Number == number; i++) yield return steps[i];
    }

    public IEnumerable<KeyEvent> KeyEventsIn(long number)
    {
        var story = Run.Story;
        var first = FirstWhere(story, change => change.Number >= number);
        for (var i = first; i < story.Count && story[i].Number == number; i++) yield return story[i];
    }

    /// <summary>
    /// Returns the steps of a node's components up to an event, newest first, back to the node's last start.
    /// </summary>
    public IEnumerable<RecordedStep> StepsUpTo(long number, NodeId node)
    {
        var steps = Recording.Steps;
        for (var i = FirstWhere(steps, step => step.Number > number) - 1; i >= 0; i--)
        {
            if (steps[i].Node != node) continue;
            if (steps[i].Happened is Started) yield break;
            yield return steps[i];
        }
    }

    /// <summary>Returns the newest matching key event up to that event number, or null.</summary>
    public KeyEvent? LastKeyEvent(long number, Predicate<KeyEvent> chosen)
    {
        for (var i = FirstWhere(Run.Story, change => change.Number > number) - 1; i >= 0; i--)
            if (chosen(Run.Story[i]))
                return Run.Story[i];
        return null;
    }

    public bool HasPower(NodeId node, long number) =>
        LastKeyEvent(
            number, change => change.Node == node && change.What is PowerChanged)?.What is PowerChanged { IsOn: true };

    /// <summary>Returns the newest action of the scenario up to that event whose verb matches, or null.</summary>
    public RecordedDeed? LastAction(long number, Predicate<Verb> chosen) =>
        Recording.Deeds.LastOrDefault(action => action.Number <= number && chosen(action.Verb));

    /// <summary>
    /// Returns by binary search the index of the first item that matches. All later items must match too.
    /// </summary>
    private static int FirstWhere<T>(IReadOnlyList<T> list, Predicate<T> holds)
    {
        var low = 0;
        var high = list.Count;
        while (low < high)
        {
            var middle = low + (high - low) / 2;
            if (holds(list[middle])) high = middle;
            else low = middle + 1;
        }

        return low;
    }
}
