using static Ocf.TestbedCli.CsvTable;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes an exhaustive rehearsal as JUnit XML and as CSV, with an entry for each cell of the matrix. A cell holds the
/// runs of one first fault, followed by one second fault or by none.
/// </summary>
internal static class MatrixTables
{
    public const string CsvFile = "matrix.csv";

    private static readonly string[] Header =
        ["first_fault", "second_fault", "result", "runs", "failed_runs", "excused_runs", "worst_seconds", "scenario"];

    /// <summary>Writes a test suite for each first fault, with a test case for each second fault.</summary>
    public static void WriteJUnit(MatrixReport report, Stream stream)
    {
        var suites = GetReportedCells(report).GroupBy(cell => cell.First).Select(row => new JUnitSuite(
            $"{report.Matrix.Cluster}.{row.Key}", File: "", TimeSpan.Zero,
            [.. row.Select(cell => ToTestCase(cell, report))]));
        JUnitDocument.Write(suites, TimeSpan.FromSeconds((double)report.Matrix.WallSeconds), stream);
    }

    public static void WriteCsv(MatrixReport report, Stream stream) =>
        CsvTable.Write(Header, GetReportedCells(report).Select(cell => ToCsvRow(cell, report)), stream);

    /// <summary>Returns the cells that have runs, or whose search was cut short and so may have missed some.</summary>
    private static IEnumerable<MatrixCell> GetReportedCells(MatrixReport report) =>
        report.Matrix.Cells.Where(cell => cell.Runs > 0 || !cell.Exhausted);

    private static JUnitCase ToTestCase(MatrixCell cell, MatrixReport report)
    {
        var name = cell.Second is null ? "alone" : $"then {cell.Second}";
        var outcome = DescribeOutcome(cell, report);
        var result = outcome switch
        {
            "unsafe" or "broken" or FailureLine.TooSlow => JUnitResult.Failure,
            "undecided" => JUnitResult.Error,
            _ => JUnitResult.Passed,
        };
        // A cell is undecided either because its worst run is, or because the search did not finish.
        var isUnfinished = result == JUnitResult.Error && cell.Worst?.Undecided is null;
        if (cell.Worst is not { } worst || isUnfinished)
            return new JUnitCase(name, result, outcome, "the search ended before the last sequence of this cell");
        return new JUnitCase(
            name, result, outcome, MatrixReport.DescribeResult(worst), MatrixReport.DescribeFaults(worst));
    }

    private static string[] ToCsvRow(MatrixCell cell, MatrixReport report) =>
    [
        cell.First, cell.Second ?? "", DescribeOutcome(cell, report), Cell(cell.Runs), Cell(cell.FailedRuns),
        Cell(cell.ExcusedRuns), Cell(cell.WorstDowntimeSeconds, "F3"), cell.Worst is null ? "" : report.IdOf(cell),
    ];

    /// <summary>
    /// Returns the word for a cell's result. It is derived from the style with which the HTML page shows the cell.
    /// </summary>
    private static string DescribeOutcome(MatrixCell cell, MatrixReport report) =>
        MatrixReport.SignOf(cell).Style switch
        {
            // A broken invariant ("unsafe" or "broken") is reported in preference to an exceeded time limit.
            not ("unsafe" or "broken") when report.Matrix.ExceedsLimit(cell) => FailureLine.TooSlow,
            "open" => "undecided",
            "command" => "needs-command",
            "repair" => "needs-repair",
            // These three styles only tell how long the downtime was.
            "none" or "time" or "long" => "recovers",
            var failure => failure,
        };
}
