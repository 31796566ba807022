namespace Ocf.Scenarios;

/// <summary>
/// Declares the invariants against wrong decisions that harm a service's users even though no resource ever runs twice.
/// </summary>
/// <remarks>
/// The last argument of each <c>Promise</c> creates the invariant's checker. It returns null outside the simulator,
/// where the nodes' reports are the only source of facts. <c>WhyUnknown</c> then explains why the verdict is unknown.
/// </remarks>
internal static class ServicesTestbed
{
    public static Promise NoLostWrite { get; } = new(
        "S14",
        "no-lost-write",
        FailureKind.Safety,
        "no acknowledged write is lost by a promotion",
        "An outdated copy of a database became the primary. Look at the promotion scores and the data status that "
        + "the coordinator had, and at how old they were.",
        static truth => truth is IServiceTruth serviceTruth ? new LostWriteChecker(serviceTruth) : null)
    {
        Exemptions =
        [
            AsynchronousLagExemption.Definition, ForcedPromotionExemption.Definition,
            ReplicatedStateLostExemption.Definition, SurvivorGivenUpExemption.Definition,
        ],
        WhyUnknown = "no report shows which writes a copy of a database has",
    };

    public static Promise NoForbiddenStart { get; } = new(
        "S15",
        "no-forbidden-start",
        FailureKind.Safety,
        "nothing starts against a committed ticket, ban or disable",
        "A resource was started or promoted although the replicated state forbids it. Look for a coordinator that "
        + "planned from an outdated copy.",
        static truth => truth is IServiceTruth serviceTruth ? new ForbiddenStartChecker(serviceTruth) : null)
    {
        Exemptions =
        [
            SurvivorGivenUpExemption.Definition, UnfencedPairExemption.Definition, QuorumIgnoredExemption.Definition,
            BeforeLevel3Exemption.Definition, ReplicatedStateLostExemption.Definition,
            StaleDecisionExemption.Definition, CommandInDoubtExemption.Definition,
        ],
        WhyUnknown = "no report shows what was committed when an action began",
    };

    public static Promise NoNeedlessDemotion { get; } = new(
        "L5",
        "no-needless-demotion",
        FailureKind.Liveness,
        "no healthy primary is demoted without a cause",
        "A primary lost its role although nothing had failed and no operator had asked for it. Look for a "
        + "coordinator that planned from outdated promotion scores.",
        static truth => truth is IServiceTruth serviceTruth ? new NeedlessDemotionChecker(serviceTruth) : null)
    {
        Exemptions =
        [
            WeighedPlacementExemption.Definition, ReplicatedStateLostExemption.Definition,
            NotAdmittedExemption.Definition,
        ],
        WhyUnknown = "no report shows whether a primary was healthy when it was demoted",
    };

    public static Promise NoFenceLoop { get; } = new(
        "L6",
        "no-fence-loop",
        FailureKind.Liveness,
        "no node is fenced again and again for one fault",
        "The return of a fenced node had it fenced again. Look at what it does between its start and the next fencing.",
        static truth => truth is IServiceTruth serviceTruth ? new FenceLoopChecker(serviceTruth) : null)
    {
        Exemptions = [UnconfirmedFencingExemption.Definition, FenceLoopAllowedExemption.Definition],
        WhyUnknown = "no report shows whether a node had a new fault when it was fenced",
    };

    public static Promise NoFalseOk { get; } = new(
        "L8",
        "no-false-ok",
        FailureKind.Liveness,
        "the health is not OK while a wanted service is down for long",
        "The status called the cluster healthy during an outage. Look for a failure that was not reported to the "
        + "coordinator, or a stopped resource that the verdict takes for intended.",
        static truth => truth is IServiceTruth serviceTruth ? new HiddenOutageChecker(serviceTruth) : null)
    {
        Exemptions = [UnnoticedDeathExemption.Definition, BrokenAgentExemption.Definition],
        WhyUnknown = "no report shows the health that a node would have given at each moment",
    };

    internal static Promise ServedDuringFaults { get; } = new(
        "L11",
        "served-during-faults",
        FailureKind.Liveness,
        "during a fault that the architecture survives, clients are served again within a bound",
        "A service stayed down although the nodes without a fault could have run it. Look at which node has quorum, "
        + "at who was fenced, and at what is tried again and again.",
        static truth => truth is IServiceTruth serviceTruth ? new ServedDuringFaultsChecker(serviceTruth) : null)
    {
        IsOnRequest = true,
        Exemptions = RecoveryExemptions.Exemptions,
        WhyUnknown = "no report shows which nodes a fault has struck",
    };

    public static TestbedSlice Slice { get; } = new("services")
    {
        Promises = [NoLostWrite, NoForbiddenStart, NoNeedlessDemotion, NoFenceLoop, NoFalseOk, ServedDuringFaults],
    };
}
