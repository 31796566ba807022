namespace Ocf.Cli;

/// <summary>
/// A rehearsal for its reader: how long each service is down, what goes wrong, and what would cure it.
/// </summary>
internal sealed class RehearsalText(Rehearsal rehearsal, Terminal terminal)
{
    private const int TitleWidth = 58;

    /// <param name="folder">Where the results are; null if none were written.</param>
    public void Write(string? folder)
    {
        var output = terminal.Output;
        output.WriteLine($"{rehearsal.Cluster.Name}: {rehearsal.Size}");
        foreach (var service in rehearsal.Rows.GroupBy(row => row.Cell.Service))
        {
            output.WriteLine($"\n{$"{service.Key.Id} is down when",-TitleWidth}   median    worst");
            foreach (var row in service) Write(row);
        }

        output.WriteLine($"\n{RehearsalSwarm.Title}: {rehearsal.Swarm.Summary}");
        foreach (var (_, what, cure, seed, runs) in rehearsal.Swarm.Failures)
            output.WriteLine($"- {terminal.Bad(what)} ({Words.Count(runs, "run")}, first with seed {seed})\n  {cure}");
        foreach (var (title, items) in rehearsal.Advice)
            output.WriteLine($"\n{title}\n- {string.Join("\n- ", items)}");
        if (folder is not null)
            output.WriteLine($"\nEach fault with its timeline: {Path.Combine(folder, RehearsalFolder.Page)}");
        else if (!rehearsal.IsGood)
            output.WriteLine("\nWith '--results DIR' each fault comes with its scenario and its timeline.");
    }

    private void Write(RehearsalRow row)
    {
        var title = $"  {row.Cell.Fault.Title}".PadRight(TitleWidth);
        var figures = row.Outage == ""
            ? $"{Rehearsal.Seconds(row.Median),8} {Rehearsal.Seconds(row.Worst),8}"
            : terminal.Bad(row.Outage);
        var broken = row.Broken is { } each ? terminal.Bad($"  {each.Promise.Id} is broken") : "";
        terminal.Output.WriteLine($"{title} {figures}{broken}");
    }
}
