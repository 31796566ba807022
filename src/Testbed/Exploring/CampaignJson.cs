using System.Text.Json.Serialization;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the result of a search in a versioned JSON format, for other programs and for <c>ocf sim merge</c>. A search
/// (or campaign) runs scenarios with many seeds, and a tally holds the counts over those runs.
/// </summary>
/// <remarks>The properties of the private records below are the JSON keys, so their names are fixed.</remarks>
internal static partial class CampaignJson
{
    public const string Format = "ocf-explore-1";

    public static void Write(CampaignReport report, Stream stream)
    {
        var document = new Document(
            Format, VersionAction.Version, report.Seeds, report.Shard == Shard.Whole ? null : report.Shard.ToString(),
            report.Search, JsonText.ToSeconds(report.WallTime), report.Scenarios.Select(ToEntry));
        JsonText.Write(stream, document, CampaignContext.Default.Document);
    }

    /// <summary>Returns the verdict on a metric's bound, which is "unseen" if no run has measured the metric.</summary>
    public static string VerdictOf(LimitTally limit)
    {
        if (limit.Count == 0) return "unseen";
        return limit.IsBroken ? "failed" : "held";
    }

    private static ScenarioEntry ToEntry(Tally tally) => new(
        tally.Name, tally.File, tally.Digest, tally.Outcome.ToString().ToLowerInvariant(), tally.Seeds,
        tally.ExhaustedSeeds, tally.SeedsWithoutChoice, tally.MaxChoicePoints, tally.Runs, tally.Failed,
        tally.Undecided, tally.Bugs, tally.Events, JsonText.ToSeconds(tally.VirtualTime),
        SimulatedRun.FormatHash(tally.Hash), tally.Excused.ToEntry(), tally.Claims.Select(ToEntry),
        tally.Limits.Select(ToEntry), RemarkTally.ToEntries(tally.ReportedRemarks), tally.Groups.ToEntries());

    private static LimitEntry ToEntry((LimitTally, string) limitAndCommand)
    {
        var (limit, reproduceCommand) = limitAndCommand;
        return new LimitEntry(
            limit.Metric, That: limit.Bound.Text, VerdictOf(limit), limit.Bound.Statistic.ToString().ToLowerInvariant(),
            limit.Bound.Percentile, limit.Bound.Comparison.ToString().ToLowerInvariant(), Bound: limit.Bound.Value,
            Values: limit.Count, limit.Below, limit.Above, limit.Sum, limit.Worst, limit.WorstSeed, reproduceCommand);
    }

    private static ClaimEntry ToEntry(ClaimTally claim)
    {
        var counts = claim.Judgements.ToEntry();
        return new ClaimEntry(
            claim.Id, claim.Kind, That: claim.Text, claim.Line, claim.Failed, claim.Undecided, claim.Seen,
            counts?.Judgement, counts?.Runs, counts?.Exemptions, counts?.UnjudgedParts, claim.Failures.Select(ToEntry));
    }

    private static FailureEntry ToEntry(FoundFailure failure) => new(
        failure.Seed, failure.Run, failure.AtSeconds, Failure: failure.Kind, failure.Explanation,
        failure.ReproduceCommand, JsonText.NullIfEmpty(failure.TraceFile), StandstillJson.From(failure.Status));

    /// <summary>The whole result.</summary>
    private sealed record Document(
        string Format, string Version, string Seeds, string? Shard, string Search, decimal WallSeconds,
        IEnumerable<ScenarioEntry> Scenarios);

    /// <summary>
    /// The counts of all runs of a scenario. A choice point is a moment at which the search can order events in several
    /// ways. <c>ChoicePoints</c> is the most in one run, <c>WithoutChoice</c> counts the seeds that had none, and
    /// <c>Exhausted</c> the seeds for which every order was tried. <c>Bugs</c> counts runs with an internal error.
    /// </summary>
    private sealed record ScenarioEntry(
        string Name, string File, string Digest, string Outcome, long Seeds, long Exhausted, long WithoutChoice,
        long ChoicePoints, long Runs, long Failed, long Undecided, long Bugs, long Events, decimal VirtualSeconds,
        string TraceHash, ExcusedRuns.Entry ExcusedRuns, IEnumerable<ClaimEntry> Claims, IEnumerable<LimitEntry> Limits,
        IEnumerable<RemarkTally.RemarkEntry>? Remarks, IEnumerable<FailureGroups.Group>? FailureKinds);

    /// <summary>
    /// A bound on a metric, and the values that were measured. <c>That</c> is the text of the bound, <c>Values</c> is
    /// the number of values, and <c>Repeat</c> is the command that reproduces the run.
    /// </summary>
    private sealed record LimitEntry(
        string Metric, string That, string Verdict, string Statistic, int Percentile, string Comparison, long Bound,
        long Values, long Below, long Above, decimal Sum, long Worst, ulong WorstSeed, string Repeat);

    /// <summary>
    /// The counts of a claim. <c>That</c> is the text of the claim. For a claim that needs to be true only once,
    /// <c>Seen</c> counts the runs in which it was. For an invariant, <c>Runs</c> counts the runs by verdict.
    /// </summary>
    private sealed record ClaimEntry(
        string Id, string Kind, string That, int Line, long Failed, long Undecided, long Seen, string? Judgement,
        Dictionary<string, long>? Runs, IEnumerable<JudgementCounts.ExemptionEntry>? Exemptions,
        IEnumerable<string>? UnjudgedParts, IEnumerable<FailureEntry> Failures);

    /// <summary>
    /// A run in which a claim failed. <c>Failure</c> is the kind of failure, <c>Repeat</c> is the command that
    /// reproduces the run, and <c>Trace</c> is the path of its trace file, if there is one.
    /// </summary>
    private sealed record FailureEntry(
        ulong Seed, long Run, decimal AtSeconds, string Failure, string Explanation, string Repeat, string? Trace,
        StandstillJson? Status);

    /// <summary>The generated serializer. It omits properties that are null.</summary>
    [JsonSourceGenerationOptions(
        GenerationMode = JsonSourceGenerationMode.Serialization, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonSerializable(typeof(Document))]
    private sealed partial class CampaignContext : JsonSerializerContext;
}
