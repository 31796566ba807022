using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>When the wait for a watchdog proves a reset. The last incarnation of the lost node is 5.</summary>
public sealed class ArmedWatchdogsTests
{
    private const string NotReported = "has not reported that its watchdog is armed";

    private static readonly NodeId Peer = new(1);
    private static readonly NodeId Lost = new(2);
    private static readonly WatchdogTerms Terms = new(TimeSpan.FromSeconds(16), false);
    private static readonly WatchdogFact Silent = new(Lost, Terms, 0, 0, default);

    [Fact]
    public void A_node_that_has_never_had_another_file_needs_no_report() => Assert.Empty(Warnings(Silent));

    [Theory]
    [InlineData(5, 0, false)]
    [InlineData(5, 4, false)]
    [InlineData(5, 5, true)]
    [InlineData(4, 4, true)]
    public void The_last_doubted_incarnation_or_a_later_one_must_report(ulong doubted, ulong armed, bool isProof)
    {
        var warnings = Warnings(Silent with { Doubted = doubted, Incarnation = armed, Armed = Terms });
        if (isProof) Assert.Empty(warnings);
        else Assert.Contains(NotReported, Assert.Single(warnings));
    }

    [Fact]
    public void A_node_that_cannot_open_its_device_is_not_reset() => Assert.Equal(
        "cannot fence n2 by dog: the node has reported that it cannot arm its watchdog; start Ocf there, or switch it "
        + "off and run 'ocf fence confirm'",
        Assert.Single(Warnings(Silent with { Incarnation = 5 })));

    [Fact]
    public void A_node_with_a_pill_is_not_reset_by_the_end_of_its_lease() => Assert.Contains(
        "with a poison pill",
        Assert.Single(Warnings(Silent with { Incarnation = 5, Armed = Terms with { HasPill = true } })));

    [Fact]
    public void A_member_with_another_file_casts_doubt() =>
        Assert.Contains(NotReported, Assert.Single(Warnings(Silent with { Configured = default })));

    [Fact]
    public void An_incarnation_with_another_file_is_doubted_also_after_a_restart()
    {
        var before = Node().Deliver(new Started(1, []) { Level = FeatureLevel.ArmedWatchdogs });
        var records = before.Deliver(new PeerDiffers(Lost, 5, false)).Take<WatchdogRecord>();
        Assert.Contains(NotReported, Assert.Single(Warnings(Silent, records)));
    }

    private static ComponentBench Node() => new(NewFencer(), default);

    private static Fencer NewFencer()
    {
        var cluster = ChangingCluster.WithVotes(1, 1, 1);
        var dog = cluster.Fencing[0] with { Id = "dog", Agent = FencingDevice.WatchdogAgent, Timeout = Terms.Timeout };
        return new Fencer(default, cluster with { Fencing = [dog] });
    }

    private static string[] Warnings(WatchdogFact ofPeer, params WatchdogRecord[] stored)
    {
        var fencer = NewFencer();
        var view = TestViews.View(1, 0, 1) with { Level = FeatureLevel.ArmedWatchdogs, LastSeen = [1, 1, 5] };
        new ComponentBench(fencer, default).Deliver(new Started(1, stored)).Deliver(new QuorumDecided(view, true))
            .Deliver(Peer, new WatchdogNotice(view.Id, [ofPeer])).Deliver(Peer, new OffNotice(view.Id, []));
        return [.. ((IReported)fencer).Warnings];
    }
}
