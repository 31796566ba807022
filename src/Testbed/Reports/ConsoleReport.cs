using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Prints a run report as text. A single scenario is shown in full; several get two lines each, plus their failures.
/// </summary>
/// <remarks>
/// The report's claims include the invariants. An invariant also has "judgements", which count the runs that checked
/// it, excused it, or gave it nothing to check. A limit is a bound on a measured value. <c>Repeat</c> is the command
/// line that repeats a run.
/// </remarks>
internal sealed class ConsoleReport(Terminal terminal)
{
    /// <summary>
    /// The mark for a claim or limit whose subject never occurred in these runs, so that it cannot be judged.
    /// </summary>
    private const string Unseen = "unseen";

    private const int MaxFailuresShown = 3;

    private readonly TextWriter _out = terminal.Output;

    public void Write(RunReport report)
    {
        if (report.Scenarios.Count == 1) WriteFull(report.Scenarios[0]);
        else foreach (var scenario in report.Scenarios) WriteShort(scenario);
        _out.WriteLine($"{report.PassedCount} passed, {report.Scenarios.Count - report.PassedCount} failed");
    }

    private void WriteFull(ScenarioReport scenario)
    {
        _out.WriteLine(scenario.Name);
        _out.WriteLine(scenario.Summary);
        _out.WriteLine();
        if (scenario.Story.Count > 0) WriteKeyEvents(scenario);
        _out.WriteLine($"Claims, {DescribeSeeds(scenario.Seeds)}");
        // An invariant is "not exercised" if no run gave it anything to check. Those are only listed by name.
        var exercised = scenario.Claims.Where(claim => claim.Judgements.Overall != Judgement.NotExercised);
        var notExercised = scenario.Claims.Where(claim => claim.Judgements.Overall == Judgement.NotExercised);
        foreach (var claim in exercised) WriteClaim(claim, explain: true, IsPremature(claim, scenario));
        JudgementText.WriteNotExercised(notExercised.Select(claim => claim.Id), _out);
        foreach (var limit in scenario.Limits) WriteLimit(limit);
        JudgementText.WriteRemarks(scenario.Remarks, scenario.RemarksFail, terminal);
        _out.WriteLine();
        foreach (var line in FormatTotals(scenario)) _out.WriteLine(line);
        if (scenario.Excused.Line is { } exemptionLine) _out.WriteLine(exemptionLine);
        if (scenario.Note != "") _out.WriteLine(scenario.Note);
        _out.WriteLine(FormatTimes(scenario));
        _out.WriteLine(FormatSeedsAndHash(scenario));
        _out.WriteLine($"repeat: {scenario.Repeat}");
    }

    /// <summary>Writes a scenario's verdict, and only those claims and limits that need attention.</summary>
    private void WriteShort(ScenarioReport scenario)
    {
        _out.WriteLine(
            $"{FormatVerdict(scenario.Verdict)}  {scenario.Name}: {FormatTimes(scenario)}, "
            + $"{FormatSeedsAndHash(scenario)}");
        if (scenario.Note != "") _out.WriteLine($"        {scenario.Note}");
        foreach (var claim in scenario.Claims)
        {
            var isFailedOrOpen = claim.Verdict != Verdict.Held && !claim.IsUnseen;
            if (isFailedOrOpen || JudgementText.ListReasons(claim.Judgements).Any())
                WriteClaim(claim, explain: scenario.Verdict != RunVerdict.Passed);
        }

        // Show the line about exemptions only if a run was excused.
        if (scenario.Excused is { Excused: > 0, Line: { } exemptionLine }) _out.WriteLine($"        {exemptionLine}");
        // Most runs leave some invariant unexercised. A run that exercises none must not look like an ordinary pass.
        // Only invariants have judgements, so this leaves out the scenario's own claims.
        var invariants = scenario.Claims.Where(claim => claim.Judgements.Runs > 0).ToList();
        if (invariants.TrueForAll(claim => claim.Judgements.Overall == Judgement.NotExercised))
            JudgementText.WriteNotExercised(invariants.Select(claim => claim.Id), _out);
        foreach (var limit in scenario.Limits)
        {
            var wasMeasured = limit.Actual is not null;
            if (wasMeasured && limit.Verdict != Verdict.Held) WriteLimit(limit);
        }

        JudgementText.WriteRemarks(scenario.Remarks, scenario.RemarksFail, terminal);
        if (scenario.Verdict != RunVerdict.Passed)
            foreach (var line in FormatTotals(scenario))
                _out.WriteLine($"        {line}");
        _out.WriteLine(terminal.Dim($"        {scenario.Repeat}"));
    }

    /// <summary>
    /// Returns the lines that group the failed runs and, if runs went on after a failed claim, their longest times.
    /// </summary>
    private static IEnumerable<string> FormatTotals(ScenarioReport scenario) =>
        scenario.Groups.FormatReportLines()
            .Concat(scenario.Options.StopAtBrokenClaim ? [] : MeasuredTable.FormatLongestTimes(scenario));

    private void WriteKeyEvents(ScenarioReport scenario)
    {
        _out.WriteLine($"What happened with seed {scenario.ShownSeed}");
        var width = scenario.Story.Max(line => line.Node.Length);
        foreach (var line in scenario.Story)
            _out.WriteLine($"  {HumanFormat.RunTime(line.At),11}  {line.Node.PadRight(width)}  {line.Text}".TrimEnd());
        _out.WriteLine();
    }

    /// <param name="explain">
    /// Whether to print failure details. False for an expected failure in a report of several scenarios.
    /// </param>
    /// <param name="isPremature">Whether the claim held only before its fault took effect.</param>
    private void WriteClaim(ClaimReport claim, bool explain, bool isPremature = false)
    {
        var mark = claim.IsUnseen ? Unseen : FormatVerdict(claim.Verdict);
        var prefix = JudgementText.FormatPrefix(mark, claim.Kind, claim.Judgements, claim.Verdict == Verdict.Undecided);
        var qualifier =
            isPremature ? " (only before its fault took effect)" : JudgementText.FormatJudgedSuffix(claim.Judgements);
        _out.WriteLine($"  {prefix}  {claim.Id,-20}  {claim.Text}{qualifier}".TrimEnd());
        foreach (var line in JudgementText.ListReasons(claim.Judgements)) _out.WriteLine($"          {line}");
        foreach (var run in claim.Failures.Take(MaxFailuresShown))
        {
            _out.WriteLine($"          {run.Headline}");
            if (explain)
                foreach (var line in run.Details)
                    _out.WriteLine($"            {line}");
            _out.WriteLine($"          {run.Repeat}");
        }

        var omittedCount = claim.FailureCount - Math.Min(MaxFailuresShown, claim.Failures.Count);
        if (omittedCount > 0) _out.WriteLine($"          and in {HumanFormat.Count(omittedCount, "more run")}");
    }

    private static bool IsPremature(ClaimReport claim, ScenarioReport scenario) => claim.Verdict == Verdict.Held
        && scenario.Remarks.Any(
            each => each.Remark.Kind == RemarkKind.HeldBeforeFault && each.Remark.Subject == claim.Id);

    private void WriteLimit(LimitResult limit)
    {
        var name = limit.Limit.Metric;
        var mark = limit.Actual is null ? Unseen : FormatVerdict(limit.Verdict);
        _out.WriteLine($"  {mark}  {"limit",-10}  {name,-20}  {limit.Explanation}".TrimEnd());
    }

    private static string FormatTimes(ScenarioReport scenario)
    {
        if (scenario.World != ScenarioReport.Simulated)
            return $"{HumanFormat.Duration(scenario.WallTime)} on real nodes";
        var speed = scenario.WallTime > TimeSpan.Zero ? scenario.VirtualTime / scenario.WallTime : 0;
        return $"virtual {HumanFormat.Duration(scenario.VirtualTime)} in wall "
            + $"{HumanFormat.Duration(scenario.WallTime)} " +
            $"({HumanFormat.Number((long)speed)} times real time), {HumanFormat.Count(scenario.Events, "event")}";
    }

    private static string FormatSeedsAndHash(ScenarioReport scenario) =>
        (scenario.Seeds.Count == 1 ? "seed " : "seeds ") + scenario.Seeds +
        (scenario.TraceHash == "" ? "" : $", trace hash {scenario.TraceHash}");

    private static string DescribeSeeds(SeedSet seeds) =>
        seeds.Count == 1 ? $"seed {seeds}" : $"{HumanFormat.Number((long)seeds.Count)} seeds ({seeds})";

    private string FormatVerdict(Verdict verdict) => verdict switch
    {
        Verdict.Held => terminal.ColorSuccess("held  "),
        Verdict.Failed => terminal.ColorFailure("FAILED"),
        _ => terminal.ColorFailure("open  "),
    };

    private string FormatVerdict(RunVerdict verdict) => verdict switch
    {
        RunVerdict.Passed => terminal.ColorSuccess("passed"),
        RunVerdict.Undecided => terminal.ColorFailure("open  "),
        RunVerdict.Failed => terminal.ColorFailure("FAILED"),
        RunVerdict.Nondeterministic => terminal.ColorFailure("DIFFER"),
        _ => terminal.ColorFailure("BUG   "),
    };
}
