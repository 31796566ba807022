using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the <c>--results</c> folder of a rehearsal: the HTML page, JUnit, CSV, the scenarios, and full timelines of
/// the worst runs.
/// </summary>
/// <remarks>
/// A row of the report is the effect of one fault on one service. A run belongs to a cell, which is the scenario for
/// one fault on one node. The rehearsal also runs a swarm of random faults. Each failure of the swarm is shrunk, that
/// is, reduced to the smallest scenario that still fails in the same way.
/// </remarks>
internal sealed class RehearsalFolder(string folder, RehearsalReport report, RehearsalRunner runner)
{
    public const string IndexFile = "index.html";

    /// <summary>
    /// The limit on the number of scenario files multiplied by the number of resources, since each file contains the
    /// whole cluster.
    /// </summary>
    private const int ScenarioFileBudget = 100_000;

    /// <summary>The minimum budget for shrinking. Fewer runs would hardly remove a step from a scenario.</summary>
    private const int MinShrinkRuns = 10;

    private readonly Rehearsal _rehearsal = report.Rehearsal;

    // The names of the scenario and timeline files written so far, to which the HTML page can link.
    private readonly HashSet<string> _files = [];

    /// <summary>Writes all files of the folder.</summary>
    /// <param name="maxTimelines">
    /// The number of rows that get a page with every event. The same number of swarm failures get one.
    /// </param>
    public void Save(IReadOnlyDictionary<RehearsalRow, string> charts, int maxTimelines, CancellationToken stop)
    {
        var swarm = _rehearsal.Swarm;
        var ranked = report.RankedOutages.ToList();
        // Several rows may have the same worst run, and their timelines would be identical. So move one row of each
        // distinct run to the front, where it gets a timeline.
        var firstOfEachRun = ranked.DistinctBy(each => (each.Worst.Cell, each.Worst.Seed)).Take(maxTimelines);
        ranked = [.. firstOfEachRun.Union(ranked)];

        // Write the scenarios of the highest-ranked rows, and that of the swarm.
        var maxScenarios = Math.Max(maxTimelines, ScenarioFileBudget / _rehearsal.Source.Cluster.Resources.Count);
        foreach (var (row, worst) in ranked.Take(maxScenarios))
            SaveScenario(row.Name, worst.Cell.WriteScenario(row.Service, _rehearsal.Seeds, row.ExceededLimit));
        SaveScenario(RehearsalSwarm.Name, swarm.Text);

        // Shrink each distinct failure of the swarm, beginning with those that the user has not accepted. A run of the
        // swarm takes several times as long as a row's run, so all shrinking together gets only a fraction of the
        // rehearsal's number of runs. runner.Map runs jobs in parallel, and its first argument names the phase.
        const int rehearsalRunsPerShrinkRun = 8;
        var totalShrinkRuns = _rehearsal.Runs / rehearsalRunsPerShrinkRun;
        var shrinkRunsPerFailure = Math.Max(MinShrinkRuns, totalShrinkRuns / Math.Max(1, swarm.Failures.Count));
        var shrunkScenarios = runner.Map(
            "shrinking the random faults", [.. swarm.Failures.OrderBy(report.IsAccepted).DistinctBy(each => each.Name)],
            failure => (failure.Name, Text: swarm.Shrink(failure, shrinkRunsPerFailure, stop)));
        foreach (var (name, text) in shrunkScenarios) SaveScenario(name, text);

        // Write the timelines of the shrunk failures and of the worst rows.
        var swarmTimelines = runner.Map(
            "writing their timelines", [.. shrunkScenarios.Take(maxTimelines)],
            each => SaveTimeline(each.Name, RecordTimeline(each)));
        _files.UnionWith(swarmTimelines);
        var rowTimelines = runner.Map(
            "writing the timelines of the worst rows", [.. ranked.Take(maxTimelines)],
            each => SaveTimeline(each.Row.Name, each.Worst.Cell.RecordTimeline(each.Worst.Seed)));
        _files.UnionWith(rowTimelines);

        // The page links to the files above, so it is written after them.
        TextFile.Save(Path.Combine(folder, IndexFile), page => new RehearsalPage(report, charts, _files, page).Write());
        AtomicOutputFile.Write(
            Path.Combine(folder, JUnitDocument.FileName), stream => RehearsalTables.WriteJUnit(report, stream));
        AtomicOutputFile.Write(
            Path.Combine(folder, RehearsalTables.CsvFile), stream => RehearsalTables.WriteCsv(report, stream));
    }

    private static TimelineRun RecordTimeline((string Name, string Text) file)
    {
        var scenario = EmbeddedScenario.Parse(file.Text, file.Name);
        return TimelineRun.Record(scenario, scenario.Seeds.All().First(), withChanges: false);
    }

    private void SaveScenario(string name, string text)
    {
        TextFile.Save(Path.Combine(folder, $"{name}.yaml"), writer => writer.Write(text));
        _files.Add($"{name}.yaml");
    }

    /// <returns>The name of the file that was written.</returns>
    private string SaveTimeline(string name, TimelineRun run)
    {
        var repeatCommand =
            new CommandText("sim run", Path.Combine(folder, $"{name}.yaml")).FormatForSeed(run.Result.Seed);
        TimelineFile.WriteTo(Path.Combine(folder, $"{name}.html"), run with { Repeat = repeatCommand });
        return $"{name}.html";
    }
}
