namespace Ocf.Scenarios;

/// <summary>
/// One step of a scenario. A step <i>runs</i> when its verb is executed, and is <i>done</i> when that has ended: the
/// last repetition has run, a fault limited by <see cref="For"/> was undone, or a <see cref="Rolling"/> or
/// <see cref="Wait"/> has finished.
/// </summary>
/// <param name="Index">Its index in the list that contains it.</param>
/// <param name="Id">Empty if it has none.</param>
/// <param name="For">
/// The time after which the verb is undone, for example by healing the partition or resuming the process.
/// </param>
/// <param name="Line">Its line in the file, starting at 1.</param>
public sealed record Step(
    int Index,
    string Id,
    Trigger Trigger,
    Repeat? Repeat,
    SpanDistribution? For,
    Verb Verb,
    int Line);

/// <summary>
/// Defines when a step first runs:
/// <list type="bullet">
/// <item>With <see cref="At"/>: that long after the start of the scenario.</item>
/// <item>
/// With <see cref="When"/>: once the condition holds, plus the delay <see cref="After"/>. The condition is watched from
/// the moment when the previous step ran.
/// </item>
/// <item>With only <see cref="Repeat.During"/>: at each interval, counted from the start of the step it names.</item>
/// <item>
/// Otherwise: the delay <see cref="After"/> after the previous step ran. If the previous step is a
/// <see cref="Rolling"/> or a <see cref="Wait"/>, the delay counts from when that step was done.
/// </item>
/// </list>
/// </summary>
public sealed record Trigger(SpanDistribution? At, SpanDistribution After, Condition? When)
{
    /// <summary>The time from which <see cref="When"/> is checked, regardless of the previous step.</summary>
    internal SpanDistribution? From { get; init; }

    /// <summary>At this time of the run the step gives up waiting for <see cref="When"/>.</summary>
    internal SpanDistribution? Until { get; init; }
}

/// <summary>How often a step runs.</summary>
/// <param name="Every">The interval between executions, or null if the step depends only on a condition.</param>
/// <param name="Times">
/// The maximum number of executions, or null to repeat until the end of the scenario or of <paramref name="During"/>.
/// </param>
/// <param name="During">
/// The index of another step: this one repeats from when that step runs until it is done. -1 for none.
/// </param>
/// <param name="Chance">The probability of each single execution. A skipped execution still counts.</param>
/// <param name="Once">
/// False lets <see cref="Trigger.When"/> fire again, each time the condition becomes true anew.
/// </param>
public sealed record Repeat(SpanDistribution? Every, int? Times, int During, Probability Chance, bool Once);
