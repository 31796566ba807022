using Ocf.Charts;
using static Ocf.Cli.TimelinePage;

namespace Ocf.Cli;

/// <summary>A rehearsal as one page without scripts. Each fault opens to the timeline of its worst run.</summary>
/// <param name="saveTimeline">Writes the whole timeline beside the page; null if the page stands alone.</param>
internal sealed class RehearsalPage(Rehearsal rehearsal, TextWriter page, Action<string, TimelineRun>? saveTimeline)
{
    /// <summary>A timeline needs a recorded run, which is slow and large. The worst rows get one.</summary>
    private const int MostTimelines = 60;

    /// <summary>The most timelines times resources.</summary>
    private const int MostRecorded = 1500;

    private readonly HashSet<RehearsalRow> _charted =
    [
        .. rehearsal.Rows.OrderByDescending(row => row.Shown?.Severity)
            .Take(Math.Min(MostTimelines, MostRecorded / rehearsal.Source.Cluster.Resources.Count)),
    ];

    private readonly TimeSpan _longest = rehearsal.Rows.Select(row => row.Worst).Append(TimeSpan.FromSeconds(1)).Max();

    public void Write()
    {
        var name = Text(rehearsal.Name);
        var (style, verdict) = rehearsal.IsGood
            ? ("good", "Every service comes back after every rehearsed fault.")
            : ("bad", "This cluster does not recover from every fault.");
        page.WriteLine($"""
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <title>Rehearsal of {name}</title>
            <style>{EmbeddedScenario.Text("Rehearsals.rehearsal.css")}{BandChart.StyleSheet}</style>
            <h1>Rehearsal of {name}</h1>
            <p><strong class="{style}">{verdict}</strong> <span class="quiet">{rehearsal.Size}</span></p>
            <p>{Rehearsal.Caveat}</p>
            """);
        foreach (var section in rehearsal.Findings.Prepend(rehearsal.Import)) Write(section);
        foreach (var service in rehearsal.Rows.GroupBy(row => row.Service))
        {
            page.WriteLine($"""
                <header><h2>{Text(service.Key.Id)} is down when</h2><span>median</span><span>worst</span>
                <span></span><span>times</span></header>
                """);
            foreach (var row in service) Write(row);
        }

        page.WriteLine($"<h2>{RehearsalSwarm.Title}</h2><p>After their repair, {rehearsal.Swarm.Summary}.</p><ul>");
        foreach (var failure in rehearsal.Swarm.Failures)
            page.WriteLine($"""
                <li><span class="bad">{Text(failure.What)}</span> ({failure.Share}).
                {Text(failure.Remedy)} {Links(failure.Name)}</li>
                """);
        page.WriteLine("</ul>");
        foreach (var section in rehearsal.Notes) Write(section);
        page.WriteLine("</html>");
    }

    private void Write(ReportSection section)
    {
        var items = section.Items.Select(lines => $"<li>{string.Join("<br>", lines.Select(Text))}</li>\n");
        if (section.Items.Length > 0) page.WriteLine($"<h2>{section.Title}</h2><ul>{string.Concat(items)}</ul>");
    }

    private void Write(RehearsalRow row)
    {
        var figures = !row.IsGood ? $"<strong class=\"bad\">{row.Trouble}</strong>" : $"""
            <span>{Rehearsal.Seconds(row.Median)}</span><span>{Rehearsal.Seconds(row.Worst)}</span>
            <span class="bar"><i style="width:{BandChart.Percent(row.Worst / _longest)}"></i>
            <i style="width:{BandChart.Percent(row.Median / _longest)}"></i></span>
            <span class="quiet">{Rehearsal.Word(row.Basis)}</span>
            """;
        page.WriteLine($"""
            <details id="{Text(row.Name)}"{(row.IsGood ? "" : " open")}>
            <summary><span>{Text(row.Title)}</span>{figures}</summary>
            """);
        if (row.Shown is { } shown)
        {
            var more = "Only the worst rows have a timeline.";
            if (_charted.Contains(row))
            {
                var run = shown.Cell.Record(shown.Seed);
                saveTimeline?.Invoke(row.Name, run);
                new OutageChart(run, shown, page).Write(row.Service);
                more = Links(row.Name);
            }

            page.WriteLine($"<p class=\"quiet\">The worst run, seed {shown.Seed}. {more}</p>");
        }

        page.WriteLine("</details>");
    }

    private string Links(string name) => saveTimeline is null
        ? ""
        : $"<a href=\"{Text(name)}.html\">Every event</a>, <a href=\"{Text(name)}.yaml\">scenario</a>";
}
