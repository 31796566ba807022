namespace Ocf.TestbedCli;

/// <summary>The measured timing of one failover.</summary>
/// <param name="PhaseEnds">
/// For each of <see cref="Phases"/>, the time from the node's death to the end of that phase.
/// </param>
internal sealed record Failover(IReadOnlyList<TimeSpan> PhaseEnds)
{
    /// <summary>The name of each phase, and the event that ends it.</summary>
    public static IReadOnlyList<(string Name, string End)> Phases { get; } =
    [
        ("silence", "a member misses the dead node"),
        ("agreement", "a member has a view without it"),
        ("decision", "the coordinator has it fenced"),
        ("fencing", "it is confirmed off"),
        ("placement", "the agent is told to start the resource"),
        ("start", "the resource runs"),
    ];

    public TimeSpan Total => PhaseEnds[^1];

    /// <summary>How long a phase took.</summary>
    public TimeSpan GetDuration(int phase) => phase == 0 ? PhaseEnds[0] : PhaseEnds[phase] - PhaseEnds[phase - 1];
}
