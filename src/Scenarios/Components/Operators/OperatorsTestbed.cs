using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Declares the invariants, workloads and swarm features for operator commands.</summary>
public static class OperatorsTestbed
{
    /// <summary>The workload of clients that watch for their node's leave.</summary>
    public static WorkloadKind LeaveWatchers { get; } = new("leave-watchers");

    /// <summary>Invariant L3 (operators-answered): each operator command gets exactly one answer, in time.</summary>
    public static Promise Answered { get; } = new(
        "L3",
        "operators-answered",
        FailureKind.Liveness,
        "every command of an operator is answered once, in time",
        "A client was left without an answer, or got two. Look at what became of its command.",
        static truth => new CommandAnswerChecker(truth))
    {
        Exemptions =
        [
            UnfencedPairExemption.Definition, QuorumIgnoredExemption.Definition,
            ReplicatedStateLostExemption.Definition, SurvivorGivenUpExemption.Definition,
            StaleDecisionExemption.Definition, NoDeciderExemption.Definition, ClientOfDegradedNodeExemption.Definition,
            FencingUnavailableExemption.Definition,
        ],
    };

    /// <summary>Invariant L9 (true-dry-run): a command does what its dry run predicted.</summary>
    internal static Promise TrueDryRun { get; } = new(
        "L9",
        "true-dry-run",
        FailureKind.Liveness,
        "in a calm cluster a command does what its dry run said",
        "A command had an effect that its dry run lacked, or the reverse. Look for a rule of the nodes that the "
        + "forecast does not have.",
        static truth => (truth as IDryRunTruth)?.DryRuns)
    {
        Exemptions = [OpenElectionExemption.Definition, NotAdmittedExemption.Definition],
        // Why the lab cannot judge this invariant. It holds only while nothing else disturbs the cluster ("calm").
        WhyUnknown = "no report shows whether the cluster was calm",
    };

    /// <summary>Invariant L10 (true-conditions): in a settled cluster, <c>ocf query</c> is never wrong.</summary>
    internal static Promise TrueConditions { get; } = new(
        "L10",
        "true-conditions",
        FailureKind.Liveness,
        "when a run has come to rest, `ocf query` on each node gives the true value of each fact, or unknown",
        "A node has answered a condition wrongly. Look for what it takes as known and cannot know.",
        static truth => (truth as IConditionTruth)?.Conditions)
    {
        // Why the lab cannot judge this invariant: it would compare the nodes' status with itself.
        WhyUnknown = "the lab takes some of its facts from the status",
        Exemptions =
        [
            UnheardNodeExemption.Definition, UnheardDeviceExemption.Definition, LossyMemberExemption.Definition,
            UnmonitoredResourceExemption.Definition, SplitPairExemption.Definition, BrokenAgentExemption.Definition,
            CommandInDoubtExemption.Definition, SwitchoverWithoutStopExemption.Definition,
        ],
    };

    /// <summary>Everything that operator commands add to the testbed.</summary>
    public static TestbedSlice Slice { get; } = new("operators")
    {
        Features = OperatorFeatures.All,
        Promises = [Answered, TrueDryRun, TrueConditions],
        Observes = [typeof(OrderTaken), typeof(ProgramTalked)],
        Workloads = [WorkloadKind.RepeatedOrders, LeaveWatchers],
        Facts = LiveFacts.Operators,
    };
}
