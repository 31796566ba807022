using System.Text;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Writes a run as a log with vector clocks, which ShiViz parses with the expression <c>(?&lt;host&gt;\S+)
/// (?&lt;clock&gt;{.*})\n(?&lt;event&gt;.*)</c>. Heartbeats are omitted and do not advance the clocks, because they
/// would order nearly all events and so hide the real causes.
/// </summary>
internal static class ShivizLog
{
    /// <summary>
    /// The most lines that ShiViz draws in reasonable time. A longer run keeps its last lines, because the failure is
    /// there.
    /// </summary>
    private const int MaxLines = 10_000;

    /// <summary>The host name for scenario events that concern no particular node.</summary>
    private const string Outside = "scenario";

    public static void Write(ScenarioResults results, Stream stream)
    {
        using var lines = new StreamWriter(stream, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
        foreach (var entry in Entries(results))
        {
            var clock = string.Join(", ", entry.Clock.Select(at => $"\"{at.Key}\":{at.Value}"));
            lines.WriteLine($"{entry.Host} {{{clock}}}");
            lines.WriteLine(entry.Text.ReplaceLineEndings(" "));
        }
    }

    internal static IEnumerable<ShivizEntry> Entries(ScenarioResults results)
    {
        var clocks = new VectorClocks();
        var sendings = SendingsIn(results.Recording);
        var first = FirstEvent(results, sendings);
        var changes = results.Shown.Story.ToLookup(each => each.Number);
        // Changes with the number 0 precede the first event, so they belong only in a log that starts there.
        if (first == 1)
            foreach (var key in changes[0])
                yield return Entry(clocks, key.Number, HostOf(results, key), key.Time, key.Text);
        foreach (var recorded in results.Recording.Events.Skip((int)first - 1))
        {
            if (IsShown(recorded, sendings) && recorded.Node is { } node)
            {
                if (EventWords.IsTelling(recorded.Content) && recorded.From is { } from)
                    clocks.Receive(NameOf(results, node), NameOf(results, from), recorded.Cause);
                yield return Entry(
                    clocks, recorded.Number, NameOf(results, node), recorded.Time, Describe(results, recorded));
            }

            foreach (var key in changes[recorded.Number])
                yield return Entry(clocks, key.Number, HostOf(results, key), key.Time, key.Text);
            foreach (var sender in sendings.GetValueOrDefault(recorded.Number, NodeSet.Empty))
                clocks.Remember(NameOf(results, sender), recorded.Number);
        }
    }

    private static ShivizEntry Entry(VectorClocks clocks, long number, string host, long time, string text) =>
        new(number, host, clocks.Tick(host), $"{Words.Moment(new TimeSpan(time))} {text}");

    /// <summary>Maps each event number to the nodes that sent a message worth showing in that event.</summary>
    private static Dictionary<long, NodeSet> SendingsIn(Recording recording)
    {
        var sendings = new Dictionary<long, NodeSet>();
        foreach (var recorded in recording.Events)
            if (EventWords.IsTelling(recorded.Content) && recorded.From is { } from)
                sendings[recorded.Cause] = sendings.GetValueOrDefault(recorded.Cause) + from;
        return sendings;
    }

    /// <summary>
    /// Returns whether to log an event. Timers, answers and disk events are logged only if they caused a message to be
    /// sent.
    /// </summary>
    private static bool IsShown(RecordedEvent recorded, Dictionary<long, NodeSet> sendings) =>
        EventWords.IsTelling(recorded.Content)
        || (recorded.Node is { } node && sendings.GetValueOrDefault(recorded.Number).Contains(node));

    /// <summary>Returns the number of the earliest event from which the log fits into <see cref="MaxLines"/>.</summary>
    private static long FirstEvent(ScenarioResults results, Dictionary<long, NodeSet> sendings)
    {
        var events = results.Recording.Events;
        var changes = results.Shown.Story.ToLookup(each => each.Number);
        var count = 0;
        for (var i = events.Count - 1; i >= 0; i--)
        {
            count += changes[events[i].Number].Count();
            if (IsShown(events[i], sendings)) count++;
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

    private static string HostOf(ScenarioResults results, KeyEvent change) =>
        change.Node is { } node ? NameOf(results, node) : Outside;

    private static string NameOf(ScenarioResults results, NodeId node) => results.Scenario.Cluster.NameOf(node);
}

/// <summary>One event of a host, with its clock.</summary>
/// <param name="Event">The number of the recorded event.</param>
internal sealed record ShivizEntry(long Event, string Host, IReadOnlyDictionary<string, long> Clock, string Text);
