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

    /// <summary>In place of <see cref="From"/>, see <see cref="RaceWindow"/>.</summary>
    internal bool BeginsAtFirstFault { get; init; }

    public bool Explore(ulong seed, Func<IChoices, Reordering?, RunResult> run) =>
        new Exploration(this, seed, operations =>
        {
            var window = new RaceWindow(BeginsAtFirstFault ? null : From, Span);
            var order = new RacingOrder(operations, window);
            return Failure.FirstOf(run(
                new ScheduledChoices(new SeededChoices(seed), operations, window),
                new Reordering(slot, () => order) { Window = window }));
        }).Run();

    /// <summary>Runs a test once for each sequence of its choices, depth first. The test judges its own runs.</summary>
    /// <param name="test">Is given what chooses: a number from 0 to n - 1.</param>
    /// <returns>True if no sequence is left.</returns>
    internal static bool Exhaust(Action<Func<int, int>> test)
    {
        var search = new CoyoteSearch(default) { Scheduler = CoyoteScheduler.DepthFirst, Iterations = int.MaxValue };
        return new Exploration(search, 0, operations =>
        {
            test(operations.Pick);
            return null;
        }).Run();
    }
}
