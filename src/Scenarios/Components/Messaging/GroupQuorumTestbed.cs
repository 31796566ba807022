using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>Declares the invariant and workload for the quorum state that members of process groups receive.</summary>
public static class GroupQuorumTestbed
{
    /// <summary>The workload of clients that join groups with each kind of quorum rule.</summary>
    public static WorkloadKind Members { get; } = new("quorum-members");

    /// <summary>The invariant L4, which <see cref="GroupQuorumChecker"/> checks.</summary>
    public static Promise Told { get; } = new(
        "L4",
        "group-quorum-told",
        FailureKind.Liveness,
        "the members of a group are told the quorum that its rule gives",
        "Members in one view were left with different words on their quorum, or with another one than the rule gives. "
        + "Look at what each node knew of the attempts to form a primary, and at the place that it named.",
        static truth => truth is IExactTruth exact ? new GroupQuorumChecker(exact) : null)
    {
        Exemptions = [PrimaryInDoubtExemption.Definition, InheritedRuleExemption.Definition],
        WhyUnknown = "the reports of the nodes do not name the quorum of groups",
    };

    public static TestbedSlice Slice { get; } = new("group-quorum")
    {
        Promises = [Told],
        Observes = [typeof(ProgramTalked), typeof(GroupPrimaryTried), typeof(GroupPrimaryFormed)],
        Workloads = [Members],
    };
}
