using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks, at an arbiter, the sites that are willing to acquire one ticket. This is advisory; safety does not depend on
/// it.
/// </summary>
internal sealed class CandidateSites
{
    // By site: its last reported shortfall, and when that report expires. The shortfall measures how many of the
    // ticket's resources the site could not run (see TicketUse).
    private readonly SortedDictionary<string, (int Shortfall, Instant Until)> _reports = new(StringComparer.Ordinal);

    // GetOtherCandidates returns nothing before this time, so the site that holds the ticket does not hand it over.
    // Each request from a node of release 0.2.0 postpones the time, because a handover could override an operator's
    // command given at such a node.
    private Instant _hiddenUntil;

    public void RecordRequest(Instant now, string site, TicketRequest request)
    {
        // Silence is how long the sender may send no request before it counts as gone. Release 0.2.0 leaves it zero.
        var isFromOldRelease = request.Silence == TimeSpan.Zero;
        if (isFromOldRelease)
        {
            // Reservation is how long the arbiter must refuse the ticket to other sites.
            _hiddenUntil = now + request.Reservation;
        }
        else if (request.Stance != TicketStance.Watches)
        {
            // Only a site's coordinator reports; its other members just watch. A report lasts two silence periods.
            _reports[site] = (request.Shortfall, now + request.Silence + request.Silence);
        }
    }

    /// <summary>Returns the other sites that have recently reported that they could use the ticket.</summary>
    public CandidateSite[] GetOtherCandidates(string site, Instant now) =>
    [
        .. from report in _reports
           where now >= _hiddenUntil && report.Key != site
           where now < report.Value.Until && report.Value.Shortfall < TicketUse.Unusable
           select new CandidateSite(report.Key, report.Value.Shortfall),
    ];
}
