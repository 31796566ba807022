using System.Text.Json;

namespace Ocf.Cli;

/// <summary>Writes the result of a rehearsal in a versioned JSON format.</summary>
internal static class RehearsalJson
{
    private const string Format = "ocf-rehearsal-1";

    public static void Write(RehearsalReport report, Stream stream)
    {
        var rehearsal = report.Rehearsal;
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        json.WriteStartObject();
        json.WriteString("format", Format);
        json.WriteString("cluster", rehearsal.Name);
        json.WriteString("caveat", Rehearsal.Caveat);
        json.WriteBoolean("passed", report.Passes);
        Strings(json, "notAccepted", report.Unaccepted.Select(each => $"{each}"));
        Strings(json, "acceptedButAbsent", report.Unused.Select(each => $"{each.Line}"));
        Strings(json, "auxiliary", report.Auxiliary.Select(each => each.Id));
        Objects(json, "importRemarks", rehearsal.Source.Remarks, remark =>
        {
            json.WriteString("impact", Rehearsal.Word(remark.Impact));
            json.WriteString("file", remark.File);
            json.WriteNumber("line", remark.Line);
            json.WriteString("what", remark.What);
            json.WriteBoolean("assumed", remark.IsAssumption);
        });
        var advice = rehearsal.Advice.ToDictionary(each => each.Before);
        Objects(json, "faults", rehearsal.Rows, row =>
        {
            json.WriteString("service", row.Service.Id);
            json.WriteString("fault", row.Fault.Name);
            Figures(json, row);
            if (row.HasTrouble) json.WriteBoolean("accepted", report.IsAccepted(row));
            if (row.WorstOutage?.Broken is { } broken) json.WriteString("broken", broken.Promise.Id);
            if (row.IdleSeeds is not []) json.WriteString("neverRanSeeds", string.Join(',', row.IdleSeeds));
            json.WriteNumber("worstSeed", row.WorstOutage?.Seed ?? rehearsal.Seeds.All().First());
            if (advice.TryGetValue(row, out var given)) Write(json, given);
        });
        json.WriteNumber("randomRuns", rehearsal.Swarm.Runs);
        Objects(json, "randomFailures", rehearsal.Swarm.Failures, failure =>
        {
            json.WriteString("what", failure.What);
            json.WriteNumber("runs", failure.Seeds.Count);
            json.WriteNumber("firstSeed", failure.Seeds[0]);
            json.WriteString("cure", failure.Remedy);
            json.WriteBoolean("accepted", report.IsAccepted(failure));
            Write(json, failure.Whose, failure.Commands);
        });
        Objects(json, "doctor", rehearsal.Doctor, found => Write(json, found));
        Objects(json, "times", rehearsal.Times, source =>
        {
            json.WriteString("of", source.Subject);
            json.WriteString("basis", Rehearsal.Word(source.Basis));
            json.WriteString("takes", source.Times);
        });
        Strings(json, "assumptions", rehearsal.Assumed);
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, Advice advice)
    {
        json.WriteString(advice.Before.IsGood ? "faster" : "cure", advice.Remedy);
        json.WriteString("why", advice.Before.Why);
        Strings(json, "rejected", advice.Rejected);
        Write(json, advice.Whose, advice.Commands);
        if (advice.After is not { } after) return;
        json.WriteStartObject("after");
        Figures(json, after);
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, DoctorFinding found)
    {
        json.WriteString("kind", found.Finding.Kind);
        json.WriteString("severity", found.Finding.IsError ? "error" : "warning");
        json.WriteString("file", found.Finding.File);
        json.WriteNumber("line", found.Finding.Line);
        json.WriteString("problem", found.Finding.Problem);
        json.WriteString("cure", found.Finding.Cure);
        Write(json, found.Whose, found.Commands);
    }

    private static void Write(Utf8JsonWriter json, Attribution? whose, IReadOnlyList<string> commands)
    {
        Strings(json, "commands", commands);
        if (whose is null) return;
        json.WriteString("whose", whose.Key);
        json.WriteString("whoseReason", whose.Sentence);
    }

    private static void Figures(Utf8JsonWriter json, RehearsalRow row)
    {
        json.WriteNumber("runs", row.Runs);
        json.WriteNumber("lost", row.Lost);
        json.WriteNumber("medianSeconds", JsonText.Seconds(row.Median));
        json.WriteNumber("worstSeconds", JsonText.Seconds(row.Worst));
        json.WriteString("basis", Rehearsal.Word(row.Basis));
    }

    private static void Strings(Utf8JsonWriter json, string name, IEnumerable<string> items)
    {
        json.WriteStartArray(name);
        foreach (var item in items) json.WriteStringValue(item);
        json.WriteEndArray();
    }

    private static void Objects<T>(Utf8JsonWriter json, string name, IEnumerable<T> items, Action<T> write)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
        {
            json.WriteStartObject();
            write(item);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
