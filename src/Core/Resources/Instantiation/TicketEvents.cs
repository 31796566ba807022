using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What a node may do with the resources of an arbitrated ticket.</summary>
internal enum LeaseState
{
    /// <summary>They must stop.</summary>
    None,

    /// <summary>This node has no lease, and has yet to learn whether its site has one.</summary>
    Pending,

    /// <summary>An operator has revoked the ticket: the coordinator stops them, and none may start.</summary>
    Draining,
    Held,
}

/// <param name="Until">When the node stops the resources by itself.</param>
internal readonly record struct TicketLease(string Ticket, LeaseState State, Instant Until);

/// <summary>All arbitrated tickets of this node. Raised at each renewal and expiry too.</summary>
internal sealed record TicketLeasesChanged(IReadOnlyList<TicketLease> Leases) : Event;

/// <summary>
/// Raised by the executor: the arbitrated tickets of which no resource is active on this node, and none can start. A
/// ticket that is held is never idle, because a start may be queued beside the news of its revocation.
/// </summary>
internal sealed record TicketsIdle(IReadOnlyList<string> Tickets) : Event
{
    /// <summary>The pending tickets of which a resource runs on this node, in the role that needs them.</summary>
    public IReadOnlyList<string> Running { get; init; } = [];

    /// <summary>While this node leaves: the tickets of which no resource is active on it, held or not.</summary>
    public IReadOnlyList<string> Stopped { get; init; } = [];
}
