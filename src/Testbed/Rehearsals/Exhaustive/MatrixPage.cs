using static Ocf.Cli.TimelinePage;

namespace Ocf.Cli;

/// <summary>
/// Writes an exhaustive rehearsal as HTML pages without scripts: the matrix, and one page for each of its rows.
/// </summary>
internal sealed class MatrixPage(MatrixReport report, TextWriter page)
{
    private readonly FaultMatrix _matrix = report.Matrix;

    public static string FileOfRow(int number) => $"row-{number}.html";

    /// <param name="hasRows">Whether the row pages are in the same folder, so that cells can link to them.</param>
    public void WriteMatrix(bool hasRows)
    {
        WriteHead($"Combinations of faults in {_matrix.Cluster}");
        var weakness = report.Weakness is { } text ? $"<strong>{Text(text)}</strong><br>" : "";
        page.WriteLine($"""
            <p><strong class="{(_matrix.ExitCode == ExitCode.Success ? "good" : "bad")}">{Text(report.Verdict)}</strong>
            <span class="quiet">{report.Size}</span><br>{weakness}{Rehearsal.Caveat}</p>
            <p class="note">{string.Join("<br>", report.Totals.Select(Text))}</p>
            """);
        WriteList("Broken invariants", report.Failures.Select(each => Link(each.Cell, Text(each.Text), hasRows)));
        var keys = MatrixReport.Legend
            .Select(each => $"<span><i class=\"{each.Style}\">{each.Signs}</i> {each.Meaning}</span>");
        var heads = report.Columns.Select(each => each is null
            ? "<th scope=\"col\"><span>no second fault</span>"
            : $"<th scope=\"col\"><span>{Label(each)}</span>");
        page.WriteLine($"""
            <p class="note keys">{string.Join('\n', keys)}</p>
            <div class="wide" tabindex="0"><table class="matrix">
            <thead><tr><th scope="col">First fault, and then →{string.Concat(heads)}<tbody>
            """);
        foreach (var fault in _matrix.Faults.Where(each => each.CanBeFirst))
        {
            var cells = fault.SameAs is { } twin
                ? $"<td class=\"twin\" colspan=\"{report.Columns.Count}\">as when {TitleOf(twin)}"
                : string.Concat(report.Columns.Select(second => Cell(report.CellOf(fault, second), hasRows)));
            page.WriteLine($"<tr><th scope=\"row\">{Label(fault)}" + cells);
        }

        page.WriteLine($"""
            </table></div><p class="note">A cell shows the worst moment of the second fault, and is blank if that has no
            target. {(hasRows ? "It leads to the timeline of that run, and to a scenario that replays it." : "")}</p>
            """);
        WriteList("Assumed equal", _matrix.AssumedEqual.Select(Text));
        WriteList("Assumptions", _matrix.Assumptions.Select(Text));
        page.WriteLine("</html>");
    }

    /// <param name="runs">The worst run of each cell, with its key events.</param>
    /// <param name="recorded">The ids of the cells that have a page with every event.</param>
    public void WriteRow(
        MatrixFault first, IEnumerable<(MatrixCell Cell, SequenceOutcome Worst, IEnumerable<string> Events)> runs,
        IReadOnlySet<string> recorded)
    {
        WriteHead($"First fault: {first.Title}");
        page.WriteLine($"<p><a href=\"{RehearsalFolder.Page}\">All faults of {Text(_matrix.Cluster)}</a></p>");
        foreach (var (cell, worst, events) in runs)
        {
            var id = report.IdOf(cell);
            var all = recorded.Contains(id)
                ? $"<a href=\"{id}.html\">Every event</a>."
                : $"For every event: <code>ocf sim timeline {id}.yaml</code>";
            page.WriteLine($"""
                <h2 id="{id}">{Text(MatrixReport.Story(worst))}</h2>
                <p class="{(cell.FailedRuns > 0 ? "bad" : "")}">{Text(MatrixReport.ResultOf(worst))}.
                <span class="quiet">The worst of {Words.Count(cell.Runs, "run")}.</span></p>
                <p class="note"><a href="{id}.yaml">Scenario</a>. {all}</p>
                <pre>{Text(string.Join('\n', events))}</pre>
                """);
        }

        page.WriteLine("</html>");
    }

    /// <summary>Returns a fault's title with its number, which also appears in the file names of its cells.</summary>
    private string Label(MatrixFault fault) => $"{report.NumberOf(fault.Name)}. {Text(fault.Title)}";

    private string TitleOf(string fault) => Text(_matrix.Faults[report.NumberOf(fault) - 1].Title);

    private void WriteHead(string title) => page.WriteLine(RehearsalPage.Head(title));

    private void WriteList(string title, IEnumerable<string> items)
    {
        var list = string.Concat(items.Select(each => $"<li>{each}</li>\n"));
        if (list != "") page.WriteLine($"<h2>{title}</h2><ul>{list}</ul>");
    }

    private string Cell(MatrixCell? cell, bool hasRows)
    {
        var (sign, style) = MatrixReport.SignOf(cell);
        if (cell?.Worst is not { } worst) return $"<td class=\"{style}\">{sign}";
        var title = Text($"{MatrixReport.Story(worst)}: {MatrixReport.ResultOf(worst)}");
        return $"<td class=\"{style}\" title=\"{title}\">{Link(cell, $"{sign}", hasRows)}";
    }

    private string Link(MatrixCell cell, string html, bool hasRows) =>
        hasRows ? $"<a href=\"{FileOfRow(report.NumberOf(cell.First))}#{report.IdOf(cell)}\">{html}</a>" : html;
}
