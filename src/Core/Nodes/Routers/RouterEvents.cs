using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>How does this node judge its routers? Answered at once, and again with each change.</summary>
[Wire(36, 0), Since(2)]
public sealed partial record WatchRouters : ClientRequest;

/// <summary>The judgements of routers, in the order of the configuration.</summary>
[Wire(36, 1), Since(2)]
public sealed partial record RoutersTold([Max(ClusterProperties.MaxRouters)] IReadOnlyList<PeerEvidence> Routers)
    : ClientAnswer;

/// <summary>The condition of a router has changed. Sent to the log.</summary>
public sealed record RouterJudged(PeerEvidence Evidence) : Event;

/// <summary>Raised with each round of pings, once all routers are judged.</summary>
/// <param name="Reached">How many of them answer; null when the last one has left the configuration.</param>
public sealed record RoutersCounted(int? Reached) : Event;

/// <summary>Each router gets its next ping.</summary>
public sealed record PingsDue : Alarm;
