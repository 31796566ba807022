using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Tests.Groups;
using static Ocf.Nodes.LeaveStep;

namespace Ocf.Tests.Nodes;

/// <summary>A client on n1 is asked before n2 leaves.</summary>
public sealed class PeerLeavesTests
{
    private readonly MiniCluster _cluster = TestClient.Formed(5);
    private readonly TestClient _replica;

    public PeerLeavesTests() => _replica = Watch("replica");

    private bool IsLeaving => _cluster.Nodes[2].Raised.Exists(raised => raised is NodeLeaving);

    private IEnumerable<LeaveStep> Steps => ToldTo(_replica).Select(told => told.Step);

    private string Answer => Assert.Single(_cluster.Nodes[0].Raised.OfType<OperatorAnswer>()).Why;

    [Fact]
    public void The_node_waits_for_each_client_of_another_member()
    {
        Order();
        Finish(_replica);
        var late = Watch("late");
        Finish(_replica);
        Assert.Equal(
            ["waits for the client 'late' on n1 before it leaves"],
            _cluster.Nodes[2].Stack?.Of<LeaveWatch>().Warnings);
        Assert.False(IsLeaving);
        Finish(late);
        _cluster.RunSeconds(3);
        Assert.Equal([Validate, Start, Completed], Steps);
        Assert.Equal("", Answer);
    }

    [Fact]
    public void A_veto_outlasts_a_link_that_drops_its_messages()
    {
        Order();
        _cluster.Cut = (from, to) => (from.Index, to.Index) == (1, 2);
        Finish(_replica, "it lags");
        _cluster.Run(TimeSpan.FromMilliseconds(1500));
        _cluster.Heal();
        _cluster.RunSeconds(4);
        Assert.Equal([Validate, Aborted], Steps);
        Assert.Equal("the client 'replica' on n1 objects: it lags", Answer);
    }

    [Fact]
    public void A_new_incarnation_that_installs_its_view_last_knows_of_the_client()
    {
        _cluster.Lose = (_, to, message) => to.Index == 2 && message is Install;
        _cluster.Nodes[2].Restart();
        _cluster.Run(TimeSpan.FromMilliseconds(700));
        _cluster.Lose = (_, _, _) => false;
        _cluster.RunSeconds(1);
        Order();
        Assert.Equal([Validate], Steps);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_end_of_the_client_or_of_its_node_ends_the_wait(bool isNode)
    {
        Order();
        if (isNode) _cluster.Nodes[1].Restart();
        else _replica.End(hasDied: true);
        _cluster.RunSeconds(2);
        Assert.True(IsLeaving);
    }

    [Fact]
    public void The_leave_of_a_node_that_dies_while_it_asks_is_aborted()
    {
        Order();
        _cluster.Nodes[2].Crash();
        _cluster.RunSeconds(2);
        Assert.Equal([Validate, Aborted], Steps);
    }

    private TestClient Watch(string name) => new TestClient(_cluster, 1).Ask(new WatchLeave(name, true));

    private void Order()
    {
        _cluster.Nodes[0].Raise(new OperatorCommand(OperatorAction.Leave, new NodeId(2), 0));
        _cluster.Run(TimeSpan.FromMilliseconds(30));
    }

    private static void Finish(TestClient client, string veto = "") =>
        client.Ask(new FinishLeaveStep(1, ToldTo(client).Last().Number, veto, "n2"));

    private static IEnumerable<LeaveStepTold> ToldTo(TestClient client) =>
        client.Told.Cast<LeaveStepTold>().Where(told => told.Node == "n2");
}
