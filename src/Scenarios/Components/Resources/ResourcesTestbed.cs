using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Declares the invariants, metrics and facts about which resources run where.</summary>
public static class ResourcesTestbed
{
    /// <summary>
    /// Invariant S1. A <see cref="Promise"/> is an invariant. Its arguments are the id, the name, the kind, what it
    /// demands, the advice that is shown after a violation, and the factory of its checker.
    /// </summary>
    public static Promise Exclusive { get; } = new(
        "S1",
        "no-split-brain",
        FailureKind.Safety,
        "a resource is never active on two nodes",
        "Two nodes wrote to what only one may have. Look for a recovery that did not wait for fencing, or a node that "
        + "went on after it had lost quorum.",
        static truth => new ExclusivityChecker(truth))
    {
        Exemptions = [SwitchoverWithoutStopExemption.Definition, ByHandExemption.Definition],
    };

    internal static Promise Constraints { get; } = new(
        "S17",
        "constraints-hold",
        FailureKind.Safety,
        "no action breaks a mandatory order, colocation, ban or capacity",
        "A resource was started before what it needs, or stopped under what needs it. Look at who ordered the action, "
        + "and at what that node knew of the other resource.",
        // Only the simulator has the facts for this check. Elsewhere the report shows WhyUnknown.
        static truth => truth is IServiceTruth exact ? new ConstraintChecker(exact) : null)
    {
        Exemptions =
        [
            UnseenChangeExemption.Definition, LeftAloneExemption.Definition, OutOfReachExemption.Definition,
            StaleDecisionExemption.Definition,
        ],
        WhyUnknown = "no report shows what ran on the other nodes when an action began",
    };

    public static Promise Converges { get; } = new(
        "L1",
        "converges",
        FailureKind.Liveness,
        "after the last fault everything runs that can",
        "After the last fault the cluster did not come together, or did not start what can run. Look at what is sent "
        + "again and again.",
        static truth => new ConvergenceChecker(truth))
    {
        Exemptions =
        [
            UnclearCoreExemption.Definition, MissedChangeExemption.Definition, WaitsForAllExemption.Definition,
            EmptyDisksExemption.Definition, .. RecoveryExemptions.Exemptions, QuorumMovedExemption.Definition,
            NoStoreLeftExemption.Definition,
            ReplicatedStateLostExemption.Definition, LeftAloneExemption.Definition,
        ],
    };

    /// <summary>
    /// The failover time, with one value for each node that a quorate partition lost and fenced. In a split brain it
    /// runs from the network split to the end of fencing, even if no resource had to move. After a crash it runs until
    /// the crashed node's resources run elsewhere. See <see cref="FailoverWatch"/>.
    /// </summary>
    public static Metric FailoverSeconds { get; } = new(
        "failover_seconds",
        MetricUnit.Microseconds,
        "from the fault by which a quorate side lost a node (power lost, process gone, cut off) until that node is " +
        "confirmed off and every resource that ran when the fault came runs again",
        static truth => new FailoverMeter(truth));

    /// <summary>
    /// The total time for which each resource ran nowhere. The second function differs from the first only for a
    /// resource that is still unavailable, for which it returns <c>OpenOutage.Duration</c>.
    /// </summary>
    public static Metric UnavailableSeconds { get; } = Metric.ForOutages(
        "unavailable_seconds",
        "how long, in a whole run, a resource that had been active was active nowhere",
        static truth => MeasureEachResource(truth, resource => GetUnavailableMicroseconds(resource, truth)),
        static truth => MeasureEachResource(
            truth,
            resource => resource.IsUnavailable ? OpenOutage.Duration : GetUnavailableMicroseconds(resource, truth)));

    /// <summary>
    /// The total downtime of each service as its clients see it. See <see cref="ServiceAvailability"/>.
    /// </summary>
    internal static Metric DowntimeSeconds { get; } = Metric.ForOutages(
        "downtime_seconds",
        "how long, in a whole run, the clients of a service were not served; a service that an operator has disabled "
        + "is not down",
        static truth => [.. truth.Availability.Services.Select(service => GetDowntimeMicroseconds(service, truth))],
        static truth =>
        [
            .. truth.Availability.Services.Select(service =>
                service.ShouldRun(truth) && !truth.Availability.IsServed(service.Id)
                    ? OpenOutage.Duration
                    : GetDowntimeMicroseconds(service, truth)),
        ]);

    /// <summary>Registers everything above with the testbed.</summary>
    public static TestbedSlice Slice { get; } = new("resources")
    {
        Features = [.. ResourceFeatures.All, .. ConstraintFeatures.All],
        Promises = [Exclusive, Constraints, Converges],
        Observes = [typeof(AttributesChanged),  typeof(LeftCluster)],
        Metrics = [FailoverSeconds, UnavailableSeconds, DowntimeSeconds],
        Facts = ResourceFacts.All,
        Probes = [.. AgentProbes.All, .. ManagerProbes.All],
    };

    private static long[] MeasureEachResource(ITruth truth, Func<ResourceTruth, long> measure) =>
        [.. Enumerable.Range(0, truth.ResourceCount).Select(truth.Resource).Select(measure)];

    private static long GetDowntimeMicroseconds(ClientService service, ITruth truth) =>
        truth.Availability.GetOutagesSince(service.Id, time: 0).Sum(each => each.Until - each.From)
        / TimeSpan.TicksPerMicrosecond;

    private static long GetUnavailableMicroseconds(ResourceTruth resource, ITruth truth) =>
        resource.Unavailable(truth.Now) / TimeSpan.TicksPerMicrosecond;
}
