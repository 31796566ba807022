using static Ocf.TestbedCli.CsvTable;

namespace Ocf.TestbedCli;

/// <summary>Writes a rehearsal as JUnit XML and as CSV, with an entry for each service and fault.</summary>
internal static class RehearsalTables
{
    public const string CsvFile = "rehearsal.csv";

    private static readonly string[] Header =
        ["service", "fault", "result", "accepted", "runs", "runs_down", "median_seconds", "worst_seconds", "seed"];

    /// <summary>Writes a test suite for each service, and one more for the random faults.</summary>
    public static void WriteJUnit(RehearsalReport report, Stream stream)
    {
        var name = report.Rehearsal.Name;
        var suites = report.Rows
            .Select(rowsOfService => new JUnitSuite(
                $"{name}.{rowsOfService.Key.Id}", File: "", TimeSpan.Zero,
                [.. rowsOfService.Select(row => ToTestCase(row, report))]))
            .Append(new JUnitSuite(
                $"{name}.{RehearsalSwarm.Name}", File: "", TimeSpan.Zero, [.. CreateRandomFaultCases(report)]));
        JUnitDocument.Write(suites, TimeSpan.Zero, stream);
    }

    public static void WriteCsv(RehearsalReport report, Stream stream) =>
        CsvTable.Write(Header, report.Rehearsal.Rows.Select(row => ToCsvRow(row, report)), stream);

    private static JUnitCase ToTestCase(RehearsalRow row, RehearsalReport report)
    {
        if (!row.HasFailed) return new JUnitCase(row.Fault.Name, JUnitResult.Passed);
        // A failure that the user has accepted is reported as skipped, so that it does not fail the build.
        var result = report.HasUnacceptedFailure(row) ? JUnitResult.Failure : JUnitResult.Skipped;
        return new JUnitCase(
            row.Fault.Name, result, GetOutcome(row), $"{row.Title}: {report.ResultOf(row)}", row.Explanation);
    }

    private static IEnumerable<JUnitCase> CreateRandomFaultCases(RehearsalReport report)
    {
        var failures = report.Rehearsal.Swarm.Failures;
        if (failures.Count == 0) yield return new JUnitCase(RehearsalSwarm.Name, JUnitResult.Passed);
        foreach (var failure in failures)
            yield return new JUnitCase(
                failure.Name, report.IsAccepted(failure) ? JUnitResult.Skipped : JUnitResult.Failure,
                RehearsalSwarm.Name, $"{failure.Description} ({failure.RunCountText})", failure.Remedy);
    }

    private static string[] ToCsvRow(RehearsalRow row, RehearsalReport report)
    {
        // A service that never came back has no downtime that could be measured.
        var hasDowntime = row.UnrecoveredRuns < row.Runs;
        return
        [
            row.Service.Id, row.Fault.Name, GetOutcome(row), report.IsAccepted(row) ? "true" : "false", Cell(row.Runs),
            Cell(row.UnrecoveredRuns), hasDowntime ? JUnitDocument.FormatSeconds(row.MedianDowntime) : "",
            hasDowntime && row.UnrecoveredRuns == 0 ? JUnitDocument.FormatSeconds(row.WorstDowntime) : "",
            row.WorstOutage is { } worst ? Cell(worst.Seed) : "",
        ];
    }

    private static string GetOutcome(RehearsalRow row) =>
        FailureLine.FromRow(row).FirstOrDefault()?.Outcome ?? "recovers";
}
