using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the <c>--results</c> folder of a rehearsal: the HTML page, JUnit, CSV, the scenarios, and full timelines of
/// the worst runs.
/// </summary>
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
    private readonly HashSet<string> _files = [];

    /// <param name="timelines">
    /// The number of rows that get a page with every event. The same number of swarm failures get one.
    /// </param>
    public void Save(IReadOnlyDictionary<RehearsalRow, string> charts, int timelines, CancellationToken stop)
    {
        var swarm = _rehearsal.Swarm;
        var ranked = report.Ranked.ToList();
        // Rows that share their worst run have the same events, so one row of each run comes first.
        var firstOfEachRun = ranked.DistinctBy(each => (each.Worst.Cell, each.Worst.Seed)).Take(timelines);
        ranked = [.. firstOfEachRun.Union(ranked)];
        var maxScenarios = Math.Max(timelines, ScenarioFileBudget / _rehearsal.Source.Cluster.Resources.Count);
        foreach (var (row, worst) in ranked.Take(maxScenarios))
            SaveScenario(row.Name, worst.Cell.WriteScenario(row.Service, _rehearsal.Seeds, row.ExceededLimit));
        SaveScenario(RehearsalSwarm.Name, swarm.Text);
        // A run of the swarm is several times as long as another, and shrinking must not outlast the rehearsal.
        var shrinkRuns = Math.Max(MinShrinkRuns, _rehearsal.Runs / 8 / Math.Max(1, swarm.Failures.Count));
        var shrunk = runner.Map(
            "shrinking the random faults", [.. swarm.Failures.OrderBy(report.IsAccepted).DistinctBy(each => each.Name)],
            failure => (failure.Name, Text: swarm.Shrink(failure, shrinkRuns, stop)));
        foreach (var (name, text) in shrunk) SaveScenario(name, text);
        var swarmTimelines = runner.Map(
            "writing their timelines", [.. shrunk.Take(timelines)],
            each => SaveTimeline(each.Name, RecordTimeline(each)));
        _files.UnionWith(swarmTimelines);
        var rowTimelines = runner.Map(
            "writing the timelines of the worst rows", [.. ranked.Take(timelines)],
            each => SaveTimeline(each.Row.Name, each.Worst.Cell.RecordTimeline(each.Worst.Seed)));
        _files.UnionWith(rowTimelines);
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
        var repeat = new CommandText("sim run", Path.Combine(folder, $"{name}.yaml")).RepeatSeed(run.Result.Seed);
        TimelineFile.WriteTo(Path.Combine(folder, $"{name}.html"), run with { Repeat = repeat });
        return $"{name}.html";
    }
}
