using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Decides where every resource belongs and what must be done for that (paper 4.4). It is a function: the same input
/// gives the same plan, on every node and in every simulation.
/// </summary>
public static class Scheduler
{
    public static Schedule Plan(SchedulerInput input) => Plan(input, _ => input.IsOfPacemaker);

    internal static Schedule Plan(SchedulerInput input, Predicate<Quirk> quirks)
    {
        var state = new ClusterState(input) { Has = quirks };
        var (nodes, resources) = Expansion.Of(input);
        new NodeReader(state).Read(nodes);
        var tree = new ResourceTree(state);
        tree.Build(resources);
        RemoteNodes.Connect(state);
        new HistoryReader(state, tree).Read();
        new Preferences(state).Apply();
        new ColocationReader(state).Read();
        new Placement(state).PlaceAll();
        var transition = new Transition(state);
        transition.Build();
        Invariant.That(Array.TrueForAll(state.Primitives, instance => instance.Phase == PlacingPhase.Placed));
        return new Schedule(new Outcome(state, transition).Resources(), transition.Planned(), new ScoreTable(state));
    }
}
