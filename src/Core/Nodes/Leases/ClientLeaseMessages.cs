using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>A member asks the others to renew the lease under which its clients hold locks and leads.</summary>
/// <param name="Until">The end of the lease, in ticks of the sender's clock.</param>
/// <param name="Length">How far ahead that was when the sender asked.</param>
/// <param name="Expired">The nodes outside the view whose last lease from the sender has expired.</param>
[Wire(37, 0), Since(3)]
public sealed partial record ClientLeaseWanted(ViewId View, long Until, TimeSpan Length, NodeSet Expired) : Message
{
    internal override bool IsPlausible => Length > TimeSpan.Zero && Length.Ticks < long.MaxValue / 4;
}

/// <summary>The sender is in the same view, and passes on nothing of the receiver before the lease ends.</summary>
/// <param name="Until">As it was asked.</param>
/// <param name="ExpiredIn">The last view in which the sender has reported the receiver's lease as expired.</param>
/// <param name="WaitsForFencing">The sender passes nothing on before the receiver has lost its power.</param>
[Wire(37, 1), Since(3)]
public sealed partial record ClientLeaseGranted(ViewId View, long Until, ViewId ExpiredIn, bool WaitsForFencing = false)
    : Message;

/// <summary>The members of that view have renewed the lease of this node.</summary>
internal sealed record ClientLeaseRenewed(ViewId View, Instant Until) : Event;

/// <summary>This node has no lease, so others may get what its clients hold. Also raised at its start.</summary>
internal sealed record ClientLeaseEnded : Event;

/// <summary>Fencing has taken the place of leases: the clients of this node keep what they hold.</summary>
internal sealed record ClientLeaseWaived : Event;

/// <summary>These nodes outside the view have no lease any more.</summary>
internal sealed record PeerLeasesExpired(ViewId View, NodeSet Nodes) : Event;

internal sealed record LeaseRenewalDue : Alarm;

internal sealed record LeaseEndDue : Alarm;
