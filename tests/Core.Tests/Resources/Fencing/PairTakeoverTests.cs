using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

public sealed class PairTakeoverTests
{
    /// <summary>Membership may have proposed such a view before the takeover began.</summary>
    [Fact]
    public void A_view_with_too_low_an_epoch_does_not_release_the_fact()
    {
        var pair = TestConfiguration.Of(2, new QuorumOptions(TwoNode: true));
        var peerIsOff = new OffFact(new NodeId(1), Life: 1, OffReason.Fenced);
        var history = new PromiseRecord(Epoch: 1, Founder: default, LastSeen: [1, 1], IsNew: false);
        var takeover = new PairTakeover();
        takeover.OnStarted(new Started(2, []) { History = history });
        Assert.True(takeover.TryHold(peerIsOff, View(2, 0), pair, new Effects()));

        var effects = new Effects();
        Assert.Null(takeover.OnView(View(3, 0), effects));
        Assert.Equal(Set(1), takeover.HeldPeer);
        var repeated = Assert.IsType<TakeoverBegun>(effects[0].Event);

        Assert.Equal(peerIsOff, takeover.OnView(View(repeated.Epoch + 1, 0), effects));
        Assert.True(takeover.HeldPeer.IsEmpty);
    }
}
