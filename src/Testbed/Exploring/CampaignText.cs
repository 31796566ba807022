using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Prints the result of a search: what it covered, the failures it found, and the command that reproduces each one.
/// </summary>
/// <remarks>
/// A search runs scenarios with many seeds, or with many orders of events. A <see cref="Tally"/> sums up the runs of
/// one scenario. A limit is a bound on a measured value, such as downtime. A remark points out evidence that the runs
/// lack, and fails the search only with <c>--strict</c>. A claim of the kind "sometimes" must be seen in at least one
/// run; every other claim must hold in all runs.
/// </remarks>
internal static class CampaignText
{
    public static void Write(CampaignReport report, Terminal terminal)
    {
        var writer = terminal.Output;
        var shard = report.Shard == Shard.Whole ? "" : $", shard {report.Shard}";
        writer.WriteLine($"search: {report.Search} over seeds {report.Seeds}{shard}");
        foreach (var tally in report.Scenarios) Write(tally, report, terminal);
        var runs = report.Scenarios.Sum(tally => tally.Runs);
        var failed = report.Scenarios.Sum(tally => tally.Failed + tally.Bugs);
        var brokenLimits = report.Scenarios.Sum(tally => tally.BrokenLimits);
        var limits = brokenLimits == 0 ? "" : $", {HumanFormat.Count(brokenLimits, "limit")} broken";
        var failingRemarks = report.Scenarios.Where(report.IsFailedByRemarks).Sum(tally => tally.ReportedRemarks.Count);
        var remarks = failingRemarks == 0 ? "" : $", {HumanFormat.Count(failingRemarks, "remark")} not accepted";
        writer.WriteLine($"{HumanFormat.Count(runs, "run")}, {HumanFormat.Number(failed)} failed{limits}{remarks}");
    }

    private static void Write(Tally tally, CampaignReport report, Terminal terminal)
    {
        var writer = terminal.Output;
        var wallTime = report.WallTime;
        writer.WriteLine();
        writer.WriteLine(tally.Name);
        var bugs = tally.Bugs > 0 ? $", {HumanFormat.Count(tally.Bugs, "bug")} of Ocf itself" : "";
        writer.WriteLine(
            $"  {HumanFormat.Count(tally.Runs, "run")} of {HumanFormat.Count(tally.Seeds, "seed")}: "
            + $"{HumanFormat.Number(tally.Passed)} " +
            $"held, {HumanFormat.Number(tally.Failed)} failed, {HumanFormat.Number(tally.Undecided)} undecided" + bugs);

        // A depth-first search tries different orders of events, and skips those that it assumes to be equivalent.
        // EquivalentOrdersDescription describes that assumption, and is null for any other search.
        if (SearchOptions.Parse(report.Search).EquivalentOrdersDescription is { } assumedEqual)
            WriteCoverage(tally, assumedEqual, writer);

        // Print the share of runs in which an exemption applied, if there are any.
        if (tally.Excused is { Excused: > 0, Line: { } exemptionLine }) writer.WriteLine($"  {exemptionLine}");
        var runsPerMinute = wallTime > TimeSpan.Zero ? (long)(tally.Runs / wallTime.TotalMinutes) : 0;
        writer.WriteLine(
            $"  virtual {HumanFormat.Duration(tally.VirtualTime)} in wall {HumanFormat.Duration(wallTime)} " +
            $"({HumanFormat.Number(runsPerMinute)} runs a minute), {HumanFormat.Count(tally.Events, "event")}");
        writer.WriteLine($"  trace hash {SimulatedRun.FormatHash(tally.Hash)}");

        var exercisedClaims = tally.Claims.Where(claim => claim.Judgements.Overall != Judgement.NotExercised);
        var unexercisedClaims = tally.Claims.Where(claim => claim.Judgements.Overall == Judgement.NotExercised);
        foreach (var claim in exercisedClaims) Write(claim, terminal);
        JudgementText.WriteNotExercised(unexercisedClaims.Select(claim => claim.Id), writer);
        foreach (var (limit, reproduceCommand) in tally.Limits) Write(limit, reproduceCommand, terminal);
        JudgementText.WriteRemarks(tally.ReportedRemarks, report.IsFailedByRemarks(tally), terminal);
        foreach (var line in tally.Groups.FormatReportLines()) writer.WriteLine($"  {line}");
        if (tally.Outcome == Outcome.Unknown) writer.WriteLine("  an exploration: nothing is judged");
    }

    /// <summary>
    /// Prints how many of the possible orders of events a depth-first search has covered. A choice point is a moment at
    /// which several orders are possible. A seed is exhausted once all its orders have been tried.
    /// </summary>
    private static void WriteCoverage(Tally tally, string assumedEqual, TextWriter writer)
    {
        writer.WriteLine($"  up to {HumanFormat.Count(tally.MaxChoicePoints, "choice point")} in a run");
        writer.WriteLine($"  assumed equal: {assumedEqual}");
        if (tally.ExhaustedSeeds > 0)
            writer.WriteLine(
                $"  every order in the bounds was tried for {HumanFormat.Count(tally.ExhaustedSeeds, "seed")}");
        if (tally.SeedsWithoutChoice > 0)
            writer.WriteLine(
                $"  not exhausted: no choice was met with {HumanFormat.Count(tally.SeedsWithoutChoice, "seed")}; "
                + "widen --slot or --span, or set --from to a time at which nodes exchange messages");
        var cutShort = tally.Seeds - tally.ExhaustedSeeds - tally.SeedsWithoutChoice;
        if (cutShort > 0)
            writer.WriteLine(
                $"  not exhausted: a failure or the limit of runs has ended {HumanFormat.Count(cutShort, "seed")}");
    }

    private static void Write(LimitTally limit, string reproduceCommand, Terminal terminal)
    {
        var mark = limit switch
        {
            { Count: 0 } => "unseen",
            { IsBroken: true } => terminal.ColorFailure("FAILED"),
            _ => terminal.ColorSuccess("held  "),
        };
        var summary = limit.Count == 0
            ? "never measured"
            : $"of {HumanFormat.Count(limit.Count, "value")} {HumanFormat.Number(limit.Below)} below, "
                + $"{HumanFormat.Number(limit.Above)} above";
        // An outage that had not ended when its run did is recorded with this special duration.
        if (limit.Worst == OpenOutage.Duration) summary += $"; the worst is {OpenOutage.Description}";
        terminal.Output.WriteLine($"  {mark}  {"limit",-10}  {limit.Metric,-20}  {limit.Bound.Text}: {summary}");
        if (limit.IsBroken)
            terminal.Output.WriteLine($"          worst with seed {limit.WorstSeed}: {reproduceCommand}");
    }

    private static void Write(ClaimTally claim, Terminal terminal)
    {
        var writer = terminal.Output;
        var mark = claim switch
        {
            { Failed: > 0 } => terminal.ColorFailure("FAILED"),
            { Kind: ClaimReport.Sometimes, Seen: 0 } => terminal.ColorFailure("unseen"),
            { Kind: not ClaimReport.Sometimes, Undecided: > 0 } => terminal.ColorFailure("open  "),
            _ => FormatSuccessMark(claim, terminal),
        };
        var prefix = JudgementText.FormatPrefix(mark, claim.Kind, claim.Judgements, claim.Undecided > 0);
        var judgedSuffix = JudgementText.FormatJudgedSuffix(claim.Judgements);
        writer.WriteLine($"  {prefix}  {claim.Id,-20}  {claim.Text}{FormatRunCounts(claim)}{judgedSuffix}".TrimEnd());
        foreach (var line in JudgementText.ListReasons(claim.Judgements)) writer.WriteLine($"          {line}");
        foreach (var run in claim.Failures)
        {
            var kind = run.Kind == "" ? "" : $"{run.Kind}, ";
            writer.WriteLine($"          {kind}seed {run.Seed} at {run.AtSeconds:F3} s: {run.Explanation}");
            foreach (var line in run.Status?.FormatLines() ?? []) writer.WriteLine($"            {line}");
            writer.WriteLine($"          {run.ReproduceCommand}");
            if (run.TraceFile != "")
                writer.WriteLine($"          in the folder of --results are its choices: {run.TraceFile}");
        }

        var omittedFailures = claim.Failed - claim.Failures.Count;
        if (omittedFailures > 0) writer.WriteLine($"          and in {HumanFormat.Count(omittedFailures, "more run")}");
    }

    private static string FormatSuccessMark(ClaimTally claim, Terminal terminal) =>
        claim.Kind == ClaimReport.Sometimes ? terminal.ColorSuccess("seen  ") : terminal.ColorSuccess("held  ");

    private static string FormatRunCounts(ClaimTally claim) => claim switch
    {
        { Kind: ClaimReport.Sometimes } => $" (in {HumanFormat.Count(claim.Seen, "run")})",
        { Undecided: > 0 } => $" (open in {HumanFormat.Count(claim.Undecided, "run")})",
        _ => "",
    };
}
