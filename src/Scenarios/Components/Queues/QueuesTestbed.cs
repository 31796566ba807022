using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>Declares the workloads, invariant and coverage probe for queues and their workers.</summary>
public static class QueuesTestbed
{
    public static WorkloadKind Users { get; } = new("queues");

    internal static WorkloadKind FailingQueues { get; } = new("failing-queues");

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
        WhyUnknown = "this world plays no clients",
    };

    public static TestbedSlice Slice { get; } = new("queues")
    {
        Promises = [Delivery],
        Observes = [typeof(ProgramTalked)],
        Workloads = [Users, FailingQueues],
        Probes =
            [ProgramTalked.Probe<QueuedMessage>("queues: a message is given again", message => message.Attempt > 1)],
    };
}
