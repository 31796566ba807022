using Microsoft.Coyote.Logging;
using Microsoft.Coyote.SystematicTesting;
using CoyoteConfiguration = Microsoft.Coyote.Configuration;

namespace Ocf.Tests;

/// <summary>What one engine has found in one scene.</summary>
/// <param name="Failure">Null if all iterations held.</param>
/// <param name="Trace">Replays the failure.</param>
/// <param name="Held">The fingerprint of each iteration before the failure.</param>
internal sealed record Search(string? Failure, string Trace, List<long> Held, SortedSet<string> Outcomes)
{
    /// <summary>A failure counts too.</summary>
    public int Iterations => Held.Count + (Failure is null ? 0 : 1);

    /// <summary>The iterations take Coyote's strategies in turn: random, probabilistic, PCT, delay-bounding.</summary>
    /// <param name="scene">Its name.</param>
    /// <param name="planted">Empty for the sound product.</param>
    /// <param name="iterations">At most so many.</param>
    /// <param name="seed">That of the first iteration. Each further one takes the next.</param>
    public static Search Run(string scene, string planted, int iterations, int seed = 1) =>
        Run(scene, planted, Strict().WithTestingIterations((uint)iterations).WithRandomGeneratorSeed((uint)seed));

    public static Search Replay(string scene, string planted, string trace) =>
        Run(scene, planted, Strict().WithReproducibleTrace(trace));

    /// <summary>By default Coyote tolerates a thread that it does not control, and turns to random delays.</summary>
    private static CoyoteConfiguration Strict() => CoyoteConfiguration.Create()
        .WithTelemetryEnabled(false)
        .WithPartiallyControlledConcurrencyAllowed(false)
        .WithPartiallyControlledDataNondeterminismAllowed(false)
        .WithSystematicFuzzingFallbackEnabled(false)
        .WithMaxSchedulingSteps(10_000, 200_000)
        .WithFailureOnMaxStepsBoundEnabled()
        .WithTimeoutDelay(int.MaxValue) // A sleep lasts until no other thread can run.
        .WithDeadlockTimeout(600_000) // Real time, on a machine that may be busy.
        .WithVerbosityEnabled(VerbosityLevel.None);

    private static Search Run(string scene, string planted, CoyoteConfiguration configuration)
    {
        var (held, outcomes) = (new List<long>(), new SortedSet<string>(StringComparer.Ordinal));
        var test = ExploredCode.Prepare(scene, planted, outcome => outcomes.Add(outcome), held.Add);
        using var engine = TestingEngine.Create(configuration, test);
        using var logger = new MemoryLogger(VerbosityLevel.None);
        engine.SetLogger(logger);
        Assert.True(engine.IsTestRewritten());
        engine.Run();
        return new Search(engine.TestReport.BugReports.FirstOrDefault(), engine.ReproducibleTrace, held, outcomes);
    }
}
