using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class HeldAcknowledgementsTests
{
    private readonly List<(int Peer, int Sequence)> _sent = [];
    private readonly HeldAcknowledgements _held;

    public HeldAcknowledgementsTests() =>
        _held = new((peer, acknowledge) => _sent.Add((peer.Index, (int)acknowledge.Sequence)));

    [Fact]
    public void The_last_one_to_each_peer_leaves_when_the_first_is_due()
    {
        const int due = 100 + HeldAcknowledgements.MaxDelayMs;
        Hold(peer: 1, sequence: 1, now: 100);
        Hold(peer: 2, sequence: 7, now: due - 1);
        Hold(peer: 1, sequence: 2, now: due - 1);
        _held.ReleaseIfDue(due - 1);
        Assert.Equal((0, 1), (_sent.Count, _held.GetMillisecondsUntilDue(due - 1)));
        _held.ReleaseIfDue(due);
        Assert.Equal([(1, 2), (2, 7)], _sent);
        Assert.Equal(Timeout.Infinite, _held.GetMillisecondsUntilDue(due));
    }

    [Fact]
    public void A_busy_link_does_not_wait_for_the_time()
    {
        const int joined = HeldAcknowledgements.MaxMerged;
        for (var sequence = 1; sequence <= 2 * joined + 1; sequence++) Hold(peer: 1, sequence, now: 0);
        Assert.Equal([(1, joined), (1, 2 * joined)], _sent);
    }

    private void Hold(byte peer, int sequence, long now) =>
        _held.Hold(new NodeId(peer), new Acknowledge(1, 1, 1, (ulong)sequence), now);
}
