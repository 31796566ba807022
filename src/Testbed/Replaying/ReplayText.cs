using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Prints the position, the node states and the causal chain in a replay. An event is one step of the simulator, and a
/// key event is a change that matters to a reader, such as a new view. <c>timeMachine.Event</c> is the number of the
/// current event, and <c>timeMachine.Story</c> lists the key events so far.
/// </summary>
internal sealed class ReplayText(TimeMachine timeMachine, Scenario scenario, Terminal terminal)
{
    private const int MaxCausesShown = 20;

    private readonly TextWriter _output = terminal.Output;

    /// <summary>Prints the event that has just happened, and the key events that it produced.</summary>
    public void ShowPosition()
    {
        var events = timeMachine.Recording.Events;
        // The recording normally ends with the current event. A very long run outgrows its recording, and then only
        // the event's number is known.
        if (events.Count == 0) _output.WriteLine("before the first event");
        else if (timeMachine.Event > events.Count) _output.WriteLine($"event {HumanFormat.Number(timeMachine.Event)}");
        else _output.WriteLine(Describe(events[^1]));
        foreach (var change in timeMachine.Story.Where(change => change.Number == timeMachine.Event))
            ShowKeyEvent(change);
        if (timeMachine.Bug != "")
            _output.WriteLine(terminal.ColorFailure($"  the run ends with a bug of Ocf: {timeMachine.Bug}"));
        else if (timeMachine.IsOver) _output.WriteLine("  the run is over");
    }

    /// <param name="node">The name of the node to show; null for all nodes.</param>
    public void ShowState(string? node)
    {
        foreach (var nodeState in timeMachine.Look().Nodes)
        {
            if (node is not null && nodeState.Name != node) continue;
            _output.WriteLine(nodeState.Name);
            foreach (var section in nodeState.Sections)
                foreach (var (index, line) in section.Lines.Index())
                    _output.WriteLine($"  {(index == 0 ? section.Name : ""),-13} {line.Name}: {line.Value}");
        }
    }

    public void ShowChanges(Moment before)
    {
        foreach (var change in before.ChangesTo(timeMachine.Look()))
            _output.WriteLine(
                $"  {change.Node} {change.Section} {change.Name}: "
                + $"{change.Before ?? "(none)"} -> {change.After ?? "(none)"}");
    }

    /// <summary>
    /// Prints the current event and the chain of its causes. A series of alike events is shown as one and a count.
    /// </summary>
    public void ShowCauses()
    {
        RecordedEvent? lastShown = null;
        var repeats = 0;
        var lines = 0;
        foreach (var recorded in timeMachine.Recording.CausesOf(timeMachine.Event))
        {
            if (lastShown is { } last && AreAlike(last, recorded))
            {
                repeats++;
                continue;
            }

            ShowRepeatCount(repeats);
            lines++;
            if (lines > MaxCausesShown) break;
            _output.WriteLine($"{(lastShown is null ? "" : "because ")}{Describe(recorded)}");
            lastShown = recorded;
            repeats = 0;
        }
    }

    /// <summary>
    /// Returns whether two events repeat each other, like a heartbeat that was scheduled by the previous one. Such
    /// repeats are not listed.
    /// </summary>
    private static bool AreAlike(in RecordedEvent first, in RecordedEvent second) =>
        first.Kind == second.Kind && first.Node == second.Node && first.Content is not null
        && EventWords.NameOf(first.Content) == EventWords.NameOf(second.Content);

    private void ShowRepeatCount(int count)
    {
        if (count > 0) _output.WriteLine($"        and {HumanFormat.Count(count, "event")} like it before");
    }

    private void ShowKeyEvent(KeyEvent change)
    {
        var subject = change.Node is { } node ? scenario.Cluster.NameOf(node) + " " : "";
        _output.WriteLine($"  {subject}{change.Text}");
    }

    private string Describe(in RecordedEvent recorded)
    {
        var prefix =
            $"event {HumanFormat.Number(recorded.Number)} at {HumanFormat.RunTime(new TimeSpan(recorded.Time))}";
        var subject = recorded.Node is { } node ? scenario.Cluster.NameOf(node) : "";
        var contentName = EventWords.NameOf(recorded.Content);
        // A negative index means that the event is not addressed to a component.
        var component = recorded.Component < 0 ? "" : timeMachine.Recording.Roles[recorded.Component];
        return recorded.Kind switch
        {
            RecordedKind.Message => $"{prefix}: {subject} receives {contentName} from {NameOf(recorded.From)}",
            RecordedKind.Alarm => $"{prefix}: {subject} {component} is woken by {contentName}",
            RecordedKind.Durable => $"{prefix}: {subject} has its write on disk",
            RecordedKind.Reply => $"{prefix}: {subject} {component} is answered {recorded.Content}",
            RecordedKind.Command => $"{prefix}: {subject} is commanded {recorded.Content}",
            RecordedKind.Boot => $"{prefix}: {subject} has booted",
            RecordedKind.Scenario => $"{prefix}: the scenario goes on",
            _ => $"{prefix}: a disk, a power switch or an agent goes on",
        };
    }

    private string NameOf(NodeId? node) => node is { } known ? scenario.Cluster.NameOf(known) : "no node";
}
