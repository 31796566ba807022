using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace Ocf.Testing;

/// <summary>
/// Runs an ordinary async application with the real client on simulated clusters, from any test framework. Time is
/// virtual, and a run depends only on the program, the scenario and the seed. Each call starts a worker process,
/// because the simulator needs a thread pool of its own.
/// </summary>
/// <typeparam name="TApplication">
/// The application to test. It must be in the test's assembly, or in one that the test references.
/// </typeparam>
public sealed class ApplicationTest<TApplication>
    where TApplication : ISimulatedApplication, new()
{
    /// <inheritdoc cref="ClusterTest.FailureFolder"/>
    /// <remarks>By default each application has a folder of its own, so several can share a scenario.</remarks>
    public string FailureFolder { get; init; } =
        Path.Combine(AppContext.BaseDirectory, "failures", typeof(TApplication).Name);

    /// <inheritdoc cref="ClusterTest.Run(string)" path="/*[not(self::summary)]"/>
    /// <summary>Runs a scenario with all its seeds.</summary>
    public ApplicationResult Run(string scenario)
    {
        var report = RunWithScenario(ApplicationWorker.RunCommandName, scenario);
        // Repeat the first run in a second process, because some things, such as string hash codes, differ only there.
        var secondReport = RunWithScenario(ApplicationWorker.FirstRunCommandName, scenario);
        if (secondReport.FirstHash != report.FirstHash)
            throw new ClusterTestException(NondeterminismException.NotPortable, seed: null);
        return new ApplicationResult(report);
    }

    /// <inheritdoc cref="ClusterTest.RunFile"/>
    public ApplicationResult RunFile(string path) => Run(File.ReadAllText(path));

    /// <summary>Lets Coyote choose the order of racing inputs, and the faults of a <c>fault-budget</c>.</summary>
    /// <param name="scenario">The text of the scenario file.</param>
    /// <param name="iterations">The maximum number of runs for each seed.</param>
    /// <exception cref="ScenarioException">The scenario cannot be read.</exception>
    /// <exception cref="ClusterTestException">A run fails. The message names its trace.</exception>
    public ExplorationResult Explore(string scenario, int iterations = 100)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(iterations);
        var report = RunWithScenario($"{ApplicationWorker.ExploreCommandPrefix}{iterations}", scenario);
        return new ExplorationResult(report.Runs, report.IsExhausted);
    }

    /// <summary>Replays the run that a trace file records.</summary>
    /// <exception cref="ClusterTestException">The run fails again.</exception>
    /// <exception cref="ScenarioException">The file is not a trace, or does not match the current code.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public void Replay(string path) => RunWithInput(ApplicationWorker.ReplayCommandName, File.ReadAllBytes(path));

    /// <summary>
    /// Builds the command line of the worker process. The worker loads the test's dependencies, so it needs the test's
    /// deps.json and runtimeconfig.json.
    /// </summary>
    private static string[] BuildWorkerCommandLine()
    {
        var testAssemblyPath = typeof(TApplication).Assembly.Location;
        var folder = Path.GetDirectoryName(testAssemblyPath) ?? "";
        // Prefer the deps.json of the test's assembly, and fall back on those of the current process.
        var candidates = (AppContext.GetData("APP_CONTEXT_DEPS_FILES") as string ?? "").Split(';')
            .Prepend(Path.ChangeExtension(testAssemblyPath, ".deps.json"));
        var depsFile = candidates.FirstOrDefault(file => File.Exists(RuntimeConfigOf(file)))
            ?? throw new InvalidOperationException($"{folder} has no runtimeconfig.json; build the tests as a program");
        // The runtime's directory is ROOT/shared/Microsoft.NETCore.App/VERSION, and the dotnet host is in ROOT.
        var dotnetRoot = Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", "..");
        var host = Path.GetFullPath(Path.Combine(dotnetRoot, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet"));
        return
        [
            host, "exec", "--runtimeconfig", RuntimeConfigOf(depsFile), "--depsfile", depsFile,
            typeof(ApplicationWorker).Assembly.Location,
            typeof(TApplication).Assembly.GetName().Name ?? "",
            typeof(TApplication).FullName ?? "",
        ];

        // Turns NAME.deps.json into NAME.runtimeconfig.json.
        static string RuntimeConfigOf(string file) =>
            Path.ChangeExtension(Path.ChangeExtension(file, null), ".runtimeconfig.json");
    }

    private WorkerReport RunWithScenario(string command, string scenario) =>
        RunWithInput(command, System.Text.Encoding.UTF8.GetBytes(scenario));

    /// <summary>Runs a worker on a scenario or trace, and throws if its report contains a failure.</summary>
    private WorkerReport RunWithInput(string command, byte[] input)
    {
        var folder = Directory.CreateTempSubdirectory("ocf-application-");
        try
        {
            var inputFile = Path.Combine(folder.FullName, "scenario");
            File.WriteAllBytes(inputFile, input);
            var report = RunWorker(command, inputFile, Path.Combine(folder.FullName, "report"));
            if (report.Failure is null) return report;
            var failure = report.Failure.Replace(inputFile, "the scenario");
            if (report.IsBadInput) throw new ScenarioException(failure);
            var debugCommand = command == ApplicationWorker.RunCommandName
                ? ApplicationWorker.RunCommandName
                : ApplicationWorker.ReplayCommandName;
            var words = BuildWorkerCommandLine().Select(word => word.Contains(' ') ? $"\"{word}\"" : word);
            var advice = "To debug, start this under a debugger, with the scenario or trace in FILE:\n"
                + $"{string.Join(' ', words)} {debugCommand} FILE .";
            throw new ClusterTestException($"{failure}\n{advice}", report.Seed);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private WorkerReport RunWorker(string command, string inputFile, string reportFile)
    {
        string[] words = [.. BuildWorkerCommandLine(), command, inputFile, Path.GetFullPath(FailureFolder), reportFile];
        var startInfo = new ProcessStartInfo(words[0], words[1..]) { RedirectStandardError = true };
        // Only one thread of the worker runs at a time, so spin-waiting would waste processor time.
        startInfo.Environment["DOTNET_PROCESSOR_COUNT"] = "1";
        using var worker =
            Process.Start(startInfo) ?? throw new InvalidOperationException($"{words[0]} does not start");
        var errors = worker.StandardError.ReadToEnd();
        worker.WaitForExit();
        var report = File.Exists(reportFile)
            ? JsonSerializer.Deserialize<WorkerReport>(File.ReadAllText(reportFile))
            : null;
        return report
            ?? throw new InvalidOperationException($"the worker process has ended with {worker.ExitCode}:\n{errors}");
    }
}

/// <summary>What the runs of an <see cref="ApplicationTest{TApplication}"/> have covered without a failure.</summary>
public sealed class ApplicationResult
{
    private readonly WorkerReport _report;

    internal ApplicationResult(WorkerReport report) => _report = report;

    /// <summary>The simulated time of all runs together.</summary>
    public TimeSpan VirtualTime => _report.VirtualTime;

    /// <summary>
    /// A hash of everything that happened. The same program and scenario give the same hash in every process.
    /// </summary>
    public ulong TraceHash => _report.Hash;
}
