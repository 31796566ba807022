using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Prints the result of a search: what it covered, the failures it found, and the command that reproduces each one.
/// </summary>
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
        var broken = report.Scenarios.Sum(tally => tally.BrokenLimits);
        var limits = broken == 0 ? "" : $", {Words.Count(broken, "limit")} broken";
        var failing = report.Scenarios.Where(report.RemarksFail).Sum(tally => tally.ReportedRemarks.Count);
        var remarks = failing == 0 ? "" : $", {Words.Count(failing, "remark")} not accepted";
        writer.WriteLine($"{Words.Count(runs, "run")}, {Words.Number(failed)} failed{limits}{remarks}");
    }

    private static void Write(Tally tally, CampaignReport report, Terminal terminal)
    {
        var writer = terminal.Output;
        var wall = report.WallTime;
        writer.WriteLine();
        writer.WriteLine(tally.Name);
        writer.WriteLine(
            $"  {Words.Count(tally.Runs, "run")} of {Words.Count(tally.Seeds, "seed")}: {Words.Number(tally.Held)} " +
            $"held, {Words.Number(tally.Failed)} failed, {Words.Number(tally.Undecided)} undecided" +
            (tally.Bugs > 0 ? $", {Words.Count(tally.Bugs, "bug")} of Ocf itself" : ""));
        if (SearchOptions.Read(report.Search).AssumedEqual is { } equal) WriteCoverage(tally, equal, writer);
        if (tally.Excused is { Excused: > 0, Line: { } share }) writer.WriteLine($"  {share}");
        var speed = wall > TimeSpan.Zero ? (long)(tally.Runs / wall.TotalMinutes) : 0;
        writer.WriteLine(
            $"  virtual {Words.Span(tally.VirtualTime)} in wall {Words.Span(wall)} " +
            $"({Words.Number(speed)} runs a minute), {Words.Count(tally.Events, "event")}");
        writer.WriteLine($"  trace hash {SimulatedRun.Hash(tally.Hash)}");
        var idle = tally.Claims.ToLookup(claim => claim.Judgements.Overall == Judgement.NotExercised);
        foreach (var claim in idle[false]) Write(claim, terminal);
        JudgementText.WriteNotExercised(idle[true].Select(claim => claim.Id), writer);
        foreach (var (limit, repeat) in tally.Limits) Write(limit, repeat, terminal);
        JudgementText.WriteRemarks(tally.ReportedRemarks, report.RemarksFail(tally), terminal);
        foreach (var line in tally.Groups.Lines()) writer.WriteLine($"  {line}");
        if (tally.Outcome == Outcome.Unknown) writer.WriteLine("  an exploration: nothing is judged");
    }

    /// <summary>Prints how much of the possible orders of inputs a depth-first search has covered.</summary>
    private static void WriteCoverage(Tally tally, string assumedEqual, TextWriter writer)
    {
        writer.WriteLine($"  up to {Words.Count(tally.ChoicePoints, "choice point")} in a run");
        writer.WriteLine($"  assumed equal: {assumedEqual}");
        if (tally.Exhausted > 0)
            writer.WriteLine($"  every order in the bounds was tried for {Words.Count(tally.Exhausted, "seed")}");
        if (tally.WithoutChoice > 0)
            writer.WriteLine(
                $"  not exhausted: no choice was met with {Words.Count(tally.WithoutChoice, "seed")}; "
                + "widen --slot or --span, or set --from to a time at which nodes exchange messages");
        var cutShort = tally.Seeds - tally.Exhausted - tally.WithoutChoice;
        if (cutShort > 0)
            writer.WriteLine(
                $"  not exhausted: a failure or the limit of runs has ended {Words.Count(cutShort, "seed")}");
    }

    private static void Write(LimitTally limit, string repeat, Terminal terminal)
    {
        var mark = limit switch
        {
            { Count: 0 } => "unseen",
            { IsBroken: true } => terminal.Bad("FAILED"),
            _ => terminal.Good("held  "),
        };
        var found = limit.Count == 0
            ? "never measured"
            : $"of {Words.Count(limit.Count, "value")} {Words.Number(limit.Below)} below, "
                + $"{Words.Number(limit.Above)} above";
        if (limit.Worst == OpenOutage.Duration) found += $"; the worst is {OpenOutage.Description}";
        terminal.Output.WriteLine($"  {mark}  {"limit",-10}  {limit.Metric,-20}  {limit.Bound.Text}: {found}");
        if (limit.IsBroken) terminal.Output.WriteLine($"          worst with seed {limit.WorstSeed}: {repeat}");
    }

    private static void Write(ClaimTally claim, Terminal terminal)
    {
        var writer = terminal.Output;
        var mark = claim switch
        {
            { Failed: > 0 } => terminal.Bad("FAILED"),
            { Kind: ClaimReport.Sometimes, Seen: 0 } => terminal.Bad("unseen"),
            { Kind: not ClaimReport.Sometimes, Undecided: > 0 } => terminal.Bad("open  "),
            _ => Good(claim, terminal),
        };
        var head = JudgementText.Head(mark, claim.Kind, claim.Judgements, claim.Undecided > 0);
        var share = JudgementText.Share(claim.Judgements);
        writer.WriteLine($"  {head}  {claim.Id,-20}  {claim.Text}{Numbers(claim)}{share}".TrimEnd());
        foreach (var line in JudgementText.Reasons(claim.Judgements)) writer.WriteLine($"          {line}");
        foreach (var run in claim.Failures)
        {
            var kind = run.Kind == "" ? "" : $"{run.Kind}, ";
            writer.WriteLine($"          {kind}seed {run.Seed} at {run.AtSeconds:F3} s: {run.Explanation}");
            foreach (var line in run.Status?.Lines() ?? []) writer.WriteLine($"            {line}");
            writer.WriteLine($"          {run.Repeat}");
            if (run.TraceFile != "")
                writer.WriteLine($"          in the folder of --results are its choices: {run.TraceFile}");
        }

        var more = claim.Failed - claim.Failures.Count;
        if (more > 0) writer.WriteLine($"          and in {Words.Count(more, "more run")}");
    }

    private static string Good(ClaimTally claim, Terminal terminal) =>
        claim.Kind == ClaimReport.Sometimes ? terminal.Good("seen  ") : terminal.Good("held  ");

    private static string Numbers(ClaimTally claim) => claim switch
    {
        { Kind: ClaimReport.Sometimes } => $" (in {Words.Count(claim.Seen, "run")})",
        { Undecided: > 0 } => $" (open in {Words.Count(claim.Undecided, "run")})",
        _ => "",
    };
}
