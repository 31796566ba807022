using System.Text;
using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes a run as a log with vector clocks, which ShiViz parses with the expression <c>(?&lt;host&gt;\S+)
/// (?&lt;clock&gt;{.*})\n(?&lt;event&gt;.*)</c>. Heartbeats are omitted and do not advance the clocks, because they
/// would order nearly all events and so hide the real causes.
/// </summary>
/// <remarks>
/// The log merges two sources: the recorded events of the simulator, such as the receipt of a message, and the entries
/// of the run's timeline (<c>Story</c>), such as a new view. Each timeline entry has the number of the event in which
/// it happened. A received message names the event that sent it as its <c>Cause</c>.
/// </remarks>
internal static class ShivizLog
{
    /// <summary>
    /// The most lines that ShiViz draws in reasonable time. A longer run keeps its last lines, because the failure is
    /// there.
    /// </summary>
    private const int MaxLines = 10_000;

    /// <summary>The host name for scenario events that concern no particular node.</summary>
    private const string ScenarioHost = "scenario";

    public static void Write(ScenarioResults results, Stream stream)
    {
        using var writer = new StreamWriter(stream, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
        foreach (var entry in BuildEntries(results))
        {
            var clock = string.Join(", ", entry.Clock.Select(component => $"\"{component.Key}\":{component.Value}"));
            writer.WriteLine($"{entry.Host} {{{clock}}}");
            writer.WriteLine(entry.Text.ReplaceLineEndings(" "));
        }
    }

    internal static IEnumerable<ShivizEntry> BuildEntries(ScenarioResults results)
    {
        var clocks = new VectorClocks();
        var sendersByEvent = FindSendersByEvent(results.Recording);
        var firstEvent = FindFirstLoggedEvent(results, sendersByEvent);
        var timelineByEvent = results.ShownRun.Story.ToLookup(each => each.Number);
        // Timeline entries with the number 0 precede the first event, so they belong only in a log that starts there.
        if (firstEvent == 1)
            foreach (var timelineEntry in timelineByEvent[0])
                yield return CreateEntry(clocks, timelineEntry.Number, HostOf(results, timelineEntry),
                    timelineEntry.Time, timelineEntry.Text);
        foreach (var recorded in results.Recording.Events.Skip((int)firstEvent - 1))
        {
            if (IsShown(recorded, sendersByEvent) && recorded.Node is { } node)
            {
                if (IsShownMessage(recorded) && recorded.From is { } from)
                    clocks.Receive(NameOf(results, node), NameOf(results, from), recorded.Cause);
                yield return CreateEntry(
                    clocks, recorded.Number, NameOf(results, node), recorded.Time, Describe(results, recorded));
            }

            foreach (var timelineEntry in timelineByEvent[recorded.Number])
                yield return CreateEntry(clocks, timelineEntry.Number, HostOf(results, timelineEntry),
                    timelineEntry.Time, timelineEntry.Text);

            // Remember the senders' clocks, which the receivers of these messages merge into their own.
            foreach (var sender in sendersByEvent.GetValueOrDefault(recorded.Number, NodeSet.Empty))
                clocks.RecordSend(NameOf(results, sender), recorded.Number);
        }
    }

    private static ShivizEntry CreateEntry(VectorClocks clocks, long number, string host, long time, string text) =>
        new(number, host, clocks.Tick(host), $"{HumanFormat.RunTime(new TimeSpan(time))} {text}");

    /// <summary>Maps each event number to the nodes that sent a message worth showing in that event.</summary>
    private static Dictionary<long, NodeSet> FindSendersByEvent(Recording recording)
    {
        var sendersByEvent = new Dictionary<long, NodeSet>();
        foreach (var recorded in recording.Events)
            if (IsShownMessage(recorded) && recorded.From is { } from)
                sendersByEvent[recorded.Cause] = sendersByEvent.GetValueOrDefault(recorded.Cause) + from;
        return sendersByEvent;
    }

    /// <summary>Whether the event is the receipt of a message other than a heartbeat or an acknowledgement.</summary>
    private static bool IsShownMessage(RecordedEvent recorded) => EventWords.IsTelling(recorded.Content);

    /// <summary>
    /// Returns whether to log an event. Timers, answers and disk events are logged only if they caused a message to be
    /// sent.
    /// </summary>
    private static bool IsShown(RecordedEvent recorded, Dictionary<long, NodeSet> sendersByEvent) =>
        IsShownMessage(recorded)
        || (recorded.Node is { } node && sendersByEvent.GetValueOrDefault(recorded.Number).Contains(node));

    /// <summary>Returns the number of the earliest event from which the log fits into <see cref="MaxLines"/>.</summary>
    private static long FindFirstLoggedEvent(ScenarioResults results, Dictionary<long, NodeSet> sendersByEvent)
    {
        var events = results.Recording.Events;
        var timelineByEvent = results.ShownRun.Story.ToLookup(each => each.Number);
        var count = 0;
        for (var i = events.Count - 1; i >= 0; i--)
        {
            count += timelineByEvent[events[i].Number].Count();
            if (IsShown(events[i], sendersByEvent)) count++;
            if (count > MaxLines) return events[i].Number + 1;
        }

        return 1;
    }

    private static string Describe(ScenarioResults results, RecordedEvent recorded)
    {
        var name = EventWords.NameOf(recorded.Content);
        if (recorded.From is { } from) return $"gets {name} from {NameOf(results, from)}";
        return name == "" ? EventWords.KindOf(recorded) : $"{EventWords.KindOf(recorded)} {name}";
    }

    private static string HostOf(ScenarioResults results, KeyEvent timelineEntry) =>
        timelineEntry.Node is { } node ? NameOf(results, node) : ScenarioHost;

    private static string NameOf(ScenarioResults results, NodeId node) => results.Scenario.Cluster.NameOf(node);
}

/// <summary>One event of a host, with its clock.</summary>
/// <param name="Event">The number of the recorded event.</param>
internal sealed record ShivizEntry(long Event, string Host, IReadOnlyDictionary<string, long> Clock, string Text);
