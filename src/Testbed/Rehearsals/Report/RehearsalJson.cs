using System.Text.Json;
using Ocf.Cli;

namespace Ocf.TestbedCli;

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

        // The user may accept known failures. List the others, and the acceptances that no failure has matched.
        WriteStrings(json, "notAccepted", report.Unaccepted.Select(each => $"{each}"));
        WriteStrings(json, "acceptedButAbsent", report.UnusedAcceptances.Select(each => $"{each.Line}"));
        // Auxiliary services are those that no client uses.
        WriteStrings(json, "auxiliary", report.Auxiliary.Select(each => each.Id));
        WriteObjects(json, "importRemarks", rehearsal.Source.Remarks, remark =>
        {
            json.WriteString("impact", Rehearsal.NameOf(remark.Impact));
            json.WriteString("file", remark.File);
            json.WriteNumber("line", remark.Line);
            json.WriteString("what", remark.What);
            json.WriteBoolean("assumed", remark.IsAssumption);
        });

        WriteFaults(json, report);

        // The swarm is the part of the rehearsal that injects random faults.
        json.WriteNumber("randomRuns", rehearsal.Swarm.Runs);
        WriteObjects(json, "randomFailures", rehearsal.Swarm.Failures, failure =>
        {
            json.WriteString("what", failure.Description);
            json.WriteNumber("runs", failure.Seeds.Count);
            json.WriteNumber("firstSeed", failure.Seeds[0]);
            json.WriteString("cure", failure.Remedy);
            json.WriteBoolean("accepted", report.IsAccepted(failure));
            Write(json, failure.Attribution, failure.Commands);
        });

        WriteObjects(json, "doctor", rehearsal.DoctorFindings, doctorFinding => Write(json, doctorFinding));
        // The durations that the simulation used, each with its basis: measured by the user, in the lab, or guessed.
        WriteObjects(json, "times", rehearsal.Times, source =>
        {
            json.WriteString("of", source.Subject);
            json.WriteString("basis", Rehearsal.NameOf(source.Basis));
            json.WriteString("takes", source.Times);
        });
        WriteStrings(json, "assumptions", rehearsal.AssumptionTexts);
        json.WriteEndObject();
    }

    /// <summary>Writes the result of each service under each single fault, with any advice on it.</summary>
    private static void WriteFaults(Utf8JsonWriter json, RehearsalReport report)
    {
        var rehearsal = report.Rehearsal;

        // A row is the result of one service under one fault. Each advice names the row that it improves (Before).
        var advice = rehearsal.Advice.ToDictionary(each => each.Before);
        WriteObjects(json, "faults", rehearsal.Rows, row =>
        {
            json.WriteString("service", row.Service.Id);
            json.WriteString("fault", row.Fault.Name);
            WriteFigures(json, row);
            if (row.HasFailed) json.WriteBoolean("accepted", report.IsAccepted(row));
            if (row.WorstOutage?.BlamedViolation is { } broken) json.WriteString("broken", broken.Promise.Id);
            if (row.NeverRanSeeds is not []) json.WriteString("neverRanSeeds", string.Join(',', row.NeverRanSeeds));
            json.WriteNumber("worstSeed", row.WorstOutage?.Seed ?? rehearsal.Seeds.All().First());
            if (advice.TryGetValue(row, out var rowAdvice)) Write(json, rowAdvice);
        });
    }

    /// <summary>
    /// Writes the remedy for a row, and the row's figures with that remedy applied. The remedy's key is "faster" if the
    /// service recovers safely even without it, and "cure" otherwise.
    /// </summary>
    private static void Write(Utf8JsonWriter json, Advice advice)
    {
        json.WriteString(advice.Before.RecoversSafely ? "faster" : "cure", advice.Remedy);
        json.WriteString("why", advice.Before.Explanation);
        WriteStrings(json, "rejected", advice.Rejected);
        Write(json, advice.Attribution, advice.Commands);
        if (advice.After is not { } after) return;
        json.WriteStartObject("after");
        WriteFigures(json, after);
        json.WriteEndObject();
    }

    /// <summary>Writes a problem that <c>ocf doctor</c> found in the configuration.</summary>
    private static void Write(Utf8JsonWriter json, DoctorFinding doctorFinding)
    {
        json.WriteString("kind", doctorFinding.Finding.Kind);
        json.WriteString("severity", doctorFinding.Finding.IsError ? "error" : "warning");
        json.WriteString("file", doctorFinding.Finding.File);
        json.WriteNumber("line", doctorFinding.Finding.Line);
        json.WriteString("problem", doctorFinding.Finding.Problem);
        json.WriteString("cure", doctorFinding.Finding.Cure);
        Write(json, doctorFinding.Attribution, doctorFinding.Commands);
    }

    /// <summary>Writes a remedy's commands, and whether the problem affects Pacemaker, Ocf or both ("whose").</summary>
    private static void Write(Utf8JsonWriter json, Attribution? attribution, IReadOnlyList<string> commands)
    {
        WriteStrings(json, "commands", commands);
        if (attribution is null) return;
        json.WriteString("whose", attribution.Key);
        json.WriteString("whoseReason", attribution.Sentence);
    }

    private static void WriteFigures(Utf8JsonWriter json, RehearsalRow row)
    {
        json.WriteNumber("runs", row.Runs);
        json.WriteNumber("lost", row.UnrecoveredRuns);
        json.WriteNumber("medianSeconds", JsonText.ToSeconds(row.MedianDowntime));
        json.WriteNumber("worstSeconds", JsonText.ToSeconds(row.WorstDowntime));
        json.WriteString("basis", Rehearsal.NameOf(row.Basis));
    }

    private static void WriteStrings(Utf8JsonWriter json, string name, IEnumerable<string> items)
    {
        json.WriteStartArray(name);
        foreach (var item in items) json.WriteStringValue(item);
        json.WriteEndArray();
    }

    private static void WriteObjects<T>(Utf8JsonWriter json, string name, IEnumerable<T> items, Action<T> write)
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
