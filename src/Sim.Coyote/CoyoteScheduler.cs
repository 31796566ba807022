namespace Ocf.Sim.Coyote;

/// <summary>The strategy by which Coyote picks the next operation.</summary>
public enum CoyoteScheduler
{
    /// <summary>Rotates through the four strategies that follow, with Coyote's default bounds.</summary>
    Portfolio,

    /// <summary>Picks any enabled operation at random.</summary>
    Random,

    /// <summary>Keeps the running operation, and switches with probability 1 / 2^depth.</summary>
    Probabilistic,

    /// <summary>
    /// Probabilistic concurrency testing (PCT): operations have random priorities, which change at most
    /// <see cref="CoyoteSearch.Depth"/> times in a run.
    /// </summary>
    Prioritization,

    /// <summary>Schedules round robin, and deviates at most <see cref="CoyoteSearch.Depth"/> times in a run.</summary>
    DelayBounding,

    /// <summary>Tries every schedule, depth first.</summary>
    DepthFirst,
}
