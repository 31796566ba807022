using Ocf.Charts;
using Ocf.Cli;
using static Ocf.TestbedCli.TimelinePage;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes a rehearsal as one HTML page without scripts: a table, the findings, and the worst run of each row. A row is
/// the effect of one fault on one service.
/// </summary>
/// <param name="charts">The markup of the chart of a row's worst run. Only the worst rows have one.</param>
/// <param name="files">The names of the files in the page's folder, which it can link to.</param>
internal sealed class RehearsalPage(
    RehearsalReport report, IReadOnlyDictionary<RehearsalRow, string> charts, IReadOnlyCollection<string> files,
    TextWriter page)
{
    private readonly Rehearsal _rehearsal = report.Rehearsal;
    private readonly ReportSections _sections = new(report);

    /// <summary>The downtime that fills a whole bar. It is at least a second, to avoid a division by zero.</summary>
    private readonly TimeSpan _longestDowntime =
        report.Rehearsal.Rows.Select(row => row.WorstDowntime).Append(TimeSpan.FromSeconds(1)).Max();

    public static string RenderHead(string title) => $"""
        <!DOCTYPE html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        <title>{HtmlEncode(title)}</title>
        <style>{BandChart.StyleSheet}{EmbeddedScenario.ReadText("Rehearsals.rehearsal.css")}</style>
        <h1>{HtmlEncode(title)}</h1>
        """;

    public void Write()
    {
        var verdictStyle = report.Passes ? "good" : "bad";
        page.WriteLine($"""
            {RenderHead($"Rehearsal of {_rehearsal.Name}")}
            <p><strong class="{verdictStyle}">{HtmlEncode(report.Verdict)}</strong> {report.AssumptionCaveat}
            <span class="quiet">{_rehearsal.SizeText}</span><br>{Rehearsal.Caveat}</p>
            {new DowntimeTable(report, report.MainServices).ToHtml()}
            """);
        // The overview tables of the remaining services.
        WriteCollapsed(services => page.WriteLine(new DowntimeTable(report, services).ToHtml()));
        page.WriteLine($"""
            <p class="note">A time with ≈ rests on a guess, and a shaded one is a minute or more.
            Each cell leads to its worst run.</p>
            """);
        foreach (var section in _sections.Findings) Write(section, "findings");
        WriteRandomFaults();
        foreach (var section in _sections.Import) Write(section, "notes");
        // The details: one row for each service and fault, with the worst run.
        Write(report.MainServices);
        WriteCollapsed(Write);
        foreach (var section in _sections.Notes) Write(section, "notes");
        page.WriteLine("</html>");
    }

    /// <summary>
    /// Writes two collapsed sections: the services beyond the main ones, and the auxiliary ones, which no client uses.
    /// <paramref name="write"/> writes the content of a section.
    /// </summary>
    private void WriteCollapsed(Action<IReadOnlyList<RehearsedService>> write)
    {
        var collapsedSections =
            new[] { (report.FurtherServices, "more service"), (report.Auxiliary, "auxiliary resource") };
        foreach (var (services, kind) in collapsedSections)
        {
            if (services.Count == 0) continue;
            var failingCount = services.Count(each => report.Rows[each].Any(report.HasUnacceptedFailure));
            page.WriteLine($"""
                <details class="fold"><summary>{HumanFormat.Count(services.Count, kind)}:
                {HtmlEncode(Rehearsal.FormatList(services.Select(each => each.Id)))}
                {(failingCount == 0 ? "" : $"<span class=\"bad\">({failingCount} with a failure)</span>")}</summary>
                """);
            write(services);
            page.WriteLine("</details>");
        }
    }

    private void WriteRandomFaults()
    {
        page.WriteLine($"<h2>{RehearsalSwarm.Title}</h2><p>After their repair, {_rehearsal.Swarm.Summary}.</p>");
        var items = _rehearsal.Swarm.Failures.Select(failure =>
            RenderItem(
                _sections.CreateItem(failure),
                $"<p class=\"note\">{RenderRunLinks(failure.Name)} {RenderAcceptHint(failure.FailureLines)}</p>"));
        page.WriteLine($"<ul class=\"findings\">{string.Concat(items)}</ul>");
    }

    /// <summary>Writes a section as a list with the CSS class <paramref name="style"/>, unless it is empty.</summary>
    private void Write(ReportSection section, string style)
    {
        var items = string.Concat(section.Items.Select(item => RenderItem(item)));
        if (items != "") page.WriteLine($"<h2>{section.Title}</h2><ul class=\"{style}\">{items}</ul>");
    }

    private static string RenderItem(ReportItem item, string footer = "")
    {
        var head = $"<li><p>{HtmlEncode(item.Head)}</p>";
        var owner = item.Attribution is { } attribution
            ? $"<p class=\"whose {attribution.Key}\">{HtmlEncode(attribution.Sentence)}</p>"
            : "";
        var lines = string.Concat(item.Lines.Select(line => $"<p>{HtmlEncode(line)}</p>"));
        var commands = item.Commands.Count > 0
            ? $"<p>{ReportItem.CommandsTitle}</p><pre>{HtmlEncode(string.Join('\n', item.Commands))}</pre>"
            : "";
        return head + owner + lines + commands + $"{footer}</li>\n";
    }

    /// <summary>Writes, for each service, a heading and the rows of its faults.</summary>
    private void Write(IReadOnlyList<RehearsedService> services)
    {
        foreach (var service in services)
        {
            page.WriteLine($"""
                <header><h2>{HtmlEncode(service.Id)} is down when</h2><span>median</span><span>worst</span>
                <span></span><span>times</span></header>
                """);
            foreach (var row in report.Rows[service]) Write(row);
        }
    }

    /// <summary>Writes one row: a line with its downtimes, which expands to the chart of its worst run.</summary>
    private void Write(RehearsalRow row)
    {
        // A row that has failed shows its result instead of times. It is marked bad unless the user has accepted that.
        var style = report.HasUnacceptedFailure(row) ? "bad" : "quiet";
        var figures = row.HasFailed ? $"<strong class=\"{style}\">{report.ResultOf(row)}</strong>" : $"""
            {RenderDowntimes(row)}
            <span class="bar"><i style="width:{BandChart.FormatPercent(row.WorstDowntime / _longestDowntime)}"></i>
            <i style="width:{BandChart.FormatPercent(row.MedianDowntime / _longestDowntime)}"></i></span>
            <span class="quiet">{Rehearsal.NameOf(row.Basis)}</span>
            """;
        var noChartNote = charts.ContainsKey(row) ? "" : " Only the worst rows have a chart.";
        var note = row.WorstOutage is { } worst ? $"The worst run has seed {worst.Seed}.{noChartNote}" : "";
        var title = HtmlEncode(row.Title);
        // Put the id inside the details element: a browser opens the details around a link's target, but not the target
        // itself.
        page.WriteLine($"""
            <details class="row"><summary><span>{title}</span>{figures}</summary><div id="{HtmlEncode(row.Name)}">
            {charts.GetValueOrDefault(row)}<p class="note">{(!row.HasFailed ? "" : HtmlEncode(row.Explanation))} {note}
            {RenderRunLinks(row.Name)} {RenderAcceptHint(FailureLine.FromRow(row))}</p></div></details>
            """);
    }

    private static string RenderDowntimes(RehearsalRow row) =>
        $"<span>{Rehearsal.FormatTime(row.MedianDowntime)}</span>"
        + $"<span>{Rehearsal.FormatTime(row.WorstDowntime)}</span>";

    /// <summary>Returns the hint on how to accept the failures; empty if all are accepted already.</summary>
    private string RenderAcceptHint(IEnumerable<FailureLine> lines)
    {
        var unaccepted = lines.Where(each => !report.Accepted.Covers(each))
            .Select(each => $"<code>{HtmlEncode($"{each}")}</code>").ToList();
        if (unaccepted.Count == 0) return "";
        return $"If this is intended, add {Rehearsal.FormatList(unaccepted)} to the file of <code>--accept</code>.";
    }

    /// <summary>Returns the links to the timeline and the scenario file of the named run, where these exist.</summary>
    private string RenderRunLinks(string name) =>
        RenderLinkIfFileExists($"{name}.html", "Every event") + RenderLinkIfFileExists($"{name}.yaml", "Scenario");

    private string RenderLinkIfFileExists(string file, string text) =>
        files.Contains(file) ? $"<a href=\"{Uri.EscapeDataString(file)}\">{text}</a>. " : "";
}
