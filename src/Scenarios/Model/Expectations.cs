namespace Ocf.Scenarios;

/// <summary>
/// What a scenario demands: the general invariants, its own claims, and limits on metrics over all seeds.
/// </summary>
/// <param name="Promises">The invariants to check: the default ones, unless the scenario lists its own.</param>
public sealed record Expectations(
    IReadOnlyList<Promise> Promises, IReadOnlyList<Claim> Claims, IReadOnlyList<Limit> Limits)
{
    /// <summary>
    /// The invariants that the scenario names explicitly. They are required even under faults that would otherwise
    /// exempt them.
    /// </summary>
    public IReadOnlyList<Promise> Named { get; init; } = [];

    /// <summary>The invariants to which no exemption applies (<c>no-exemptions</c>).</summary>
    internal IReadOnlyList<Promise> WithoutExemptions { get; init; } = [];
}

/// <summary>When and how a claim must hold.</summary>
public enum ClaimKind
{
    /// <summary>The condition must hold in every observation.</summary>
    Always,

    /// <summary>The condition must hold in no observation.</summary>
    Never,

    /// <summary>
    /// The condition must become true before the deadline, and then stay true for the claim's hold time.
    /// </summary>
    Eventually,

    /// <summary>
    /// The condition must hold in some observation of at least one seed. Otherwise the scenario does not test what it
    /// claims to.
    /// </summary>
    Sometimes,

    /// <summary>The history recorded by the clients of a workload is checked at the end of the run.</summary>
    History,

    /// <summary>
    /// The condition must hold in every observation from the deadline on: the cluster recovers in time and stays up.
    /// </summary>
    Recovers,
}

/// <summary>One claim of a scenario.</summary>
/// <param name="Id">Its id, or one made from its kind and line; unique in the scenario.</param>
/// <param name="That">The condition that is claimed.</param>
/// <param name="Line">The claim's line in the scenario file.</param>
/// <param name="After">For <see cref="ClaimKind.Eventually"/> and <see cref="ClaimKind.Recovers"/>: index of the step
/// that starts the clock, -1 for the start.</param>
/// <param name="Within">For the same kinds: how long after that it must have become true.</param>
/// <param name="Hold">For <see cref="ClaimKind.Eventually"/>: how long it must then stay true.</param>
public sealed record Claim(
    ClaimKind Kind,
    string Id,
    Condition That,
    Window Window,
    int After,
    TimeSpan Within,
    TimeSpan Hold,
    int Line)
{
    /// <summary>For <see cref="ClaimKind.History"/>: index of the workload whose history is judged.</summary>
    public int Workload { get; init; } = -1;

    /// <summary>Whether <see cref="After"/> and <see cref="Within"/> apply.</summary>
    internal bool HasDeadline => Kind is ClaimKind.Eventually or ClaimKind.Recovers;
}

/// <summary>The part of a run during which a claim is checked.</summary>
/// <param name="From">When the window opens, or null for the start of the run.</param>
/// <param name="Until">When the window closes, or null for the end of the run.</param>
/// <param name="During">
/// The index of a step: the window is open only while that step is in progress. -1 for none.
/// </param>
/// <param name="Outside">The index of a step: the window is closed while that step is in progress. -1 for none.</param>
public sealed record Window(WindowEdge? From, WindowEdge? Until, int During, int Outside)
{
    public static Window Whole { get; } = new(From: null, Until: null, During: -1, Outside: -1);
}

/// <summary>When a <see cref="Window"/> opens or closes: at a time since the start, or when a step runs.</summary>
/// <param name="Step">The index of the step, or -1 if the edge is at <paramref name="Time"/>.</param>
public sealed record WindowEdge(TimeSpan Time, int Step);

/// <summary>A bound on a number that every run measures, taken over all seeds.</summary>
/// <param name="Metric">Its name, such as <c>failover_seconds</c>.</param>
public sealed record Limit(string Metric, IReadOnlyList<LimitBound> Bounds, int Line);

/// <summary>
/// One bound of a limit. Times are in microseconds, regardless of the unit in the metric's name. Counts are not scaled.
/// </summary>
/// <param name="Text">The bound as written in the scenario, such as <c>p99 &lt; 30s</c>.</param>
public sealed record LimitBound(Statistic Statistic, int Percentile, Comparison Comparison, long Value, string Text);

/// <summary>How the values of a metric are aggregated.</summary>
public enum Statistic
{
    Percentile,
    Max,
    Min,
    Mean,
}
