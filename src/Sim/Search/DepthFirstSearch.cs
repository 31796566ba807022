using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A search that tries every order in which the simulated nodes can receive their inputs, with one run per order. All
/// other choices come from the seed. Suitable for small clusters and spans of a few slots.
/// </summary>
/// <param name="slot">Inputs within one slot of this length count as simultaneous, and can be reordered.</param>
/// <param name="from">The virtual time at which the reordering begins.</param>
/// <param name="span">How long the reordering lasts.</param>
/// <param name="limit">The maximum number of runs per seed, including those that turn out to be redundant.</param>
/// <param name="reduce">Whether to skip orders that differ only by swaps of independent inputs.</param>
public sealed class DepthFirstSearch(TimeSpan slot, TimeSpan from, TimeSpan span, int limit, bool reduce = true)
    : ISearchStrategy
{
    /// <summary>Begins the span at the first fault instead of at <c>from</c>; see <see cref="RaceWindow"/>.</summary>
    internal bool BeginsAtFirstFault { get; init; }

    /// <summary>Makes the runs of one seed. Returns true if every order was tried within the limit.</summary>
    public bool Explore(ulong seed, Func<IChoices, Reordering?, RunResult> run)
    {
        var order = new DepthFirstOrder(reduce);
        for (var runs = 0; runs < limit; runs++)
        {
            order.Window = new RaceWindow(BeginsAtFirstFault ? null : from, span);
            try
            {
                run(new SeededChoices(seed), new Reordering(slot, () => order) { Window = order.Window });
            }
            catch (RedundantRunException)
            {
                // The run was aborted because an earlier run has covered the rest of it.
            }

            if (!order.MoveToNextOrder()) return true;
        }

        return false;
    }
}
