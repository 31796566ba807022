using Ocf.Charts;
using static Ocf.Cli.TimelinePage;

namespace Ocf.Cli;

/// <summary>
/// Writes a rehearsal as one HTML page without scripts: a table, the findings, and the worst run of each row.
/// </summary>
/// <param name="files">The names of the files in the page's folder, which it can link to.</param>
internal sealed class RehearsalPage(
    RehearsalReport report, IReadOnlyDictionary<RehearsalRow, string> charts, IReadOnlyCollection<string> files,
    TextWriter page)
{
    private readonly Rehearsal _rehearsal = report.Rehearsal;
    private readonly ReportSections _sections = new(report);

    private readonly TimeSpan _longest =
        report.Rehearsal.Rows.Select(row => row.Worst).Append(TimeSpan.FromSeconds(1)).Max();

    public static string Head(string title) => $"""
        <!DOCTYPE html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        <title>{Text(title)}</title>
        <style>{BandChart.StyleSheet}{EmbeddedScenario.Text("Rehearsals.rehearsal.css")}</style>
        <h1>{Text(title)}</h1>
        """;

    public void Write()
    {
        page.WriteLine($"""
            {Head($"Rehearsal of {_rehearsal.Name}")}
            <p><strong class="{(report.Passes ? "good" : "bad")}">{Text(report.Verdict)}</strong> {report.Proviso}
            <span class="quiet">{_rehearsal.Size}</span><br>{Rehearsal.Caveat}</p>
            {new DowntimeTable(report, report.Leading).ToHtml()}
            """);
        Fold(all => page.WriteLine(new DowntimeTable(report, all).ToHtml()));
        page.WriteLine($"""
            <p class="note">A time with ≈ rests on a guess, and a shaded one is a minute or more.
            Each cell leads to its worst run.</p>
            """);
        foreach (var section in _sections.Findings) Write(section, "findings");
        WriteRandomFaults();
        foreach (var section in _sections.Import) Write(section, "notes");
        Write(report.Leading);
        Fold(Write);
        foreach (var section in _sections.Notes) Write(section, "notes");
        page.WriteLine("</html>");
    }

    /// <summary>Writes the further and the auxiliary services, each list in a collapsed section.</summary>
    private void Fold(Action<IReadOnlyList<RehearsedService>> write)
    {
        var folds = new[] { (report.Further, "more service"), (report.Auxiliary, "auxiliary resource") };
        foreach (var (all, kind) in folds)
        {
            if (all.Count == 0) continue;
            var failing = all.Count(each => report.Rows[each].Any(report.Fails));
            page.WriteLine($"""
                <details class="fold"><summary>{Words.Count(all.Count, kind)}:
                {Text(Rehearsal.List(all.Select(each => each.Id)))}
                {(failing == 0 ? "" : $"<span class=\"bad\">({failing} with a failure)</span>")}</summary>
                """);
            write(all);
            page.WriteLine("</details>");
        }
    }

    private void WriteRandomFaults()
    {
        page.WriteLine($"<h2>{RehearsalSwarm.Title}</h2><p>After their repair, {_rehearsal.Swarm.Summary}.</p>");
        var items = _rehearsal.Swarm.Failures.Select(failure =>
            Item(_sections.ItemOf(failure), $"<p class=\"note\">{Links(failure.Name)} {Accepting(failure.Lines)}</p>"));
        page.WriteLine($"<ul class=\"findings\">{string.Concat(items)}</ul>");
    }

    private void Write(ReportSection section, string style)
    {
        var items = string.Concat(section.Items.Select(item => Item(item)));
        if (items != "") page.WriteLine($"<h2>{section.Title}</h2><ul class=\"{style}\">{items}</ul>");
    }

    private static string Item(ReportItem item, string footer = "")
    {
        var head = $"<li><p>{Text(item.Head)}</p>";
        var owner = item.Whose is { } whose ? $"<p class=\"whose {whose.Key}\">{Text(whose.Sentence)}</p>" : "";
        var lines = string.Concat(item.Lines.Select(line => $"<p>{Text(line)}</p>"));
        var commands = item.Commands.Count > 0
            ? $"<p>{ReportItem.CommandsTitle}</p><pre>{Text(string.Join('\n', item.Commands))}</pre>"
            : "";
        return head + owner + lines + commands + $"{footer}</li>\n";
    }

    private void Write(IReadOnlyList<RehearsedService> services)
    {
        foreach (var service in services)
        {
            page.WriteLine($"""
                <header><h2>{Text(service.Id)} is down when</h2><span>median</span><span>worst</span>
                <span></span><span>times</span></header>
                """);
            foreach (var row in report.Rows[service]) Write(row);
        }
    }

    private void Write(RehearsalRow row)
    {
        var style = report.Fails(row) ? "bad" : "quiet";
        var figures = row.HasTrouble ? $"<strong class=\"{style}\">{report.ResultOf(row)}</strong>" : $"""
            <span>{Rehearsal.Time(row.Median)}</span><span>{Rehearsal.Time(row.Worst)}</span>
            <span class="bar"><i style="width:{BandChart.Percent(row.Worst / _longest)}"></i>
            <i style="width:{BandChart.Percent(row.Median / _longest)}"></i></span>
            <span class="quiet">{Rehearsal.Word(row.Basis)}</span>
            """;
        var uncharted = charts.ContainsKey(row) ? "" : " Only the worst rows have a chart.";
        var run = row.WorstOutage is { } shown ? $"The worst run has seed {shown.Seed}.{uncharted}" : "";
        // Put the id inside the details element: a browser opens the details around a link's target, but not the target
        // itself.
        page.WriteLine($"""
            <details class="row"><summary><span>{Text(row.Title)}</span>{figures}</summary><div id="{Text(row.Name)}">
            {charts.GetValueOrDefault(row)}<p class="note">{(!row.HasTrouble ? "" : Text(row.Why))} {run}
            {Links(row.Name)} {Accepting(FailureLine.Of(row))}</p></div></details>
            """);
    }

    /// <summary>Returns the hint on how to accept the failures; empty if all are accepted already.</summary>
    private string Accepting(IEnumerable<FailureLine> lines)
    {
        var open = lines.Where(each => !report.Accepted.Covers(each))
            .Select(each => $"<code>{Text($"{each}")}</code>").ToList();
        if (open.Count == 0) return "";
        return $"If this is intended, add {Rehearsal.List(open)} to the file of <code>--accept</code>.";
    }

    private string Links(string name) => Link($"{name}.html", "Every event") + Link($"{name}.yaml", "Scenario");

    private string Link(string file, string text) =>
        files.Contains(file) ? $"<a href=\"{Uri.EscapeDataString(file)}\">{text}</a>. " : "";
}
