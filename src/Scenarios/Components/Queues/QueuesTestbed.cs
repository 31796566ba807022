using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>Declares the workloads, invariant and coverage probe for queues and their workers.</summary>
public static class QueuesTestbed
{
    /// <summary>The workload in which clients use queues normally.</summary>
    public static WorkloadKind Users { get; } = new("queues");

    /// <summary>The workload in which workers fail on some messages.</summary>
    internal static WorkloadKind FailingQueues { get; } = new("failing-queues");

    /// <summary>The invariant S12 (queue-delivery), which <see cref="QueueDeliveryChecker"/> checks.</summary>
    public static Promise Delivery { get; } = new(
        "S12",
        "queue-delivery",
        FailureKind.Safety,
        "each message of a queue is finished once, and none is lost",
        "A message went to two workers in one attempt, came again after it was finished, or never came. Look at "
        + "requests that were repeated, and at workers that were lost just before.",
        static truth => truth is IProgramTruth clientTruth ? new QueueDeliveryChecker(clientTruth) : null)
    {
        Exemptions = [ClientOfDegradedNodeExemption.Definition],
        // Shown if the test environment runs no clients, so that the invariant cannot be checked.
        WhyUnknown = "this world plays no clients",
    };

    /// <summary>Registers all of the above with the testbed. A probe counts how often runs reach a case.</summary>
    public static TestbedSlice Slice { get; } = new("queues")
    {
        Promises = [Delivery],
        // ProgramTalked is raised for each request and response of a client.
        Observes = [typeof(ProgramTalked)],
        Workloads = [Users, FailingQueues],
        Probes =
            [ProgramTalked.Probe<QueuedMessage>("queues: a message is given again", message => message.Attempt > 1)],
    };
}
