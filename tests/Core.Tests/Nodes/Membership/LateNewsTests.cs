using Ocf.Kernel;
using Ocf.Nodes;
using static Ocf.Tests.TestPictures;

namespace Ocf.Tests.Nodes;

/// <summary>The members of a view learn of that view, and of each other, at different moments.</summary>
public sealed class LateNewsTests
{
    private static readonly NodeId Self = new(2);
    private static readonly NodeId Founder = new(0);
    private static readonly NodeId LeftOut = new(1);
    private static readonly Connectivity Picture = Of(2, "123", "023", "013", "012");

    /// <summary>The link breaks before any heartbeat on it has named the new view.</summary>
    [Fact]
    public void A_link_that_breaks_as_a_view_begins_has_time_to_heal()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.Lose = (from, to, message) => (from.Index, to.Index) == (0, 1) && message is Heartbeat { Beacon: > 0 };
        cluster.RunSeconds(2);
        cluster.Lose = (_, _, _) => false;
        cluster.RunSeconds(5);
        Assert.All(cluster.Views, each => Assert.Equal(Set("012"), each.View.Nodes));
    }

    /// <summary>Only n2 hears n3, and only n3 hears n4. So n2 leads, and takes no member for gone.</summary>
    [Fact]
    public void A_leader_that_knows_of_a_member_behind_a_broken_link_is_not_refused()
    {
        var cluster = new MiniCluster(5).BootAll();
        cluster.RunSeconds(3);
        cluster.Cut = (from, to) => Math.Max(from.Index, to.Index) > 2 && Math.Abs(from.Index - to.Index) > 1;
        cluster.RunSeconds(8);
        Assert.All(cluster.Views.Where(each => each.Node == Founder), each => Assert.True(each.View.Contains(Self)));
    }

    [Fact]
    public void A_node_that_the_promised_view_leaves_out_must_wait_for_a_heartbeat()
    {
        var (bench, rival) = (Promised(), new Propose(2, Set("123"), [0, 1, 1, 1]));
        Assert.Empty(bench.Deliver(LeftOut, rival).All);
        bench.Now += TimeSpan.FromMilliseconds(200);
        Assert.Contains(bench.Deliver(LeftOut, rival).All, effect => effect.Event is Accept { Epoch: 2 });
    }

    [Fact]
    public void A_slow_agreement_is_no_stalled_delivery()
    {
        var (bench, view) = (Promised(), new ViewId(1, Founder).Packed);
        bench.Now += TimeSpan.FromMilliseconds(300);
        bench.Deliver(new RepeatDue(1)).Deliver(new ConnectivityChanged(
            Picture.With((said, node) => node == Founder.Index ? said with { Beacon = view } : said)));
        Assert.DoesNotContain(bench.Deliver(new RepeatDue(1)).All, effect => effect.Event is DeliveryStalled);
        bench.Now += TimeSpan.FromMilliseconds(200);
        Assert.Contains(bench.Deliver(new RepeatDue(1)).All, effect => effect.Event is DeliveryStalled);
    }

    /// <summary>n2 has asked for another view long ago, and n0 has not heard that. Then a member dies.</summary>
    [Fact]
    public void A_leader_has_its_time_from_the_moment_at_which_a_view_becomes_urgent()
    {
        var (bench, view) = (Promised(), TestViews.View(1, 0, 2, 3) with { LastSeen = new ulong[4] });
        bench.Deliver(Founder, new Install(view));
        See(Of(2, "23", "", "03", "02")).Deliver(new PeerStuck(new NodeId(3)));
        bench.Now += TimeSpan.FromSeconds(2);
        Assert.All(See(Of(2, "2", "", "0", "")).Take<BeaconSet>(), each => Assert.True(each.Refuses.IsEmpty));
        bench.Now += TimeSpan.FromSeconds(2);
        Assert.Equal(Set("0"), bench.Deliver(LookDue.Instance).Take<BeaconSet>()[0].Refuses);

        ComponentBench See(Connectivity picture) =>
            bench.Deliver(new ConnectivityChanged(picture.With((said, _) => said with { Beacon = view.Id.Packed })));
    }

    /// <summary>A member dies. Then the disks of the others become slow, and nothing else happens.</summary>
    [Fact]
    public void A_deadline_that_has_grown_gets_a_timer_of_its_own()
    {
        var (bench, view) = (Promised(2), TestViews.View(1, 0, 2, 3) with { LastSeen = new ulong[4], Level = 2 });
        var picture = Of(2, "2", "", "0", "").With((said, _) => said with { Beacon = view.Id.Packed });
        bench.Deliver(Founder, new Install(view)).Deliver(new ConnectivityChanged(picture));
        bench.Deliver(new ConnectivityChanged(picture.With((said, node) => said with { Doubts = Set($"{node}") })));
        bench.Now += TimeSpan.FromSeconds(2);
        bench.Forget();

        bench.Now += Assert.Single(bench.Deliver(LookDue.Instance).All, effect => effect.Event is LookDue).Delay;

        Assert.Empty(bench.Take<BeaconSet>());
        Assert.Equal(Set("0"), bench.Deliver(LookDue.Instance).Take<BeaconSet>()[0].Refuses);
    }

    private static ComponentBench Promised(int level = 1)
    {
        var bench = new ComponentBench(new Membership(Self, TestResources.Cluster(4)), Self);
        bench.Deliver(new Started(1, []) { Speaks = LevelRange.Ours, Level = 1 }).Deliver(ListenDue.Instance);
        bench.Deliver(new ConnectivityChanged(Picture))
            .Deliver(Founder, new Propose(1, Set("023"), [1, 0, 1, 1], level));
        bench.Forget();
        return bench;
    }
}
