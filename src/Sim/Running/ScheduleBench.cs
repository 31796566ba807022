using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Measures how many input schedules per second a search can try. A schedule is one order in which the inputs of the
/// nodes are delivered, and a choice picks the next of several inputs that are due together. Each schedule runs three
/// nodes with all components, the trace hash and the checkers, from their start until a fixed number of choices has
/// been made.
/// </summary>
public static class ScheduleBench
{
    /// <summary>The number of choices in a schedule, not counting those with only one input.</summary>
    public const int Choices = 250;

    /// <summary>Inputs that fall into the same time slot of this length are due together.</summary>
    private static readonly TimeSpan Slot = TimeSpan.FromMilliseconds(20);

    /// <summary>Runs one schedule.</summary>
    /// <param name="choose">Returns a number below its argument; null to choose by the seed.</param>
    /// <returns>The number of events executed.</returns>
    public static long Run(ulong seed, Func<int, int>? choose)
    {
        var choices = new SeededChoices(seed);
        var order = new CountingDeliveryOrder(choose, choices);
        var options = new WorldOptions { Reordering = new Reordering(Slot, () => order) };
        var world = new World(
            IdleBench.Cluster(3), RunOptions.Default.BuildStack, new CodecFormat(Composition.Codec), choices, options);
        // The benchmark has no scenario steps, claims or limits, and discards the checkers' messages.
        var checkers = new PromiseJudge(
            new WorldFacts(world, isStepDone: _ => false),
            StandardTestbed.Testbed,
            new Expectations(StandardTestbed.Testbed.Promises, Claims: [], Limits: []),
            _ => { });
        world.Start();
        while (order.ChoicesMade < Choices)
        {
            // Execute the next event. There always is one.
            Invariant.That(world.Simulation.Step(long.MaxValue));

            // Run the checkers if the event has changed any aspect of the cluster, and then reset the changes.
            if (world.Truth.ChangedAspects == Aspect.None) continue;
            checkers.Look(world.Truth.ChangedAspects);
            world.Truth.ClearNewEvents();
            world.Truth.ChangedAspects = Aspect.None;
        }

        return world.Simulation.EventCount;
    }

    /// <summary>Picks the next input to deliver, and counts the picks that had more than one option.</summary>
    private sealed class CountingDeliveryOrder(Func<int, int>? choose, IChoices choices) : IDeliveryOrder
    {
        private readonly RandomSource _random = new(choices, RandomDeliveryOrder.Domain, owner: "");

        public int ChoicesMade { get; private set; }

        public int Next(IReadOnlyList<DueInput> due, long now, bool shared)
        {
            if (due.Count == 1) return 0;
            ChoicesMade++;
            return choose?.Invoke(due.Count) ?? (int)_random.Below(due.Count);
        }
    }
}
