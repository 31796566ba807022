using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>One run for each seed, in which <see cref="PriorityOrder"/> decides which node is next.</summary>
public sealed class PrioritySearch : ISearchStrategy
{
    private readonly TimeSpan _slot;
    private readonly int _depth;
    private readonly long _estimatedChoices;

    /// <param name="depth">How many inputs must arrive in a particular order to trigger the bug that is sought.</param>
    public PrioritySearch(Scenario scenario, TimeSpan slot, int depth)
    {
        _slot = slot;
        _depth = depth;
        // The estimated length must be the same for every seed, so measure it once, with a run in the default order.
        var counter = new CountingOrder();
        var options = RunOptions.Default with { Reordering = new Reordering(slot, () => counter) };
        ScenarioRunner.Run(scenario, scenario.Seeds.All().First(), options);
        _estimatedChoices = counter.ChoiceCount;
    }

    public bool Explore(ulong seed, Func<IChoices, Reordering?, RunResult> run)
    {
        var choices = new SeededChoices(seed);
        run(choices, new Reordering(_slot, () => new PriorityOrder(choices, _depth, _estimatedChoices)));
        return false;
    }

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
