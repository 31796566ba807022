using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Serves tickets at an arbiter (paper 4.2.4). The arbiter learns each ticket from the first request for it, and serves
/// it only to the sites that this request lists. Ticket names are shared by all clusters, so that sites whose files
/// differ still compete for the same ticket.
/// </summary>
internal sealed class TicketService : IArbiterService
{
    /// <summary>The most tickets that may name one site, including those that it no longer uses.</summary>
    public const int MaxPerSite = 64;

    private readonly SortedDictionary<string, ServedTicket> _tickets = new(StringComparer.Ordinal);
    private ulong _lastRecordKey;

    public void Start(Instant now, IReadOnlyList<Record> records)
    {
        foreach (var record in records.OfType<TicketRecord>())
        {
            _tickets[record.Ticket] = new ServedTicket(now, record);
            _lastRecordKey = Math.Max(_lastRecordKey, record.Slot);
        }
    }

    public Message? HandleRequest(Instant now, ArbiterCaller caller, Message request, Effects effects)
    {
        if (request is not TicketRequest ticketRequest) return null;
        var site = caller.Cluster;
        var knownTicket = _tickets.GetValueOrDefault(ticketRequest.Ticket);
        if (IsInvalid(ticketRequest)) return new TicketRefused("the request is invalid");
        if (!ticketRequest.Sites.Contains(site) || knownTicket?.Record.Sites.Contains(site) == false)
            return new TicketRefused($"'{site}' is no site of the ticket with that name; choose another name");
        if (knownTicket is not null && knownTicket.Matches(ticketRequest))
            return knownTicket.HandleRequest(now, site, ticketRequest, effects);

        // The request describes a new ticket, or a known one with other sites or arbiters. A known ticket may be
        // redefined only while it is unused, and only by a sender that has never seen it granted or revoked.
        var senderKnowsNoTerm = ticketRequest.Newest == TicketTerm.None;
        if (knownTicket is not null && !(knownTicket.IsUnused(now) && senderKnowsNoTerm))
            return new TicketRefused("it has other 'sites', or another number of 'arbiters'; compare the files");
        if (knownTicket is null && _tickets.Values.Count(each => each.Record.Sites.Contains(site)) >= MaxPerSite)
            return new TicketRefused($"it has {MaxPerSite} tickets of '{site}'; remove and readmit that cluster");

        if (knownTicket is not null) Remove(knownTicket.Record, effects);
        // A ticket that is new to this arbiter begins in quarantine, during which the arbiter only renews leases. The
        // arbiter may have lost its store, so a site may still have a lease.
        _lastRecordKey++;
        var record = new TicketRecord(
            _lastRecordKey, ticketRequest.Ticket, ticketRequest.Sites, ticketRequest.Arbiters,
            Term: TicketTerm.None, Holder: "", HeldIn: TicketTerm.None, Reservation: TimeSpan.Zero,
            IsQuarantined: true);
        var ticket = new ServedTicket(now, record);
        _tickets[ticketRequest.Ticket] = ticket;
        return ticket.HandleRequest(now, site, ticketRequest, effects);
    }

    /// <summary>
    /// Removes all tickets that name the cluster as a site. The arbiter learns such a ticket again from the next
    /// request of another site, as if it had lost its store.
    /// </summary>
    public void RemoveCluster(string cluster, Effects effects)
    {
        foreach (var ticket in _tickets.Values.Where(each => each.Record.Sites.Contains(cluster)).ToList())
            Remove(ticket.Record, effects);
    }

    public IEnumerable<TicketRecord> GetRecordsAt(Instant now, string site) =>
        _tickets.Values.Where(each => each.Record.Sites.Contains(site)).Select(each => each.GetRecordAt(now));

    /// <summary>Returns the site's tickets for which a second cluster also asks under the site's name.</summary>
    public IEnumerable<string> GetContestedTicketsAt(Instant now, string site) => _tickets.Values
        .Where(each => each.Record.Holder == site && each.IsCloneAskingAt(now))
        .Select(each => each.Record.Ticket);

    private static bool IsInvalid(TicketRequest request)
    {
        // Reservation is how long the arbiter must refuse the ticket to other sites.
        if (request.Reservation <= TimeSpan.Zero || request.Reservation > 3 * ArbitratedTicket.MaxDuration) return true;
        // Silence is the time without a request after which the holder is considered to have ended.
        if (request.Silence < TimeSpan.Zero || request.Silence > ArbitratedTicket.MaxDuration) return true;
        // A sender cannot act in a term that is later than the newest term it knows.
        return request.Newest.Precedes(request.Term);
    }

    private void Remove(TicketRecord record, Effects effects)
    {
        _tickets.Remove(record.Ticket);
        // A record without a term was never stored.
        if (record.Term != TicketTerm.None) effects.Delete(new RecordRange(record.Tag, record.Slot, record.Slot));
    }
}
