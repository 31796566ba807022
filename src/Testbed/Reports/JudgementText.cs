using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Formats which invariants and claims were judged, for the reports of sweeps and searches. One counts as not judged in
/// a run if an exemption applied, or if only the simulator can check it.
/// </summary>
internal static class JudgementText
{
    /// <summary>
    /// Formats the two columns before a claim's id: its mark (the verdict, such as FAILED) and its kind. For a claim
    /// that was never judged, "not judged" fills both columns, which are 18 characters wide together.
    /// </summary>
    /// <param name="isUndecided">Whether the claim is undecided, in which case its mark is always shown.</param>
    public static string FormatPrefix(string mark, string kind, JudgementCounts counts, bool isUndecided) =>
        counts.Overall == Judgement.NotJudged && !isUndecided ? $"{"not judged",-18}" : $"{mark}  {kind,-10}";

    /// <summary>Formats a suffix with the share of runs that were judged. Empty for a single run.</summary>
    public static string FormatJudgedSuffix(JudgementCounts counts) =>
        counts.Runs > 1 ? $" (judged in {FormatPercent(counts)})" : "";

    /// <summary>
    /// Formats the share of runs that were judged. It is rounded down, so that 100 % means every run.
    /// </summary>
    public static string FormatPercent(JudgementCounts counts)
    {
        var isBelowOnePercent = counts.Judged > 0 && counts.Judged * 100 < counts.Runs;
        return isBelowOnePercent ? "under 1 %" : $"{counts.Judged * 100 / counts.Runs} %";
    }

    /// <summary>Lists the reasons why some runs were not judged, the most frequent exemption first.</summary>
    public static IEnumerable<string> ListReasons(JudgementCounts counts) =>
        DescribeExemptions(counts).Concat(counts.UnjudgedParts.Select(part => $"only the simulator can judge {part}"));

    private static IEnumerable<string> DescribeExemptions(JudgementCounts counts) =>
        from each in counts.Exemptions
        orderby each.Value.Runs descending
        select counts.Runs == 1
            ? $"exemption {each.Key}"
            : $"exemption {each.Key} in {HumanFormat.Count(each.Value.Runs, "run")}, first with seed "
                + $"{each.Value.FirstSeed}";

    /// <summary>Writes one line for each remark, marked as a failure if remarks count as such.</summary>
    /// <param name="areFailures">True under <c>--strict</c>.</param>
    public static void WriteRemarks(IEnumerable<ReportedRemark> remarks, bool areFailures, Terminal terminal)
    {
        var prefix = areFailures ? $"{terminal.ColorFailure("FAILED")}  {"remark",-10}" : $"{"remark",-18}";
        foreach (var remark in remarks) terminal.Output.WriteLine($"  {prefix}  {remark.Text}");
    }

    public static void WriteNotExercised(IEnumerable<string> ids, TextWriter writer)
    {
        var idList = string.Join(", ", ids);
        if (idList.Length > 0) writer.WriteLine($"  {"not exercised",-18}  {idList}");
    }
}
