namespace Ocf.Cli;

/// <summary>A rehearsal for its reader: how long each service is down, what helps, and what that rests on.</summary>
internal sealed class RehearsalText(Rehearsal rehearsal, Terminal terminal)
{
    private const int TitleWidth = 58;

    /// <param name="folder">Where the results are; null if none were written.</param>
    public void Write(string? folder)
    {
        var output = terminal.Output;
        output.WriteLine($"{rehearsal.Name}: {rehearsal.Size}\n{Rehearsal.Caveat}");
        Write(rehearsal.Import);
        foreach (var service in rehearsal.Rows.GroupBy(row => row.Service))
        {
            var heading = $"{service.Key.Id} is down when";
            var width = service.Select(row => row.Title.Length + 2).Append(heading.Length).Append(TitleWidth).Max();
            output.WriteLine($"\n{heading.PadRight(width)}   median    worst  times");
            foreach (var row in service) output.WriteLine($"  {row.Title.PadRight(width - 2)} {Figures(row)}");
        }

        output.WriteLine($"\n{RehearsalSwarm.Title}: {rehearsal.Swarm.Summary}");
        foreach (var failure in rehearsal.Swarm.Failures)
            output.WriteLine($"- {terminal.Bad(failure.What)} ({failure.Share})\n  {failure.Remedy}");
        foreach (var section in rehearsal.Findings.Concat(rehearsal.Notes)) Write(section);
        if (folder is not null)
            output.WriteLine($"\nEach fault with its timeline: {Path.Combine(folder, RehearsalFolder.Page)}");
        else if (!rehearsal.IsGood)
            output.WriteLine("\nWith '--results DIR' each fault comes with its scenario and its timeline.");
    }

    private void Write(ReportSection section)
    {
        if (section.Items.Length > 0) terminal.Output.WriteLine($"\n{section.Title}");
        foreach (var lines in section.Items) terminal.Output.WriteLine($"- {string.Join("\n  ", lines)}");
    }

    private string Figures(RehearsalRow row) => row.IsGood
        ? $"{Rehearsal.Seconds(row.Median),8} {Rehearsal.Seconds(row.Worst),8}  {Rehearsal.Word(row.Basis)}"
        : terminal.Bad(row.Trouble);
}
