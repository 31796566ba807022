using System.Globalization;
using System.Reflection;
using System.Text.Json;
using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.Sim.Coyote;

namespace Ocf.Testing;

/// <summary>
/// The process in which an <see cref="ApplicationTest{TApplication}"/> runs. Its arguments are the application's
/// assembly and type, a command, its input file, the folder for failures, and optionally the file for the report.
/// </summary>
internal static class ApplicationWorker
{
    public const string RunCommandName = "run";
    public const string ReplayCommandName = "replay";

    /// <summary>The command that performs only the first run, to compare its hash with another process's.</summary>
    public const string FirstRunCommandName = "first";

    /// <summary>The prefix of the explore command, which is followed by the number of iterations.</summary>
    public const string ExploreCommandPrefix = "explore=";

    /// <summary>One run in this many is executed twice, to check that it is deterministic.</summary>
    private const int RepeatInterval = 50;

    private const int UsageExitCode = 64;

    private static int Main(string[] arguments)
    {
        if (arguments
            is not [var assembly, var typeName, var command, var inputFile, var failureFolder,
                .. var optionalArguments])
        {
            Console.Error.WriteLine("usage: Ocf.Testing.dll ASSEMBLY TYPE run|replay|explore=N FILE FOLDER [REPORT]");
            return UsageExitCode;
        }

        var type = Assembly.Load(assembly).GetType(typeName, throwOnError: true);
        using var pool = new SerialPool();
        var application = new ApplicationSlice(() => CreateApplication(type), pool);
        var report = TryRun(application, pool, command, inputFile, failureFolder);
        if (optionalArguments is [var path]) File.WriteAllText(path, JsonSerializer.Serialize(report));
        // "held" is the verdict of a run in which all claims and invariants were true.
        else Console.WriteLine(report.Failure ?? "held");
        // The application may have started a thread that would keep the process alive.
        Environment.Exit(report.Failure is null ? 0 : 1);
        return 0;
    }

    private static ISimulatedApplication CreateApplication(Type? type) =>
        type is not null && Activator.CreateInstance(type, nonPublic: true) is ISimulatedApplication application
            ? application
            : throw new ArgumentException($"{type} is no {nameof(ISimulatedApplication)}", nameof(type));

    /// <summary>Executes the command, and turns each expected kind of failure into a report.</summary>
    private static WorkerReport TryRun(
        ApplicationSlice application, SerialPool pool, string command, string inputFile, string failureFolder)
    {
        try
        {
            if (command == FirstRunCommandName) return RunFirst(application, inputFile);
            return command.StartsWith(ExploreCommandPrefix, StringComparison.Ordinal)
                ? RunExploration(application, pool, command[ExploreCommandPrefix.Length..], inputFile, failureFolder)
                : RunOrReplay(application, command, inputFile, failureFolder);
        }
        catch (ClusterTestException failure)
        {
            // The application's latest exception belongs to this failure, because the failing run was executed last.
            var stackTraceText =
                application.Fault?.StackTrace is { } stack ? $"\nThe exception was thrown\n{stack}\n" : "";
            return new WorkerReport { Failure = failure.Message + stackTraceText, Seed = failure.Seed };
        }
        catch (NondeterminismException fault)
        {
            var failure = $"the run with seed {application.Seed} is not deterministic: {fault.Message}";
            return new WorkerReport { Failure = failure, Seed = application.Seed };
        }
        catch (Exception fault) when (fault is ScenarioException or DivergedException or TraceFault)
        {
            return new WorkerReport { Failure = fault.Message, IsBadInput = true };
        }
    }

    private static WorkerReport RunFirst(ApplicationSlice application, string inputFile)
    {
        var scenario = new ClusterTest(application.Slice).Read(File.ReadAllText(inputFile));
        return new WorkerReport { FirstHash = ScenarioRunner.Run(scenario, scenario.Seeds.All().First()).TraceHash };
    }

    private static WorkerReport RunOrReplay(
        ApplicationSlice application, string command, string inputFile, string failureFolder)
    {
        var report = new WorkerReport();
        var test = new ClusterTest(application.Slice)
        {
            FailureFolder = failureFolder,
            OnRun = (scenario, run) =>
            {
                EnsureFinished(application, scenario, run);
                report = AddRunToReport(report, scenario, run);
            },
        };
        if (command == ReplayCommandName) test.Replay(inputFile);
        else test.RunFile(inputFile);
        return report;
    }

    private static WorkerReport RunExploration(
        ApplicationSlice application, SerialPool pool, string iterations, string inputFile, string failureFolder)
    {
        var test = new ClusterTest(application.Slice)
        {
            FailureFolder = failureFolder,
            Search = new CoyoteSearch(Reordering.DefaultSlot)
            {
                Iterations = int.Parse(iterations, CultureInfo.InvariantCulture),
            },
        };
        var text = File.ReadAllText(inputFile);
        // Coyote, the engine of the search, starts system timers of its own. During the search, the thread pool
        // therefore cannot detect that the application uses a real timer, so one ordinary run checks determinism first.
        var scenario = test.Read(text);
        var first = ScenarioRunner.Run(scenario, scenario.Seeds.All().First());
        EnsureFinished(application, scenario, first);
        // Called only for its determinism check, which always repeats the first run of a report.
        AddRunToReport(new WorkerReport(), scenario, first);
        pool.AllowsRealTimers = true;
        // The search blocks its thread, so it must stay off the pool's only worker, which the application needs.
        var explored = ThreadPerTaskScheduler.Run(() => test.Explore(text));
        return new WorkerReport { Runs = explored.Runs, IsExhausted = explored.IsExhausted };
    }

    /// <summary>
    /// Fails a run that ended before the eventual assertions held. This is needed because no liveness invariant is
    /// checked if the time limit ends a run during a fault.
    /// </summary>
    private static void EnsureFinished(ApplicationSlice application, Scenario scenario, RunResult run)
    {
        if (run.Verdict == Verdict.Held && application.DescribeUnmetAssertion() is { } missing)
            throw new ClusterTestException(
                $"{scenario.Name}: the run with seed {run.Seed} has ended before CheckEventually held; set a 'limit' "
                + $"that is well beyond the last fault: {missing}",
                run.Seed);
    }

    /// <summary>
    /// Adds a run to the report, and repeats some runs to check determinism. A failed run is always repeated, because
    /// the shrinker relies on it being reproducible.
    /// </summary>
    private static WorkerReport AddRunToReport(WorkerReport report, Scenario scenario, RunResult run)
    {
        var shouldRepeat = report.Runs % RepeatInterval == 0 || run.Verdict == Verdict.Failed;
        if (shouldRepeat && ScenarioRunner.Run(scenario, run.Seed).TraceHash != run.TraceHash)
            throw new NondeterminismException(NondeterminismException.NotRepeated);
        return report with
        {
            FirstHash = report.Runs == 0 ? run.TraceHash : report.FirstHash,
            Runs = report.Runs + 1,
            VirtualTime = report.VirtualTime + run.VirtualTime,
            Hash = unchecked(report.Hash * 31 + run.TraceHash),
        };
    }
}

/// <summary>The result that the worker process reports to the test that started it.</summary>
internal sealed record WorkerReport
{
    /// <summary>The failure message; null if every claim and invariant has held.</summary>
    public string? Failure { get; init; }

    /// <summary>Whether the failure is a scenario or trace that cannot be used, and not a failed run.</summary>
    public bool IsBadInput { get; init; }

    /// <summary>The seed of the run that failed; null if none did, or if the seed is unknown.</summary>
    public ulong? Seed { get; init; }

    public long Runs { get; init; }

    /// <summary>Whether an exploration has tried all possible runs.</summary>
    public bool IsExhausted { get; init; }

    public TimeSpan VirtualTime { get; init; }

    /// <summary>The combined trace hash of all runs.</summary>
    public ulong Hash { get; init; }

    /// <summary>The trace hash of the first run alone.</summary>
    public ulong FirstHash { get; init; }
}
