using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Provides the random parameters with which a <c>ChaosKind</c> generates a fault. Target nodes are given as selectors,
/// which are resolved when the fault is injected. Each read of a property such as <c>Device</c> or <c>Node</c> draws a
/// new random value.
/// </summary>
/// <param name="below">
/// Returns a random number from 0 to one less than its argument. This is the only source of randomness.
/// </param>
/// <param name="left">The remaining time of the swarm, which no fault may outlast.</param>
public sealed class ChaosDraw(ClusterConfiguration cluster, Func<long, long> below, TimeSpan left)
{
    public ClusterConfiguration Cluster => cluster;

    /// <summary>The index of a random fence device.</summary>
    public int Device => (int)below(cluster.Fencing.Count);

    /// <summary>The index of a random resource.</summary>
    public int Resource => (int)below(cluster.Resources.Count);

    /// <summary>The index of a random group.</summary>
    public int Group => (int)below(cluster.Groups.Count);

    /// <summary>
    /// A random group that is enabled and managed, so that <c>enable</c> and <c>manage</c> restore its configured
    /// state.
    /// </summary>
    internal int RandomManagedGroup =>
        OneOf<int>([.. from each in cluster.Groups where each.Started && each.IsLookedAfter select each.Index]);

    internal string RandomTicket => cluster.Tickets[(int)below(cluster.Tickets.Count)].Ticket;

    public bool CoinFlip => below(2) == 0;

    /// <summary>
    /// A random target: usually any node that is up, and sometimes the coordinator, a resource's owner or a minority of
    /// the nodes.
    /// </summary>
    public NodeSelector Node
    {
        get
        {
            // Out of ten: six for any node, two for the coordinator, and one each for a minority and an owner.
            var drawn = below(10);
            if (drawn < 6) return CreateSelector(ChoiceKind.Any);
            if (drawn < 8) return CreateSelector(ChoiceKind.Coordinator);
            if (drawn < 9 || cluster.Resources.Count == 0) return CreateSelector(ChoiceKind.Minority);
            return new NodeSelector([new NodeChoice(ChoiceKind.Owner, NodeSet.Empty, Resource)]);
        }
    }

    /// <summary>One random node, whether it is up or not.</summary>
    public NodeSelector RandomNode => CreateSelector(ChoiceKind.Random);

    /// <summary>Returns a random number between the bounds, both included.</summary>
    public long Between(long least, long most) => least + below(most - least + 1);

    public T OneOf<T>(params ReadOnlySpan<T> those) => those[(int)below(those.Length)];

    /// <summary>
    /// Returns a random probability between two percentages. A probability counts in parts per million.
    /// </summary>
    public Probability Percent(int least, int most) => new((int)Between(least, most) * 10_000);

    /// <summary>
    /// Returns a random duration that ends no later than the swarm. The order of magnitude is chosen first, because a
    /// tenth of a second finds different bugs than ten seconds do.
    /// </summary>
    public TimeSpan Lasts(int leastMs, int mostMs)
    {
        var span = DrawLogUniformDuration(leastMs, mostMs);
        return span < left ? span : left;
    }

    /// <summary>Returns a random downtime for a node, drawn as by <see cref="Lasts"/>.</summary>
    public SpanDistribution DownFor(int leastMs, int mostMs) => SpanDistribution.Fixed(Lasts(leastMs, mostMs));

    /// <summary>
    /// Returns a range of delays for something slow, from a quarter of a random maximum up to that maximum.
    /// </summary>
    public SpanDistribution UpTo(int leastMs, int mostMs)
    {
        var maximum = DrawLogUniformDuration(leastMs, mostMs);
        return SpanDistribution.Uniform(new TimeSpan(maximum.Ticks / 4), maximum);
    }

    /// <summary>
    /// Doubles the minimum a random number of times, and returns a time between the result and twice the result, up to
    /// the maximum.
    /// </summary>
    private TimeSpan DrawLogUniformDuration(int minMs, int maxMs)
    {
        // Count how often the minimum can be doubled without exceeding the maximum.
        var maxDoublings = 0;
        while ((long)minMs << (maxDoublings + 1) <= maxMs) maxDoublings++;
        var lowerMs = (long)minMs << (int)below(maxDoublings + 1);
        return TimeSpan.FromMilliseconds(Math.Min(Between(lowerMs, lowerMs * 2), maxMs));
    }

    private static NodeSelector CreateSelector(ChoiceKind kind) => new([new NodeChoice(kind)]);
}
