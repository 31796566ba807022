namespace Ocf.Lab;

/// <summary>
/// The record of one lab run, in which a cluster stack (Ocf or Pacemaker) played a scenario. Recordings of both stacks
/// are compared to find differences in behaviour. All times are seconds since the lab was created.
/// </summary>
/// <param name="Scenario">The text of the scenario file.</param>
/// <param name="Calls">The calls of resource agents.</param>
/// <param name="Refusals">The operator commands that the cluster refused.</param>
/// <param name="Rests">Snapshots of the cluster, taken while it was at rest, that is, had no work in progress.</param>
/// <param name="Unfinished">Why the run failed or did not come to rest after its last step; null if it did.</param>
internal sealed record Recording(
    string Scenario, ulong Seed, IReadOnlyList<RecordedCall> Calls, IReadOnlyList<RecordedEvent> Fencings,
    IReadOnlyList<RecordedEvent> Refusals, IReadOnlyList<RecordedOutage> Outages, IReadOnlyList<RecordedRest> Rests,
    string? Unfinished);

/// <summary>One call of a resource agent.</summary>
/// <param name="Resource">The resource's id in the scenario, even after a rename.</param>
/// <param name="Action">The agent's action. A monitor without an interval is recorded as <c>probe</c>.</param>
/// <param name="Environment">
/// The agent's environment variables. Empty for a monitor that repeats the previous one, or if the node was lost as
/// soon as the call began.
/// </param>
internal sealed record RecordedCall(
    string Node, string Resource, string Action, double Begin, IReadOnlyDictionary<string, string> Environment)
{
    public double End { get; set; }

    /// <summary>Null if the agent was killed.</summary>
    public int? ExitCode { get; set; }
}

/// <summary>A fencing or a refused command.</summary>
/// <param name="Subject">The fenced node, or the command with the reason for its refusal.</param>
internal sealed record RecordedEvent(double At, string Subject);

/// <summary>A time in which a resource was active nowhere, or a promotable one was promoted nowhere.</summary>
internal sealed record RecordedOutage(string Resource, double Begin, double End);

/// <summary>A snapshot of the cluster at rest, just before a step of the scenario acts or at the end.</summary>
/// <param name="Line">The line of that step in the scenario file; 0 at the end.</param>
/// <param name="Run">Which of that step's actions is next, counted from 1. A step may act several times.</param>
/// <param name="Verb">The name of the next action; empty at the end.</param>
/// <param name="ClusterFile">The configuration in force.</param>
internal sealed record RecordedRest(
    double At, int Line, int Run, string Verb, string ClusterFile, IReadOnlyList<RecordedInstance> Placement,
    IReadOnlyList<RecordedView> Views);

/// <summary>The view of one partition of a cluster at rest.</summary>
/// <param name="HasGivenUp">Pacemaker has logged that its last transition (its plan of actions) failed.</param>
internal sealed record RecordedView(IReadOnlyList<string> Members, bool IsQuorate, bool HasGivenUp);

/// <summary>An active instance of a resource in a cluster at rest.</summary>
internal sealed record RecordedInstance(string Resource, string Node, bool IsPromoted);
