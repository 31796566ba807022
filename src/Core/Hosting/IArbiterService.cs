using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>The sender of a request to an arbiter, as the transport has authenticated it.</summary>
internal readonly record struct ArbiterCaller(string Cluster, NodeId Node);

/// <summary>
/// One service of an arbiter, as a deterministic state machine. It only answers requests, so it has no timers. Its
/// effects are writes and deletions, and no answer is sent until all earlier effects are durable.
/// </summary>
internal interface IArbiterService
{
    /// <summary>Restores the service's state when the arbiter starts.</summary>
    /// <param name="records">The whole store, with the records of other services.</param>
    void Start(Instant now, IReadOnlyList<Record> records);

    /// <summary>Handles a request and returns the answer; null if the request is for another service.</summary>
    Message? HandleRequest(Instant now, ArbiterCaller caller, Message request, Effects effects);

    /// <summary>
    /// Deletes what the service has stored for a cluster that the operator has removed from the arbiter.
    /// </summary>
    void RemoveCluster(string cluster, Effects effects);
}
