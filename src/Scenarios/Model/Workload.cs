namespace Ocf.Scenarios;

/// <summary>A set of clients that use a service of the cluster or send commands to a component.</summary>
/// <remarks>
/// <c>Clients</c> is the number of clients, and <c>Keys</c> the number of keys that they use, or zero for a kind of
/// workload without keys. The clients begin at <c>From</c>. <c>Line</c> is the workload's line in the scenario file.
/// </remarks>
/// <param name="Via">The resource, or the group, as the scenario names it; empty for clients of a component.</param>
/// <param name="Resources">
/// Indices of the resources that make up the service: it answers on a node where all of them are active.
/// </param>
/// <param name="Think">How long a client waits after a response before it sends its next request.</param>
/// <param name="Until">
/// When the clients stop, or null for the end of the run. The run does not end before this time.
/// </param>
/// <param name="Timeout">How long a client waits for an answer.</param>
public sealed record Workload(
    string Id,
    WorkloadKind Kind,
    string Via,
    IReadOnlyList<int> Resources,
    int Clients,
    int Keys,
    SpanDistribution Think,
    TimeSpan From,
    TimeSpan? Until,
    TimeSpan Timeout,
    int Line);

/// <summary>The requests and responses of a workload's clients in one run.</summary>
public sealed record WorkloadHistory(string Workload, History History);
