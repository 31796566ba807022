using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>What operators ask of fencing, and what all nodes keep of it.</summary>
public sealed class FenceCommandsTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    [Theory]
    [InlineData(0)] // The coordinator itself.
    [InlineData(2)]
    public void An_operator_has_a_healthy_member_cut_off(byte target)
    {
        var cluster = Cluster();
        Order(cluster.Nodes[1], $"n{target}", isOff: false);
        cluster.RunSeconds(5);
        Assert.False(cluster.Nodes[target].IsOn);
        Assert.Equal(new NodeFenced(FenceOutcome.Confirmed, ""), AnswerOf(cluster.Nodes[1]));
        Assert.Contains("ordered by jane", HistoryOf(cluster.Nodes[1]).Last());
    }

    [Fact]
    public void An_order_that_no_device_carries_out_ends_as_unknown()
    {
        var cluster = Cluster();
        foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.Failed;
        Order(cluster.Nodes[0], "n2", isOff: false);
        cluster.RunSeconds(31);
        Assert.Equal(FenceOutcome.Unknown, AnswerOf(cluster.Nodes[0]).Outcome);
        Assert.True(cluster.Nodes[2].IsOn);
    }

    [Fact]
    public void The_word_of_an_operator_stands_for_a_device_that_is_gone()
    {
        var cluster = Cluster();
        foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.Failed;
        cluster.Nodes[2].PowerOff();
        cluster.RunSeconds(5);
        Assert.True(cluster.Nodes[0].Stack?.Fencer.KnownOff.IsEmpty);
        Order(cluster.Nodes[1], "n2", isOff: true);
        cluster.RunSeconds(1);
        Assert.Equal(FenceOutcome.Confirmed, AnswerOf(cluster.Nodes[1]).Outcome);
        Assert.Equal(NodeSet.Of(new NodeId(2)), cluster.Nodes[0].Stack?.Fencer.KnownOff);
        Assert.Contains("jane says that it is off", HistoryOf(cluster.Nodes[0]).Last());
    }

    [Theory]
    [InlineData("n2", true, "n2 is a member, so it is not off")]
    [InlineData("n1", false, "this is the node itself: run the command on another one")]
    [InlineData("n9", false, "there is no node 'n9'")]
    public void What_makes_no_sense_is_refused(string node, bool isOff, string why)
    {
        var cluster = Cluster();
        Order(cluster.Nodes[1], node, isOff);
        Assert.Equal(new NodeFenced(FenceOutcome.Failed, why), AnswerOf(cluster.Nodes[1]));
    }

    [Fact]
    public void A_node_that_was_away_learns_the_history()
    {
        var cluster = Cluster();
        Order(cluster.Nodes[1], "n2", isOff: false);
        cluster.RunSeconds(5);
        cluster.Nodes[2].Boot();
        cluster.RunSeconds(5);
        Assert.Equal(HistoryOf(cluster.Nodes[1]), HistoryOf(cluster.Nodes[2]));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_repeated_order_is_carried_out_once_and_spares_the_next_incarnation(bool isOff)
    {
        var cluster = Cluster();
        if (isOff)
        {
            foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.Failed;
            cluster.Nodes[2].PowerOff();
            cluster.RunSeconds(5);
        }

        foreach (var asked in cluster.Nodes.Take(2))
        {
            Order(asked, "n2", isOff);
            cluster.RunSeconds(5);
            Assert.Equal(FenceOutcome.Confirmed, AnswerOf(asked).Outcome);
        }

        Assert.Single(HistoryOf(cluster.Nodes[0]), entry => entry.Contains("jane"));
        cluster.Nodes[2].Boot();
        cluster.RunSeconds(5);
        Order(cluster.Nodes[1], "n2", isOff);
        cluster.RunSeconds(5);
        Assert.Equal(new NodeFenced(FenceOutcome.Failed, "n2 has started again"), AnswerOf(cluster.Nodes[1]));
        Assert.True(cluster.Nodes[2].IsOn);
    }

    [Theory]
    [InlineData(null, "name the incarnation of n2: 1", 1UL)]
    [InlineData(2UL, "unknown incarnation 2 of n2", null)]
    public void An_order_that_names_no_known_incarnation_does_nothing(ulong? incarnation, string why, ulong? told)
    {
        var cluster = Cluster();
        Order(cluster.Nodes[1], "n2", isOff: false, incarnation);
        cluster.RunSeconds(5);
        Assert.Equal(new NodeFenced(FenceOutcome.Failed, why, told), AnswerOf(cluster.Nodes[1]));
        Assert.True(cluster.Nodes[2].IsOn);
    }

    private static MiniCluster Cluster()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(3);
        return cluster;
    }

    private static void Order(MiniNode node, string target, bool isOff, ulong? incarnation = 1)
    {
        node.Answers.Clear();
        node.Raise(new FenceNode(target, "jane", isOff, Timeout, incarnation) { Call = new ClientCall(1, 1) });
    }

    private static NodeFenced AnswerOf(MiniNode node) =>
        node.Answers.Select(each => each.Answer).OfType<NodeFenced>().Single();

    /// <summary>The entries of the replicated state of that node.</summary>
    private static List<string> HistoryOf(MiniNode node)
    {
        var call = new ClientCall(2, (ulong)node.Answers.Count + 1);
        node.Raise(new ReadState("cluster/fencing#", IsPrefix: true, IsNewest: false, IsWatch: false, After: 0)
        {
            Call = call,
        });
        return [.. node.Answers.Where(each => each.Call == call).SelectMany(each => ((StateTold)each.Answer).Entries)
            .Select(entry => entry.Value)];
    }
}
