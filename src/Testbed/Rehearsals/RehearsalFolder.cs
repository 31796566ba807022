namespace Ocf.Cli;

/// <summary>What <c>--results</c> gets: the page, and for each fault its scenario and its whole timeline.</summary>
internal static class RehearsalFolder
{
    public const string Page = "index.html";

    private static void SaveScenario(string folder, string name, string text) =>
        TextFile.Save(Path.Combine(folder, $"{name}.yaml"), writer => writer.Write(text));

    public static void Save(string folder, Rehearsal rehearsal, CancellationToken stop)
    {
        foreach (var row in rehearsal.Rows)
            if (row.Shown is { } shown)
                SaveScenario(folder, row.Name, shown.Cell.Write(row.Service, rehearsal.Seeds));
        SaveScenario(folder, RehearsalSwarm.Name, rehearsal.Swarm.Text);
        foreach (var failure in rehearsal.Swarm.Failures)
        {
            var text = rehearsal.Swarm.Shrink(failure, stop);
            SaveScenario(folder, failure.Name, text);
            var small = EmbeddedScenario.Parse(text, failure.Name);
            SaveTimeline(failure.Name, TimelineRun.Make(small, small.Seeds.All().First()));
        }

        TextFile.Save(Path.Combine(folder, Page), page => new RehearsalPage(rehearsal, page, SaveTimeline).Write());

        void SaveTimeline(string name, TimelineRun run)
        {
            var repeat = new CommandText("sim run", Path.Combine(folder, $"{name}.yaml")).RepeatSeed(run.Result.Seed);
            TimelineFile.WriteTo(Path.Combine(folder, $"{name}.html"), run with { Repeat = repeat });
        }
    }
}
