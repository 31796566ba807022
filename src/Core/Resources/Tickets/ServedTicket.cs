using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>One ticket at one arbiter, which reserves it for one site at a time (paper 4.2.4).</summary>
/// <remarks>
/// No time is stored: after a restart the reservation counts from the start. An arbiter to which a ticket is new may
/// have lost a reservation. So it is in quarantine for that long, and only renews a lease that a site still has.
/// </remarks>
/// <param name="since">When this incarnation of the arbiter learnt of the ticket.</param>
internal sealed class ServedTicket(Instant since, TicketRecord stored)
{
    // By site: the reservation time in its last request.
    private readonly SortedDictionary<string, TimeSpan> _asked = new(StringComparer.Ordinal);
    private readonly Instant _since = since;
    private Instant _reservedUntil = stored.Holder == "" ? since : since + stored.Reservation;

    // When the term began here, or the quarantine ended.
    private Instant _openedAt = since;

    public TicketRecord Record { get; private set; } = stored;

    public TicketRecord RecordAt(Instant now) => now >= _reservedUntil ? Record with { Holder = "" } : Record;

    public bool Matches(TicketRequest request) =>
        request.Arbiters == Record.Arbiters && request.Sites.SequenceEqual(Record.Sites);

    public bool IsUnused(Instant now) => !Record.Term.IsGrant && now >= _reservedUntil;

    public TicketAnswer Answer(Instant now, string site, TicketRequest request, Effects effects)
    {
        var before = Record;
        _asked[site] = request.Reservation;
        var quarantine = _since + _asked.Values.Max() - now;
        if (Record.IsQuarantined && quarantine <= TimeSpan.Zero)
            (Record, _openedAt) = (Record with { IsQuarantined = false }, now);
        if (Record.Term.Precedes(request.Newest)) (Record, _openedAt) = (Record with { Term = request.Newest }, now);
        if (request.Action == TicketAction.Release && Record.Holder == site && Record.HeldIn.Precedes(request.Term))
            _reservedUntil = now;
        Record = RecordAt(now);

        var isLeased = request.Term.IsGrant && request.Action switch
        {
            TicketAction.Acquire => request.Term == Record.Term && MayAcquire(now, site),
            TicketAction.Renew => Record.Holder == "" || Record.Holder == site,
            _ => false,
        };
        if (isLeased) Reserve(now, site, request);
        if (Record != before && Record.Term != TicketTerm.None) effects.Write(Record);
        return new TicketAnswer(
            Record.Term, Record.Holder, Record.HeldIn, isLeased, MayAcquire(now, site),
            Record.IsQuarantined ? quarantine : TimeSpan.Zero,
            Record.Sites.FirstOrDefault(each => !_asked.ContainsKey(each), ""),
            _asked.Keys.FirstOrDefault(each => _asked[each] != request.Reservation, ""));
    }

    /// <summary>The site that an operator chose has one reservation time to take it, before any other may.</summary>
    private bool MayAcquire(Instant now, string site) =>
        Record is { IsQuarantined: false, Term.IsGrant: true } && (Record.Holder == "" || Record.Holder == site)
        && (Record.Term.Site == site || Record.HeldIn == Record.Term
            || (now >= _openedAt + _asked[site] && now >= _reservedUntil + _asked[site]));

    /// <summary>A late request, or one with shorter times, takes back nothing.</summary>
    private void Reserve(Instant now, string site, TicketRequest request)
    {
        if (now + request.Reservation > _reservedUntil) _reservedUntil = now + request.Reservation;
        Record = Record with
        {
            Holder = site,
            HeldIn = Record.Holder == site ? Record.HeldIn.OrLater(request.Term) : request.Term,
            Reservation = _reservedUntil - now,
        };
    }
}
