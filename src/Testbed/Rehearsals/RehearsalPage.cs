using Ocf.Sim;
using static Ocf.Cli.TimelinePage;

namespace Ocf.Cli;

/// <summary>A rehearsal as one page without scripts. Each fault opens to the timeline of its worst run.</summary>
/// <param name="saveTimeline">Writes the whole timeline beside the page; null if the page stands alone.</param>
internal sealed class RehearsalPage(Rehearsal rehearsal, TextWriter page, Action<string, TimelineRun>? saveTimeline)
{
    private readonly TimeSpan _longest = rehearsal.Rows.Select(row => row.Worst).Append(TimeSpan.FromSeconds(1)).Max();

    public void Write()
    {
        var name = Text(rehearsal.Cluster.Name);
        var (style, verdict) = rehearsal.IsGood
            ? ("good", "Every service comes back after every fault.")
            : ("bad", "This cluster does not get over every fault.");
        page.WriteLine($"""
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <title>Rehearsal of {name}</title>
            <style>{EmbeddedScenario.Text("Rehearsals.rehearsal.css")}</style>
            <h1>Rehearsal of {name}</h1>
            <p><strong class="{style}">{verdict}</strong> <span class="quiet">{rehearsal.Size}</span></p>
            """);
        foreach (var (title, items) in rehearsal.Advice)
            page.WriteLine($"<h2>{title}</h2><ul>{string.Concat(items.Select(item => $"<li>{Text(item)}</li>"))}</ul>");
        foreach (var service in rehearsal.Rows.GroupBy(row => row.Cell.Service))
        {
            page.WriteLine($"""
                <header><h2>{Text(service.Key.Id)} is down when</h2><span>median</span><span>worst</span></header>
                """);
            foreach (var row in service) Write(row);
        }

        page.WriteLine($"<h2>{RehearsalSwarm.Title}</h2><p>After their repair, {rehearsal.Swarm.Summary}.</p><ul>");
        foreach (var failure in rehearsal.Swarm.Failures)
            page.WriteLine($"""
                <li><span class="bad">{Text(failure.What)}</span> ({Words.Count(failure.Runs, "run")}, first with seed
                {failure.Seed}). {Text(failure.Cure)} {Links(failure.Name)}</li>
                """);
        page.WriteLine("</ul></html>");
    }

    private void Write(RehearsalRow row)
    {
        var trouble = row.Broken is { } broken ? $"{broken.Promise.Id} is broken" : row.Outage;
        var figures = trouble != "" ? $"<strong class=\"bad\">{trouble}</strong>" : $"""
            <span>{Rehearsal.Seconds(row.Median)}</span><span>{Rehearsal.Seconds(row.Worst)}</span>
            <span class="bar"><i style="width:{OutageChart.Percent(row.Worst / _longest)}"></i>
            <i style="width:{OutageChart.Percent(row.Median / _longest)}"></i></span>
            """;
        var run = TimelineRun.Make(row.Scenario, row.ShownSeed, new RunOptions { StopAtFailure = false });
        saveTimeline?.Invoke(row.Cell.Name, run);
        page.WriteLine($"""
            <details id="{Text(row.Cell.Name)}"{(row.IsGood ? "" : " open")}>
            <summary><span>{Text(row.Cell.Fault.Title)}</span>{figures}</summary>
            """);
        if (row.Runs > 0 && run.Result.Deeds.FirstOrDefault(deed => deed.Step.Id == "fault") is { } fault)
            new OutageChart(run, fault.At, page).Write(row.Cell.Service);
        page.WriteLine($"<p class=\"quiet\">The worst run, seed {row.ShownSeed}. {Links(row.Cell.Name)}</p></details>");
    }

    private string Links(string name) => saveTimeline is null
        ? ""
        : $"<a href=\"{Text(name)}.html\">Every event</a>, <a href=\"{Text(name)}.yaml\">scenario</a>";
}
