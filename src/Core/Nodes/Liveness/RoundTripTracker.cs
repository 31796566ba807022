using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Measures the round-trip time to each peer (paper 4.2.1) without extra packets, by adding data to heartbeats.
/// </summary>
/// <remarks>
/// A round is five heartbeats. The first heartbeat of each round is a request to all peers, and also carries an
/// <see cref="Echo"/> that answers the request of one peer. For example:
/// <list type="number">
/// <item>n1 begins a round, and notes when it sent the request.</item>
/// <item>n2 notes when the request arrived. It answers one waiting peer per round, in round-robin order.</item>
/// <item>When it is the turn of n1, the echo of n2 says how long n2 has held the request.</item>
/// <item>n1 computes the round trip: the time since it sent the request, minus the time that n2 held it.</item>
/// </list>
/// </remarks>
internal sealed class RoundTripTracker(NodeId self, NodeSet nodes)
{
    /// <summary>How many rounds are remembered. An echo identifies a round by its number modulo this length.</summary>
    public const int RoundHistoryLength = 8;

    // By round number modulo RoundHistoryLength: when this node sent the first heartbeat of that round.
    private readonly Instant?[] _requestSentAt = new Instant?[RoundHistoryLength];

    // By node index: the round and arrival time of each peer's latest request.
    private (int Round, Instant At)[] _peerRequests = new (int, Instant)[nodes.IndexLimit];
    private TimeSpan?[] _lastRoundTrips = new TimeSpan?[nodes.IndexLimit];

    // The peers whose latest request has not been answered.
    private NodeSet _waitingPeers;

    // The peers that have had their turn in the current round-robin cycle.
    private NodeSet _answeredInCycle;

    /// <summary>The last round trip to that peer; null before the first one.</summary>
    public TimeSpan? GetLastRoundTrip(NodeId peer) => _lastRoundTrips[peer.Index];

    /// <summary>Returns the peers whose last round-trip time was below the limit.</summary>
    public NodeSet FindPeersFasterThan(TimeSpan limit, NodeSet peers)
    {
        Invariant.That(nodes.Contains(peers));
        foreach (var peer in peers)
            if (GetLastRoundTrip(peer) is not { } roundTrip || roundTrip >= limit)
                peers -= peer;
        return peers;
    }

    /// <summary>Adapts the tables to a changed set of configured nodes.</summary>
    public void ApplyNodes(NodeSet next)
    {
        Invariant.That(next.Contains(self));
        nodes = next;
        _waitingPeers &= next;
        next.MakeRoomIn(ref _peerRequests);
        next.MakeRoomIn(ref _lastRoundTrips);
    }

    /// <summary>Records the start of a round, and returns its echo, which replies to the next waiting peer.</summary>
    public Echo BeginRound(Instant now, ulong round)
    {
        Invariant.That(nodes.Contains(_waitingPeers));
        _requestSentAt[round % RoundHistoryLength] = now;

        // With no request to answer, the echo names this node itself.
        if (_waitingPeers.IsEmpty) return new Echo(self, Round: 0, HeldMicroseconds: 0);
        var haveAllHadTheirTurn = _answeredInCycle.Contains(_waitingPeers);
        if (haveAllHadTheirTurn) _answeredInCycle = NodeSet.Empty;
        var peer = (_waitingPeers - _answeredInCycle).Lowest;
        _waitingPeers -= peer;
        _answeredInCycle += peer;
        var (requestRound, receivedAt) = _peerRequests[peer.Index];
        Invariant.That(receivedAt <= now); // A negative time could not be decoded by any peer.
        var heldMicroseconds = (now - receivedAt).Ticks / TimeSpan.TicksPerMicrosecond;
        return new Echo(peer, requestRound, (int)Math.Min(heldMicroseconds, int.MaxValue));
    }

    /// <summary>Queues the peer's request, and completes a measurement if the echo is a reply to this node.</summary>
    public void Receive(Instant now, NodeId from, ulong round, Echo echo)
    {
        Invariant.That(nodes.Contains(from) && echo.Round < RoundHistoryLength);
        _peerRequests[from.Index] = ((int)(round % RoundHistoryLength), now);
        _waitingPeers += from;
        if (echo.Node != self || _requestSentAt[echo.Round] is not { } sentAt) return;
        // Below zero if the answer is for an earlier round with the same number, or for an earlier incarnation.
        var roundTrip = now - sentAt - TimeSpan.FromMicroseconds(echo.HeldMicroseconds);
        if (roundTrip >= TimeSpan.Zero) _lastRoundTrips[from.Index] = roundTrip;
    }
}

/// <summary>The answer to the first heartbeat of a round.</summary>
/// <param name="Node">The node that is answered; the sender if it has none to answer.</param>
/// <param name="Round">The number of that round, modulo <see cref="RoundTripTracker.RoundHistoryLength"/>.</param>
/// <param name="HeldMicroseconds">The time from the arrival of that heartbeat until this answer.</param>
[Wire, Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct Echo(
    NodeId Node, [Max(RoundTripTracker.RoundHistoryLength - 1)] int Round, [Max(int.MaxValue)] int HeldMicroseconds);
