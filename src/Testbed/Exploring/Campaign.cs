using System.Diagnostics;
using System.IO.Hashing;
using System.Text;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Runs one search for failing runs. For each scenario it runs this shard's seeds in parallel, and adds up the results
/// in seed order.
/// </summary>
/// <remarks>
/// A "shard" is the part of the seeds that one process runs. A <see cref="Tally"/> is a sum of results, either of one
/// seed or of the whole scenario. The search strategy may run a seed many times, each time with other random choices
/// or another order of events.
/// </remarks>
/// <param name="shouldKeepTraces">Keep the choices of every failure that is shown.</param>
internal sealed class Campaign(SearchOptions search, Shard shard, int jobs, bool shouldKeepTraces)
{
    /// <summary>
    /// The units of progress per minute. A time-limited search counts its progress in tenths of a second.
    /// </summary>
    public const int ProgressUnitsPerMinute = 600;

    public SearchOptions Search => search;

    public Shard Shard => shard;

    /// <summary>Searches one scenario, and returns the sum of the results of its runs.</summary>
    /// <param name="seeds">The seeds of the whole campaign, of which this shard runs its part.</param>
    /// <param name="timeLimit">The time after which no new seed is started; null to run all seeds.</param>
    public Tally Run(
        Scenario scenario, IEnumerable<ulong> seeds, TimeSpan? timeLimit, ProgressLine progress, CancellationToken stop)
    {
        var digest = SimulatedRun.FormatHash(XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(scenario.Text)));
        var tally = new Tally(scenario.FileName, scenario.Name, digest, scenario.Outcome);
        var strategy = search.CreateStrategy(scenario);
        var searchArguments = search.IsRandom ? "" : $"{search}";
        var clock = Stopwatch.StartNew();
        var reportedProgress = 0L;
        OrderedWork<ulong, Tally>.Run(
            SelectSeeds(), seed => ExploreSeed(scenario, seed, strategy, digest, searchArguments, progress),
            MergeSeedResult, jobs, stop);
        return tally;

        IEnumerable<ulong> SelectSeeds() => timeLimit is null
            ? shard.SelectItems(seeds)
            : shard.SelectItems(seeds).TakeWhile(_ => clock.Elapsed < timeLimit);

        void MergeSeedResult(Tally seedTally)
        {
            tally.Add(seedTally);
            // Progress is counted in seeds, or in time if the search has a time limit.
            var currentProgress = timeLimit is null
                ? tally.Seeds
                : Math.Min(ToProgressUnits(clock.Elapsed), ToProgressUnits(timeLimit.Value));
            progress.Advance($"{scenario.Name}, {HumanFormat.Number(tally.Failed + tally.Bugs)} failed",
                currentProgress - reportedProgress);
            reportedProgress = currentProgress;
        }
    }

    /// <summary>
    /// Returns the sum of the results of one seed. Runs on a worker thread. The strategy may make many runs with one
    /// seed, and calls back for each.
    /// </summary>
    private Tally ExploreSeed(
        Scenario scenario, ulong seed, ISearchStrategy strategy, string digest, string searchArguments,
        ProgressLine progress)
    {
        var seedTally = new Tally(scenario.FileName, scenario.Name, digest, scenario.Outcome);
        var reproduceCommand = search.GetReproduceCommand(scenario.FileName, seed);
        var hasTriedEveryOrder = strategy.Explore(seed, (choices, reordering) =>
        {
            var options = RunOptions.Default with { Choices = _ => choices, Reordering = reordering };
            RunResult run;
            RunTrace? trace = null;
            if (shouldKeepTraces)
                (run, trace) = RunTrace.Record(scenario, seed, options, BuildIdentity.Identity, searchArguments);
            else run = ScenarioRunner.Run(scenario, seed, options);

            // Report the seed's first failure at once, unless the scenario is expected to fail.
            var hasHeldSoFar = seedTally.Runs == seedTally.Passed;
            if (scenario.Outcome == Outcome.Pass && hasHeldSoFar
                && FailureGroups.FormatProgressLine(run) is { } line)
                progress.NoteFailure($"{scenario.Name}, {line}");

            seedTally.Add(seed, seedTally.Runs, run, reproduceCommand, trace);
            // A choice point is a moment at which the strategy could have picked another order of events.
            seedTally.MaxChoicePoints = Math.Max(seedTally.MaxChoicePoints, reordering?.Window?.ChoicePoints ?? 0);
            // Further runs of one seed update the text of the progress line, but not its count.
            if (seedTally.Runs > 1)
                progress.Advance($"{scenario.Name}, run {seedTally.Runs} of seed {seed}", count: 0);

            // For each bound on a metric, add this run's values, and the command that reproduces them, if any.
            seedTally.AddLimits(
                from limit in scenario.Expect.Limits
                let values = run.ValuesForLimits.GetValueOrDefault(limit.Metric, [])
                from bound in limit.Bounds
                select (LimitTally.Of(limit.Metric, bound, seed, values),
                    values.Count > 0 ? reproduceCommand : ""));
            return run;
        });
        seedTally.EndSeed(hasTriedEveryOrder);
        return seedTally;
    }

    private static long ToProgressUnits(TimeSpan span) => (long)(span.TotalMinutes * ProgressUnitsPerMinute);
}
