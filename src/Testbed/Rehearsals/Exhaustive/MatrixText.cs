using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>Prints an exhaustive rehearsal in a terminal, as a table with one character for each cell.</summary>
/// <remarks>
/// The rehearsal tries sequences of faults, whose greatest length is its "depth". Each row is a first fault. The column
/// "alone" shows that fault's result by itself. At a depth above 1, each further column is a second fault, and one
/// character (the "sign") shows the result of the pair. A shard is a part of the search that runs separately. Its
/// matrix is incomplete, so no table is printed for it.
/// </remarks>
internal sealed class MatrixText(MatrixReport report, Terminal terminal)
{
    private const int MaxListed = 10;

    private readonly FaultMatrix _matrix = report.Matrix;
    private readonly TextWriter _output = terminal.Output;
    private readonly int _numberWidth = $"{report.Matrix.Faults.Count}".Length;
    private readonly int _titleWidth = report.Matrix.Faults.Max(each => each.Title.Length);

    /// <param name="folder">Where the results are; null if none were written.</param>
    public void Write(string? folder)
    {
        var verdict =
            _matrix.ExitCode == ExitCode.Success
                ? terminal.ColorSuccess(report.Verdict)
                : terminal.ColorFailure(report.Verdict);
        if (report.SingleFaultWarning is { } warning) verdict += $"\n{warning}";
        _output.WriteLine($"{verdict}\n{_matrix.Cluster}: {report.SizeText}\n{Rehearsal.Caveat}");
        if (_matrix.Shard is null) WriteTable();
        WriteList(
            "Broken invariants", report.Failures.Select(each => AppendReplayCommand(each.Cell, each.Text, folder)));
        WriteList(
            "The worst cells over the limit",
            report.CellsOverDowntimeLimit.Take(MaxListed)
                .Select(each => AppendReplayCommand(each.Cell, each.Text, folder)));
        WriteList("Assumed equal", _matrix.AssumedEqual);
        WriteList("Assumptions", _matrix.Assumptions);
        _output.WriteLine($"\n{string.Join('\n', report.Totals)}");
        _output.WriteLine(verdict);
        _output.WriteLine((folder, _matrix.Shard) switch
        {
            (null, null) => "With '--results DIR' each cell comes with its timeline and a scenario that replays it.",
            (null, _) => "With '--results DIR' the shard is kept for 'ocf sim merge'.",
            (_, null) => $"Each cell with its timeline: {Path.Combine(folder, RehearsalFolder.IndexFile)}",
            _ => $"The shard is in {CampaignFile.GetPath(folder, MatrixOutput.GetShard(_matrix))}",
        });
    }

    /// <summary>Adds the command that replays a cell, if the results of a whole search were written.</summary>
    private string AppendReplayCommand(MatrixCell cell, string text, string? folder) =>
        folder is null || _matrix.Shard is not null
            ? text
            : $"{text}\n  {MatrixFolder.ReplayCommandOf(folder, report.IdOf(cell))}";

    private void WriteTable()
    {
        _output.WriteLine();
        // Each column is one character wide, so its number is written vertically, one digit per header line.
        for (var digitIndex = 0; digitIndex < _numberWidth && _matrix.Depth > 1; digitIndex++)
        {
            // The first column, which Skip leaves out, is that of the first fault alone.
            var digits = report.Columns.Skip(1).Select((_, i) => $"{i + 1}".PadLeft(_numberWidth)[digitIndex]);
            var isLastLine = digitIndex == _numberWidth - 1;
            _output.WriteLine(isLastLine
                ? FormatRow("", "first fault", "alone", string.Concat(digits))
                : FormatRow("", "", "", string.Concat(digits)));
        }

        foreach (var fault in _matrix.Faults)
        {
            var signs =
                string.Concat(report.Columns.Skip(1).Select(second => FormatColoredSign(report.CellOf(fault, second))));
            var number = $"{report.NumberOf(fault.Name)}";
            // A fault that cannot come first, or that equals another fault, shows the reason instead of results.
            _output.WriteLine(report.WhyNoRow(fault) is { } why
                ? FormatRow(number, fault.Title, alone: "", terminal.Dim($"({why})"))
                : FormatRow(number, fault.Title, FormatSingleFaultResult(report.CellOf(fault, second: null)), signs));
        }

        _output.WriteLine();
        if (_matrix.Depth > 1)
            _output.WriteLine("A column is the second fault, at its worst moment; blank if it has no target.");
        // The styles "time" and "long" are the signs for a downtime. At depth 1 the table shows seconds instead.
        var legend = MatrixReport.Legend.Where(each => _matrix.Depth > 1 || each.Style is not ("time" or "long"));
        foreach (var line in legend.Chunk(3))
            _output.WriteLine(string.Join("   ", line.Select(each => $"{each.Signs} {each.Meaning}")));
    }

    private string FormatRow(string number, string title, string alone, string signs) =>
        $"{number.PadLeft(_numberWidth)} {title.PadRight(_titleWidth)} {alone,8}  {signs}".TrimEnd();

    /// <summary>Formats a cell of the column "alone": its downtime in seconds, or else its sign.</summary>
    private static string FormatSingleFaultResult(MatrixCell? cell) => MatrixReport.SignOf(cell) switch
    {
        (_, "time" or "long") when cell is not null => MatrixReport.FormatSeconds(cell.WorstDowntimeSeconds),
        var (sign, _) => $"{sign}",
    };

    private string FormatColoredSign(MatrixCell? cell)
    {
        var sign = MatrixReport.SignOf(cell).Sign;
        return cell is { FailedRuns: > 0 } ? terminal.ColorFailure($"{sign}") : $"{sign}";
    }

    private void WriteList(string title, IEnumerable<string> items)
    {
        var lines = string.Concat(items.Select(each => $"\n- {each}"));
        if (lines != "") _output.WriteLine($"\n{title}{lines}");
    }
}
