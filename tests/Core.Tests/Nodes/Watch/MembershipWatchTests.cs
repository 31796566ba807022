using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Nodes;

/// <summary>Paper 4.2.3: what clients on a node are told of the membership.</summary>
public sealed class MembershipWatchTests
{
    private static readonly ClientCall Call = new(7, 3);

    /// <summary>The whole membership each time.</summary>
    [Fact]
    public void A_client_is_told_the_membership_at_once_and_with_every_change()
    {
        var cluster = Formed();
        Watch(cluster.Nodes[0]);
        Assert.Equal(["n0 n1 n2, quorum"], Told(cluster.Nodes[0]));
        cluster.Nodes[2].Crash();
        cluster.RunSeconds(3);
        Assert.Equal("n0 n1, quorum", Told(cluster.Nodes[0])[^1]);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        Assert.Equal("n0, no quorum", Told(cluster.Nodes[0])[^1]);
    }

    /// <summary>The same members in the same order, and the same number, on each of them.</summary>
    [Fact]
    public void Clients_on_all_nodes_are_told_the_same()
    {
        var cluster = Formed();
        foreach (var node in cluster.Nodes) Watch(node);
        var views = cluster.Nodes.Select(node => (MembershipTold)node.Answers[^1].Answer).ToList();
        Assert.All(views, view => Assert.Equal(views[0] with { Node = view.Node }, view));
        Assert.Equal(["n0", "n1", "n2"], views.Select(view => view.Node));
    }

    [Fact]
    public void A_client_that_has_gone_is_told_nothing_more()
    {
        var cluster = Formed();
        Watch(cluster.Nodes[0]);
        cluster.Nodes[0].Raise(new CallEnded(Call));
        cluster.Nodes[2].Crash();
        cluster.RunSeconds(3);
        Assert.Single(cluster.Nodes[0].Answers);
    }

    /// <summary>Each half of two nodes has quorum. A client may act only where the other node is off.</summary>
    [Fact]
    public void Of_two_nodes_cut_from_each_other_only_the_survivor_may_act()
    {
        var cluster = new MiniCluster(2, new QuorumOptions(TwoNode: true)).BootAll();
        cluster.RunSeconds(5);
        Watch(cluster.Nodes[0]);
        Assert.Equal("n0 n1, quorum", Told(cluster.Nodes[0])[^1]);
        cluster.Isolate(0);
        cluster.RunSeconds(5);
        cluster.Nodes[0].Raise(new FenceWanted(NodeSet.Of(new NodeId(1)), "lost"));
        cluster.RunSeconds(10);
        Assert.Equal(["n0, no quorum", "n0, quorum"], Told(cluster.Nodes[0])[^2..]);
    }

    /// <summary>The last word to a client, as EVICTED.</summary>
    [Fact]
    public void A_node_that_has_left_names_no_members()
    {
        var cluster = Formed();
        Watch(cluster.Nodes[0]);
        cluster.Nodes[0].Raise(new OperatorCommand(OperatorAction.Leave, new NodeId(0), 0));
        cluster.RunSeconds(5);
        Assert.Equal(", no quorum", Told(cluster.Nodes[0])[^1]);
    }

    private static MiniCluster Formed()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(5);
        Assert.All(cluster.Nodes, node => Assert.True(node.IsQuorate));
        return cluster;
    }

    private static void Watch(MiniNode node) => node.Raise(new WatchMembership { Call = Call });

    private static string[] Told(MiniNode node) =>
    [
        .. from answered in node.Answers
           let told = (MembershipTold)answered.Answer
           select string.Join(' ', told.Members.Select(member => member.Name))
               + (told.IsQuorate ? ", quorum" : ", no quorum"),
    ];
}
