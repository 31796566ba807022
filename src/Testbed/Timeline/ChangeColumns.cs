using System.Text.Json;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Writes the changes of node state that each event on the page caused, storing each distinct line once. The page
/// unpacks this data only when the reader first selects an event, because nothing needs it earlier.
/// </summary>
internal static class ChangeColumns
{
    public static void Write(Stream stream, TimelineRun run, EventColumns columns)
    {
        var texts = new TextTable();
        var places = new List<long>();
        var lines = new List<long>();
        foreach (var (number, change) in run.Recording.Changes)
        {
            if (columns.PlaceOf(number) is not { } place) continue;
            places.Add(place);
            var own = run.Recording.Events[(int)number - 1].Node is not null;
            lines.Add(texts.Place(Line(change, own)));
        }

        using var json = new Utf8JsonWriter(stream);
        json.WriteStartObject();
        // For each change, "e" is the delta-encoded index of its event, and "l" is the index of its line in "texts".
        EventColumns.Column(json, "e", places.Select((place, i) => place - (i == 0 ? 0 : places[i - 1])));
        EventColumns.Column(json, "l", lines);
        texts.Write(json, "texts");
        json.WriteEndObject();
    }

    /// <param name="isOwn">Whether the event belongs to a node. If not, the line names the node that changed.</param>
    private static string Line(StateChange change, bool isOwn)
    {
        var nodePrefix = isOwn ? "" : change.Node + " ";
        return $"{nodePrefix}{change.Section} {change.Name}: {change.Before ?? "(none)"} → "
            + $"{change.After ?? "(none)"}";
    }
}
