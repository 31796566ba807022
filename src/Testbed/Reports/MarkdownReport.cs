using System.Text;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Renders a <see cref="RunReport"/> as Markdown: a table of scenarios, then each failure with its cause and the
/// command that repeats it.
/// </summary>
internal static class MarkdownReport
{
    /// <summary>
    /// The size at which the page is truncated, because GitHub does not show a step summary larger than 1 MiB.
    /// </summary>
    private const int MaxBytes = (1 << 20) - 1024;

    public static void Write(RunReport report, Stream stream) => stream.Write(Encoding.UTF8.GetBytes(Render(report)));

    public static string Render(RunReport report)
    {
        var page = new StringBuilder();
        page.AppendLine($"## {report.PassedCount} passed, {report.Scenarios.Count - report.PassedCount} failed")
            .AppendLine();
        page.AppendLine("| scenario | result | seeds | claims held | virtual time | wall time | trace hash |");
        page.AppendLine("|---|---|---|---|---|---|---|");
        foreach (var scenario in report.Scenarios)
        {
            // A vacuous claim is an invariant that passes only because no run has judged it. It is not counted.
            var judged = scenario.Claims.Count(claim => !claim.IsVacuous);
            var held = scenario.Claims.Count(claim => claim is { Verdict: Verdict.Held, IsVacuous: false });
            var traceHash = scenario.TraceHash == "" ? "" : $"`{scenario.TraceHash}`";
            page.AppendLine(
                $"| {EscapeCell(scenario.Name)} | {scenario.Verdict.ToString().ToLowerInvariant()} " +
                $"| {scenario.Seeds} | {held} of {judged} | {FormatVirtualTime(scenario)} " +
                $"| {HumanFormat.Duration(scenario.WallTime)} | {traceHash} |");
        }

        AppendLimits(page, report);
        AppendUnjudgedInvariants(page, report);
        MeasuredTable.Append(report, page);
        foreach (var scenario in report.Scenarios)
        {
            if (scenario.Note != "") page.AppendLine().AppendLine($"{scenario.Name}: {scenario.Note}");
            foreach (var remark in scenario.Remarks) page.AppendLine().AppendLine($"{scenario.Name}, {remark.Text}");
            // An unseen claim is a 'sometimes' claim that no seed has satisfied yet, which is not a failure.
            foreach (var claim in scenario.Claims.Where(claim => claim.Verdict != Verdict.Held && !claim.IsUnseen))
                AppendFailure(page, scenario, claim);
        }

        CoverageTable.AppendMarkdown(report, page);
        return Truncate(page.ToString().ReplaceLineEndings("\n"));
    }

    private static string FormatVirtualTime(ScenarioReport scenario) =>
        scenario.World == ScenarioReport.Simulated ? HumanFormat.Duration(scenario.VirtualTime) : "";

    /// <summary>Appends a table of the scenarios' limits on metrics, except those that were not measured.</summary>
    private static void AppendLimits(StringBuilder page, RunReport report)
    {
        var measured = (
            from scenario in report.Scenarios
            from limit in scenario.Limits
            where limit.Actual is not null
            select (scenario.Name, Limit: limit)).ToArray();
        if (measured.Length == 0) return;
        page.AppendLine().AppendLine("| scenario | limit | verdict |").AppendLine("|---|---|---|");
        foreach (var (name, limit) in measured)
            page.AppendLine(
                $"| {EscapeCell(name)} | {EscapeCell($"{limit.Limit.Metric} {limit.Explanation}")} " +
                $"| {limit.Verdict.ToString().ToLowerInvariant()} |");
    }

    /// <summary>Appends a table of the invariants that were not judged in every run, with the reasons.</summary>
    private static void AppendUnjudgedInvariants(StringBuilder page, RunReport report)
    {
        var rows = new List<string>();
        foreach (var scenario in report.Scenarios)
        {
            var exercised = scenario.Claims.Where(claim => claim.Judgements.Overall != Judgement.NotExercised);
            foreach (var claim in exercised.Where(claim => claim.Judgements.Judged < claim.Judgements.Runs))
                rows.Add(
                    $"| {EscapeCell(scenario.Name)} | {claim.Id} | {JudgementText.FormatPercent(claim.Judgements)} "
                        + $"| {string.Join("; ", JudgementText.ListReasons(claim.Judgements))} |");

            var notExercised = scenario.Claims.Where(claim => claim.Judgements.Overall == Judgement.NotExercised);
            var ids = string.Join(", ", notExercised.Select(claim => claim.Id));
            if (ids.Length > 0) rows.Add($"| {EscapeCell(scenario.Name)} | {ids} | 0 % | not exercised |");
        }

        if (rows.Count == 0) return;
        page.AppendLine().AppendLine("| scenario | invariant | runs judged | why not all |");
        page.AppendLine("|---|---|---|---|").AppendJoin('\n', rows).AppendLine();
    }

    private static void AppendFailure(StringBuilder page, ScenarioReport scenario, ClaimReport claim)
    {
        page.AppendLine().AppendLine($"### {scenario.Name}: {claim.Id}").AppendLine();
        page.AppendLine($"`{claim.Text}` {(claim.Verdict == Verdict.Failed ? "failed" : "was not decided")} " +
            $"in {HumanFormat.Count(claim.FailureCount, "run")}.").AppendLine();
        foreach (var run in claim.Failures) page.AppendLine($"- {run.Headline}: `{run.Repeat}`");
        if (claim.Failures.FirstOrDefault() is { Why: { } why } first) AppendCauses(page, first, why);
    }

    /// <summary>Appends the causes of a failure, and a Mermaid sequence diagram of the messages before it.</summary>
    private static void AppendCauses(StringBuilder page, FailedRun run, Why why)
    {
        page.AppendLine().AppendLine($"Why, with seed {run.Seed}:").AppendLine().AppendLine("```text");
        foreach (var line in run.Details) page.AppendLine(line);
        page.AppendLine("```");
        if (why.Messages.Count == 0) return;
        page.AppendLine().AppendLine("The last messages before it:").AppendLine();
        page.AppendLine("```mermaid").AppendLine("sequenceDiagram");
        var endpoints = why.Messages.SelectMany(message => new[] { message.From, message.To });
        string[] nodes = [.. endpoints.Distinct().Order(StringComparer.Ordinal)];
        foreach (var (index, node) in nodes.Index()) page.AppendLine($"  participant n{index} as {node}");
        foreach (var message in why.Messages)
        {
            var from = Array.IndexOf(nodes, message.From);
            var to = Array.IndexOf(nodes, message.To);
            var lost = message.IsLost ? " (lost)" : "";
            var arrow = message.IsLost ? "-x" : "->>";
            page.AppendLine($"  n{from}{arrow}n{to}: {HumanFormat.RunTime(message.At)} {message.Name}{lost}");
        }

        page.AppendLine("```");
    }

    private static string Truncate(string page)
    {
        var bytes = Encoding.UTF8.GetBytes(page);
        if (bytes.Length <= MaxBytes) return page;
        var end = Array.LastIndexOf(bytes, (byte)'\n', MaxBytes);
        return $"{Encoding.UTF8.GetString(bytes, 0, end + 1)}\nand more, which is cut short here\n";
    }

    private static string EscapeCell(string text) => text.Replace("|", "\\|");
}
