using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Measures the round-trip time to each peer (paper 4.2.1) without extra packets. A round is five heartbeats, and its
/// first heartbeat carries an <see cref="Echo"/>. That heartbeat is both a request to every peer and the reply to one
/// peer's request, chosen round-robin.
/// </summary>
internal sealed class RoundTrips(NodeId self, NodeSet nodes)
{
    public const int KeptRounds = 8;

    // By round number modulo KeptRounds: when this node sent the first heartbeat of that round.
    private readonly Instant?[] _askedAt = new Instant?[KeptRounds];

    // By node index: the round and arrival time of each peer's latest request.
    private (int Round, Instant At)[] _questions = new (int, Instant)[nodes.IndexLimit];
    private TimeSpan?[] _last = new TimeSpan?[nodes.IndexLimit];

    // The peers whose latest request has not been answered.
    private NodeSet _asking;

    // The peers that have had their turn in the current round-robin cycle.
    private NodeSet _answered;

    /// <summary>The last round trip to that peer; null before the first one.</summary>
    public TimeSpan? To(NodeId peer) => _last[peer.Index];

    /// <summary>Returns the peers whose last round-trip time was below the limit.</summary>
    public NodeSet Within(TimeSpan limit, NodeSet peers)
    {
        Invariant.That(nodes.Contains(peers));
        foreach (var peer in peers)
            if (To(peer) is not { } trip || trip >= limit)
                peers -= peer;
        return peers;
    }

    public void ApplyNodes(NodeSet next)
    {
        Invariant.That(next.Contains(self));
        nodes = next;
        _asking &= next;
        next.MakeRoomIn(ref _questions);
        next.MakeRoomIn(ref _last);
    }

    /// <summary>Records the start of a round, and returns its echo, which replies to the next waiting peer.</summary>
    public Echo BeginRound(Instant now, ulong round)
    {
        Invariant.That(nodes.Contains(_asking));
        _askedAt[round % KeptRounds] = now;
        if (_asking.IsEmpty) return new Echo(self, Round: 0, HeldMicroseconds: 0);
        if (_answered.Contains(_asking)) _answered = NodeSet.Empty;
        var peer = (_asking - _answered).Lowest;
        _asking -= peer;
        _answered += peer;
        var (asked, at) = _questions[peer.Index];
        Invariant.That(at <= now); // A negative time could not be decoded by any peer.
        var heldMicroseconds = (now - at).Ticks / TimeSpan.TicksPerMicrosecond;
        return new Echo(peer, asked, (int)Math.Min(heldMicroseconds, int.MaxValue));
    }

    /// <summary>Queues the peer's request, and completes a measurement if the echo is a reply to this node.</summary>
    public void Receive(Instant now, NodeId from, ulong round, Echo echo)
    {
        Invariant.That(nodes.Contains(from) && echo.Round < KeptRounds);
        _questions[from.Index] = ((int)(round % KeptRounds), now);
        _asking += from;
        if (echo.Node != self || _askedAt[echo.Round] is not { } askedAt) return;
        // Below zero if the answer is for an earlier round with the same number, or for an earlier incarnation.
        var trip = now - askedAt - TimeSpan.FromMicroseconds(echo.HeldMicroseconds);
        if (trip >= TimeSpan.Zero) _last[from.Index] = trip;
    }
}

/// <summary>The answer to the first heartbeat of a round.</summary>
/// <param name="Node">The node that is answered; the sender if it has none to answer.</param>
/// <param name="Round">The last three bits of that round.</param>
/// <param name="HeldMicroseconds">The time from the arrival of that heartbeat until this answer.</param>
[Wire, Since(2)]
public readonly partial record struct Echo(
    NodeId Node, [Max(RoundTrips.KeptRounds - 1)] int Round, [Max(int.MaxValue)] int HeldMicroseconds);
