using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The environment in which a scenario's steps act on the simulated world.</summary>
/// <param name="excuse">Called with each action performed, because some invariants cannot hold after it.</param>
/// <param name="fail">Fails the run with the given reason.</param>
/// <param name="stop">Ends the run.</param>
internal sealed class SimStage(
    World world, WorldFacts facts, Script script, ActionLog actions, Action<Verb> excuse, Action<string> fail,
    Action stop) : IStage
{
    public ClusterConfiguration Cluster => world.Configuration;

    public TimeSpan Now => new(world.Simulation.Now);

    public IFacts Facts => facts;

    public IActs Acts { get; } = new SimActs(world, facts, script);

    public IChoices Choices => world.Choices;

    public Func<bool>? IsRecoveryPending { get; set; }

    /// <summary>Whether that invariant would demand more of the cluster, if no step were left.</summary>
    public Func<Promise, bool> Lacks { get; init; } = _ => false;

    /// <summary>Whether that invariant has failed so far.</summary>
    public Func<Promise, bool> HasBroken { get; init; } = _ => false;

    public void After(TimeSpan delay, Action then) => script.After(delay.Ticks, then);

    public void When(Func<bool> condition, Action then) => script.When(condition, then);

    public void Report(NodeId? node, Happening what) => world.Report(node, what);

    public void Changed() => world.Truth.Changed |= Aspect.Scenario;

    public Action Begins(Verb verb, Step step, Action done) =>
        world.Simulation.Recorder is { } recorder ? recorder.Did(verb, step, done) : done;

    public void Decided(Decision decision)
    {
        if (!decision.HitsNobody) world.Watcher.Coverage.CountFault(decision.Verb);
        foreach (var action in decision.Actions) actions.Add(new Deed(Now, action, decision.For, decision.Step));
        if (!decision.HitsNobody)
        {
            world.Truth.FaultChanged();
            foreach (var action in decision.Actions)
                world.InjectedFaults.Add(new InjectedFault(Now.Ticks, action.Domain));
        }

        if (decision is { HitsNobody: false, Verb.Kind.Role: VerbRole.Fault })
            world.Options.Reordering?.Window?.OnFault(Now.Ticks);
        excuse(decision.Verb);
    }

    public void EnterOtherCluster(Action<IStage> act) =>
        (world.Sites?.Cluster ?? throw new InvariantViolation("the scenario has no other cluster")).Enter(act);

    public void Fail(string why) => fail(why);

    public void Stop() => stop();
}
