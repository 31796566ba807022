using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>One ticket at one arbiter, which reserves it for one site at a time (paper 4.2.4).</summary>
/// <remarks>
/// <para>
/// When the arbiter leases the ticket to a site, the holder, it also reserves it: it refuses the ticket to other sites
/// for the reservation time, which covers the lease and the stop of the resources after it. A reservation also names a
/// lessee, a random id that tells the holder from a clone or a restored backup with the same site name. A term is the
/// version of the ticket's assignment; each grant, revocation or handover begins a new one.
/// </para>
/// <para>
/// No timestamp is stored, so after a restart the reservation counts from the arbiter's start. An arbiter to which a
/// ticket is new may have lost its record of a reservation. It is therefore in quarantine for one reservation time,
/// during which it only renews a lease that a site still has.
/// </para>
/// </remarks>
/// <param name="knownSince">When this incarnation of the arbiter learnt of the ticket.</param>
/// <param name="storedRecord">The ticket's record at that time.</param>
internal sealed class ServedTicket(Instant knownSince, TicketRecord storedRecord)
{
    /// <summary>
    /// The release delay for a site that has handed the ticket to itself, because it may only be restarting.
    /// </summary>
    private static readonly TimeSpan RestartGracePeriod = TimeSpan.FromSeconds(10);

    private readonly CandidateSites _candidates = new();

    // By site: the reservation time in its last request.
    private readonly SortedDictionary<string, TimeSpan> _reservationBySite = new(StringComparer.Ordinal);
    private readonly Instant _knownSince = knownSince;
    private Instant _reservedUntil = storedRecord.Holder == "" ? knownSince : knownSince + storedRecord.Reservation;

    // When the term began here, or the quarantine ended.
    private Instant _termOpenedAt = knownSince;

    // When the lessee of the current reservation last asked.
    private Instant _lesseeLastHeardAt = knownSince;

    // The period during which a clone of the holder is reported. Requests from another lessee under the holder's name
    // begin and extend it.
    private (Instant From, Instant Until) _cloneWarningPeriod;

    // The last holder, if its last request reported that it cannot use the ticket.
    private string? _holderUnableToUseTicket;

    public TicketRecord Record { get; private set; } = storedRecord;

    /// <summary>Returns the record, without its holder if the reservation has expired.</summary>
    public TicketRecord GetRecordAt(Instant now) =>
        now >= _reservedUntil ? Record with { Holder = "", Lessee = 0 } : Record;

    /// <summary>Whether a second cluster keeps asking under the name of the holder.</summary>
    public bool IsCloneAskingAt(Instant now) =>
        now >= _cloneWarningPeriod.From && now < _cloneWarningPeriod.Until && now < _reservedUntil;

    /// <summary>Whether the request describes the ticket with the same sites and number of arbiters.</summary>
    public bool Matches(TicketRequest request) =>
        request.Arbiters == Record.Arbiters && request.Sites.SequenceEqual(Record.Sites);

    /// <summary>Whether the ticket is neither granted nor still reserved.</summary>
    public bool IsUnused(Instant now) => !Record.Term.IsGrant && now >= _reservedUntil;

    /// <summary>
    /// Handles a request: ends the quarantine if it is over, adopts a newer term, releases or reserves the ticket, and
    /// stores the record if it has changed.
    /// </summary>
    public TicketAnswer HandleRequest(Instant now, string site, TicketRequest request, Effects effects)
    {
        var previousRecord = Record;
        _reservationBySite[site] = request.Reservation;
        _candidates.RecordRequest(now, site, request);

        // The quarantine lasts for the longest reservation time that any site asks for.
        var remainingQuarantine = _knownSince + _reservationBySite.Values.Max() - now;
        if (Record.IsQuarantined && remainingQuarantine <= TimeSpan.Zero)
        {
            Record = Record with { IsQuarantined = false };
            _termOpenedAt = now;
        }
        // Newest is the greatest term that the sender has seen or proposed. Adopt it if it is newer than the record's.
        if (Record.Term.Precedes(request.Newest))
        {
            Record = Record with { Term = request.Newest };
            _termOpenedAt = now;
        }
        // A release ends only the sender's own reservation, and only if that was made in an earlier term (HeldIn). So a
        // release that arrives late cannot free a ticket that the site has acquired again.
        if (request.Action == TicketAction.Release && IsHeldBy(site, request) && Record.HeldIn.Precedes(request.Term))
        {
            var isHandoverToSelf = request.Term.IsHandover && request.Term.Site == site;
            ReleaseAt(isHandoverToSelf ? now + RestartGracePeriod : now);
        }

        // Drop the holder if its reservation has expired.
        Record = GetRecordAt(now);
        if (Record.Holder == site) TrackLessee(now, request);

        var isLeased = request.Term.IsGrant && request.Action switch
        {
            TicketAction.Acquire => request.Term == Record.Term && MayAcquire(now, site, request),

            // A lease may be renewed if the ticket is free at this arbiter, or is reserved for the sender. It may also
            // be renewed if it is reserved for the sender's site without a lessee, as sites below protocol level 4 do.
            TicketAction.Renew => Record.Holder == "" || IsHeldBy(site, request)
                || (Record.Holder == site && Record.Lessee == 0),
            _ => false,
        };
        if (isLeased) Reserve(now, site, request);
        // Note whether the holder can run the ticket's resources. Only the site's coordinator reports that; the other
        // members only watch. Shortfall counts the resources that would not run, and is Unusable if none would run.
        var isFromCoordinator = request.Stance != TicketStance.Watches;
        if (Record.Holder == site && isFromCoordinator)
            _holderUnableToUseTicket = request.Shortfall >= TicketUse.Unusable ? site : null;
        if (Record != previousRecord && Record.Term != TicketTerm.None) effects.Write(Record);
        return BuildAnswer(now, site, request, isLeased, remainingQuarantine);
    }

    private TicketAnswer BuildAnswer(
        Instant now, string site, TicketRequest request, bool isLeased, TimeSpan remainingQuarantine)
    {
        var siteThatNeverAsked = Record.Sites.FirstOrDefault(each => !_reservationBySite.ContainsKey(each), "");
        var siteWithOtherReservationTime =
            _reservationBySite.Keys.FirstOrDefault(each => _reservationBySite[each] != request.Reservation, "");
        return new TicketAnswer(
            Record.Term,
            Record.Holder,
            Record.HeldIn,
            isLeased,
            IsAvailable: MayAcquire(now, site, request),
            Quarantine: Record.IsQuarantined ? remainingQuarantine : TimeSpan.Zero,
            Unseen: siteThatNeverAsked,
            Differing: siteWithOtherReservationTime,
            Record.Lessee,
            HasCopy: IsCloneAskingAt(now),
            Record.IsQuarantined ? [] : _candidates.GetOtherCandidates(site, now),
            IsHolderIdle: Record.Holder == _holderUnableToUseTicket);
    }

    private void ReleaseAt(Instant time)
    {
        if (time < _reservedUntil) _reservedUntil = time;
    }

    private bool IsHeldBy(string site, TicketRequest request) =>
        Record.Holder == site && Record.Lessee == request.Lessee;

    /// <summary>
    /// Records which lessee of the holding site has asked, to detect a cloned site. A single request from another
    /// lessee does not count, because a new coordinator may have yet to learn the lessee.
    /// </summary>
    private void TrackLessee(Instant now, TicketRequest request)
    {
        if (Record.Lessee == request.Lessee)
        {
            _lesseeLastHeardAt = now;
        }
        else if (request.Stance != TicketStance.Watches)
        {
            // The coordinator of another lessee is asking. Silence is the longest gap between the requests of a live
            // lessee. The warning begins once such requests have gone on for twice that time, and ends when they have
            // stopped for that time.
            var countsFrom =
                now < _cloneWarningPeriod.Until ? _cloneWarningPeriod.From : now + request.Silence + request.Silence;
            _cloneWarningPeriod = (countsFrom, now + request.Silence);
        }
    }

    /// <summary>
    /// Whether the current reservation lets the sender have the ticket. A reservation for another lessee of the
    /// sender's site can be taken over in two cases. In the first, the sender gave that lessee up at a clean shutdown,
    /// and names it as its predecessor. In the second, that lessee has fallen silent, and the sender has restarted and
    /// found the resources running. Silence alone is not enough: the lessee may be isolated and still run them.
    /// </summary>
    private bool IsFreeFor(Instant now, string site, TicketRequest request)
    {
        if (Record.Holder == "" || IsHeldBy(site, request)) return true;
        if (Record.Holder != site) return false;
        var succeedsLessee = request.Predecessor != 0 && request.Predecessor == Record.Lessee;
        if (succeedsLessee) return true;
        return request.Stance == TicketStance.Inherits && now - _lesseeLastHeardAt >= request.Silence;
    }

    /// <summary>
    /// Whether the sender may acquire the ticket. After an operator's grant, the chosen site has one reservation time
    /// in which only it may. That time counts from the start of the term, or from the end of the last reservation if
    /// that is later.
    /// </summary>
    private bool MayAcquire(Instant now, string site, TicketRequest request)
    {
        if (Record is not { IsQuarantined: false, Term.IsGrant: true } || !IsFreeFor(now, site, request)) return false;
        var isChosenSite = Record.Term.Site == site;
        var wasHeldInThisTerm = Record.HeldIn == Record.Term;
        var needsNoWait = isChosenSite || wasHeldInThisTerm || Record.Term.IsHandover;
        if (needsNoWait) return true;
        return now >= _termOpenedAt + _reservationBySite[site] && now >= _reservedUntil + _reservationBySite[site];
    }

    /// <summary>
    /// Reserves the ticket for the sender. A late request, or one with shorter times, never shortens the reservation.
    /// </summary>
    private void Reserve(Instant now, string site, TicketRequest request)
    {
        if (now + request.Reservation > _reservedUntil) _reservedUntil = now + request.Reservation;
        if (!IsHeldBy(site, request))
        {
            _lesseeLastHeardAt = now;
            _cloneWarningPeriod = default;
        }
        Record = Record with
        {
            Holder = site,
            Lessee = request.Lessee,
            HeldIn = Record.Holder == site ? Record.HeldIn.MaxWith(request.Term) : request.Term,
            Reservation = _reservedUntil - now,
        };
    }
}
