using Ocf.Cli;
using Ocf.Scenarios;
using static Ocf.TestbedCli.CsvTable;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the result of a search as JUnit XML and as CSV, with an entry for each claim, limit and remark of a scenario.
/// </summary>
/// <remarks>
/// A search runs each scenario many times, and a <see cref="Tally"/> sums up the runs of one scenario. A limit is a
/// bound on a measured value. A remark is an observation about the runs that is not a claim.
/// </remarks>
internal static class CampaignTables
{
    private static readonly string[] Header =
        ["scenario", "file", "kind", "id", "result", "runs", "failed_runs", "undecided_runs", "seed"];

    public static void WriteJUnit(CampaignReport report, Stream stream) =>
        JUnitDocument.Write(report.Scenarios.Select(tally => CreateSuite(tally, report)), report.WallTime, stream);

    public static void WriteCsv(CampaignReport report, Stream stream) =>
        CsvTable.Write(Header, report.Scenarios.SelectMany(CreateRows), stream);

    private static JUnitSuite CreateSuite(Tally tally, CampaignReport report)
    {
        JUnitCase[] cases =
        [
            .. tally.Claims.Select(CreateCase),
            .. tally.Limits.Where(limit => limit.Counts.Count > 0)
                .Select(limit => CreateCase(limit.Counts, limit.Repeat)),
            .. tally.ReportedRemarks.Select(remark => JUnitReport.ToTestCase(remark, report.IsFailedByRemarks(tally))),
        ];
        var suite = new JUnitSuite(tally.Name, tally.File, report.WallTime / report.Scenarios.Count, cases)
        {
            Properties = [("seeds", report.Seeds), ("search", report.Search), ("runs", Cell(tally.Runs))],
        };
        // Bugs counts the runs that ended with an internal error of Ocf.
        var isPassed = tally.Bugs == 0 && report.GetExitCode(tally) == ExitCode.Success;
        // The message is used only if the suite fails although none of its cases does.
        return suite.WithOverallResult(
            isPassed, "no claim failed, although this scenario is meant to show that one does");
    }

    private static JUnitCase CreateCase(ClaimTally claim)
    {
        var failureTexts = claim.Failures.Select(
            run => $"seed {run.Seed} at {Cell(run.AtSeconds, "F3")} s: {run.Explanation}\n{run.ReproduceCommand}");
        // The JUnit failure type is the kind of the first failure if it has one, and else the kind of the claim.
        var failureType = claim.Failures.FirstOrDefault() is { Kind: not "" } first ? first.Kind : claim.Kind;
        return GetResult(claim) switch
        {
            "failed" =>
                new JUnitCase(claim.Id, JUnitResult.Failure, failureType, claim.Text, string.Join("\n", failureTexts)),
            "undecided" => new JUnitCase(
                claim.Id, JUnitResult.Error, failureType, claim.Text,
                $"open in {HumanFormat.Count(claim.Undecided, "run")}"),
            "unseen" => new JUnitCase(claim.Id, JUnitResult.Skipped, Message: "true in no run"),
            "not-judged" => new JUnitCase(
                claim.Id, JUnitResult.Skipped, Message: JUnitReport.SkipReason(claim.Judgements)),
            _ => new JUnitCase(claim.Id, JUnitResult.Passed),
        };
    }

    private static JUnitCase CreateCase(LimitTally limit, string reproduceCommand) => new(
        $"limit {limit.Metric}", limit.IsBroken ? JUnitResult.Failure : JUnitResult.Passed, "limit",
        $"{limit.Bound.Text}: worst with seed {limit.WorstSeed}", reproduceCommand);

    private static IEnumerable<string[]> CreateRows(Tally tally)
    {
        string[] CreateRow(string kind, string id, string result, string failed, string undecided, ulong? seed) =>
        [
            tally.Name, tally.File, kind, id, result, Cell(tally.Runs), failed, undecided,
            seed is { } known ? Cell(known) : "",
        ];

        foreach (var claim in tally.Claims)
            yield return CreateRow(
                claim.Kind, claim.Id, GetResult(claim), Cell(claim.Failed), Cell(claim.Undecided),
                claim.Failures.FirstOrDefault()?.Seed);
        foreach (var (limit, _) in tally.Limits)
            yield return CreateRow(
                "limit", $"{limit.Metric} {limit.Bound.Text}", CampaignJson.VerdictOf(limit), failed: "", undecided: "",
                limit.Count > 0 ? limit.WorstSeed : null);
        foreach (var remark in tally.ReportedRemarks)
            yield return CreateRow(
                "remark", remark.Remark.Subject, remark.KindName, failed: "", undecided: "", remark.FirstSeed);
    }

    /// <summary>
    /// Returns the result of a claim over all runs. "unseen" means that a <c>sometimes</c> claim was true in no run.
    /// </summary>
    private static string GetResult(ClaimTally claim)
    {
        if (claim.Failed > 0) return "failed";
        if (claim.Kind == ClaimReport.Sometimes) return claim.Seen > 0 ? "held" : "unseen";
        if (claim.Undecided > 0) return "undecided";
        return claim.Judgements is { Runs: > 0, Judged: 0 } ? "not-judged" : "held";
    }
}
