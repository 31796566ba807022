namespace Ocf.Lab;

/// <summary>What the agents saw while one stack played a scenario. Times are seconds since the lab began.</summary>
/// <param name="Scenario">The text of the file.</param>
/// <param name="Unfinished">Why the run did not come to rest at the end of its steps; null if it did.</param>
internal sealed record Recording(
    string Scenario, ulong Seed, IReadOnlyList<RecordedCall> Calls, IReadOnlyList<RecordedEvent> Fencings,
    IReadOnlyList<RecordedEvent> Refusals, IReadOnlyList<RecordedOutage> Outages, IReadOnlyList<RecordedRest> Rests,
    string? Unfinished);

/// <summary>One call of a resource agent.</summary>
/// <param name="Resource">The resource's id in the scenario, even after a rename.</param>
/// <param name="Action">A monitor without an interval is a <c>probe</c>.</param>
/// <param name="Environment">Empty for a monitor that repeats the last one, or if the node was lost at once.</param>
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

/// <summary>The cluster at rest, before a step or at the end.</summary>
/// <param name="Line">The line of the next step; 0 at the end.</param>
/// <param name="Run">Counts the verbs that the step has carried out.</param>
/// <param name="ClusterFile">The configuration in force.</param>
internal sealed record RecordedRest(
    double At, int Line, int Run, string Verb, string ClusterFile, IReadOnlyList<RecordedInstance> Placement,
    IReadOnlyList<RecordedView> Views);

/// <summary>The view of one partition of a cluster at rest.</summary>
/// <param name="HasGivenUp">Pacemaker has logged that its last transition failed.</param>
internal sealed record RecordedView(IReadOnlyList<string> Members, bool IsQuorate, bool HasGivenUp);

/// <summary>An active instance of a resource in a cluster at rest.</summary>
internal sealed record RecordedInstance(string Resource, string Node, bool IsPromoted);
