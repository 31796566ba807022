using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// A member asks the others to renew the lease under which its clients hold locks and election leads.
/// </summary>
/// <param name="Until">The end of the lease, in ticks of the sender's clock.</param>
/// <param name="Length">The time from the sending of this request to the end of the lease.</param>
/// <param name="Expired">The nodes outside the view whose last lease from the sender has expired.</param>
[Wire(37, 0), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ClientLeaseWanted(ViewId View, long Until, TimeSpan Length, NodeSet Expired) : Message
{
    // The upper limit leaves room for the margin that a grantor adds to the length, so that the sum cannot overflow.
    internal override bool IsPlausible => Length > TimeSpan.Zero && Length.Ticks < long.MaxValue / 4;
}

/// <summary>
/// Grants a lease: the sender is in the same view, and will not reassign what the receiver's clients hold before the
/// lease ends.
/// </summary>
/// <param name="Until">The end of the lease, copied from the request.</param>
/// <param name="ExpiredIn">The last view in which the sender has reported the receiver's lease as expired.</param>
/// <param name="WaitsForFencing">True if the sender reassigns nothing until the receiver has been powered off.</param>
[Wire(37, 1), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ClientLeaseGranted(ViewId View, long Until, ViewId ExpiredIn, bool WaitsForFencing = false)
    : Message;

/// <summary>The members of the given view have renewed the lease of this node.</summary>
internal sealed record ClientLeaseRenewed(ViewId View, Instant Until) : Event;

/// <summary>
/// This node has no lease, so what its clients hold may be given to others. Also raised when the node starts.
/// </summary>
internal sealed record ClientLeaseEnded : Event;

/// <summary>Fencing has taken the place of leases: the clients of this node keep what they hold.</summary>
internal sealed record ClientLeaseWaived : Event;

/// <summary>These nodes outside the view have no lease any more.</summary>
internal sealed record PeerLeasesExpired(ViewId View, NodeSet Nodes) : Event;

/// <summary>The periodic timer for requesting a renewal of this node's lease.</summary>
internal sealed record LeaseRenewalDue : Alarm;

/// <summary>The timer for the moment at which this node's lease expires unless it has been renewed.</summary>
internal sealed record LeaseEndDue : Alarm;
