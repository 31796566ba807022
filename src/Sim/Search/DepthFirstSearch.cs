using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tries every order of a seed's inputs within a span of virtual time, with one run per order and at most
/// <paramref name="limit"/> runs. All other choices come from the seed. Suitable for small clusters and spans of a few
/// slots.
/// </summary>
/// <param name="limit">The maximum number of runs per seed, including those that turn out to be redundant.</param>
public sealed class DepthFirstSearch(TimeSpan slot, TimeSpan from, TimeSpan span, int limit, bool reduce = true)
    : ISearchStrategy
{
    /// <summary>Begins the span at the first fault instead of at <c>from</c>; see <see cref="RaceWindow"/>.</summary>
    internal bool BeginsAtFirstFault { get; init; }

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
