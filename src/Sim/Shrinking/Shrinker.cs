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
    private const int Rounds = 4;

    /// <summary>
    /// How many other seeds are tried for the expanded scenario. Once a swarm is written out step by step, a failure
    /// that depends on a lost packet recurs only with some seeds. And without explicit steps there is nothing to
    /// remove.
    /// </summary>
    private const ulong OtherSeeds = 40;

    /// <summary>
    /// How many seeds are tried in the default input order. A failure that a search found may occur in that order too,
    /// and can then be reproduced without the search.
    /// </summary>
    private const ulong DefaultOrders = 100;

    /// <summary>Shrinks the scenario. Returns null if the run with this seed does not fail.</summary>
    /// <param name="search">
    /// The search whose first failing run for the seed is shrunk; null for a single plain run.
    /// </param>
    public static ShrinkResult? Shrink(
        Scenario scenario, ulong seed, RunOptions? options = null, ShrinkBudget? budget = null,
        ShrinkSearch? search = null)
    {
        scenario = scenario.For(seed);
        options ??= RunOptions.Default;
        budget ??= new ShrinkBudget();
        search ??= ShrinkSearch.None;
        var found = SearchedRun.First(
            search.For(scenario), scenario, seed, options, run => Failure.FirstOf(run) is not null);
        if (found is null || Failure.FirstOf(found) is not { } failure) return null;
        var start = seed;
        var first = found;
        if (search != ShrinkSearch.None && InDefaultOrder(scenario, seed, options, failure, budget) is { } defaultValue)
        {
            start = defaultValue.Seed;
            first = defaultValue.Run;
            search = ShrinkSearch.None;
        }
        var trials = new Trials(failure, options, budget, search, scenario.ReadWith)
        {
            LeastNodes = scenario.Testbed.Slices.Any(slice => slice.Programs is not null)
                ? scenario.Cluster.AllNodes.Count
                : 0,
        };
        Begin(trials, scenario, start, first);
        for (var round = 0; round < Rounds && !trials.IsOver; round++)
        {
            var before = trials.File;
            if (budget.KeepsCluster) StepPass.Run(trials);
            else Round(trials);
            if (ReferenceEquals(before, trials.File)) break;
        }

        return Result(trials, scenario, seed, first);
    }

    private static (ulong Seed, RunResult Run)? InDefaultOrder(
        Scenario scenario, ulong seed, RunOptions options, Failure failure, ShrinkBudget budget)
    {
        for (ulong other = 0; other <= DefaultOrders && !budget.IsTimeUp(); other++)
        {
            var tried = other == 0 ? seed : other;
            var run = ScenarioRunner.Run(scenario, tried, options);
            if (failure.IsIn(run)) return (tried, run);
        }

        return null;
    }

    /// <summary>
    /// Finds the first scenario to shrink. It prefers the run written out as explicit steps, and falls back on the
    /// original steps.
    /// </summary>
    private static void Begin(Trials trials, Scenario scenario, ulong seed, RunResult first)
    {
        var focused = ScenarioExpander.Focus(scenario, seed, trials.Failure);
        // Try the exact times first. Then delay each step by one tick more than the previous one, so that a step which
        // a condition had triggered still runs after the event that made the condition true. Only that last try uses
        // other seeds.
        foreach (var later in (ReadOnlySpan<TimeSpan>)[TimeSpan.Zero, TimeSpan.FromTicks(1)])
        {
            var expanded = ScenarioExpander.Expand(focused, first, trials.Failure, later);
            var isLast = later > TimeSpan.Zero;
            if (expanded is null) break;
            if (trials.Begin(ScenarioWriter.Tree(expanded), seed, isLast ? OtherSeeds : 0)) return;
        }

        if (trials.Begin(ScenarioWriter.Tree(focused), seed)) return;
        // Keep all expectations: another claim may have kept the run going until this one failed.
        if (trials.Begin(ScenarioWriter.Tree(focused with { Expect = scenario.Expect }), seed)) return;
        throw new InvariantViolation($"seed {seed} does not break {trials.Failure.Id} a second time");
    }

    private static void Round(Trials trials)
    {
        LimitPass.Run(trials);
        PartPass.RemoveWorkloads(trials);
        StepPass.Run(trials);
        NamePass.Run(trials);
        PartPass.Run(trials);
        MomentPass.Run(trials);
        TimePass.Run(trials);
        LimitPass.Run(trials);
    }

    private static ShrinkResult Result(Trials trials, Scenario scenario, ulong seed, RunResult first)
    {
        var file = trials.File.With("seeds", MappingBuilder.Word($"{trials.Seed}"));
        var text = YamlWriter.Write(file);
        var shrunk = ScenarioReader.Read(text, scenario.FileName, scenario.ReadWith).Value;
        if (shrunk is null || trials.Run is not { } run)
            throw new InvariantViolation("a shrunk scenario cannot be read back");
        var before = ShrinkSize.Of(scenario, first);
        var after = ShrinkSize.Of(shrunk, run);
        var now = Failure.FirstOf(run) ?? trials.Failure;
        var needsSearch = trials.Search != ShrinkSearch.None;
        var order = needsSearch ? $", searched with {trials.Search.Words}" : "";
        var head = $"# Breaks {now.Id} with seed {trials.Seed}{order}: {OneLine(now.Explanation)}\n"
            + $"# Shrunk from {scenario.FileName} with seed {seed}: "
            + $"{before.Faults} fault{(before.Faults == 1 ? "" : "s")} became {after.Faults}.\n";
        return new ShrinkResult(
            head + text, trials.Seed, needsSearch, now, before, after, trials.Runs, !trials.IsOver);
    }

    private static string OneLine(string text) => text.ReplaceLineEndings(" ");
}
