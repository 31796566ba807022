using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

public sealed class NodeQuorumTests
{
    private static readonly QuorumOptions TwoNode = new(TwoNode: true);

    [Fact]
    public void The_minority_loses_quorum_and_the_majority_keeps_it()
    {
        var cluster = Formed(3, new QuorumOptions());
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        Assert.Equal([false, true, true], cluster.Nodes.Select(node => node.IsQuorate));
    }

    [Fact]
    public void An_even_split_leaves_no_partition_quorate()
    {
        var cluster = Formed(4, new QuorumOptions());
        cluster.Isolate(0, 1);
        cluster.RunSeconds(3);
        Assert.DoesNotContain(cluster.Nodes, node => node.IsQuorate);
    }

    [Fact]
    public void Either_of_two_nodes_goes_on_alone()
    {
        var cluster = Formed(2, TwoNode);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        Assert.All(cluster.Nodes, node => Assert.True(node.IsQuorate));
    }

    [Fact]
    public void A_node_that_starts_alone_waits_for_all()
    {
        var cluster = new MiniCluster(2, TwoNode);
        cluster.Nodes[0].Boot();
        cluster.RunSeconds(30);
        Assert.NotNull(cluster.Nodes[0].View);
        Assert.False(cluster.Nodes[0].IsQuorate);
    }

    [Fact]
    public void A_node_that_starts_again_alone_waits_again()
    {
        var cluster = Formed(2, TwoNode);
        cluster.Isolate(0);
        cluster.Nodes[1].Crash();
        cluster.RunSeconds(3);
        cluster.Nodes[1].Boot();
        cluster.RunSeconds(30);
        Assert.Equal([true, false], cluster.Nodes.Select(node => node.IsQuorate));
        cluster.Heal();
        cluster.RunSeconds(5);
        Assert.All(cluster.Nodes, node => Assert.True(node.IsQuorate));
    }

    [Fact]
    public void A_member_that_has_seen_all_nodes_ends_the_wait_of_a_late_node()
    {
        var cluster = Formed(3, new QuorumOptions(WaitForAll: true));
        cluster.Nodes[0].Crash();
        cluster.Nodes[1].Crash();
        cluster.RunSeconds(3);
        cluster.Nodes[1].Boot();
        cluster.RunSeconds(3);
        Assert.True(cluster.Nodes[1].IsQuorate); // Node 0 is still missing; node 2 has seen it.
    }

    [Theory]
    [InlineData(3, 1, false)] // Two of five remember.
    [InlineData(4, 1, true)]
    [InlineData(3, 3, true)] // The cluster starts for the first time.
    [InlineData(2, 2, false)]
    [InlineData(5, 4, true)] // No node is missing, so no life of one is.
    public void A_member_on_an_empty_disk_has_no_vote(int members, int newcomers, bool quorate)
    {
        var view = TestViews.View(7, [.. Enumerable.Range(0, members)]);
        view = view with { Members = [.. view.Members.Select((each, i) => each with { IsNew = i < newcomers })] };
        var all = TestViews.Set(0, 1, 2, 3, 4);
        var bench = new ComponentBench(new NodeQuorum(all, new Majority(5), false), new NodeId(0));
        bench.Deliver(new ViewInstalled(view));
        Assert.Equal(quorate, Assert.Single(bench.Take<QuorumDecided>()).Quorate);
        Assert.Equal(quorate, bench.Take<PastIsKnown>() is [var known] && known.View == view.Id);
    }

    /// <summary>A node that was off may have run since, and only the members of the next view know.</summary>
    [Fact]
    public void What_was_off_for_an_earlier_view_does_not_end_the_wait_in_the_next()
    {
        var all = TestViews.Set(0, 1, 2);
        var bench = new ComponentBench(new NodeQuorum(all, new Majority(3), waitForAll: true), new NodeId(0));
        bench.Deliver(new ViewInstalled(TestViews.View(1, 0)));
        bench.Deliver(new NodesKnownOff(TestViews.Set(2), TestViews.Set(2)));
        bench.Deliver(new ViewInstalled(TestViews.View(2, 0, 1)));
        Assert.DoesNotContain(bench.Take<QuorumDecided>(), decided => decided.Quorate);
        bench.Deliver(new NodesKnownOff(TestViews.Set(2), TestViews.Set(2)));
        Assert.True(Assert.Single(bench.Take<QuorumDecided>()).Quorate);
    }

    /// <summary>No quorate view has told these members that the third node came back.</summary>
    [Fact]
    public void What_members_without_the_votes_know_to_be_off_ends_no_wait()
    {
        var quorum = new NodeQuorum(TestViews.Set(0, 1, 2), new Majority(3), waitForAll: true);
        var bench = new ComponentBench(quorum, new NodeId(0));
        bench.Deliver(new ViewInstalled(TestViews.View(1, 0)));
        bench.Deliver(new NodesKnownOff(TestViews.Set(1, 2), TestViews.Set(1, 2)));
        bench.Deliver(new ViewInstalled(TestViews.View(2, 0, 1)));
        Assert.DoesNotContain(bench.Take<QuorumDecided>(), decided => decided.Quorate);
    }

    /// <summary>First the members, then whether they have quorum.</summary>
    [Fact]
    public void Quorum_is_told_for_a_view_that_was_told_before()
    {
        var cluster = Formed(3, new QuorumOptions());
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        foreach (var node in cluster.Nodes)
        {
            var told = node.Raised.Where(raised => raised is ViewInstalled or QuorumDecided).ToList();
            Assert.NotEmpty(told);
            for (var i = 0; i < told.Count; i++)
                if (told[i] is QuorumDecided decided)
                    Assert.Contains(new ViewInstalled(decided.View), told[..i]);
        }
    }

    [Fact]
    public void A_node_that_learns_of_wait_for_all_before_its_first_view_waits()
    {
        var quorum = new NodeQuorum(TestViews.Set(0, 1, 2), new Majority(3), waitForAll: false);
        var bench = new ComponentBench(quorum, new NodeId(0));
        bench.Deliver(new Reconfigured(TestConfiguration.Of(3, new QuorumOptions(WaitForAll: true)), 0));
        bench.Deliver(new ViewInstalled(TestViews.View(1, 0, 1)));
        Assert.False(quorum.IsQuorate);
        bench.Deliver(new ViewInstalled(TestViews.View(2, 0, 1, 2)));
        Assert.True(quorum.IsQuorate);
    }

    private static MiniCluster Formed(int count, QuorumOptions quorum)
    {
        var cluster = new MiniCluster(count, quorum).BootAll();
        cluster.RunSeconds(3);
        Assert.All(cluster.Nodes, node => Assert.True(node.IsQuorate));
        return cluster;
    }

    private sealed class Majority(int nodes) : IQuorumRule
    {
        public bool IsQuorate(NodeSet members) => members.Count * 2 > nodes;
    }
}
