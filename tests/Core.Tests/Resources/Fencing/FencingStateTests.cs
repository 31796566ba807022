using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

public sealed class FencingStateTests
{
    private static readonly NodeId Self = new(0);
    private static readonly NodeId Peer = new(1);

    /// <summary>
    /// The daemon has restarted without a reboot, so it trusts the stored fact. But an operator may have confirmed this
    /// node as off meanwhile, which has let the peer take over.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_stored_fact_about_the_peer_of_a_pair_is_dropped_if_that_peer_serves(bool isServing)
    {
        var state = new FencingState(Self, TestConfiguration.Of(2, new QuorumOptions(TwoNode: true)));
        var stored = new OffRecord(new OffFact(Peer, Life: 1, OffReason.Fenced), "this boot");
        state.Restore(new Started(2, [stored]) { Boot = "this boot" }, new Effects());

        var keptOutPeer = new PeerDiffers(Peer, Incarnation: 2, IsKeptOut: true) { IsServing = isServing };
        state.OnPeerDiffers(keptOutPeer, new Effects());
        Assert.Equal(isServing ? [] : [stored.Fact], state.OffFacts);
    }
}
