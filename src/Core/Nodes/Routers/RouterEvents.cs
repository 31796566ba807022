using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Subscribes to this node's assessment of its routers, which are the configured addresses that it pings to test its
/// connectivity. The request is answered at once, and again with each change.
/// </summary>
[Wire(36, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WatchRouters : ClientRequest;

/// <summary>The answer to <c>WatchRouters</c>: the assessments of routers, in configuration order.</summary>
[Wire(36, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RoutersTold([Max(ClusterProperties.MaxRouters)] IReadOnlyList<PeerEvidence> Routers)
    : ClientAnswer;

/// <summary>The condition of a router has changed. Sent to the log.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RouterJudged(PeerEvidence Evidence) : Event;

/// <summary>Raised with each round of pings, once the condition of every router is known.</summary>
/// <param name="Reached">
/// How many routers answer; null when the last one has been removed from the configuration.
/// </param>
public sealed record RoutersCounted(int? Reached) : Event;

/// <summary>The timer for the next round of pings.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PingsDue : Alarm;
