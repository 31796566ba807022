namespace Ocf.Sim.Coyote;

/// <summary>The strategy by which Coyote picks the next operation.</summary>
public enum CoyoteScheduler
{
    /// <summary>The next four in turn, with Coyote's own bounds.</summary>
    Portfolio,

    /// <summary>Any operation that is enabled.</summary>
    Random,

    /// <summary>The running operation goes on, except with a chance of one in two to the power of the depth.</summary>
    Probabilistic,

    /// <summary>PCT: operations have random priorities, which change at up to depth points of a run.</summary>
    Prioritization,

    /// <summary>Round robin, except at up to depth points of a run.</summary>
    DelayBounding,

    /// <summary>Every schedule, depth first.</summary>
    DepthFirst,
}
