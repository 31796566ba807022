using System.Text.Json;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes, as JSON for the HTML timeline page of a run, the changes of node state that each event caused. Each distinct
/// line of text is stored once. The page unpacks this data only when the reader first selects an event.
/// </summary>
internal static class ChangeColumns
{
    public static void Write(Stream stream, TimelineRun run, EventColumns columns)
    {
        var texts = new TextTable();
        var eventIndexes = new List<long>();
        var lineIndexes = new List<long>();
        foreach (var (eventNumber, change) in run.Recording.Changes)
        {
            // Events are numbered from 1. The page may leave some of them out.
            if (columns.IndexOnPage(eventNumber) is not { } eventIndex) continue;
            eventIndexes.Add(eventIndex);
            var isNodeEvent = run.Recording.Events[(int)eventNumber - 1].Node is not null;
            lineIndexes.Add(texts.GetOrAdd(FormatChange(change, isNodeEvent)));
        }

        using var json = new Utf8JsonWriter(stream);
        json.WriteStartObject();
        // For each change, "e" is the delta-encoded index of its event, and "l" is the index of its line in "texts".
        EventColumns.WriteColumn(
            json, "e", eventIndexes.Select((eventIndex, i) => eventIndex - (i == 0 ? 0 : eventIndexes[i - 1])));
        EventColumns.WriteColumn(json, "l", lineIndexes);
        texts.Write(json, "texts");
        json.WriteEndObject();
    }

    /// <param name="isNodeEvent">
    /// Whether the event belongs to a node. If not, the line names the node that changed.
    /// </param>
    private static string FormatChange(StateChange change, bool isNodeEvent)
    {
        var nodePrefix = isNodeEvent ? "" : change.Node + " ";
        return $"{nodePrefix}{change.Section} {change.Name}: {change.Before ?? "(none)"} → "
            + $"{change.After ?? "(none)"}";
    }
}
