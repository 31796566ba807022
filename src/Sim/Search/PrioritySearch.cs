using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A search strategy that makes one simulated run for each seed. In that run, <see cref="PriorityOrder"/> chooses among
/// simultaneous inputs by random priorities (probabilistic concurrency testing).
/// </summary>
public sealed class PrioritySearch : ISearchStrategy
{
    private readonly TimeSpan _slot;
    private readonly int _depth;
    private readonly long _estimatedChoices;

    /// <summary>Runs the scenario once, to estimate how many choices between inputs a run has.</summary>
    /// <param name="scenario">The scenario to search.</param>
    /// <param name="slot">The length of the time slots within which inputs may be reordered.</param>
    /// <param name="depth">How many inputs must arrive in a particular order to trigger the bug that is sought.</param>
    public PrioritySearch(Scenario scenario, TimeSpan slot, int depth)
    {
        _slot = slot;
        _depth = depth;
        // The estimate must be the same for every seed, so measure it once, with a run in the default order.
        var counter = new CountingOrder();
        var options = RunOptions.Default with { Reordering = new Reordering(slot, () => counter) };
        ScenarioRunner.Run(scenario, scenario.Seeds.All().First(), options);
        _estimatedChoices = counter.ChoiceCount;
    }

    /// <summary>Makes the run of one seed.</summary>
    /// <returns>Always false, because a random search never exhausts the alternatives.</returns>
    public bool Explore(ulong seed, Func<IChoices, Reordering?, RunResult> run)
    {
        var choices = new SeededChoices(seed);
        run(choices, new Reordering(_slot, () => new PriorityOrder(choices, _depth, _estimatedChoices)));
        return false;
    }

    /// <summary>Always delivers the first input that is due, and counts how often there was more than one.</summary>
    private sealed class CountingOrder : IDeliveryOrder
    {
        public long ChoiceCount { get; private set; }

        public int Next(IReadOnlyList<DueInput> due, long now, bool shared)
        {
            if (due.Count > 1) ChoiceCount++;
            return 0;
        }
    }
}
