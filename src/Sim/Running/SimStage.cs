using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The environment in which a scenario's steps act on the simulated world.</summary>
/// <param name="grantExemption">
/// Called with each action performed, because some invariants cannot hold after it.
/// </param>
/// <param name="fail">Fails the run with the given reason.</param>
/// <param name="stop">Ends the run.</param>
internal sealed class SimStage(
    World world, WorldFacts facts, ActionScheduler script, ActionLog actions, Action<Verb> grantExemption,
    Action<string> fail,
    Action stop) : IScenarioHost
{
    public ClusterConfiguration Cluster => world.Configuration;

    public TimeSpan Now => new(world.Simulation.Now);

    public IFacts Facts => facts;

    public IFaultInjector Injector { get; } = new SimActs(world, facts, script);

    public IChoices Choices => world.Choices;

    public Func<bool>? IsRecoveryPending { get; set; }

    /// <summary>Whether that invariant would demand more of the cluster, if no step were left.</summary>
    public Func<Promise, bool> HasUnmetDemands { get; init; } = _ => false;

    /// <summary>Whether that invariant has failed so far.</summary>
    public Func<Promise, bool> HasInvariantFailed { get; init; } = _ => false;

    public void Schedule(TimeSpan delay, Action action) => script.After(delay.Ticks, action);

    public void RunWhen(Func<bool> condition, Action action) => script.When(condition, action);

    public void Report(NodeId? node, Happening timelineEvent) => world.Report(node, timelineEvent);

    public void NotifyChanged() => world.Truth.ChangedAspects |= Aspect.Scenario;

    public Action OnVerbStarting(Verb verb, Step step, Action onDone) =>
        world.Simulation.Recorder is { } recorder ? recorder.RecordAction(verb, step, onDone) : onDone;

    public void RecordDecision(ResolvedVerb resolvedVerb)
    {
        if (!resolvedVerb.AffectsNoNode) world.CoverageCounter.Coverage.CountFault(resolvedVerb.Verb);
        foreach (var action in resolvedVerb.Actions)
            actions.Add(new Deed(Now, action, resolvedVerb.For, resolvedVerb.Step));
        if (!resolvedVerb.AffectsNoNode)
        {
            world.Truth.OnFaultChanged();
            foreach (var action in resolvedVerb.Actions)
                world.InjectedFaults.Add(new InjectedFault(Now.Ticks, action.Domain));
        }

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
