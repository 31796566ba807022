using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Prints a rehearsal as text: how long each service is down, which changes help, and the assumptions behind the
/// results.
/// </summary>
internal sealed class RehearsalText(RehearsalReport report, Terminal terminal)
{
    public const string DetailsSeparator = "--- Details ---";

    /// <summary>The minimum width of the titles. With the three columns of figures, a row fits 80 columns.</summary>
    private const int TitleWidth = 47;

    /// <summary>The width of a column of times: that of the longest time and a space, but at least 8.</summary>
    private readonly int _timeWidth = report.Rehearsal.Rows.Where(row => row.RecoversSafely)
        .SelectMany(row => new[] { row.MedianDowntime, row.WorstDowntime })
        .Select(time => Rehearsal.FormatTime(time).Length + 1)
        .Append(8).Max();

    /// <param name="folder">Where the results are; null if none were written.</param>
    public void Write(string? folder)
    {
        var output = terminal.Output;
        var rehearsal = report.Rehearsal;
        var sections = new ReportSections(report);
        var verdict = report.Passes ? terminal.ColorSuccess(report.Verdict) : terminal.ColorFailure(report.Verdict);
        new RehearsalSummary(report, terminal).Write();
        output.WriteLine($"\n{DetailsSeparator}");
        // One table for each service. Auxiliary services, which no client uses, come last.
        foreach (var service in rehearsal.Cluster.Services.Except(report.Auxiliary)) Write(service);
        if (report.Auxiliary.Count > 0) output.WriteLine("\nAuxiliary resources");
        foreach (var service in report.Auxiliary) Write(service);

        // The failures of the swarm. Those that the user has not accepted with --accept are highlighted.
        output.WriteLine($"\n{RehearsalSwarm.Title}: {rehearsal.Swarm.Summary}");
        foreach (var failure in rehearsal.Swarm.Failures)
            Write(sections.CreateItem(failure), isHighlighted: !report.IsAccepted(failure));

        foreach (var section in sections.Findings.Concat(sections.Import).Concat(sections.Notes)) Write(section);
        output.WriteLine($"\n{verdict}");
        if (!report.Passes)
            output.WriteLine("If a failure is intended, save its line from '-o failures' for '--accept FILE'.");
        if (folder is not null)
            output.WriteLine($"Each fault with its timeline: {Path.Combine(folder, RehearsalFolder.IndexFile)}");
        else if (!report.Passes)
            output.WriteLine("With '--results DIR' each fault comes with its scenario and its timeline.");
    }

    /// <summary>
    /// Prints a service's table, with a row for each fault: the median and the worst downtime, and under "times"
    /// whether the durations behind them were measured or guessed.
    /// </summary>
    private void Write(RehearsedService service)
    {
        var heading = $"{service.Id} is down when";
        var rows = report.Rows[service];
        // Each title is indented by two spaces.
        var titleColumnWidth = rows.Select(row => row.Title.Length + 2).Append(heading.Length).Append(TitleWidth).Max();
        terminal.Output
            .WriteUnwrapped($"\n{heading.PadRight(titleColumnWidth)} {FormatColumns("median", "worst", "times")}");
        foreach (var row in rows)
            terminal.Output.WriteUnwrapped($"  {row.Title.PadRight(titleColumnWidth - 2)} {FormatFigures(row)}");
    }

    private void Write(ReportSection section)
    {
        if (section.Items.Length > 0) terminal.Output.WriteLine($"\n{section.Title}");
        foreach (var item in section.Items) Write(item, isHighlighted: false);
    }

    private void Write(ReportItem item, bool isHighlighted)
    {
        terminal.Output.WriteLine($"- {(isHighlighted ? terminal.ColorFailure(item.Head) : item.Head)}");
        foreach (var line in item.Lines) terminal.Output.WriteLine($"  {line}");
        if (item.Attribution is { } attribution) terminal.Output.WriteLine($"  {attribution.Sentence}");
        if (item.Commands.Count > 0) terminal.Output.WriteLine($"  {ReportItem.CommandsTitle}");
        foreach (var command in item.Commands) terminal.Output.WriteUnwrapped($"    {command}");
    }

    /// <summary>Formats a row's downtimes, or else its failure, which is dimmed if the user has accepted it.</summary>
    private string FormatFigures(RehearsalRow row)
    {
        if (report.HasUnacceptedFailure(row)) return terminal.ColorFailure(row.FailureText);
        if (row.HasFailed) return terminal.Dim(report.ResultOf(row));
        return FormatColumns(Rehearsal.FormatTime(row.MedianDowntime), Rehearsal.FormatTime(row.WorstDowntime),
            Rehearsal.NameOf(row.Basis));
    }

    private string FormatColumns(string median, string worst, string basis) =>
        $"{median.PadLeft(_timeWidth)} {worst.PadLeft(_timeWidth)}  {basis}";
}
