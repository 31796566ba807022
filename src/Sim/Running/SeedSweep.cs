using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Runs a scenario with many seeds on several threads. Runs share nothing, and are delivered in the order of their
/// seeds, so that the result does not depend on the number of threads.
/// </summary>
public static class SeedSweep
{
    /// <summary>Runs all seeds and aggregates the results. Individual runs are not retained after delivery.</summary>
    /// <param name="workers">The number of threads; one per core is enough.</param>
    /// <param name="take">Receives each run, one at a time, in the order of the seeds.</param>
    /// <param name="progress">Called whenever a run ends, in any order and from any thread.</param>
    public static SweepResult Run(
        Scenario scenario,
        IEnumerable<ulong> seeds,
        RunOptions? options = null,
        int workers = 1,
        Action<RunResult>? take = null,
        Action? progress = null,
        CancellationToken cancellation = default)
    {
        var result = new SweepResult(scenario);
        OrderedWork<ulong, RunResult>.Run(seeds, RunSeed, Deliver, workers, cancellation);
        return result;

        RunResult RunSeed(ulong seed)
        {
            var run = ScenarioRunner.Run(scenario, seed, options);
            progress?.Invoke();
            return run;
        }

        void Deliver(RunResult run)
        {
            result.Add(run);
            take?.Invoke(run);
        }
    }
}
