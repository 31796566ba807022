using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the results into <c>--results DIR</c>. Each run of a scenario gets a folder, and <c>latest</c> links to the
/// newest. The folder holds the files listed here, and the client history of each workload in Jepsen's format. A run on
/// real nodes lacks what only the simulator knows: every message, the choices and the trace hash.
/// </summary>
internal static class ResultsFolder
{
    /// <summary>A file that every run writes. The run that creates it first owns the folder.</summary>
    private const string OwnershipFile = "results.json";

    private const int MaxFolderNameLength = 100;

    private static readonly ResultFile[] CommonFiles =
    [
        new(OwnershipFile, (results, stream) => JsonReport.Write(results.Run, stream)),
        new(JUnitDocument.FileName, (results, stream) => JUnitReport.Write(results.Run, stream)),
        new("results.sarif", (results, stream) => SarifReport.Write(results.Run, stream)),
        new("summary.md", (results, stream) => MarkdownReport.Write(results.Run, stream)),
        new("metrics.csv", (results, stream) => MetricsCsv.Write(results.Report.Metrics, stream)),
    ];

    private static readonly ResultFile[] SimulatedRunFiles =
    [
        .. CommonFiles,
        new("events.ndjson", EventLines.WriteSimulated) { CompressAbove = 10 << 20 },
        new("trace.shiviz.log", ShivizLog.Write),
        new("failover.png", Plots.PlotFailover) { NeedsFonts = true, IsEmpty = Plots.HasNoFailover },
        new("availability.png", Plots.PlotAvailability) { NeedsFonts = true, IsEmpty = Plots.HasNoResource },
        new("messages.png", Plots.PlotMessageRates) { NeedsFonts = true },
        new("timeline.html", TimelineFile.Write),
        new("run.trace", (results, stream) => TraceWriter.Write(results.Trace, stream)),
        new("repro.txt", ReproText.Write),
    ];

    private static readonly ResultFile[] RealRunFiles = [.. CommonFiles, new("events.ndjson", EventLines.WriteReal)];

    /// <summary>Writes a results folder for each scenario.</summary>
    /// <param name="scenarios">The scenarios of the report, in the same order.</param>
    /// <param name="hasFonts">
    /// Whether plots can be drawn. If not, a warning is printed and all other files are written.
    /// </param>
    public static void Write(
        string folder, IReadOnlyList<Scenario> scenarios, RunReport report, TextWriter warnings, bool hasFonts)
    {
        if (!hasFonts) warnings.WriteLine(Plots.NoFontsWarning);
        foreach (var scenario in report.Scenarios.Where(scenario => scenario.Metrics.IsTruncated))
            warnings.WriteLine($"{scenario.Name}: metrics.csv has the first million values, and no more");
        try
        {
            // One after the other, so that no more than one recorded run is in memory.
            foreach (var (index, scenario) in report.Scenarios.Index())
                Write(folder, new ScenarioResults(scenarios[index], report with { Scenarios = [scenario] }), hasFonts);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"cannot write results to '{folder}': {exception.Message}");
        }
    }

    private static void Write(string folder, ScenarioResults results, bool hasFonts)
    {
        var scenarioFolder = Path.Combine(folder, results.Report.ResultName);
        var seeds = results.Report.Seeds.ToString().Replace("..", "-");
        var name = $"{results.Run.StartedAt.UtcDateTime:yyyyMMdd'T'HHmmss'Z'}-{seeds}";
        if (name.Length > MaxFolderNameLength) name = name[..MaxFolderNameLength];
        var runFolder = CreateUnusedFolder(Path.Combine(scenarioFolder, name));
        foreach (var file in results.Report.World == ScenarioReport.Simulated ? SimulatedRunFiles : RealRunFiles)
            if (hasFonts || !file.NeedsFonts)
                file.WriteTo(runFolder, results);
        WriteHistories(runFolder, results.Report.Histories);
        ReplaceSymbolicLink(Path.Combine(scenarioFolder, "latest"), Path.GetFileName(runFolder));
    }

    /// <summary>
    /// Creates a folder with a unique name, because two commands may start in the same second and must not overwrite
    /// each other's results.
    /// </summary>
    private static string CreateUnusedFolder(string preferredPath)
    {
        for (var count = 1; ; count++)
        {
            var runFolder = count == 1 ? preferredPath : $"{preferredPath}~{count}";
            var ownershipFile = Path.Combine(Directory.CreateDirectory(runFolder).FullName, OwnershipFile);
            try
            {
                File.Open(ownershipFile, FileMode.CreateNew).Dispose();
                return runFolder;
            }
            catch (IOException) when (File.Exists(ownershipFile))
            {
                // Another run has this folder.
            }
        }
    }

    private static void WriteHistories(string runFolder, IReadOnlyList<WorkloadHistory> histories)
    {
        foreach (var (workload, history) in histories)
        {
            var file = histories.Count == 1 ? "history.ndjson" : $"history-{workload}.ndjson";
            using var writer = new StreamWriter(Path.Combine(runFolder, file));
            JepsenWriter.Write(history, writer);
        }
    }

    private static void ReplaceSymbolicLink(string link, string target)
    {
        if (new FileInfo(link) is { LinkTarget: not null } or { Exists: true }) File.Delete(link);
        File.CreateSymbolicLink(link, target);
    }
}
