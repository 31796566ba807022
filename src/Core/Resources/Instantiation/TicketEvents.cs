using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// What a node may do with the resources of an arbitrated ticket, which is a ticket that a site holds by a lease.
/// </summary>
internal enum LeaseState
{
    /// <summary>The resources must stop.</summary>
    None,

    /// <summary>This node has no lease, and has yet to learn whether its site has one.</summary>
    Pending,

    /// <summary>
    /// The ticket is being revoked or handed over: the coordinator stops the resources, and none may start.
    /// </summary>
    Draining,

    /// <summary>This node has a lease, so the resources may start and run.</summary>
    Held,
}

/// <summary>This node's lease on an arbitrated ticket.</summary>
/// <param name="Until">When the node stops the resources by itself.</param>
internal readonly record struct TicketLease(string Ticket, LeaseState State, Instant Until);

/// <summary>This node's leases on all arbitrated tickets. Also raised at each renewal and expiry.</summary>
internal sealed record TicketLeasesChanged(IReadOnlyList<TicketLease> Leases) : Event;

/// <summary>
/// Raised by the resource executor to report which arbitrated tickets this node no longer uses. <c>Tickets</c> lists
/// the idle ones: none of their resources is active on this node, and none can start. A ticket whose lease is
/// <see cref="LeaseState.Held"/> is never idle, because a start may be queued just as the ticket is revoked.
/// </summary>
internal sealed record TicketsIdle(IReadOnlyList<string> Tickets) : Event
{
    /// <summary>
    /// The tickets whose lease is <see cref="LeaseState.Pending"/>, although a resource already runs on this node in
    /// the role that needs the ticket.
    /// </summary>
    public IReadOnlyList<string> Running { get; init; } = [];

    /// <summary>
    /// The tickets that have no active resource on this node, even if their lease is held. Empty unless this node is
    /// leaving the cluster.
    /// </summary>
    public IReadOnlyList<string> Stopped { get; init; } = [];
}

/// <summary>How well this site serves the resources of an arbitrated ticket, or would if it held the ticket.</summary>
/// <param name="Shortfall">
/// The number of the ticket's resources that would not run at this site; <see cref="Unusable"/> if none would run.
/// </param>
/// <param name="Missing">
/// One of the resources that would not run; empty if there is none, or it is not known yet.
/// </param>
/// <param name="IsServing">All enabled resources of the ticket are running.</param>
/// <param name="MayMove">
/// Whether the ticket may move to another site. That requires that no resource of the ticket is down at an operator's
/// request, and that this site is able to stop the running ones.
/// </param>
internal readonly record struct TicketUse(
    string Ticket, int Shortfall, string Missing = "", bool IsServing = false, bool MayMove = false)
{
    public const int Unusable = 65_535;
}

/// <summary>
/// Raised by the manager with how well this site can serve each ticket. A ticket that the list lacks is not known to be
/// usable.
/// </summary>
internal sealed record TicketUsesChanged(IReadOnlyList<TicketUse> Uses) : Event;

/// <summary>
/// Raised by the coordinator when so many members are leaving that the site will lose its quorum. Those members wait
/// for <see cref="SiteClosed"/> before they leave.
/// </summary>
/// <param name="Tickets">The tickets whose resources stop when the quorum ends.</param>
internal sealed record SiteClosing(ViewId View, IReadOnlyList<string> Tickets) : Event;

/// <summary>The answer to <see cref="SiteClosing"/>: the tickets have been released, or are left to expire.</summary>
internal sealed record SiteClosed(ViewId View) : Event;
