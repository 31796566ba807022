using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>No member is lost for a beat that one of them missed, or for a newcomer that does not take part.</summary>
public sealed class TimeoutTests
{
    private static readonly TimeSpan JustOverAToken = TimeSpan.FromMilliseconds(1300);

    [Fact]
    public void A_member_that_one_other_missed_for_a_moment_stays()
    {
        var cluster = Formed(3);
        cluster.Cut = (from, to) => from.Index == 2 && to.Index == 0;
        cluster.Run(JustOverAToken);
        Assert.Equal(NodeSet.Of(new NodeId(1)), cluster.Nodes[0].Stack?.Liveness.Hears);
        cluster.Heal();
        cluster.RunSeconds(10);
        AssertNobodyWasWithout(cluster, NodeSet.FirstNodes(3));
    }

    /// <summary>n3 also hears n4, which the members do not hear. They wait for n4, but not until they fence.</summary>
    [Fact]
    public void A_newcomer_that_hears_a_stranger_joins_before_the_timeout_ends()
    {
        var cluster = new MiniCluster(5) { Cut = (from, to) => (from.Index, to.Index) is (4, < 3) or (< 3, 4) };
        foreach (var node in (int[])[0, 1, 2, 4]) cluster.Nodes[node].Boot();
        cluster.RunSeconds(5);
        cluster.Nodes[3].Boot();
        cluster.Run(cluster.Configuration.Timing.Patience);
        Assert.Equal(NodeSet.FirstNodes(4), cluster.Nodes[0].View?.Nodes);
    }

    /// <summary>The third node boots at each moment around that at which the two members notice the break.</summary>
    [Fact]
    public void A_member_behind_a_link_that_heals_is_not_given_up_for_a_newcomer()
    {
        for (var milliseconds = 500; milliseconds < 1100; milliseconds += 10)
        {
            var cluster = new MiniCluster(3);
            foreach (var node in cluster.Nodes[..2]) node.Boot();
            cluster.RunSeconds(3);
            cluster.Views.Clear();
            cluster.Cut = (from, to) => from.Index == 0 && to.Index == 1;
            cluster.Run(TimeSpan.FromMilliseconds(milliseconds));
            cluster.Nodes[2].Boot();
            cluster.Run(JustOverAToken - TimeSpan.FromMilliseconds(milliseconds));
            cluster.Heal();
            cluster.RunSeconds(5);
            Assert.NotEqual(TestViews.Set(0, 2), cluster.Views.First(each => each.Node.Index == 0).View.Nodes);
        }
    }

    [Fact]
    public void It_stays_although_another_one_is_silent()
    {
        var cluster = Formed(4);
        cluster.Cut = (from, to) => from.Index + to.Index == 3 && from.Index is 1 or 2;
        cluster.Nodes[3].Crash();
        cluster.Run(JustOverAToken);
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.Equal(NodeSet.FirstNodes(3), cluster.Nodes[0].View?.Nodes);
        AssertNobodyWasWithout(cluster, NodeSet.FirstNodes(3));
    }

    [Fact]
    public void A_link_that_stays_broken_costs_a_member_in_the_end()
    {
        var cluster = Formed(3);
        cluster.Cut = (from, to) => from.Index == 2 && to.Index == 0;
        cluster.RunSeconds(5);
        Assert.Equal(2, cluster.Nodes[1].View?.Nodes.Count);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(0)]
    public void A_newcomer_that_does_not_answer_costs_no_member(int newcomer)
    {
        var cluster = Formed(4);
        cluster.Nodes[newcomer].Crash();
        cluster.RunSeconds(3);
        cluster.Views.Clear();
        cluster.Lose = (from, _, message) => message is Accept or Propose && from.Index == newcomer;
        cluster.Nodes[newcomer].Boot();
        cluster.RunSeconds(60);
        var members = NodeSet.FirstNodes(4) - new NodeId((byte)newcomer);
        Assert.All(cluster.Nodes.Where(node => node.Id.Index != newcomer),
            node => Assert.Equal(members, node.View?.Nodes));
        AssertNobodyWasWithout(cluster, members);
        cluster.Lose = (_, _, _) => false;
        cluster.RunSeconds(60);
        Assert.All(cluster.Nodes, node => Assert.Equal(NodeSet.FirstNodes(4), node.View?.Nodes));
    }

    private static MiniCluster Formed(int count)
    {
        var cluster = new MiniCluster(count).BootAll();
        cluster.RunSeconds(3);
        Assert.All(cluster.Nodes, node => Assert.Equal(NodeSet.FirstNodes(count), node.View?.Nodes));
        cluster.Views.Clear();
        return cluster;
    }

    private static void AssertNobodyWasWithout(MiniCluster cluster, NodeSet members) =>
        Assert.All(
            cluster.Views.Where(installed => members.Contains(installed.Node)),
            installed => Assert.True(installed.View.Nodes.Contains(members), installed.View.ToString()));
}
