using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.Sim.Coyote;

namespace Ocf.Testing;

/// <summary>
/// Runs your own components on simulated clusters, from any test framework. A run depends only on the program, the
/// scenario and the seed, so a failure is always reproducible. The failure message names the seed.
/// </summary>
public sealed class ClusterTest
{
    private readonly Testbed _testbed;

    // What the tested applications add to scenarios; null in a test of components.
    private readonly TestbedSlice? _applicationSlice;

    /// <summary>Creates a test whose nodes run the given components.</summary>
    /// <param name="components">
    /// Components that every node of every scenario runs in addition to Ocf's own. Each has a slice: the verbs,
    /// invariants and other extensions that it adds to scenarios.
    /// </param>
    /// <exception cref="ArgumentException">One of their names is already in use.</exception>
    public ClusterTest(params IReadOnlyList<ITestbedPlugin> components) => _testbed = StandardTestbed.Testbed.With(
        [.. components.Select(component => component.Slice with { Component = component.Kind })]);

    /// <summary>
    /// Creates a test for applications (clients of Ocf) instead of components. Their runs share one process, so they
    /// execute one at a time.
    /// </summary>
    internal ClusterTest(TestbedSlice applicationSlice)
    {
        _testbed = StandardTestbed.Testbed.With(applicationSlice);
        _applicationSlice = applicationSlice;
    }

    /// <summary>Called for each run of a seed sweep.</summary>
    internal Action<Scenario, RunResult>? OnRun { get; init; }

    /// <summary>
    /// The folder that receives the smallest failing scenario, or a trace. Files are named after the scenario.
    /// </summary>
    public string FailureFolder { get; init; } = Path.Combine(AppContext.BaseDirectory, "failures");

    /// <summary>
    /// How <see cref="Explore"/> searches with Coyote, Microsoft's tool for concurrency testing. By default it makes
    /// 100 runs of each seed, with Coyote's standard mix of search strategies (its portfolio).
    /// </summary>
    public CoyoteSearch Search { get; init; } = new(Reordering.DefaultSlot);

    /// <summary>Runs a scenario with all its seeds, on all processors.</summary>
    /// <param name="scenario">The text of a scenario file. See <c>docs/reference/scenarios.md</c>.</param>
    /// <exception cref="ScenarioException">
    /// The scenario cannot be read. The message says where the error is, and how to fix it.
    /// </exception>
    /// <exception cref="ClusterTestException">
    /// A claim of the scenario, or an invariant of a component, does not hold. The message has the causes, and the
    /// smallest scenario that still fails.
    /// </exception>
    public void Run(string scenario) => Run(ScenarioReader.Read(scenario, "the scenario", _testbed));

    /// <summary>Runs a scenario file with all its seeds, such as a file that an earlier failure has written.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public void RunFile(string path) => Run(ScenarioReader.Read(File.ReadAllBytes(path), path, _testbed));

    /// <summary>
    /// Lets Coyote explore each seed of a scenario: the order of racing inputs, and the faults of a
    /// <c>fault-budget</c> step. Claims and invariants are checked as in <see cref="Run(string)"/>, but the scenario's
    /// <c>limits</c> on metrics are not.
    /// </summary>
    /// <exception cref="ScenarioException">The scenario cannot be read.</exception>
    /// <exception cref="ClusterTestException">
    /// Something fails or is undecided. The message has the causes, and names a trace for <see cref="Replay"/>.
    /// </exception>
    public ExplorationResult Explore(string scenario) =>
        new ClusterExploration(Read(scenario), Search, FailureFolder).Run();

    /// <summary>Replays the run that a trace file records, on the calling thread and without Coyote.</summary>
    /// <exception cref="ClusterTestException">The run fails again.</exception>
    /// <exception cref="DivergedException">The code has changed, so that this run no longer exists.</exception>
    /// <exception cref="TraceFault">The file is not a trace, or is damaged.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public void Replay(string path)
    {
        var trace = TraceReader.Read(File.ReadAllBytes(path));
        var scenario = RequireScenario(ScenarioReader.Read(trace.Text, trace.FileName, _testbed));
        if (trace.Replay(scenario).Verdict != Verdict.Held) throw TraceText.CreateException(scenario, trace, path);
    }

    internal Scenario Read(string scenario) => RequireScenario(ScenarioReader.Read(scenario, "the scenario", _testbed));

    /// <summary>
    /// Returns the scenario, or throws if it could not be read. Adds the application's invariants, so that they are
    /// checked even if the scenario lists only others.
    /// </summary>
    private Scenario RequireScenario(ReadResult<Scenario> readResult)
    {
        var scenario = readResult.Value ?? throw new ScenarioException(string.Join('\n', readResult.Diagnostics));
        if (_applicationSlice is null) return scenario;
        var expect =
            scenario.Expect with { Promises = [.. scenario.Expect.Promises.Union(_applicationSlice.Promises)] };
        return scenario with { Expect = expect };
    }

    private void Run(ReadResult<Scenario> readResult)
    {
        var scenario = RequireScenario(readResult);
        // Start no further seed after a failure, because one failing run is enough to show what is wrong.
        var hasFailed = false;
        var sweep = SeedSweep.Run(
            scenario,
            scenario.Seeds.All().TakeWhile(_ => !Volatile.Read(ref hasFailed)),
            workers: _applicationSlice is null ? Environment.ProcessorCount : 1,
            take: run =>
            {
                OnRun?.Invoke(scenario, run);
                var hasInternalError = run.Bug != "";
                hasFailed |= hasInternalError || run.Verdict == Verdict.Failed;
            });
        if (sweep.Verdict != Verdict.Held) throw FailureText.CreateException(scenario, sweep, FailureFolder);
    }
}

/// <summary>What an exploration has covered without a failure.</summary>
public sealed class ExplorationResult
{
    internal ExplorationResult(long runs, bool isExhausted)
    {
        Runs = runs;
        IsExhausted = isExhausted;
    }

    /// <summary>The number of runs, over all seeds.</summary>
    public long Runs { get; }

    /// <summary>Whether a depth-first search has tried every schedule within its bounds, for each seed.</summary>
    public bool IsExhausted { get; }
}

/// <summary>Thrown when a scenario cannot be read.</summary>
public sealed class ScenarioException(string message) : FormatException(message);

/// <summary>Thrown when a claim or invariant of a test does not hold.</summary>
public sealed class ClusterTestException : Exception
{
    internal ClusterTestException(string message, ulong? seed)
        : base(message) => Seed = seed;

    /// <summary>The seed of a failing run. Null if the failure is not that of a single run.</summary>
    public ulong? Seed { get; }
}
