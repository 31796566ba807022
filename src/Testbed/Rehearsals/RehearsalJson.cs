using System.Text.Json;

namespace Ocf.Cli;

/// <summary>A rehearsal for programs. The format has a version.</summary>
internal static class RehearsalJson
{
    private const string Format = "ocf-rehearsal-1";

    public static void Write(Rehearsal rehearsal, Stream stream)
    {
        var (cluster, rows, swarm) = rehearsal;
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        json.WriteStartObject();
        json.WriteString("format", Format);
        json.WriteString("cluster", cluster.Name);
        json.WriteStartArray("faults");
        foreach (var row in rows)
        {
            json.WriteStartObject();
            json.WriteString("service", row.Cell.Service.Id);
            json.WriteString("fault", row.Cell.Fault.Name);
            json.WriteNumber("runs", row.Runs);
            json.WriteNumber("lost", row.Lost);
            json.WriteNumber("medianSeconds", JsonText.Seconds(row.Median));
            json.WriteNumber("worstSeconds", JsonText.Seconds(row.Worst));
            if (row.Broken is { } broken) json.WriteString("broken", broken.Promise.Id);
            json.WriteNumber("worstSeed", row.ShownSeed);
            if (!row.IsGood) json.WriteString("cure", row.Advice.Cure);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteNumber("randomRuns", swarm.Runs);
        json.WriteStartArray("randomFailures");
        foreach (var failure in swarm.Failures)
        {
            json.WriteStartObject();
            json.WriteString("what", failure.What);
            json.WriteNumber("runs", failure.Runs);
            json.WriteNumber("firstSeed", failure.Seed);
            json.WriteString("cure", failure.Cure);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }
}
