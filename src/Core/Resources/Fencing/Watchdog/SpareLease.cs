using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// A lease that is kept for the wait for a witness, in which no view can grant one (paper 4.4.3). Without it the
/// watchdog would reset a survivor whose vote is still due
/// (a-survivor-is-not-reset-while-its-witness-may-still-answer).
/// </summary>
/// <remarks>
/// It is asked for after the watchdog was fed, and the next feeding voids it. So it is no more than an answer that has
/// come late, for which the others wait anyway: a timer that is late finds the node reset.
/// </remarks>
internal sealed class SpareLease(NodeId self)
{
    // Above the numbers of the ordinary requests.
    private ulong _number = 1UL << 48;
    private NodeSet _grantors;
    private bool _isGranted;

    /// <summary>The watchdog is fed.</summary>
    public void Void() => (_number, _grantors, _isGranted) = (_number + 1, NodeSet.Of(self), false);

    /// <summary>The device has confirmed the last feeding.</summary>
    public void Ask(View view, WatchdogTimes times, Effects effects)
    {
        Void();
        var others = view.Nodes - view.Remotes - self;
        if (others.IsEmpty) return;
        effects.Send(others, new LeaseAsked(view.Id, _number));
        effects.After(times.LastMoment, new SpareLeaseDue(_number));
    }

    public bool IsAnsweredBy(LeaseGranted granted) => granted.Number == _number;

    /// <param name="quorum">Of the view in which it was asked for.</param>
    public void OnGranted(NodeId by, ViewQuorum quorum) => _isGranted = quorum.IsWriteQuorum(_grantors += by);

    public bool IsHeldAt(SpareLeaseDue due) => _isGranted && due.Number == _number;
}

/// <summary>The watchdog is about to reset the node, unless it was fed since that request.</summary>
internal sealed record SpareLeaseDue(ulong Number) : Alarm;
