using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Declares what scenarios need to test the quorum of process groups. A client joins a group with a quorum rule, and is
/// then notified whether its part of the group has quorum under that rule.
/// </summary>
public static class GroupQuorumTestbed
{
    /// <summary>The workload of clients that join groups with each kind of quorum rule.</summary>
    public static WorkloadKind Members { get; } = new("quorum-members");

    /// <summary>
    /// The invariant L4 (<c>group-quorum-told</c>): all members of a group in one view are eventually notified of the
    /// same quorum state, and that state follows from the group's rule. <see cref="GroupQuorumChecker"/> checks it.
    /// </summary>
    public static Promise Told { get; } = new(
        "L4",
        "group-quorum-told",
        FailureKind.Liveness,
        "the members of a group are told the quorum that its rule gives",
        // The advice after a failure. A "primary" is the part of a group that has quorum.
        "Members in one view were left with different words on their quorum, or with another one than the rule gives. "
        + "Look at what each node knew of the attempts to form a primary, and at the place that it named.",
        // Only the simulator can check this invariant. Elsewhere it stays undecided, for the reason in WhyUnknown.
        static truth => truth is IExactTruth exact ? new GroupQuorumChecker(exact) : null)
    {
        Exemptions = [PrimaryInDoubtExemption.Definition, InheritedRuleExemption.Definition],
        WhyUnknown = "the reports of the nodes do not name the quorum of groups",
    };

    /// <summary>Registers the invariant, the workload and the events that the checker observes.</summary>
    public static TestbedSlice Slice { get; } = new("group-quorum")
    {
        Promises = [Told],
        Observes = [typeof(ProgramTalked), typeof(GroupPrimaryTried), typeof(GroupPrimaryFormed)],
        Workloads = [Members],
    };
}
