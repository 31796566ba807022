using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.Sim.Coyote;

namespace Ocf.Testing;

/// <summary>
/// Runs your own components on simulated clusters, from any test framework. A run is a pure function of the program,
/// the scenario and the seed: a test that fails once fails always, and says with which seed.
/// </summary>
public sealed class ClusterTest
{
    private readonly Testbed _testbed;
    private readonly TestbedSlice? _programs;

    /// <param name="components">
    /// Components that every node of every scenario runs in addition to Ocf's own. Each also brings its extensions for
    /// scenarios.
    /// </param>
    /// <exception cref="ArgumentException">One of their names is already in use.</exception>
    public ClusterTest(params IReadOnlyList<ITestbedPlugin> components) => _testbed = StandardTestbed.Testbed.With(
        [.. components.Select(component => component.Slice with { Component = component.Kind })]);

    /// <summary>Creates a test for applications. Their runs share one process, so they execute one at a time.</summary>
    internal ClusterTest(TestbedSlice programs)
    {
        _testbed = StandardTestbed.Testbed.With(programs);
        _programs = programs;
    }

    /// <summary>Called for each run of a seed sweep.</summary>
    internal Action<Scenario, RunResult>? OnRun { get; init; }

    /// <summary>Where the smallest failing scenario, or a trace, is written; one file for each name.</summary>
    public string FailureFolder { get; init; } = Path.Combine(AppContext.BaseDirectory, "failures");

    /// <summary>How <see cref="Explore"/> searches: by default 100 runs of each seed, by Coyote's portfolio.</summary>
    public CoyoteSearch Search { get; init; } = new(Reordering.DefaultSlot);

    /// <summary>Runs a scenario with all its seeds, on all processors.</summary>
    /// <param name="scenario">The text of the file: <c>docs/reference/scenarios.md</c> explains it.</param>
    /// <exception cref="ScenarioException">The scenario cannot be read. The message has place and remedy.</exception>
    /// <exception cref="ClusterTestException">
    /// A claim of the scenario, or a promise of a component, does not hold. The message has the causes, and the
    /// smallest scenario that still fails.
    /// </exception>
    public void Run(string scenario) => Run(ScenarioReader.Read(scenario, "the scenario", _testbed));

    /// <summary>Runs a scenario file with all its seeds, such as a file that an earlier failure has written.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public void RunFile(string path) => Run(ScenarioReader.Read(File.ReadAllBytes(path), path, _testbed));

    /// <summary>
    /// Has Coyote explore each seed of a scenario: the order of racing inputs, and the faults of a
    /// <c>fault-budget</c>. Claims and invariants are judged as in <see cref="Run(string)"/>, and limits are not.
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
    /// <exception cref="TraceFault">The file is no trace, or is damaged.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public void Replay(string path)
    {
        var trace = TraceReader.Read(File.ReadAllBytes(path));
        var scenario = Checked(ScenarioReader.Read(trace.Text, trace.FileName, _testbed));
        if (trace.Replay(scenario).Verdict != Verdict.Held) throw TraceText.Of(scenario, trace, path);
    }

    internal Scenario Read(string scenario) => Checked(ScenarioReader.Read(scenario, "the scenario", _testbed));

    /// <summary>
    /// Returns the scenario, or throws if it could not be read. Adds the application's invariants, so that they are
    /// checked even if the scenario lists only others.
    /// </summary>
    private Scenario Checked(ReadResult<Scenario> read)
    {
        var scenario = read.Value ?? throw new ScenarioException(string.Join('\n', read.Diagnostics));
        return _programs is null
            ? scenario
            : scenario with
            {
                Expect = scenario.Expect with { Promises = [.. scenario.Expect.Promises.Union(_programs.Promises)] },
            };
    }

    private void Run(ReadResult<Scenario> read)
    {
        var scenario = Checked(read);
        // One failing run is enough to say what is wrong.
        var hasFailed = false;
        var sweep = SeedSweep.Run(
            scenario,
            scenario.Seeds.All().TakeWhile(_ => !Volatile.Read(ref hasFailed)),
            workers: _programs is null ? Environment.ProcessorCount : 1,
            take: run =>
            {
                OnRun?.Invoke(scenario, run);
                hasFailed |= run.Bug != "" || run.Verdict == Verdict.Failed;
            });
        if (sweep.Verdict != Verdict.Held) throw FailureText.Of(scenario, sweep, FailureFolder);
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

    /// <summary>A depth-first search has tried every schedule in its bounds, for each seed.</summary>
    public bool IsExhausted { get; }
}

/// <summary>A scenario that cannot be read.</summary>
public sealed class ScenarioException(string message) : FormatException(message);

/// <summary>Thrown when a claim or invariant of a test does not hold.</summary>
public sealed class ClusterTestException : Exception
{
    internal ClusterTestException(string message, ulong? seed)
        : base(message) => Seed = seed;

    /// <summary>The seed of a failing run. Null if the failure is not that of a single run.</summary>
    public ulong? Seed { get; }
}
