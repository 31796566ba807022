using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// The first screen of a rehearsal's text: the verdict, the worst result of each service, and the most important
/// fixes. It fits 24 rows of 80 columns for any cluster, and what it cuts off is in the details.
/// </summary>
/// <remarks>
/// A <see cref="RehearsalRow"/> is the result of one service under one fault. A fix is a change of the cluster file
/// that the rehearsal has tried, or that 'ocf doctor' suggests. The user may accept a failure, which then needs no fix.
/// Auxiliary services are those that no client uses, and that show no failure of their own.
/// </remarks>
internal sealed class RehearsalSummary(RehearsalReport report, Terminal terminal)
{
    private const int ScreenRows = 24;
    private const int Columns = LineWrapping.DefaultColumns;
    private const int MaxFixes = 3;
    private const int MaxNameColumns = 24;

    private readonly Rehearsal _rehearsal = report.Rehearsal;

    /// <summary>The harm that a fix prevents, worst first. Fixes are sorted by this order.</summary>
    private enum Harm
    {
        DataLoss,
        Outage,
        OutageAfterRandomFaults,
        Slowness,
    }

    public void Write()
    {
        var verdict = Truncate($"{report.Verdict} {report.AssumptionCaveat}".TrimEnd(), maxScreenRows: 2);
        string[] head =
        [
            report.Passes ? terminal.ColorSuccess(verdict) : terminal.ColorFailure(verdict),
            Truncate($"{_rehearsal.Name}: {_rehearsal.SizeText}", maxScreenRows: 2),
            Rehearsal.Caveat,
            "",
            "Worst downtime of each service",
        ];
        string[] tail = [Truncate($"Random faults: {_rehearsal.Swarm.Summary}", maxScreenRows: 1), .. FormatFixLines()];
        var availableRows = ScreenRows - head.Concat(tail).Sum(line => LineWrapping.CountRows(line, Columns));
        foreach (var line in head.Concat(FormatServiceLines(availableRows)).Concat(tail))
            terminal.Output.WriteLine(line);
    }

    /// <summary>Drops words from the end of a line until it wraps to at most the given number of rows.</summary>
    private static string Truncate(string line, int maxScreenRows)
    {
        var fitted = line;
        while (LineWrapping.CountRows(fitted, Columns) > maxScreenRows)
        {
            // If no space follows the line's indentation or number, drop a single character instead of a word.
            const int PrefixLength = 8;
            var space = line.LastIndexOf(' ');
            line = line[..(space > PrefixLength ? space : line.Length - 1)];
            fitted = $"{line} ...";
        }

        return fitted;
    }

    /// <summary>One line for each service, worst first. A last line counts those for which there is no room.</summary>
    private IEnumerable<string> FormatServiceLines(int availableRows)
    {
        var worst = _rehearsal.Cluster.Services.Except(report.Auxiliary)
            .SelectMany(service => SortWorstFirst(report.Rows[service]).Take(1));
        var serviceResults = SortWorstFirst(worst).ToList();
        var shown = serviceResults.Count <= availableRows ? serviceResults : serviceResults[..(availableRows - 1)];
        var width = Math.Min(MaxNameColumns, shown.Select(row => row.Service.Id.Length).DefaultIfEmpty().Max());
        foreach (var row in shown)
        {
            var line =
                Truncate(
                    $"  {row.Service.Id.PadRight(width)}  {report.ResultOf(row)}{FaultSuffix(row)}", maxScreenRows: 1);
            yield return report.HasUnacceptedFailure(row) ? terminal.ColorFailure(line) : line;
        }

        var hidden = serviceResults[shown.Count..];
        if (hidden.Count > 0)
            yield return $"  and {HumanFormat.Count(hidden.Count, "more service")}, "
                + $"{hidden.Count(report.HasUnacceptedFailure)} failing";
    }

    /// <summary>
    /// Sorts rows by these criteria in turn: a failure that the user has not accepted, any failure, a violated
    /// invariant, a service that stayed down, and the downtime. Rows whose service stayed down are not ranked by time.
    /// </summary>
    private IEnumerable<RehearsalRow> SortWorstFirst(IEnumerable<RehearsalRow> rows) => rows
        .OrderByDescending(report.HasUnacceptedFailure)
        .ThenByDescending(row => row.HasFailed)
        .ThenByDescending(row => row.WorstOutage?.BlamedViolation is not null)
        .ThenByDescending(row => row.UnrecoveredRuns > 0)
        .ThenByDescending(row => row.UnrecoveredRuns > 0 ? TimeSpan.Zero : row.WorstDowntime);

    private static string FaultSuffix(RehearsalRow row) => row.WorstOutage is null ? "" : $" when {row.Title}";

    /// <summary>
    /// Lists the most important fixes. Those that 'ocf doctor' suggests appear only if the rehearsal has found none,
    /// because the doctor often reports problems that a change tried by the rehearsal also solves.
    /// </summary>
    private IEnumerable<string> FormatFixLines()
    {
        var fixes = RankTriedFixes();
        if (fixes.Count == 0) fixes = RankDoctorFixes();
        if (fixes.Count == 0) yield break;
        yield return "";
        yield return fixes.Count > MaxFixes ? $"Fix first ({MaxFixes} of {fixes.Count})" : "Fix first";
        foreach (var (index, fix) in fixes.Take(MaxFixes).Index())
        {
            yield return Truncate($"{index + 1}. {Advice.Describe(fix.Change, rejected: [])}", maxScreenRows: 2);
            yield return Truncate($"   {fix.Effect}", maxScreenRows: 2);
        }
    }

    /// <summary>
    /// Returns the changes that helped, by importance, leaving out any that is part of a more important one.
    /// </summary>
    private List<RankedFix> RankTriedFixes()
    {
        var chosen = new List<RankedFix>();
        foreach (var fix in FixesForRows().Concat(FixesForRandomFaults()).OrderBy(each => each.Harm))
        {
            var isAlreadyCovered = fix.Parts.All(part => chosen.Exists(each => each.Parts.Contains(part)));
            if (!isAlreadyCovered) chosen.Add(fix);
        }

        return chosen;
    }

    /// <summary>
    /// Returns one fix for each change that improved a row, the change that improves most rows first.
    /// </summary>
    private IEnumerable<RankedFix> FixesForRows() =>
        from advice in _rehearsal.Advice
        where advice.Change is not null && !report.IsAccepted(advice.Before)
        group advice by advice.Change ?? "" into sameChange
        orderby sameChange.Count() descending
        // Before is the row without the fix. The effect is shown on the worst row, preferably not of an auxiliary.
        let worst = sameChange.OrderBy(each => ClassifyHarm(each.Before))
            .ThenBy(each => report.Auxiliary.Contains(each.Before.Service)).First()
        select new RankedFix(sameChange.Key, DescribeEffect(worst), ClassifyHarm(worst.Before), worst.Fixes);

    private IEnumerable<RankedFix> FixesForRandomFaults() =>
        from failure in _rehearsal.Swarm.Failures
        where failure.Change != "" && !report.IsAccepted(failure)
        // A failure without a service is a violated invariant.
        let harm = failure.Service is null ? Harm.DataLoss : Harm.OutageAfterRandomFaults
        select new RankedFix(
            failure.Change, $"Without it, after random faults: {failure.Description}.", harm, failure.Fixes);

    private List<RankedFix> RankDoctorFixes() =>
    [
        .. from found in _rehearsal.DoctorFindings
           let finding = found.Finding
           where finding.Cure != ""
           orderby finding.IsError descending
           group finding by finding.Cure into sameChange
           select new RankedFix(
               sameChange.Key, $"'ocf doctor' finds: {sameChange.First().Problem}.", Harm.Slowness, Parts: []),
    ];

    private static Harm ClassifyHarm(RehearsalRow row)
    {
        if (row.WorstOutage?.BlamedViolation is not null) return Harm.DataLoss;
        return row.HasFailed ? Harm.Outage : Harm.Slowness;
    }

    private static string DescribeEffect(Advice advice)
    {
        var before = advice.Before;
        var service = before.Service.Id;
        if (advice.After is not { } after) return $"Without it, {service} never runs.";
        return $"{service}, when {before.Title}: {before.ResultText} now, {after.ResultText} with this fix.";
    }

    /// <summary>One entry of the list "Fix first".</summary>
    /// <param name="Change">The configuration change in words.</param>
    /// <param name="Effect">A sentence that says what the change achieves.</param>
    /// <param name="Parts">The single settings of which the change consists; empty for the doctor's fixes.</param>
    private sealed record RankedFix(string Change, string Effect, Harm Harm, IReadOnlyList<Fix> Parts);
}
