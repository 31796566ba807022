using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Grants an arbitrated ticket to this site, or revokes it from any. It is done when a majority of the arbiters has
/// stored the command, and is answered by <see cref="OrderAnswered"/>.
/// </summary>
/// <param name="IsForced">The first grant does not wait for all sites and arbiters.</param>
[Wire(42, 4), Since(FeatureLevel.Tickets)]
public sealed partial record ChangeTicket(
    [Max(ArbitratedTicket.MaxNameLength)] string Ticket,
    bool IsGrant,
    bool IsForced) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string AuditText =>
        $"ticket {(IsGrant ? "grant" : "revoke")} {Ticket}{(IsForced ? " --force" : "")}";
}

/// <summary>Asks what this node knows of the arbitrated tickets.</summary>
[Wire(42, 5), Since(FeatureLevel.Tickets)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ListTickets : ClientRequest;

/// <summary>Answers <see cref="ListTickets"/>.</summary>
[Wire(42, 6), Since(FeatureLevel.Tickets)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TicketsListed(
    [Max(ArbitratedTicket.MaxCount)] IReadOnlyList<TicketStatus> Tickets) : ClientAnswer
{
    internal override bool IsObservation => true;
}

/// <summary>The state of one arbitrated ticket, as a node reports it to clients.</summary>
/// <param name="State">One of granted, releasing, elsewhere, vacant, revoked and unknown.</param>
/// <param name="Holder">The site that has it; empty if none has, or that is unknown.</param>
/// <param name="Detail">An explanation of the state, for people to read.</param>
[Wire]
public sealed partial record TicketStatus(
    [Max(ArbitratedTicket.MaxNameLength)] string Ticket,
    [Max(20)] string State,
    [Max(ArbitratedTicket.MaxNameLength)] string Holder,
    [Max(400)] string Detail)
{
    /// <summary>The state of a ticket that this site holds.</summary>
    public const string Granted = "granted";

    /// <summary>The state of a ticket that no site acquires until an operator grants it.</summary>
    public const string Revoked = "revoked";

    /// <summary>Another site holds the ticket, or another cluster with this site's name does.</summary>
    internal const string Elsewhere = "elsewhere";

    /// <summary>The holder of an earlier term keeps the ticket until its resources have stopped.</summary>
    internal const string Releasing = "releasing";

    /// <summary>This node has no lease, and no majority of the arbiters agrees on a holder.</summary>
    internal const string Unknown = "unknown";
}

/// <summary>Lets the status read the states of the arbitrated tickets from the component that keeps them.</summary>
internal interface ITicketStates
{
    IEnumerable<TicketStatus> Tickets { get; }
}
