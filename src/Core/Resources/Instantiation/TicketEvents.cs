using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>What a node may do with the resources of an arbitrated ticket.</summary>
internal enum LeaseState
{
    /// <summary>They must stop.</summary>
    None,

    /// <summary>This node has no lease, and has yet to learn whether its site has one.</summary>
    Pending,

    /// <summary>The ticket is revoked or handed over: the coordinator stops them, and none may start.</summary>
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

/// <summary>What this site makes of an arbitrated ticket, or would if it held it.</summary>
/// <param name="Shortfall">How many of its resources would not run; <see cref="Unusable"/> if none would.</param>
/// <param name="Missing">One of those; empty for none, and while that is not known.</param>
/// <param name="IsServing">All that are enabled run.</param>
/// <param name="MayMove">No operator wants one of them to be missing, and the site is able to stop the others.</param>
internal readonly record struct TicketUse(
    string Ticket, int Shortfall, string Missing = "", bool IsServing = false, bool MayMove = false)
{
    public const int Unusable = 65_535;
}

/// <summary>Raised by the manager. A ticket that the list lacks is not known to be usable.</summary>
internal sealed record TicketUsesChanged(IReadOnlyList<TicketUse> Uses) : Event;

/// <summary>
/// Raised by the coordinator: the site is about to lose its quorum to leaving members, which wait for
/// <see cref="SiteClosed"/>.
/// </summary>
/// <param name="Tickets">Those whose resources end with the quorum.</param>
internal sealed record SiteClosing(ViewId View, IReadOnlyList<string> Tickets) : Event;

/// <summary>The tickets are released, or have to expire.</summary>
internal sealed record SiteClosed(ViewId View) : Event;
