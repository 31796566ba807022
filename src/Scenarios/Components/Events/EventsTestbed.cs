using Ocf.Events;

namespace Ocf.Scenarios;

/// <summary>
/// Declares the workloads, invariant and coverage probes for events that clients publish to topics and read.
/// </summary>
public static class EventsTestbed
{
    /// <summary>The workload of clients that publish and read events.</summary>
    public static WorkloadKind Users { get; } = new("events");

    /// <summary>The workload of clients that read the cluster's built-in topics.</summary>
    public static WorkloadKind ClusterReaders { get; } = new("cluster-topics");

    /// <summary>
    /// The invariant S9 (<c>event-order</c>): all readers receive a topic's events once each and in the same order, and
    /// are notified of any that they miss. <see cref="EventOrderChecker"/> checks it.
    /// </summary>
    public static Promise Order { get; } = new(
        "S9",
        "event-order",
        FailureKind.Safety,
        "every event comes once, in one order, and no gap is silent",
        "A client was told an event twice, at another place than others were, or not at all. Look at requests that "
        + "were repeated, and at nodes that have fetched the replicated state.",
        static truth => truth is IProgramTruth clientTruth ? new EventOrderChecker(clientTruth) : null)
    {
        Exemptions = [ClientOfDegradedNodeExemption.Definition, RemovedPublisherExemption.Definition],
        WhyUnknown = "this world plays no clients",
    };

    /// <summary>Bundles the declarations above with the coverage probes, for the test bed to register.</summary>
    public static TestbedSlice Slice { get; } = new("events")
    {
        Promises = [Order],
        Observes = [typeof(ProgramTalked)],
        Workloads = [Users, ClusterReaders],
        Probes =
        [
            ProgramTalked.Probe<EventsTold>("events: a reader catches up", response => response.Events.Count > 1),
            // Place is the index of the events' topic within the request, so it exceeds zero only for a second or later
            // topic.
            ProgramTalked.Probe<EventsTold>("events: a reader of two topics", response => response.Place > 0),
            ProgramTalked.Probe<EventsTold>("events: a reader is told of lost ones", response => response.Lost > 0),
        ],
    };
}
