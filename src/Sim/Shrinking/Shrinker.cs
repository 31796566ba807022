using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Reduces a failed run to the smallest scenario that still breaks the same invariant in the same way. It edits the
/// YAML file: each candidate removes a part or simplifies a time, the scenario reader checks that it is valid, and a
/// run checks that it still fails. A new verb therefore needs no code here.
/// </summary>
public static class Shrinker
{
    /// <summary>
    /// The maximum number of rounds. A removal in one round may enable more in the next; most scenarios need two.
    /// </summary>
    private const int MaxRounds = 4;

    /// <summary>
    /// How many other seeds are tried for the expanded scenario, which lists the run's actions as explicit steps. A
    /// failure that depends on a lost packet recurs in that scenario only with some seeds. Finding such a seed is
    /// worthwhile: the original scenario has all random faults in one swarm step, so none of them can be removed.
    /// </summary>
    private const ulong MaxOtherSeeds = 40;

    /// <summary>
    /// How many seeds are tried in the default input order. A failure that a search found may occur in that order too,
    /// and can then be reproduced without the search.
    /// </summary>
    private const ulong MaxDefaultOrderSeeds = 100;

    /// <summary>Shrinks the scenario. Returns null if the run with this seed does not fail.</summary>
    /// <param name="search">
    /// A search explores other orders of the nodes' inputs. If one is given, its first failing run for the seed is
    /// shrunk. Null shrinks the single run in the default order.
    /// </param>
    public static ShrinkResult? Shrink(
        Scenario scenario, ulong seed, RunOptions? options = null, ShrinkBudget? budget = null,
        ShrinkSearch? search = null)
    {
        scenario = scenario.For(seed);
        options ??= RunOptions.Default;
        budget ??= new ShrinkBudget();
        search ??= ShrinkSearch.None;
        var found = SearchRunner.FindFirstRun(
            search.For(scenario), scenario, seed, options, run => Failure.FirstOf(run) is not null);
        if (found is null || Failure.FirstOf(found) is not { } failure) return null;

        var startSeed = seed;
        var failedRun = found;
        // If a run in the default order fails in the same way, shrink that run, so that the result needs no search.
        if (search != ShrinkSearch.None
            && FindFailureInDefaultOrder(scenario, seed, options, failure, budget) is { } reproduction)
        {
            startSeed = reproduction.Seed;
            failedRun = reproduction.Run;
            search = ShrinkSearch.None;
        }

        var tester = new CandidateTester(failure, options, budget, search, scenario.ReadWith)
        {
            // An application may need all of its nodes, and would fail for an unrelated reason with fewer.
            // A slice with Programs runs an application beside the daemon on each node.
            MinNodes = scenario.Testbed.Slices.Any(slice => slice.Programs is not null)
                ? scenario.Cluster.AllNodes.Count
                : 0,
        };
        SelectStartingScenario(tester, scenario, startSeed, failedRun);

        // Run the passes until a round makes the file no smaller.
        for (var round = 0; round < MaxRounds && !tester.IsBudgetExhausted; round++)
        {
            var before = tester.SmallestFile;
            if (budget.KeepsCluster) StepRemovalPass.Run(tester);
            else RunAllPasses(tester);
            if (ReferenceEquals(before, tester.SmallestFile)) break;
        }

        return BuildResult(tester, scenario, seed, failedRun);
    }

    /// <summary>
    /// Looks for the same failure without a search: with the given seed first, then with the seeds from 1 upward.
    /// Returns null if none shows it.
    /// </summary>
    private static (ulong Seed, RunResult Run)? FindFailureInDefaultOrder(
        Scenario scenario, ulong seed, RunOptions options, Failure failure, ShrinkBudget budget)
    {
        for (ulong attempt = 0; attempt <= MaxDefaultOrderSeeds && !budget.IsTimeUp(); attempt++)
        {
            var candidateSeed = attempt == 0 ? seed : attempt;
            var run = ScenarioRunner.Run(scenario, candidateSeed, options);
            if (failure.IsIn(run)) return (candidateSeed, run);
        }

        return null;
    }

    /// <summary>
    /// Finds the first scenario to shrink. It prefers the run written out as explicit steps, and falls back on the
    /// original steps.
    /// </summary>
    private static void SelectStartingScenario(
        CandidateTester tester, Scenario scenario, ulong seed, RunResult failedRun)
    {
        // The narrowed scenario keeps only the expectation that has failed.
        var narrowed = ScenarioExpander.NarrowToFailure(scenario, seed, tester.Failure);

        // Try the exact times first. Then delay each step by one tick more than the previous step. A step that a
        // condition had triggered then still runs after the event that made the condition true. Only this delayed
        // version is tried with other seeds too.
        foreach (var extraDelay in (ReadOnlySpan<TimeSpan>)[TimeSpan.Zero, TimeSpan.FromTicks(1)])
        {
            var expanded = ScenarioExpander.Expand(narrowed, failedRun, tester.Failure, extraDelay);
            var isDelayed = extraDelay > TimeSpan.Zero;
            if (expanded is null) break;
            if (tester.TryStartFrom(ScenarioWriter.BuildTree(expanded), seed, isDelayed ? MaxOtherSeeds : 0)) return;
        }

        if (tester.TryStartFrom(ScenarioWriter.BuildTree(narrowed), seed)) return;
        // Last resort: keep all expectations. Without the other claims, the run may end before the failure occurs.
        if (tester.TryStartFrom(ScenarioWriter.BuildTree(narrowed with { Expect = scenario.Expect }), seed)) return;
        throw new InvariantViolation($"seed {seed} does not break {tester.Failure.Id} a second time");
    }

    private static void RunAllPasses(CandidateTester tester)
    {
        TimeLimitPass.Run(tester);
        KeyRemovalPass.RemoveWorkloads(tester);
        StepRemovalPass.Run(tester);
        EntityRemovalPass.Run(tester);
        KeyRemovalPass.Run(tester);
        StepTimePass.Run(tester);
        DurationPass.Run(tester);
        TimeLimitPass.Run(tester);
    }

    private static ShrinkResult BuildResult(CandidateTester tester, Scenario scenario, ulong seed, RunResult failedRun)
    {
        var file = tester.SmallestFile.With("seeds", MappingBuilder.CreateScalar($"{tester.Seed}"));
        var text = YamlWriter.Write(file);
        var shrunk = ScenarioReader.Read(text, scenario.FileName, scenario.ReadWith).Value;
        if (shrunk is null || tester.FailingRun is not { } run)
            throw new InvariantViolation("a shrunk scenario cannot be read back");
        var before = ShrinkSize.Of(scenario, failedRun);
        var after = ShrinkSize.Of(shrunk, run);
        var finalFailure = Failure.FirstOf(run) ?? tester.Failure;
        var needsSearch = tester.Search != ShrinkSearch.None;
        var searchNote = needsSearch ? $", searched with {tester.Search.Words}" : "";
        var header =
            $"# Breaks {finalFailure.Id} with seed {tester.Seed}{searchNote}: {OneLine(finalFailure.Explanation)}\n"
                + $"# Shrunk from {scenario.FileName} with seed {seed}: "
                + $"{before.Faults} fault{(before.Faults == 1 ? "" : "s")} became {after.Faults}.\n";
        return new ShrinkResult(
            header + text, tester.Seed, needsSearch, finalFailure, before, after, tester.RunCount,
            !tester.IsBudgetExhausted);
    }

    private static string OneLine(string text) => text.ReplaceLineEndings(" ");
}
