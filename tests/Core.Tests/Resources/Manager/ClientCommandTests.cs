using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>An operator's command that a client gives is answered to that client, once.</summary>
public sealed class ClientCommandTests
{
    private static readonly ClientCall Call = new(2, 9);

    [Fact]
    public void It_is_answered_when_the_cluster_has_done_it()
    {
        var cluster = Formed();
        Give(cluster, 2, OperatorAction.Standby, "n1", "");
        Assert.Equal([new Answered(Call, new OrderAnswered(OperatorOutcome.Done, ""), true)], cluster.Nodes[2].Answers);
        Assert.DoesNotContain(cluster.Nodes[2].Raised, raised => raised is OperatorAnswer);
    }

    [Theory]
    [InlineData(OperatorAction.Standby, "n9", "", "there is no node 'n9'")]
    [InlineData(OperatorAction.Cleanup, "", "vip", "there is no resource 'vip'")]
    [InlineData(OperatorAction.Move, "n1", "web", "there is no resource or group 'web'")]
    public void What_does_not_exist_is_refused_by_name(OperatorAction action, string node, string subject, string why)
    {
        var cluster = Formed();
        Give(cluster, 0, action, node, subject);
        Assert.Equal(
            new OrderAnswered(OperatorOutcome.Refused, why, false, true),
            Assert.Single(cluster.Nodes[0].Answers).Answer);
    }

    [Fact]
    public void Without_quorum_it_is_refused_in_its_time()
    {
        var cluster = Formed();
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        Give(cluster, 0, OperatorAction.Standby, "", "");
        Assert.Equal(
            new OrderAnswered(OperatorOutcome.Refused, "this node is in no partition with quorum"),
            Assert.Single(cluster.Nodes[0].Answers).Answer);
    }

    /// <summary>Another order came in between, and the node that hears the repetition is another one.</summary>
    [Fact]
    public void A_repetition_is_answered_and_changes_nothing()
    {
        var cluster = Formed();
        Give(cluster, 2, OperatorAction.Standby, "n1", "", once: "a");
        Give(cluster, 2, OperatorAction.Unstandby, "n1", "", once: "b");
        Give(cluster, 1, OperatorAction.Standby, "n1", "", once: "a");
        Assert.Equal(new OrderAnswered(OperatorOutcome.Done, ""), Assert.Single(cluster.Nodes[1].Answers).Answer);
        Assert.Equal(NodeSet.Empty, cluster.Nodes[1].Stack?.Of<IManager>().Standby);
    }

    [Theory]
    [InlineData("a", 1)]
    [InlineData("", 0)]
    public void An_order_to_leave_names_an_incarnation_and_no_key(string once, ulong incarnation)
    {
        var cluster = Formed();
        Give(cluster, 0, OperatorAction.Leave, "n1", "", once, incarnation);
        var why = "'leave' takes no key, but the incarnation of the node";
        Assert.Equal(new OrderAnswered(OperatorOutcome.Refused, why), Assert.Single(cluster.Nodes[0].Answers).Answer);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)] // The node itself.
    public void A_repeated_order_to_leave_spares_the_next_incarnation(int asked)
    {
        var cluster = Formed();
        Give(cluster, asked, OperatorAction.Leave, "n1", "", incarnation: 1);
        Assert.Equal(new OrderAnswered(OperatorOutcome.Done, ""), cluster.Nodes[asked].Answers[^1].Answer);
        cluster.Nodes[1].Crash();
        cluster.Nodes[1].Boot();
        cluster.RunSeconds(5);
        Give(cluster, asked, OperatorAction.Leave, "n1", "", incarnation: 1);
        Assert.Equal(
            new OrderAnswered(OperatorOutcome.Refused, "that node has started again"),
            cluster.Nodes[asked].Answers[^1].Answer);
    }

    private static MiniCluster Formed()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(5);
        return cluster;
    }

    private static void Give(
        MiniCluster cluster, int node, OperatorAction action, string target, string subject, string once = "",
        ulong incarnation = 0)
    {
        var order = new OrderGiven(action, target, subject, TimeSpan.FromSeconds(5), IsToBeCarriedOut: true, once);
        cluster.Nodes[node].Raise(order with { Call = Call, Life = incarnation });
        cluster.RunSeconds(7);
    }
}
