using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// A watchdog lease held in reserve (paper 4.4.3). A node may feed its watchdog only when a quorum has granted it a
/// lease, and no lease can be granted while a new view waits for the vote of a witness. The spare lease allows one more
/// feed. Without it the watchdog would reset a survivor that is still waiting for that vote
/// (scenario <c>a-survivor-is-not-reset-while-its-witness-may-still-answer</c>).
/// </summary>
/// <remarks>
/// The spare is requested after the watchdog was fed, and the next feed voids it. So using the spare is equivalent to
/// receiving an ordinary grant late, and the other nodes wait long enough for such a grant anyway. A late
/// <see cref="SpareLeaseDue"/> is safe too, because the watchdog has then already reset the node.
/// </remarks>
internal sealed class SpareLease(NodeId self)
{
    // The number of the current request. It starts far above the numbers of the ordinary lease requests.
    private ulong _requestNumber = 1UL << 48;
    private NodeSet _grantors;
    private bool _isGranted;

    /// <summary>Discards the spare lease. Called when the watchdog is fed.</summary>
    public void Discard()
    {
        _requestNumber++;
        _grantors = NodeSet.Of(self);
        _isGranted = false;
    }

    /// <summary>Requests a spare lease. Called when the device has confirmed the last feed.</summary>
    public void Request(View view, WatchdogTimes times, Effects effects)
    {
        Discard();
        var others = view.Nodes - view.Remotes - self;
        if (others.IsEmpty) return;
        effects.Send(others, new LeaseAsked(view.Id, _requestNumber));
        effects.After(times.SpareLeaseDelay, new SpareLeaseDue(_requestNumber));
    }

    public bool MatchesRequest(LeaseGranted granted) => granted.Number == _requestNumber;

    /// <param name="quorum">The quorum of the view in which the lease was requested.</param>
    public void OnGranted(NodeId grantor, ViewQuorum quorum)
    {
        _grantors += grantor;
        _isGranted = quorum.IsWriteQuorum(_grantors);
    }

    public bool IsGrantedForTimer(SpareLeaseDue due) => _isGranted && due.Number == _requestNumber;
}

/// <summary>
/// The timer that fires just before the watchdog would. It is ignored if the watchdog was fed since the spare lease
/// with this number was requested.
/// </summary>
internal sealed record SpareLeaseDue(ulong Number) : Alarm;
