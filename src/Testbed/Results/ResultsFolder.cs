using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Writes the results into <c>--results DIR</c>. Each run of a scenario gets a folder, and <c>latest</c> links to the
/// newest. The folder holds the files listed here, and the client history of each workload in Jepsen's format. A run on
/// real nodes lacks what only the simulator knows: every message, the choices and the trace hash.
/// </summary>
internal static class ResultsFolder
{
    /// <summary>A file that every run writes. The run that creates it first owns the folder.</summary>
    private const string FirstFile = "results.json";

    private const int MaxFolderNameLength = 100;

    private static readonly ResultFile[] OfBothWorlds =
    [
        new(FirstFile, (results, stream) => JsonReport.Write(results.Run, stream)),
        new(JUnitDocument.FileName, (results, stream) => JUnitReport.Write(results.Run, stream)),
        new("results.sarif", (results, stream) => SarifReport.Write(results.Run, stream)),
        new("summary.md", (results, stream) => MarkdownReport.Write(results.Run, stream)),
        new("metrics.csv", (results, stream) => MetricsCsv.Write(results.Report.Metrics, stream)),
    ];

    private static readonly ResultFile[] Simulated =
    [
        .. OfBothWorlds,
        new("events.ndjson", EventLines.WriteSimulated) { CompressAbove = 10 << 20 },
        new("trace.shiviz.log", ShivizLog.Write),
        new("failover.png", Plots.Failover) { NeedsFonts = true, IsEmpty = Plots.HasNoFailover },
        new("availability.png", Plots.Availability) { NeedsFonts = true, IsEmpty = Plots.HasNoResource },
        new("messages.png", Plots.Messages) { NeedsFonts = true },
        new("timeline.html", TimelineFile.Write),
        new("run.trace", (results, stream) => TraceWriter.Write(results.Trace, stream)),
        new("repro.txt", ReproText.Write),
    ];

    private static readonly ResultFile[] Real = [.. OfBothWorlds, new("events.ndjson", EventLines.WriteReal)];

    /// <summary>Writes a results folder for each scenario.</summary>
    /// <param name="scenarios">The scenarios of the report, in the same order.</param>
    /// <param name="hasFonts">
    /// Whether plots can be drawn. If not, a warning is printed and all other files are written.
    /// </param>
    public static void Write(
        string folder, IReadOnlyList<Scenario> scenarios, RunReport report, TextWriter warnings, bool hasFonts)
    {
        if (!hasFonts) warnings.WriteLine(Plots.NoFonts);
        foreach (var scenario in report.Scenarios.Where(scenario => scenario.Metrics.IsCutShort))
            warnings.WriteLine($"{scenario.Name}: metrics.csv has the first million values, and no more");
        try
        {
            // One after the other, so that no more than one recorded run is in memory.
            foreach (var (index, scenario) in report.Scenarios.Index())
                Write(folder, new ScenarioResults(scenarios[index], report with { Scenarios = [scenario] }), hasFonts);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"cannot write results to '{folder}': {fault.Message}");
        }
    }

    private static void Write(string folder, ScenarioResults results, bool hasFonts)
    {
        var home = Path.Combine(folder, results.Report.ResultName);
        var seeds = results.Report.Seeds.ToString().Replace("..", "-");
        var name = $"{results.Run.StartedAt.UtcDateTime:yyyyMMdd'T'HHmmss'Z'}-{seeds}";
        if (name.Length > MaxFolderNameLength) name = name[..MaxFolderNameLength];
        var place = CreateUnusedFolder(Path.Combine(home, name));
        foreach (var file in results.Report.World == ScenarioReport.Simulated ? Simulated : Real)
            if (hasFonts || !file.NeedsFonts)
                file.WriteTo(place, results);
        WriteHistories(place, results.Report.Histories);
        Point(Path.Combine(home, "latest"), Path.GetFileName(place));
    }

    /// <summary>
    /// Creates a folder with a unique name, because two commands may start in the same second and must not overwrite
    /// each other's results.
    /// </summary>
    private static string CreateUnusedFolder(string wanted)
    {
        for (var count = 1; ; count++)
        {
            var place = count == 1 ? wanted : $"{wanted}~{count}";
            var claim = Path.Combine(Directory.CreateDirectory(place).FullName, FirstFile);
            try
            {
                File.Open(claim, FileMode.CreateNew).Dispose();
                return place;
            }
            catch (IOException) when (File.Exists(claim))
            {
                // Another run has this folder.
            }
        }
    }

    private static void WriteHistories(string place, IReadOnlyList<WorkloadHistory> histories)
    {
        foreach (var (workload, history) in histories)
        {
            var file = histories.Count == 1 ? "history.ndjson" : $"history-{workload}.ndjson";
            using var lines = new StreamWriter(Path.Combine(place, file));
            JepsenWriter.Write(history, lines);
        }
    }

    private static void Point(string link, string target)
    {
        if (new FileInfo(link) is { LinkTarget: not null } or { Exists: true }) File.Delete(link);
        File.CreateSymbolicLink(link, target);
    }
}
