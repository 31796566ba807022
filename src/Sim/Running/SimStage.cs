using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The environment in which a scenario's steps act on the simulated world.</summary>
/// <param name="grantExemption">
/// Called with each verb that is performed, because some invariants cannot hold after certain verbs.
/// </param>
/// <param name="fail">Fails the run with the given reason.</param>
/// <param name="stop">Ends the run.</param>
internal sealed class SimStage(
    World world, WorldFacts facts, ActionScheduler scheduler, ActionLog actionLog, Action<Verb> grantExemption,
    Action<string> fail,
    Action stop) : IScenarioHost
{
    public ClusterConfiguration Cluster => world.Configuration;

    public TimeSpan Now => new(world.Simulation.Now);

    public IFacts Facts => facts;

    public IFaultInjector Injector { get; } = new SimActs(world, facts, scheduler);

    public IChoices Choices => world.Choices;

    public Func<bool>? IsRecoveryPending { get; set; }

    /// <summary>Whether an invariant would still find something missing if the scenario had no further steps.</summary>
    public Func<Promise, bool> HasUnmetDemands { get; init; } = _ => false;

    /// <summary>Whether that invariant has failed so far.</summary>
    public Func<Promise, bool> HasInvariantFailed { get; init; } = _ => false;

    public void Schedule(TimeSpan delay, Action action) => scheduler.After(delay.Ticks, action);

    public void RunWhen(Func<bool> condition, Action action) => scheduler.When(condition, action);

    public void Report(NodeId? node, Happening timelineEvent) => world.Report(node, timelineEvent);

    /// <summary>Marks the scenario's state as changed, so that the checkers that depend on it run again.</summary>
    public void NotifyChanged() => world.Truth.ChangedAspects |= Aspect.Scenario;

    /// <summary>
    /// Returns the callback for the verb's end. If the run is recorded, the recorder wraps <paramref name="onDone"/>.
    /// </summary>
    public Action OnVerbStarting(Verb verb, Step step, Action onDone) =>
        world.Simulation.Recorder is { } recorder ? recorder.RecordAction(verb, step, onDone) : onDone;

    /// <summary>
    /// Records a verb whose nodes have been chosen: in the coverage, in the log of actions, and in the test oracle. A
    /// verb that affects no node is logged, but does not count as a fault.
    /// </summary>
    public void RecordDecision(ResolvedVerb resolvedVerb)
    {
        if (!resolvedVerb.AffectsNoNode) world.CoverageCounter.Coverage.CountFault(resolvedVerb.Verb);
        foreach (var action in resolvedVerb.Actions)
            actionLog.Add(new Deed(Now, action, resolvedVerb.For, resolvedVerb.Step));
        if (!resolvedVerb.AffectsNoNode)
        {
            world.Truth.OnFaultChanged();
            foreach (var action in resolvedVerb.Actions)
                world.InjectedFaults.Add(new InjectedFault(Now.Ticks, action.Domain));
        }

        // A search that reorders inputs only within a time window counts that window from the first fault.
        if (resolvedVerb is { AffectsNoNode: false, Verb.Kind.Role: VerbRole.Fault })
            world.Options.Reordering?.Window?.OnFault(Now.Ticks);
        grantExemption(resolvedVerb.Verb);
    }

    public void RunOnOtherCluster(Action<IScenarioHost> action) =>
        (world.Sites?.OtherCluster ?? throw new InvariantViolation("the scenario has no other cluster"))
            .RunInWorld(action);

    public void Fail(string reason) => fail(reason);

    public void Stop() => stop();
}
