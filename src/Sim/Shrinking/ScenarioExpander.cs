using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Converts a failed run into a scenario that lists its actions step by step, at fixed times and on named nodes, and
/// that checks only the claim or invariant that failed.
/// </summary>
internal static class ScenarioExpander
{
    private const int MaxNameLength = 63;

    private static readonly TimeSpan JoinTimeout = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Returns the scenario with only this seed, and without any expectation but the one that failed.
    /// </summary>
    public static Scenario NarrowToFailure(Scenario scenario, ulong seed, Failure failure)
    {
        var suffix = $"-seed-{seed}";
        var name = scenario.Name[..Math.Min(scenario.Name.Length, MaxNameLength - suffix.Length)] + suffix;
        return scenario with
        {
            Name = name,
            // A ticket names its sites by the names of their clusters, so a cluster with tickets keeps its name.
            Cluster = scenario.Cluster.ArbitratedTickets is []
                ? scenario.Cluster with { Name = name }
                : scenario.Cluster,
            Summary = $"Breaks {failure.Id}, with as little as possible.",
            Tags = [],
            Outcome = Outcome.Pass,
            Seeds = new SeedSet([new SeedRange(seed, Count: 1)]),
            Expect = new Expectations(
                [.. scenario.Testbed.AllPromises.Where(invariant => invariant == failure.Promise)],
                failure.Claim is { } claim ? [claim] : [],
                Limits: [])
            {
                WithoutExemptions =
                    [.. scenario.Expect.WithoutExemptions.Where(invariant => invariant == failure.Promise)],
            },
        };
    }

    /// <summary>
    /// Replaces the scenario's steps with the actions of the run. Returns null if that is impossible, because the claim
    /// refers to a step that never ran, or the run's log of actions is truncated.
    /// </summary>
    /// <param name="extraDelay">
    /// An extra delay that accumulates: the first step runs that much later, the second twice that much, and so on. It
    /// preserves the order of things that happened in the same tick. For example, a step that a condition triggered ran
    /// after the event that made the condition true. With a fixed time and no delay, it would run before that event.
    /// Likewise a swarm ended only after its last faults were undone.
    /// </param>
    public static Scenario? Expand(Scenario narrowed, RunResult run, Failure failure, TimeSpan extraDelay = default)
    {
        // Deeds is the run's log of the faults and commands that it performed.
        if (run.DeedsAreCut) return null;
        var steps = new List<Step>();
        var stepIndexById = new SortedDictionary<string, int>(StringComparer.Ordinal);
        foreach (var action in run.Deeds)
        {
            // One step may have performed several actions. Ids must be unique, so only the first keeps the step's id.
            var id = stepIndexById.ContainsKey(action.Step.Id) ? "" : action.Step.Id;
            // Fixed times make a wait needless, unless the failure is that the wait timed out.
            if (action.Verb is Wait && failure.Promise != StepsTestbed.Wait) continue;
            // A flap is not delayed, because the exact tick at which it begins decides when the link goes up and down.
            var delayTicks = action.Verb is Flap ? 0 : extraDelay.Ticks * (steps.Count + 1);
            var trigger = CreateTrigger(action.At + new TimeSpan(delayTicks));
            var duration = action.For is { } span ? SpanDistribution.Fixed(span) : null;
            var step = new Step(steps.Count, id, trigger, Repeat: null, duration, action.Verb, action.Step.Line);
            // Converges is the invariant L1, and Chaos is the verb of a swarm.
            if (failure.Promise == ResourcesTestbed.Converges && action.Step.Verb is Chaos)
                step = MakeStepFinish(step, narrowed.Limit);
            if (action.Verb is not Wait && !IsValidInFile(step, narrowed)) continue;
            if (id != "") stepIndexById.Add(id, steps.Count);
            steps.Add(step);
        }

        // A run's nodes start on the earlier release of Ocf only if the scenario has an upgrade step. If the run failed
        // before its upgrade, then add an upgrade at the time of the failure, so that the nodes start as they did.
        if (Upgrade.IsIn(narrowed) && !steps.Any(step => step.Verb is Upgrade))
            steps.Add(new Step(
                steps.Count, Id: "", CreateTrigger(failure.At), Repeat: null, For: null, new Upgrade(NodeSelector.All),
                Line: 0));

        var expect = narrowed.Expect;
        if (failure.Claim is { } claim)
        {
            if (RemapStepIndexes(claim, narrowed, stepIndexById) is not { } remapped) return null;
            expect = expect with { Claims = [remapped] };
        }

        return narrowed with { Steps = steps, Expect = expect };
    }

    /// <summary>
    /// Changes a step that came from a swarm so that it finishes within the run. That is needed because the invariant
    /// L1 (everything runs again after the last fault) is checked only once all steps are done. A swarm counts as done
    /// without waiting for its restarts and faults to end, but a separate step does wait.
    /// </summary>
    private static Step MakeStepFinish(Step step, TimeSpan runTimeLimit) => step.Verb switch
    {
        // Limit how long a restart waits for its node to rejoin.
        Restart restart => step with { Verb = restart with { JoinTimeout = JoinTimeout } },
        // A step without a duration, or with a duration shorter than the run's time limit, finishes as it is.
        _ when step.For is null || step.For.First < runTimeLimit => step,
        // The remaining steps would outlast the run, so they lose their duration. A pause must have a duration, so it
        // becomes a kill of the daemon, which looks the same to the peers.
        Pause pause => step with { Verb = new Kill(pause.Nodes, DownFor: null, KilledProcess.Daemon), For = null },
        // Any other fault simply stays, and is never undone.
        _ => step with { For = null },
    };

    /// <summary>
    /// Whether the step is valid in a file. A swarm also generates no-op faults that are not, such as a kill of no node
    /// or a link from a node to itself, and a single one would make the whole file unreadable.
    /// </summary>
    private static bool IsValidInFile(Step step, Scenario scenario)
    {
        var singleStepScenario = scenario with { Steps = [step], Expect = scenario.Expect with { Claims = [] } };
        var text = YamlWriter.Write(ScenarioWriter.BuildTree(singleStepScenario));
        return ScenarioReader.Read(text, "candidate", scenario.ReadWith).Value is not null;
    }

    private static Trigger CreateTrigger(TimeSpan time) =>
        new(SpanDistribution.Fixed(time), SpanDistribution.Zero, When: null);

    /// <summary>
    /// Translates the step indexes in a claim to those of the new steps. Returns null if one of its steps is missing. A
    /// negative index means no step.
    /// </summary>
    private static Claim? RemapStepIndexes(Claim claim, Scenario scenario, SortedDictionary<string, int> stepIndexById)
    {
        var isComplete = true;
        var window = claim.Window;
        var remapped = claim with
        {
            After = RemapStep(claim.After),
            Window = new Window(
                RemapEdge(window.From), RemapEdge(window.Until), RemapStep(window.During), RemapStep(window.Outside)),
        };
        return isComplete ? remapped : null;

        WindowEdge? RemapEdge(WindowEdge? edge) => edge is null ? null : edge with { Step = RemapStep(edge.Step) };

        int RemapStep(int step)
        {
            if (step < 0) return -1;
            if (stepIndexById.TryGetValue(scenario.Steps[step].Id, out var index)) return index;
            isComplete = false;
            return -1;
        }
    }
}
