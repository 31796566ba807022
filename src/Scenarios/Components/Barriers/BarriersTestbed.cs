using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Declares the workload, invariant and coverage probes for barriers, at which clients wait for each other.
/// </summary>
public static class BarriersTestbed
{
    /// <summary>The workload of clients that enter barriers.</summary>
    public static WorkloadKind Parties { get; } = new("barrier-parties");

    /// <summary>
    /// Invariant S11 (barrier-agreement): no party (a client of a barrier) passes before all have entered, and all
    /// parties get the same outcome. A barrier can be used again; a "generation" here is one such use.
    /// </summary>
    public static Promise Agreement { get; } = new(
        "S11",
        "barrier-agreement",
        FailureKind.Safety,
        "no party passes a barrier before all have entered",
        "A party has passed a barrier too early, was told another end of a generation than the others, or was told "
        + "none. Look at the parties that were lost or had withdrawn just before.",
        static truth => truth is IProgramTruth clientTruth ? new BarrierAgreementChecker(clientTruth) : null)
    {
        Exemptions = [ClientOfDegradedNodeExemption.Definition],
        // Why the invariant cannot be checked in a run without simulated clients.
        WhyUnknown = "this world plays no clients",
    };

    public static TestbedSlice Slice { get; } = new("barriers")
    {
        Promises = [Agreement],
        Observes = [typeof(ProgramTalked)],
        Workloads = [Parties],
        Probes =
        [
            ProgramTalked.Probe<BarrierTold>(
                "barriers: parties pass again", response => response is { Parties.Count: > 1, Generation: > 1 }),
            ProgramTalked.Probe<BarrierTold>(
                "barriers: a party withdraws", response => response.Outcome is BarrierOutcome.Withdrawn),
            ProgramTalked.Probe<BarrierTold>(
                "barriers: a party is lost", response => response.Outcome is BarrierOutcome.PartyLost),
        ],
    };
}
