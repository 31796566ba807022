using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks, at an arbiter, the sites that are willing to acquire one ticket. This is advisory; safety does not depend on
/// it.
/// </summary>
internal sealed class CandidateSites
{
    // By site: how much of the ticket's resources it could not run (see TicketUse), and when that report expires.
    private readonly SortedDictionary<string, (int Shortfall, Instant Until)> _reports = new(StringComparer.Ordinal);

    // No candidates are named before this time. A handover could overtake a command from a node of release 0.2.0, so
    // each request of such a node postpones it.
    private Instant _hiddenUntil;

    public void RecordRequest(Instant now, string site, TicketRequest request)
    {
        // Silence is the time without a request after which the sender counts as ended. Release 0.2.0 leaves it at
        // zero. A report stays valid for two such periods.
        if (request.Silence == TimeSpan.Zero)
            _hiddenUntil = now + request.Reservation;
        else if (request.Stance != TicketStance.Watches)
            _reports[site] = (request.Shortfall, now + request.Silence + request.Silence);
    }

    /// <summary>Returns the other sites that have recently reported that they could use the ticket.</summary>
    public CandidateSite[] GetOtherCandidates(string site, Instant now) =>
    [
        .. from each in _reports
           where now >= _hiddenUntil && each.Key != site
           where now < each.Value.Until && each.Value.Shortfall < TicketUse.Unusable
           select new CandidateSite(each.Key, each.Value.Shortfall),
    ];
}
