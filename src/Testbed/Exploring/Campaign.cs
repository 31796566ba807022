using System.Diagnostics;
using System.IO.Hashing;
using System.Text;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Runs one search for failing runs. For each scenario it runs this shard's seeds in parallel, and adds up the results
/// in seed order.
/// </summary>
/// <param name="record">Keep the choices of every failure that is shown.</param>
internal sealed class Campaign(SearchOptions search, Shard shard, int jobs, bool record)
{
    /// <summary>
    /// The units of progress per minute. A time-limited search counts its progress in tenths of a second.
    /// </summary>
    public const int TicksPerMinute = 600;

    public SearchOptions Search => search;

    public Shard Shard => shard;

    /// <summary>Searches one scenario, and returns the sum of the results of its runs.</summary>
    /// <param name="seeds">The seeds of the whole campaign, of which this shard runs its part.</param>
    /// <param name="enough">The time after which no new seed is started; null to run all seeds.</param>
    public Tally Run(
        Scenario scenario, IEnumerable<ulong> seeds, TimeSpan? enough, ProgressLine progress, CancellationToken stop)
    {
        var digest = SimulatedRun.Hash(XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(scenario.Text)));
        var tally = new Tally(scenario.FileName, scenario.Name, digest, scenario.Outcome);
        var strategy = search.For(scenario);
        var words = search.IsRandom ? "" : $"{search}";
        var clock = Stopwatch.StartNew();
        var shown = 0L;
        OrderedWork<ulong, Tally>.Run(UntilEnough(), Explore, Take, jobs, stop);
        return tally;

        IEnumerable<ulong> UntilEnough() => enough is null
            ? shard.Of(seeds)
            : shard.Of(seeds).TakeWhile(_ => clock.Elapsed < enough);

        // Runs on a worker thread. The strategy may make many runs with one seed, and calls back for each.
        Tally Explore(ulong seed)
        {
            var found = new Tally(scenario.FileName, scenario.Name, digest, scenario.Outcome);
            var repeat = search.Repeat(scenario.FileName, seed);
            var exhausted = strategy.Explore(seed, (choices, reordering) =>
            {
                var options = RunOptions.Default with { Choices = _ => choices, Reordering = reordering };
                RunResult run;
                RunTrace? trace = null;
                if (record) (run, trace) = RunTrace.Record(scenario, seed, options, ProgramText.Identity, words);
                else run = ScenarioRunner.Run(scenario, seed, options);
                var hasHeldSoFar = found.Runs == found.Held;
                if (scenario.Outcome == Outcome.Pass && hasHeldSoFar && FailureGroups.Headline(run) is { } line)
                    progress.NoteFailure($"{scenario.Name}, {line}");
                found.Add(seed, found.Runs, run, repeat, trace);
                found.ChoicePoints = Math.Max(found.ChoicePoints, reordering?.Window?.ChoicePoints ?? 0);
                if (found.Runs > 1) progress.Advance($"{scenario.Name}, run {found.Runs} of seed {seed}", count: 0);
                found.AddLimits(
                    from limit in scenario.Expect.Limits
                    let values = run.ValuesForLimits.GetValueOrDefault(limit.Metric, [])
                    from bound in limit.Bounds
                    select (LimitTally.Of(limit.Metric, bound, seed, values), values.Count > 0 ? repeat : ""));
                return run;
            });
            found.EndSeed(exhausted);
            return found;
        }

        void Take(Tally found)
        {
            tally.Add(found);
            // Progress is counted in seeds, or in time if the search has a time limit.
            var now = enough is null ? tally.Seeds : Math.Min(Ticks(clock.Elapsed), Ticks(enough.Value));
            progress.Advance($"{scenario.Name}, {Words.Number(tally.Failed + tally.Bugs)} failed", now - shown);
            shown = now;
        }
    }

    private static long Ticks(TimeSpan span) => (long)(span.TotalMinutes * TicksPerMinute);
}
