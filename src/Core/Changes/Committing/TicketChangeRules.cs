using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Objects to changes of <c>tickets</c> that could let two sites run the same resources, or would stop those resources.
/// An arbitrated ticket is declared under <c>tickets</c> and leased by arbiters. A ticket that only constraints name is
/// a manual ticket, which an operator grants.
/// </summary>
internal static class TicketChangeRules
{
    public static IEnumerable<Objection> FindObjections(
        ClusterConfiguration current, ClusterConfiguration next, int protocolLevel)
    {
        foreach (var added in next.ArbitratedTickets.Where(each => current.FindArbitratedTicket(each.Id) is null))
            if (protocolLevel < FeatureLevel.Tickets)
                yield return new Objection($"the ticket '{added.Id}' needs all nodes upgraded");
            else if (IsUsedByConstraint(added, current))
                yield return new Objection(
                    $"what needs the manual ticket '{added.Id}' would stop until the arbiters lease it; "
                    + "add a ticket of another name, grant it, and then change the constraints", CanBeForced: true);

        foreach (var ticket in current.ArbitratedTickets)
        {
            var nextTicket = next.FindArbitratedTicket(ticket.Id);
            if (nextTicket is null && (IsUsedByConstraint(ticket, current) || IsUsedByConstraint(ticket, next)))
                yield return new Objection(
                    $"another site may take the ticket '{ticket.Id}' while its resources run here; "
                    + "first delete them, or their constraints, in a change of its own");
            else if (nextTicket?.IsSameAs(ticket) == false)
                yield return new Objection(
                    $"the sites of the ticket '{ticket.Id}' and the number of its arbiters cannot change; "
                    + "add a ticket of another name, grant it, and then change the constraints");
            else if (nextTicket is not null
                && ticket.Arbiters.FirstOrDefault(each => !HasArbiter(nextTicket, each)) is { } droppedArbiter)
                yield return new Objection(
                    $"another site could still get the ticket '{ticket.Id}' from {droppedArbiter.Host}; "
                    + "stop that arbiter permanently before you replace it", CanBeForced: true);
        }
    }

    /// <summary>Whether any of the ticket constraints, which <c>cluster.Tickets</c> lists, names the ticket.</summary>
    private static bool IsUsedByConstraint(ArbitratedTicket ticket, ClusterConfiguration cluster) =>
        cluster.Tickets.Any(each => each.Ticket == ticket.Id);

    /// <summary>
    /// Whether the ticket still has the arbiter. An arbiter that keeps its key may move to another address.
    /// </summary>
    private static bool HasArbiter(ArbitratedTicket ticket, ArbiterAddress arbiter) => ticket.Arbiters.Any(
        each => each == arbiter || (each.Fingerprint != "" && each.Fingerprint == arbiter.Fingerprint));
}
