using Ocf.Scenarios;

namespace Ocf.Sim.Coyote;

/// <summary>
/// A search strategy that uses Coyote, Microsoft's tool for systematic concurrency testing, to look for a failing run.
/// It runs one Coyote engine per seed, with one simulator run per iteration. Coyote orders the inputs that race at a
/// node, and chooses the faults of a scenario's <c>fault-budget</c>. The seed decides everything else, such as packet
/// delays, identically in each iteration. The engine stops at the first run that fails.
/// </summary>
/// <param name="slot">
/// Inputs that reach a node within the same slot of this length race with each other. See <see cref="Reordering"/>.
/// </param>
public sealed class CoyoteSearch(TimeSpan slot) : ISearchStrategy
{
    private const int DefaultIterations = 100;

    /// <summary>The maximum number of runs per seed.</summary>
    public int Iterations
    {
        get;
        init => field = value > 0 ? value : throw new ArgumentOutOfRangeException(nameof(Iterations));
    } = DefaultIterations;

    public CoyoteScheduler Scheduler { get; init; }

    /// <summary>The bound of a probabilistic, prioritizing or delay-bounding scheduler.</summary>
    public int Depth
    {
        get;
        init => field = value > 0 ? value : throw new ArgumentOutOfRangeException(nameof(Depth));
    } = 3;

    /// <summary>The virtual time at which inputs begin to race. Earlier ones arrive in their normal order.</summary>
    public TimeSpan From { get; init; }

    /// <summary>
    /// How long inputs race. Null means the rest of the run, which is too much for a depth-first search to exhaust.
    /// </summary>
    public TimeSpan? Span { get; init; }

    /// <summary>
    /// Whether racing begins at the first fault instead of at <see cref="From"/>. See <see cref="RaceWindow"/>.
    /// </summary>
    internal bool BeginsAtFirstFault { get; init; }

    public bool Explore(ulong seed, Func<IChoices, Reordering?, RunResult> run)
    {
        return new CoyoteExploration(this, seed, RunIteration).Run();

        Failure? RunIteration(Operations operations)
        {
            var window = new RaceWindow(BeginsAtFirstFault ? null : From, Span);
            var order = new RacingOrder(operations, window);
            var choices = new ScheduledChoices(new SeededChoices(seed), operations, window);
            var reordering = new Reordering(slot, () => order) { Window = window };
            return Failure.FirstOf(run(choices, reordering));
        }
    }

    /// <summary>Runs a test once for each sequence of its choices, depth first. The test judges its own runs.</summary>
    /// <param name="test">The test. It receives a function that, given n, chooses a number from 0 to n - 1.</param>
    /// <returns>True if every sequence has been tried.</returns>
    internal static bool RunExhaustively(Action<Func<int, int>> test)
    {
        var search = new CoyoteSearch(slot: default)
        {
            Scheduler = CoyoteScheduler.DepthFirst,
            Iterations = int.MaxValue,
        };
        return new CoyoteExploration(search, seed: 0, operations =>
        {
            test(operations.Pick);
            return null;
        }).Run();
    }
}
