using Ocf.Scenarios;

namespace Ocf.Sim.Coyote;

/// <summary>
/// One engine of Coyote for each seed, whose iterations are runs of the simulator. Coyote orders the inputs that race
/// at a node, and makes all choices of a <c>fault-budget</c>. The seed decides the rest, such as how late a packet is,
/// and in the same way in each iteration. The engine stops at the first run that fails.
/// </summary>
/// <param name="slot">Inputs that reach a node within so long race, see <see cref="Reordering"/>.</param>
public sealed class CoyoteSearch(TimeSpan slot) : ISearchStrategy
{
    private const int UsualIterations = 100;

    /// <summary>The most runs of one seed.</summary>
    public int Iterations
    {
        get;
        init => field = value > 0 ? value : throw new ArgumentOutOfRangeException(nameof(Iterations));
    } = UsualIterations;

    public CoyoteScheduler Scheduler { get; init; }

    /// <summary>The bound of a probabilistic, prioritizing or delay-bounding scheduler.</summary>
    public int Depth
    {
        get;
        init => field = value > 0 ? value : throw new ArgumentOutOfRangeException(nameof(Depth));
    } = 3;

    /// <summary>Inputs race from this virtual time on. Before it they come in the usual order.</summary>
    public TimeSpan From { get; init; }

    /// <summary>How long they race; null for the rest of the run, which no depth-first search exhausts.</summary>
    public TimeSpan? Span { get; init; }

    public bool Explore(ulong seed, Func<IChoices, Reordering?, RunResult> run) =>
        new Exploration(this, seed, operations =>
        {
            var order = new RacingOrder(operations, From.Ticks, (From + Span)?.Ticks ?? long.MaxValue);
            return run(new ScheduledChoices(new SeededChoices(seed), operations), new Reordering(slot, () => order));
        }).Run();
}
