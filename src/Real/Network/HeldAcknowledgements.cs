using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Real;

/// <summary>
/// Delays the acknowledgements of the <see cref="Link"/> briefly and sends only the latest, because they are
/// cumulative. Otherwise every second datagram would be an acknowledgement, and would wake its receiver. To the link
/// this looks like a network that delays some datagrams and loses others.
/// </summary>
internal sealed class HeldAcknowledgements(Action<NodeId, Acknowledge> send)
{
    /// <summary>
    /// The most acknowledgements that are merged into one. It is a quarter of a link's window, so that the sender need
    /// not stop.
    /// </summary>
    public const int MaxMerged = 8;

    /// <summary>The longest delay, in milliseconds; far below the link's retransmission timeout.</summary>
    public const int MaxDelayMs = 5;

    private readonly (Acknowledge Last, int Count)[] _held = new (Acknowledge, int)[NodeSet.Capacity];
    private NodeSet _peers;
    private long _deadline;

    /// <summary>Delays an acknowledgement, replacing the one that is already held for that peer.</summary>
    /// <param name="now">The current time in milliseconds, the unit of all times in this class.</param>
    public void Hold(NodeId peer, Acknowledge acknowledge, long now)
    {
        if (_peers.IsEmpty) _deadline = now + MaxDelayMs;
        _peers += peer;
        _held[peer.Index] = (acknowledge, _held[peer.Index].Count + 1);
        if (_held[peer.Index].Count == MaxMerged) Release(peer);
    }

    /// <summary>Returns the milliseconds until the held acknowledgements must be sent; -1 if none is held.</summary>
    public int GetMillisecondsUntilDue(long now) =>
        _peers.IsEmpty ? Timeout.Infinite : (int)Math.Max(0, _deadline - now);

    public void ReleaseIfDue(long now)
    {
        if (GetMillisecondsUntilDue(now) == 0) ReleaseTo(_peers);
    }

    /// <summary>
    /// Sends the held acknowledgements for these peers, for example because a packet goes to them anyway.
    /// </summary>
    public void ReleaseTo(NodeSet peers)
    {
        foreach (var peer in _peers & peers) Release(peer);
    }

    private void Release(NodeId peer)
    {
        send(peer, _held[peer.Index].Last);
        _held[peer.Index] = default;
        _peers -= peer;
    }
}
