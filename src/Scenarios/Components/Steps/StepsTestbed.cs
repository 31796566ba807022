namespace Ocf.Scenarios;

/// <summary>
/// Declares the facts about the progress of the scenario's own steps, and the swarm features that add faults.
/// </summary>
public static class StepsTestbed
{
    /// <summary>
    /// The invariant that a step's wait ends in time. Unlike other invariants it has no checker, so its factory returns
    /// null: it is judged only where a step of the scenario waits for a condition.
    /// </summary>
    public static Promise Wait { get; } = new(
        "wait",
        Word: "",
        FailureKind.Liveness,
        "what a step waits for comes true in its time",
        "A step waited in vain. Look at what kept its condition from becoming true.",
        static _ => null);

    /// <summary>What the scenario's steps add to the testbed.</summary>
    public static TestbedSlice Slice { get; } = new("steps")
    {
        Features =
        [
            .. DisasterFeatures.All, .. AbsenceFeatures.All, .. ChaosFeatures.All, .. OutageFeatures.All,
            .. TargetedFaultFeatures.All,
        ],
        Facts =
        [
            Fact.OfStep(
                "done", "done(step): that step has come to its end", static (facts, step) => facts.StepDone(step)),
            // One fact for each kind of protocol transition, which is true only in the moment of that transition.
            .. Transition.All.Select(each => each.Fact),
        ],
    };
}
