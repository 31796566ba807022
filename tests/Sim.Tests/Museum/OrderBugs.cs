using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in which orders a node obeys.</summary>
internal static class OrderBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        // Either of the two alone is stopped by the other: in one view they have the same answer.
        new("a-start-needs-no-quorum", "executor", "Neither the coordinator nor the executor asks for quorum.",
            Planting.Everywhere(site => site.Sound is ResourceManager or Executor
                ? Planting.Deaf<QuorumDecided>(site.Sound, decided => decided with { Quorate = true })
                : site.Sound)),
        new("orders-of-any-node-are-obeyed", "executor", "Neither the view of an order nor its sender is looked at.",
            Planting.In("instantiation", site => new ObeysAnyNode(site.Sound)), MuseumSwarm.Moves),
    ];

    /// <summary>
    /// Takes an order of an old view, or of another node, for the first of the present coordinator. With the id 0 it
    /// would count as revoked.
    /// </summary>
    private sealed class ObeysAnyNode(IComponent sound) : IComponent
    {
        private View? _view;

        public void Step(in Input input, Effects effects)
        {
            if (input.Event is QuorumDecided decided) _view = decided.View;
            sound.Step(
                _view is not null && input.Event is RunAction order && !IsOwn(order, input.From)
                    ? new Input(input.Now, _view.Coordinator, order with { View = _view.Id, ActionId = 1 })
                    : input,
                effects);
        }

        private bool IsOwn(RunAction order, NodeId from) => order.View == _view?.Id && from == _view.Coordinator;
    }
}
