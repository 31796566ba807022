using System.Text.Json;
using Ocf.Charts;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the JSON with which the HTML timeline page of a simulated run starts, before it has loaded the full list of
/// events. The JSON has the nodes, the rows of the chart, and the key events (the "story"). A row consists of bands,
/// which are labelled time intervals, such as the time during which a resource ran on a node.
/// </summary>
internal static class TimelineFrame
{
    public static void Write(Utf8JsonWriter json, TimelineRun run, EventColumns columns)
    {
        json.WriteStartObject();
        json.WriteString("name", run.Scenario.Name);
        json.WriteString("seed", run.Result.Seed.ToString());
        json.WriteNumber("end", run.End);
        // The command line that repeats the run.
        json.WriteString("repeat", run.Repeat);
        json.WriteNumber("events", run.Recording.Events.Count);
        // The page keeps only every Nth heartbeat. This is N.
        json.WriteNumber("keepEvery", columns.KeepEvery);
        // The first claim or invariant that the run violated, if any.
        if (run.Broken is { } broken)
        {
            json.WriteNumber("broken", broken.At.Ticks);
            json.WriteString("brokenClaim", broken.Id);
            json.WriteNumber("brokenEvent", ClaimBands.EventAt(broken.At.Ticks, run));
        }

        WriteStringArray(json, "nodes", run.Scenario.Cluster.Nodes.Select(node => node.Name));
        WriteStringArray(json, "components", run.Recording.Roles);
        json.WriteStartArray("rows");
        foreach (var row in BuildRows(run)) WriteRow(json, row);
        json.WriteEndArray();
        // Each key event is the array [time, event number, kind, node index plus one or 0, text].
        json.WriteStartArray("story");
        foreach (var keyEvent in run.Result.Story)
        {
            json.WriteStartArray();
            json.WriteNumberValue(keyEvent.Time);
            json.WriteNumberValue(keyEvent.Number);
            json.WriteStringValue(keyEvent.What.Kind);
            json.WriteNumberValue(keyEvent.Node is { } node ? node.Index + 1 : 0);
            json.WriteStringValue(keyEvent.Text);
            json.WriteEndArray();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static IEnumerable<BandRow> BuildRows(TimelineRun run)
    {
        var cluster = run.Scenario.Cluster;
        foreach (var row in FaultBands.Build(run)) yield return row;
        foreach (var row in ClaimBands.Build(run)) yield return row;
        var membershipBandsByNode = NodeBands.Build(run);
        foreach (var node in cluster.AllNodes)
        {
            var name = cluster.NameOf(node);
            yield return new BandRow(name, "membership", "membership", membershipBandsByNode[node.Index]);
            foreach (var resource in cluster.Resources)
            {
                var bands = ResourceBands.Build(run, resource.Index, node);
                if (bands.Count > 0) yield return new BandRow(name, "resource", resource.Id, bands);
            }
        }

        foreach (var row in PowerBands.Build(run)) yield return row;
    }

    private static void WriteRow(Utf8JsonWriter json, BandRow row)
    {
        json.WriteStartObject();
        json.WriteString("group", row.Group);
        json.WriteString("kind", row.Kind);
        json.WriteString("title", row.Title);
        json.WriteStartArray("bands");
        foreach (var band in row.Bands)
        {
            // Each band is the array [start, end, CSS class, label, number of the event with which it began].
            json.WriteStartArray();
            json.WriteNumberValue(band.From);
            json.WriteNumberValue(band.Until);
            json.WriteStringValue(band.Style);
            json.WriteStringValue(band.Text);
            json.WriteNumberValue(band.Event);
            json.WriteEndArray();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static void WriteStringArray(Utf8JsonWriter json, string name, IEnumerable<string> values)
    {
        json.WriteStartArray(name);
        foreach (var value in values) json.WriteStringValue(value);
        json.WriteEndArray();
    }
}
