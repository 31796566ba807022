using Ocf.Cli;
using static Ocf.TestbedCli.TimelinePage;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes an exhaustive rehearsal as HTML pages without scripts: the matrix, and one page for each of its rows. The
/// matrix has a row for each first fault, and a column for each second fault. A cell shows the worst run of that pair.
/// </summary>
internal sealed class MatrixPage(MatrixReport report, TextWriter page)
{
    private readonly FaultMatrix _matrix = report.Matrix;

    public static string FileOfRow(int number) => $"row-{number}.html";

    /// <summary>Writes the main page: the verdict, the broken invariants, the matrix and the assumptions.</summary>
    /// <param name="hasRowPages">Whether the row pages are in the same folder, so that cells can link to them.</param>
    public void WriteMatrix(bool hasRowPages)
    {
        WriteHead($"Combinations of faults in {_matrix.Cluster}");
        var warningHtml = report.SingleFaultWarning is { } text ? $"<strong>{HtmlEncode(text)}</strong><br>" : "";
        var verdictStyle = _matrix.ExitCode == ExitCode.Success ? "good" : "bad";
        page.WriteLine($"""
            <p><strong class="{verdictStyle}">{HtmlEncode(report.Verdict)}</strong>
            <span class="quiet">{report.SizeText}</span><br>{warningHtml}{Rehearsal.Caveat}</p>
            <p class="note">{string.Join("<br>", report.Totals.Select(HtmlEncode))}</p>
            """);
        WriteList("Broken invariants",
            report.Failures.Select(each => LinkToRowPage(each.Cell, HtmlEncode(each.Text), hasRowPages)));
        var legend = MatrixReport.Legend
            .Select(each => $"<span><i class=\"{each.Style}\">{each.Signs}</i> {each.Meaning}</span>");
        var columnHeaders = report.Columns.Select(each => each is null
            ? "<th scope=\"col\"><span>no second fault</span>"
            : $"<th scope=\"col\"><span>{FormatLabel(each)}</span>");
        page.WriteLine($"""
            <p class="note keys">{string.Join('\n', legend)}</p>
            <div class="wide" tabindex="0"><table class="matrix">
            <thead><tr><th scope="col">First fault, and then →{string.Concat(columnHeaders)}<tbody>
            """);
        foreach (var fault in _matrix.Faults.Where(each => each.CanBeFirst))
        {
            // A fault that is assumed to equal another one has no cells. Its row only refers to that other fault.
            var cells = fault.SameAs is { } equivalentFault
                ? $"<td class=\"twin\" colspan=\"{report.Columns.Count}\">as when {TitleOf(equivalentFault)}"
                : string.Concat(report.Columns.Select(second => RenderCell(report.CellOf(fault, second), hasRowPages)));
            page.WriteLine($"<tr><th scope=\"row\">{FormatLabel(fault)}" + cells);
        }

        var linkNote = hasRowPages ? "It leads to the timeline of that run, and to a scenario that replays it." : "";
        page.WriteLine($"""
            </table></div><p class="note">A cell shows the worst moment of the second fault, and is blank if that has no
            target. {linkNote}</p>
            """);
        WriteList("Assumed equal", _matrix.AssumedEqual.Select(HtmlEncode));
        WriteList("Assumptions", _matrix.Assumptions.Select(HtmlEncode));
        page.WriteLine("</html>");
    }

    /// <summary>Writes the page of one row, with a section for each cell.</summary>
    /// <param name="runs">The worst run of each cell, with its key events.</param>
    /// <param name="idsWithTimeline">The ids of the cells that have a page with every event.</param>
    public void WriteRow(
        MatrixFault first, IEnumerable<(MatrixCell Cell, SequenceOutcome Worst, IEnumerable<string> Events)> runs,
        IReadOnlySet<string> idsWithTimeline)
    {
        WriteHead($"First fault: {first.Title}");
        page.WriteLine(
            $"<p><a href=\"{RehearsalFolder.IndexFile}\">All faults of {HtmlEncode(_matrix.Cluster)}</a></p>");
        foreach (var (cell, worst, events) in runs)
        {
            var id = report.IdOf(cell);
            var timelineHint = idsWithTimeline.Contains(id)
                ? $"<a href=\"{id}.html\">Every event</a>."
                : $"For every event: <code>ocf sim timeline {id}.yaml</code>";
            page.WriteLine($"""
                <h2 id="{id}">{HtmlEncode(MatrixReport.DescribeFaults(worst))}</h2>
                <p class="{(cell.FailedRuns > 0 ? "bad" : "")}">{HtmlEncode(MatrixReport.DescribeResult(worst))}.
                <span class="quiet">The worst of {HumanFormat.Count(cell.Runs, "run")}.</span></p>
                <p class="note"><a href="{id}.yaml">Scenario</a>. {timelineHint}</p>
                <pre>{HtmlEncode(string.Join('\n', events))}</pre>
                """);
        }

        page.WriteLine("</html>");
    }

    /// <summary>Returns a fault's title with its number, which also appears in the file names of its cells.</summary>
    private string FormatLabel(MatrixFault fault) => $"{report.NumberOf(fault.Name)}. {HtmlEncode(fault.Title)}";

    /// <summary>Returns the title of the fault with that name. Fault numbers start at 1.</summary>
    private string TitleOf(string faultName) => HtmlEncode(_matrix.Faults[report.NumberOf(faultName) - 1].Title);

    private void WriteHead(string title) => page.WriteLine(RehearsalPage.RenderHead(title));

    private void WriteList(string title, IEnumerable<string> items)
    {
        var list = string.Concat(items.Select(each => $"<li>{each}</li>\n"));
        if (list != "") page.WriteLine($"<h2>{title}</h2><ul>{list}</ul>");
    }

    private string RenderCell(MatrixCell? cell, bool hasRowPages)
    {
        var (sign, style) = MatrixReport.SignOf(cell);
        if (cell?.Worst is not { } worst) return $"<td class=\"{style}\">{sign}";
        var title = HtmlEncode($"{MatrixReport.DescribeFaults(worst)}: {MatrixReport.DescribeResult(worst)}");
        return $"<td class=\"{style}\" title=\"{title}\">{LinkToRowPage(cell, $"{sign}", hasRowPages)}";
    }

    private string LinkToRowPage(MatrixCell cell, string html, bool hasRowPages) =>
        hasRowPages ? $"<a href=\"{FileOfRow(report.NumberOf(cell.First))}#{report.IdOf(cell)}\">{html}</a>" : html;
}
