using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>Which nodes a coordinator wants fenced: lost ones, and members that cannot stop what they run.</summary>
public sealed class CoordinatorFencingTests : CoordinatorBench
{
    [Fact]
    public void A_lost_member_that_returned_is_asked_before_it_is_fenced()
    {
        var alone = View(6, 0, 1);
        Enter(First);
        Enter(alone);
        Report(alone, 0, 1);
        Bench.Deliver(Off(alone));
        Bench.Deliver(new ViewLasted(alone.Id, false));
        Assert.Equal(Set(2), Assert.Single(Bench.Take<FenceWanted>()).Targets);
        var whole = View(7, 0, 1, 2);
        Enter(whole);
        Bench.Deliver(Off(whole));
        Assert.Equal(NodeSet.Empty, Assert.Single(Bench.Take<FenceWanted>()).Targets);
    }

    [Fact]
    public void A_lost_node_that_is_still_heard_is_missed_later()
    {
        var two = View(5, 0, 1);
        Bench.Deliver(new ConnectivityChanged(TestPictures.Of(Self, Set(1), Set(0, 2), Set(0, 1))));
        Enter(two);
        Bench.Deliver(Off(two)).Deliver(new DeadtimeOver()).Deliver(new ViewLasted(two.Id, false));
        Assert.Empty(Bench.Take<FenceWanted>());
        Bench.Deliver(new ViewLasted(two.Id, true));
        Assert.Equal(Set(2), Assert.Single(Bench.Take<FenceWanted>()).Targets);
    }

    [Fact]
    public void A_coordinator_whose_heartbeats_most_nodes_lose_waits_longer_for_a_node_that_is_heard()
    {
        var picture = TestPictures.Of(Self, Set(1, 2), Set(0, 2), Set(0, 1));
        Bench.Deliver(
            new ConnectivityChanged(picture.With((said, i) => i == 0 ? said : said with { Doubts = Set(0) })));
        Enter(View(5, 0, 1));
        var timer = Assert.Single(Bench.All, effect => effect.Event is ViewLasted { IsPatienceOver: true });
        Assert.Equal(4 * TimingOptions.Default.Patience, timer.Delay);
    }

    [Fact]
    public void A_lost_node_that_falls_silent_is_missed_at_once()
    {
        var two = View(5, 0, 1);
        Bench.Deliver(new ConnectivityChanged(TestPictures.Of(Self, Set(1, 2), Set(0, 2), Set(0, 1))));
        Enter(two);
        Bench.Deliver(Off(two)).Deliver(new DeadtimeOver()).Deliver(new ViewLasted(two.Id, false));
        Assert.Empty(Bench.Take<FenceWanted>());
        Bench.Deliver(new ConnectivityChanged(TestPictures.Of(Self, Set(1), Set(0), Set(0, 1))));
        Assert.Equal(Set(2), Assert.Single(Bench.Take<FenceWanted>()).Targets);
    }

    [Fact]
    public void A_lost_node_that_is_heard_again_gets_time_to_join()
    {
        var two = View(5, 0, 1);
        Bench.Deliver(new ConnectivityChanged(TestPictures.Of(Self, Set(1), Set(0), Set(0, 1))));
        Enter(two);
        Bench.Deliver(Off(two)).Deliver(new DeadtimeOver()).Deliver(new ViewLasted(two.Id, true));
        Assert.Equal(Set(2), Assert.Single(Bench.Take<FenceWanted>()).Targets);
        Bench.Deliver(new ConnectivityChanged(TestPictures.Of(Self, Set(1, 2), Set(0), Set(0, 1))));
        Assert.Equal(Set(), Assert.Single(Bench.Take<FenceWanted>()).Targets);

        // A timer that was set before it was heard does not end its time.
        Bench.Deliver(new ViewLasted(two.Id, true));
        Assert.Empty(Bench.Take<FenceWanted>());
        Bench.Now += TimingOptions.Default.Patience;
        Bench.Deliver(new ViewLasted(two.Id, true));
        Assert.Equal(Set(2), Assert.Single(Bench.Take<FenceWanted>()).Targets);
    }

    [Fact]
    public void A_member_to_be_fenced_that_was_lost_meanwhile_is_asked_too()
    {
        Condemn(2);
        Enter(View(6, 0, 1));
        Enter(View(7, 0, 1, 2));
        Bench.Deliver(Off(View(7, 0, 1, 2)));
        Assert.Equal(NodeSet.Empty, Assert.Single(Bench.Take<FenceWanted>()).Targets);
    }

    [Fact]
    public void A_returning_coordinator_forgets_which_node_it_wanted_fenced()
    {
        Condemn(2);
        Enter(View(6, 1, 0, 2));
        Assert.Equal(NodeSet.Empty, Assert.Single(Bench.Take<FenceWanted>()).Targets);
        Enter(View(7, 0, 1, 2));
        Bench.Deliver(Off(View(7, 0, 1, 2)));
        Assert.Empty(Bench.Take<FenceWanted>());
    }

    [Fact]
    public void A_member_to_be_fenced_stays_so_in_the_next_view_until_it_reports()
    {
        Condemn(2);
        var next = View(6, 0, 1, 2);
        Enter(next);
        Bench.Deliver(Off(next));
        Assert.Empty(Bench.Take<FenceWanted>());
        Report(next, 0, 1, 2);
        Assert.Equal(NodeSet.Empty, Assert.Single(Bench.Take<FenceWanted>()).Targets);
    }

    /// <summary>That member of the first view cannot stop its resource, and is to be fenced.</summary>
    private void Condemn(byte node)
    {
        Enter(First);
        Bench.Deliver(Off(First));
        Report(First, 0, 1);
        Bench.Deliver(new NodeId(node), Own(First));
        var failed = Stopped with { State = ResourceState.StopFailed };
        Bench.Deliver(new NodeId(node), TestResources.Report(First.Id, 0, failed));
        Assert.Equal(Set(node), Assert.Single(Bench.Take<FenceWanted>()).Targets);
    }
}
