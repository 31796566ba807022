using System.Text.Json;
using System.Text.Json.Serialization;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>Writes the machine-readable JSON report. Times are in seconds, and the format is versioned.</summary>
internal static partial class JsonReport
{
    private const string Format = "ocf-results-1";

    public static void Write(RunReport report, Stream stream)
    {
        var document = new Document(
            Format, VersionAction.Version, report.StartedAt.UtcDateTime, JsonText.ToSeconds(report.WallTime),
            report.PassedCount, Failed: report.Scenarios.Count - report.PassedCount, report.Scenarios.Select(ToEntry));
        JsonText.Write(stream, document, ResultsContext.Default.Document);
    }

    private static ScenarioEntry ToEntry(ScenarioReport scenario) => new(
        scenario.Name, scenario.FileName, scenario.World, Result: ToLowerName(scenario.Verdict),
        scenario.Seeds.ToString(), scenario.Seeds.Count, scenario.TraceHash, JsonText.ToSeconds(scenario.VirtualTime),
        JsonText.ToSeconds(scenario.WallTime), scenario.Events,
        scenario.Excused.Runs > 0 ? scenario.Excused.ToEntry() : null, JsonText.NullIfEmpty(scenario.Note),
        scenario.Repeat, scenario.Claims.Select(ToEntry),
        scenario.Limits.Select(limit =>
            new LimitEntry(limit.Limit.Metric, ToLowerName(limit.Verdict), limit.Actual, limit.Explanation)),
        RemarkTally.ToEntries(scenario.Remarks), scenario.Groups.ToEntries(),
        scenario.Coverage is { } coverage ? CoverageTable.ToJson(coverage) : null);

    private static ClaimEntry ToEntry(ClaimReport claim)
    {
        var counts = claim.Judgements.ToEntry();
        return new ClaimEntry(
            claim.Id, claim.Kind, That: claim.Text, claim.Line > 0 ? claim.Line : null, ToLowerName(claim.Verdict),
            counts?.Judgement, counts?.Runs, counts?.Exemptions, counts?.UnjudgedParts, claim.FailureCount,
            claim.Failures.Select(ToEntry));
    }

    private static FailureEntry ToEntry(FailedRun run) => new(
        run.Seed, JsonText.ToSeconds(run.At), Failure: run.Kind is { } kind ? ToLowerName(kind) : null,
        run.Explanation, run.Repeat, run.Why is { } why ? ToEntry(why) : null, StandstillJson.From(run.Status));

    private static WhyEntry ToEntry(Why why) => new(
        why.Nodes,
        why.CausalChain.Select(line =>
            new CauseEntry(JsonText.ToSeconds(line.At), JsonText.NullIfEmpty(line.Node), line.Text)),
        why.Faults.Select(each => new FaultEntry(JsonText.ToSeconds(each.Since), each.Line, each.Text, each.IsCause)));

    private static string ToLowerName<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();

    /// <summary>The whole report.</summary>
    private sealed record Document(
        string Format, string Version, DateTime StartedAt, decimal WallSeconds, int Passed, int Failed,
        IEnumerable<ScenarioEntry> Scenarios);

    /// <summary>
    /// The result of all runs of a scenario. <c>Repeat</c> is the command that runs it again, and <c>ExcusedRuns</c>
    /// counts the runs in which an exemption applied.
    /// </summary>
    private sealed record ScenarioEntry(
        string Name, string File, string World, string Result, string Seeds, ulong SeedCount, string TraceHash,
        decimal VirtualSeconds, decimal WallSeconds, long Events, ExcusedRuns.Entry? ExcusedRuns, string? Note,
        string Repeat, IEnumerable<ClaimEntry> Claims, IEnumerable<LimitEntry> Limits,
        IEnumerable<RemarkTally.RemarkEntry>? Remarks, IEnumerable<FailureGroups.Group>? FailureKinds,
        JsonElement? Coverage);

    /// <summary>The verdict on a limit that the scenario sets on a metric.</summary>
    private sealed record LimitEntry(string Metric, string Verdict, long? Actual, string Explanation);

    /// <summary>
    /// The verdict on a claim. <c>That</c> is the claim's text, and <c>Line</c> its line in the scenario file, if any.
    /// The fields from <c>Judgement</c> to <c>UnjudgedParts</c> tell in how many runs an invariant held, failed or was
    /// not judged, and why.
    /// </summary>
    private sealed record ClaimEntry(
        string Id, string Kind, string That, int? Line, string Verdict, string? Judgement,
        Dictionary<string, long>? Runs, IEnumerable<JudgementCounts.ExemptionEntry>? Exemptions,
        IEnumerable<string>? UnjudgedParts, long FailureCount, IEnumerable<FailureEntry> Failures);

    /// <summary>
    /// A run in which a claim failed. <c>Failure</c> is the kind of failure, and <c>Repeat</c> the command that
    /// reproduces the run. For a liveness failure, <c>Status</c> shows what each node was waiting for.
    /// </summary>
    private sealed record FailureEntry(
        ulong Seed, decimal AtSeconds, string? Failure, string Explanation, string Repeat, WhyEntry? Why,
        StandstillJson? Status);

    /// <summary>The explanation of a failure. <c>Because</c> is its causal chain, latest event first.</summary>
    private sealed record WhyEntry(
        IEnumerable<string> Nodes, IEnumerable<CauseEntry> Because, IEnumerable<FaultEntry> Faults);

    /// <summary>An event in the causal chain of a failure.</summary>
    private sealed record CauseEntry(decimal AtSeconds, string? Node, string Text);

    /// <summary>A fault that was injected before a failure.</summary>
    private sealed record FaultEntry(decimal SinceSeconds, int Line, string Text, bool IsCause);

    /// <summary>The generated serializer. It omits properties that are null.</summary>
    [JsonSourceGenerationOptions(
        GenerationMode = JsonSourceGenerationMode.Serialization, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonSerializable(typeof(Document))]
    private sealed partial class ResultsContext : JsonSerializerContext;
}
