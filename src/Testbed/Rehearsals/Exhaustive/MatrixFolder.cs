using System.Text.RegularExpressions;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the <c>--results</c> folder of an exhaustive rehearsal, which tries every sequence of faults up to some
/// length.
/// </summary>
/// <remarks>
/// The results form a matrix with a row for each first fault and a column for each second fault. A cell covers all
/// sequences that begin with those two. The folder gets an index page with the matrix, a page for each row, a scenario
/// file for each cell's worst run, and a timeline page for the worst cells.
/// </remarks>
internal sealed partial class MatrixFolder(string folder, MatrixReport report)
{
    /// <summary>
    /// The maximum number of events listed for a run. A run that loops has thousands, and the first ones show the loop.
    /// </summary>
    private const int MaxEvents = 150;

    /// <summary>Returns the command line that replays the scenario of a cell.</summary>
    public static string ReplayCommandOf(string folder, string id) =>
        $"{CommandText.Program} sim run {CommandText.QuoteForShell(Path.Combine(folder, $"{id}.yaml"))}";

    /// <summary>Writes all files. Only the <paramref name="maxTimelines"/> worst cells get a timeline page.</summary>
    public void Save(int maxTimelines, int jobs, Terminal terminal, CancellationToken stop)
    {
        // Delete old files, or the timeline of an earlier search would lie beside a new scenario of the same name.
        foreach (var path in Directory.GetFiles(folder)
            .Where(each => GeneratedFileName().IsMatch(Path.GetFileName(each))))
            File.Delete(path);
        var ranked = report.CellsWorstFirst.ToList();
        // Cells that break an invariant get their full timeline first.
        var cellsByPriority = report.Failures.Select(each => each.Cell).Concat(ranked.Select(each => each.Cell));
        var idsWithTimeline = cellsByPriority.Select(report.IdOf).Distinct().Take(maxTimelines).ToHashSet();

        // Group the cells by row, each row in the order of the columns, and save the rows in parallel.
        var rows = ranked.OrderBy(each => report.NumberOf(each.Cell.Second)).ToLookup(each => each.Cell.First);
        using var progress = new ProgressLine(terminal, rows.Count);
        var faultsWithRow = report.Matrix.Faults.Where(each => rows.Contains(each.Name));
        OrderedWork<MatrixFault, int>.Run(
            faultsWithRow, SaveRow, done => progress.Advance("rows of timelines", done), jobs, stop);
        TextFile.Save(
            Path.Combine(folder, RehearsalFolder.IndexFile),
            page => new MatrixPage(report, page).WriteMatrix(hasRowPages: true));

        int SaveRow(MatrixFault firstFault)
        {
            var runs = rows[firstFault.Name]
                .Select(each => (each.Cell, each.Worst, SaveAndReplay(each.Cell, each.Worst, idsWithTimeline)));
            TextFile.Save(
                Path.Combine(folder, MatrixPage.FileOfRow(report.NumberOf(firstFault.Name))),
                page => new MatrixPage(report, page).WriteRow(firstFault, runs, idsWithTimeline));
            return 1; // The number of rows done, for the progress line.
        }
    }

    /// <summary>
    /// Saves the scenario of a cell's worst run, and its timeline if the cell is in <paramref name="idsWithTimeline"/>.
    /// </summary>
    /// <returns>The key events of the run since the first fault, one line each.</returns>
    private IEnumerable<string> SaveAndReplay(
        MatrixCell cell, SequenceOutcome worstRun, HashSet<string> idsWithTimeline)
    {
        var id = report.IdOf(cell);
        var text = report.ScenarioOf(cell, worstRun);
        TextFile.Save(Path.Combine(folder, $"{id}.yaml"), writer => writer.Write(text));
        var scenario = RehearsedCluster.ParseScenario(text);
        if (idsWithTimeline.Contains(id))
        {
            var timelinePath = Path.Combine(folder, $"{id}.html");
            var timeline = TimelineRun.Record(scenario, worstRun.Seed, withChanges: false);
            TimelineFile.WriteTo(timelinePath, timeline with { Repeat = ReplayCommandOf(folder, id) });
        }

        // Replay the run, and keep its key events (Story) from the first fault on. The faults of the sequence are the
        // last steps of the scenario.
        var run = ScenarioRunner.Run(scenario, worstRun.Seed);
        var firstFaultIndex = scenario.Steps.Count - worstRun.Steps.Count;
        var firstFaultAction = run.Deeds.FirstOrDefault(each => each.Step.Index >= firstFaultIndex);
        var events = run.Story.Where(each => each.Time >= firstFaultAction?.At.Ticks).ToList();
        var lines = events.Take(MaxEvents).Select(each => Describe(each, scenario)).Distinct();
        return lines.Concat(events.Count > MaxEvents ? [$"and {events.Count - MaxEvents} more"] : []);
    }

    private static string Describe(KeyEvent change, Scenario scenario) =>
        $"{HumanFormat.RunTime(new TimeSpan(change.Time)),11}  "
        + $"{(change.Node is { } node ? $"{scenario.Cluster.NameOf(node)} " : "")}{change.Text}";

    /// <summary>Matches the names of the cell files and row pages that this class writes.</summary>
    [GeneratedRegex(@"\A(faults-\d+-\d+\.(yaml|html)|row-\d+\.html)\z")]
    private static partial Regex GeneratedFileName();
}
