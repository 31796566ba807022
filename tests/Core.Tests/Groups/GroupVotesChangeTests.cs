using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Tests.Groups;

/// <summary>A change of votes gives no two partitions the majority of a group.</summary>
public sealed class GroupVotesChangeTests
{
    private static readonly GroupRules Majority = new(false, false, GroupQuorumRule.Majority);

    [Fact]
    public void A_partition_cannot_outvote_the_named_voters_that_it_has_lost()
    {
        var cluster = TestClient.Formed(6);
        var members = cluster.Nodes[..3].Select((_, node) =>
            new TestClient(cluster, node).Ask(new JoinGroup("g", "", true, Majority, Voters: "n0,n1,n2"))).ToArray();
        cluster.Isolate(1, 2);
        cluster.RunSeconds(5);
        GiveThreeVotesToFirst(cluster, 0, 3, 4, 5);
        Assert.Equal([false, true, true], members.Select(member => member.Last<GroupQuorumTold>().IsQuorate));
    }

    [Fact]
    public void A_group_of_all_nodes_counts_by_new_votes_while_its_members_stay()
    {
        var cluster = TestClient.Formed(3);
        var member = new TestClient(cluster, 0).Ask(new JoinGroup("g", "", true, Majority));
        Assert.False(member.Last<GroupQuorumTold>().IsQuorate);
        GiveThreeVotesToFirst(cluster, 0, 1, 2);
        Assert.True(member.Last<GroupQuorumTold>().IsQuorate);
    }

    /// <summary>What happened in the old view is still delivered when the new one is installed.</summary>
    [Fact]
    public void New_votes_do_not_count_for_a_member_that_the_new_view_lacks()
    {
        var (now, self) = (new MiniCluster(5).Configuration, new NodeId(1));
        var bench = new ComponentBench(Composition.Build(now, self).Of<GroupQuorum>(), self);
        var (old, nodes) = (TestViews.View(1, 0, 1, 2, 3, 4), NodeSet.FirstNodes(2));
        bench.Deliver(new ViewInstalled(old));
        bench.Deliver(new GroupNodesChanged("g", Majority, new GroupNodes(old.Id.Packed, 1, nodes)));
        bench.Deliver(new VotesChanged(WithThreeVotesOfFirst(now)));
        bench.Deliver(new ViewInstalled(TestViews.View(2, 1, 2, 3, 4)));
        bench.Deliver(new GroupNodesChanged("g", Majority, new GroupNodes(old.Id.Packed, 2, nodes)));
        Assert.False(Assert.Single(bench.Take<GroupQuorumDecided>()).IsQuorate);
    }

    private static ClusterConfiguration WithThreeVotesOfFirst(ClusterConfiguration now) =>
        now with { Nodes = [now.Nodes[0] with { Votes = 3 }, .. now.Nodes.Skip(1)] };

    private static void GiveThreeVotesToFirst(MiniCluster cluster, params int[] nodes)
    {
        var next = WithThreeVotesOfFirst(cluster.Configuration);
        foreach (var node in nodes) cluster.Nodes[node].Raise(new Reconfigured(next, 0));
        cluster.RunSeconds(3);
        Assert.Single(cluster.Nodes[0].Raised.OfType<VotesChanged>());
    }
}
