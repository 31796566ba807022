using System.Text.Json;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the result of a search in a versioned JSON format, for other programs and for <c>ocf sim merge</c>.
/// </summary>
internal static class CampaignJson
{
    public const string Format = "ocf-explore-1";

    public static void Write(CampaignReport report, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        json.WriteStartObject();
        json.WriteString("format", Format);
        json.WriteString("version", VersionAction.Version);
        json.WriteString("seeds", report.Seeds);
        if (report.Shard != Shard.Whole) json.WriteString("shard", report.Shard.ToString());
        json.WriteString("search", report.Search);
        json.WriteNumber("wallSeconds", JsonText.ToSeconds(report.WallTime));
        json.WriteStartArray("scenarios");
        foreach (var tally in report.Scenarios) Write(json, tally);
        json.WriteEndArray();
        json.WriteEndObject();
    }

    public static string VerdictOf(LimitTally limit)
    {
        if (limit.Count == 0) return "unseen";
        return limit.IsBroken ? "failed" : "held";
    }

    private static void Write(Utf8JsonWriter json, Tally tally)
    {
        json.WriteStartObject();
        json.WriteString("name", tally.Name);
        json.WriteString("file", tally.File);
        json.WriteString("digest", tally.Digest);
        json.WriteString("outcome", tally.Outcome.ToString().ToLowerInvariant());
        json.WriteNumber("seeds", tally.Seeds);
        json.WriteNumber("exhausted", tally.ExhaustedSeeds);
        json.WriteNumber("withoutChoice", tally.SeedsWithoutChoice);
        json.WriteNumber("choicePoints", tally.MaxChoicePoints);
        json.WriteNumber("runs", tally.Runs);
        json.WriteNumber("failed", tally.Failed);
        json.WriteNumber("undecided", tally.Undecided);
        json.WriteNumber("bugs", tally.Bugs);
        json.WriteNumber("events", tally.Events);
        json.WriteNumber("virtualSeconds", JsonText.ToSeconds(tally.VirtualTime));
        json.WriteString("traceHash", SimulatedRun.FormatHash(tally.Hash));
        tally.Excused.Write(json);
        json.WriteStartArray("claims");
        foreach (var claim in tally.Claims) Write(json, claim);
        json.WriteEndArray();
        json.WriteStartArray("limits");
        foreach (var (limit, reproduceCommand) in tally.Limits) Write(json, limit, reproduceCommand);
        json.WriteEndArray();
        RemarkTally.Write(tally.ReportedRemarks, json);
        tally.Groups.Write(json);
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, LimitTally limit, string reproduceCommand)
    {
        json.WriteStartObject();
        json.WriteString("metric", limit.Metric);
        json.WriteString("that", limit.Bound.Text);
        json.WriteString("verdict", VerdictOf(limit));
        json.WriteString("statistic", limit.Bound.Statistic.ToString().ToLowerInvariant());
        json.WriteNumber("percentile", limit.Bound.Percentile);
        json.WriteString("comparison", limit.Bound.Comparison.ToString().ToLowerInvariant());
        json.WriteNumber("bound", limit.Bound.Value);
        json.WriteNumber("values", limit.Count);
        json.WriteNumber("below", limit.Below);
        json.WriteNumber("above", limit.Above);
        json.WriteNumber("sum", limit.Sum);
        json.WriteNumber("worst", limit.Worst);
        json.WriteNumber("worstSeed", limit.WorstSeed);
        json.WriteString("repeat", reproduceCommand);
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, ClaimTally claim)
    {
        json.WriteStartObject();
        json.WriteString("id", claim.Id);
        json.WriteString("kind", claim.Kind);
        json.WriteString("that", claim.Text);
        json.WriteNumber("line", claim.Line);
        json.WriteNumber("failed", claim.Failed);
        json.WriteNumber("undecided", claim.Undecided);
        json.WriteNumber("seen", claim.Seen);
        claim.Judgements.Write(json);
        json.WriteStartArray("failures");
        foreach (var failure in claim.Failures)
        {
            json.WriteStartObject();
            json.WriteNumber("seed", failure.Seed);
            json.WriteNumber("run", failure.Run);
            json.WriteNumber("atSeconds", failure.AtSeconds);
            json.WriteString("failure", failure.Kind);
            json.WriteString("explanation", failure.Explanation);
            json.WriteString("repeat", failure.ReproduceCommand);
            if (failure.TraceFile != "") json.WriteString("trace", failure.TraceFile);
            StandstillJson.Write(json, failure.Status);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }
}
