using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Declares what the tests of the replicated state consist of: an invariant, a metric, and the workloads, which are
/// kinds of simulated clients.
/// </summary>
public static class StateTestbed
{
    internal static WorkloadKind Semaphores { get; } = new("semaphores");

    internal static WorkloadKind TransientKeys { get; } = new("transient-keys");

    /// <summary>Invariant S6: all nodes apply the same commands in the same order, with the same results.</summary>
    public static Promise StateAgreement { get; } = new(
        "S6",
        "state-agreement",
        FailureKind.Safety,
        "what was once agreed on is never lost, changed or put in another order",
        "Two nodes have applied different commands at the same place of the log, or came to different results. Look at "
        + "the members that held the command when it was taken for agreed on.",
        static truth => truth is IExactTruth exact ? new StateAgreementChecker(exact) : null)
    {
        Exemptions = [SurvivorGivenUpExemption.Definition, ClientOfDegradedNodeExemption.Definition],
        // Shown where the invariant cannot be checked, that is, outside the simulator.
        WhyUnknown = "the reports of the nodes do not name every command that they apply",
    };

    public static Metric Revision { get; } = Metric.AtEnd(
        "state_revision",
        MetricUnit.Count,
        "how many commands the replicated state had applied at the end of a run, on the node that knows most",
        static truth => [GetNewestRevision(truth)]);

    /// <summary>Registers all of the above with the test framework.</summary>
    public static TestbedSlice Slice { get; } = new("state")
    {
        Features =
        [
            // One in three generated scenarios gets 12 clients that compete in 4 elections, and hold each lead for
            // long. So at any moment most nodes host a leader, and other candidates wait to succeed it.
            new("long-lived leaders", OneIn: 3, draft => draft.AddWorkload(
                $"id: leaders, kind: state-holder, clients: 12, keys: 4, think: 5s..15s, until: "
                + $"{ScenarioDraft.WorkloadEnd}")),
        ],
        Promises = [StateAgreement],
        Metrics = [Revision],
        Observes = [typeof(StateApplied)],
        Probes = StateProbes.All,
        Workloads =
        [
            WorkloadKind.StateRegister, WorkloadKind.StateHolder, WorkloadKind.StateWatcher, Semaphores, TransientKeys,
        ],
        Facts = LiveFacts.State,
    };

    private static long GetRevision(IFacts facts, NodeId node) =>
        ReplicatedState.RevisionGauge.ReadFrom(facts.StatusOf(node, ReplicatedState.RevisionGauge.Component)) ?? 0;

    private static long GetNewestRevision(IFacts facts)
    {
        var newest = 0L;
        foreach (var node in facts.Nodes) newest = Math.Max(newest, GetRevision(facts, node));
        return newest;
    }
}
