using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Groups;

/// <summary>Paper 4.7: what the members of a cluster keep in common.</summary>
public sealed class ReplicatedStateTests
{
    [Fact]
    public void What_one_node_writes_every_node_reads()
    {
        var cluster = Formed(3);
        var call = cluster.Nodes[2].Set("a", "1");
        cluster.Run(TimeSpan.FromMilliseconds(100));
        Assert.Equal(StateOutcome.Done, cluster.Nodes[2].OutcomeOf(call));
        Assert.All(cluster.Nodes, node => Assert.Equal("a=1", node.Read()));
    }

    [Fact]
    public void What_was_done_outlives_its_leader_and_every_node()
    {
        var cluster = Formed(3);
        cluster.Nodes[1].Set("a", "1");
        cluster.RunSeconds(1);
        cluster.Nodes[0].Crash();
        cluster.RunSeconds(5);
        cluster.Nodes[1].Set("b", "2");
        cluster.RunSeconds(1);
        foreach (var node in cluster.Nodes) node.Crash();
        cluster.BootAll().RunSeconds(10);
        Assert.All(cluster.Nodes, node => Assert.Equal("a=1 b=2", node.Read()));
    }

    [Fact]
    public void A_minority_writes_nothing()
    {
        var cluster = Formed(3);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        var call = cluster.Nodes[0].Set("a", "1");
        cluster.RunSeconds(11);
        Assert.Equal(StateOutcome.Unavailable, cluster.Nodes[0].OutcomeOf(call));
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.All(cluster.Nodes, node => Assert.Equal("", node.Read()));
    }

    /// <summary>Clients that may not administer the cluster neither see nor change them.</summary>
    [Fact]
    public void The_entries_of_the_cluster_itself_are_for_administrators()
    {
        var cluster = Formed(1);
        cluster.Nodes[0].Set("cluster/secret", "1");
        cluster.RunSeconds(1);
        Assert.Equal("", cluster.Nodes[0].Read());
        Assert.Equal("cluster/secret=1", cluster.Nodes[0].Read("cluster/s"));
        ClientRequest[] requests =
        [
            new ReadState("cluster/", true, false, false, 0), new HoldEntry("cluster/secret", "", false),
            new ChangeState([], [new StateWrite("cluster/secret", null)], "", TimeSpan.Zero),
        ];
        Assert.All(requests, request => Assert.Equal(ClientAccess.Administer, request.Needs));
    }

    [Fact]
    public void A_change_whose_condition_is_not_met_changes_nothing()
    {
        var cluster = Formed(1);
        var node = cluster.Nodes[0];
        node.Set("a", "1");
        cluster.RunSeconds(1);
        var call = node.Set("a", "2", new StateCondition("a", 0));
        cluster.RunSeconds(1);
        Assert.Equal(StateOutcome.Conflict, node.OutcomeOf(call));
        Assert.Equal("a=1", node.Read());
    }

    /// <summary>A client that does not know what became of its command may repeat it.</summary>
    [Fact]
    public void A_repeated_command_is_done_once()
    {
        var cluster = Formed(3);
        var first = Once(cluster.Nodes[0], "1");
        cluster.RunSeconds(1);
        cluster.Nodes[1].Set("a", "2");
        cluster.RunSeconds(1);
        var second = Once(cluster.Nodes[2], "1");
        cluster.RunSeconds(1);
        Assert.Equal(
            cluster.Nodes[0].Told<StateChanged>(first).Single(), cluster.Nodes[2].Told<StateChanged>(second).Single());
        Assert.Equal("a=2", cluster.Nodes[0].Read());
    }

    /// <summary>An election is such an entry.</summary>
    [Fact]
    public void Clients_hold_an_exclusive_entry_one_after_the_other()
    {
        var cluster = Formed(3);
        var (first, second) = (cluster.Nodes[0].Hold("lock", "x", true), cluster.Nodes[1].Hold("lock", "y", true));
        cluster.RunSeconds(1);
        Assert.Equal([HoldState.Held], States(cluster.Nodes[0], first));
        Assert.Equal([HoldState.Waiting], States(cluster.Nodes[1], second));
        cluster.Nodes[0].Raise(new CallEnded(first));
        cluster.RunSeconds(1);
        Assert.Equal([HoldState.Waiting, HoldState.Held], States(cluster.Nodes[1], second));
        Assert.True(Token(cluster.Nodes[1], second) > Token(cluster.Nodes[0], first));
        Assert.Equal("lock=y", cluster.Nodes[2].Read());
    }

    /// <summary>The loss of the leader.</summary>
    [Fact]
    public void An_exclusive_entry_of_a_lost_node_is_free_only_when_that_node_is_off()
    {
        var cluster = TestClient.Formed(3);
        var first = cluster.Nodes[0].Hold("lock", "x", true);
        cluster.RunSeconds(1);
        var second = cluster.Nodes[1].Hold("lock", "y", true);
        cluster.RunSeconds(1);
        cluster.Nodes[1].Switch = cluster.Nodes[2].Switch = _ => PowerOutcome.Failed;
        cluster.Isolate(0);
        cluster.RunSeconds(30);
        Assert.Equal([HoldState.Waiting], States(cluster.Nodes[1], second));
        Assert.Equal([HoldState.Held], States(cluster.Nodes[0], first));
        cluster.Nodes[1].Switch = cluster.Nodes[2].Switch = null;
        foreach (var node in cluster.Nodes[1..])
            node.Raise(new FenceWanted(NodeSet.Of(new NodeId(0)), "lost"));
        cluster.RunSeconds(90);
        Assert.False(cluster.Nodes[0].IsOn);
        Assert.Equal([HoldState.Waiting, HoldState.Held], States(cluster.Nodes[1], second));
    }

    [Fact]
    public void What_is_not_exclusive_goes_as_soon_as_its_node_has_left_the_view()
    {
        var cluster = Formed(3);
        cluster.Nodes[0].Hold("group/x", "x", false);
        var watch = cluster.Nodes[1].Watch("group/");
        cluster.RunSeconds(1);
        Assert.Equal("group/x=x", cluster.Nodes[1].Read());
        cluster.Nodes[1].Switch = cluster.Nodes[2].Switch = _ => PowerOutcome.Failed;
        cluster.Isolate(0);
        cluster.RunSeconds(5);
        Assert.Equal("", cluster.Nodes[1].Read());
        Assert.Equal(
            [new EntryGone("group/x", StateChangeReason.NodeLeft)],
            cluster.Nodes[1].Told<StateTold>(watch).Last().Gone);
    }

    /// <summary>The survivor of two nodes goes on alone once the other is off, and the other catches up.</summary>
    [Fact]
    public void One_of_two_nodes_goes_on_alone()
    {
        var cluster = Formed(2, new QuorumOptions(TwoNode: true));
        cluster.Nodes[0].Set("a", "1");
        cluster.RunSeconds(1);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        var call = cluster.Nodes[0].Set("a", "2");
        cluster.RunSeconds(1);
        Assert.Null(cluster.Nodes[0].OutcomeOf(call));
        cluster.Nodes[0].Raise(new FenceWanted(NodeSet.Of(new NodeId(1)), "lost"));
        cluster.RunSeconds(5);
        Assert.Equal(StateOutcome.Done, cluster.Nodes[0].OutcomeOf(call));
        cluster.Heal();
        cluster.Nodes[0].Raise(new FenceWanted(NodeSet.Empty, ""));
        cluster.Nodes[1].Boot();
        cluster.RunSeconds(5);
        Assert.Equal("a=2", cluster.Nodes[1].Read());
    }

    /// <summary>A node that was away for long gets a snapshot, in pieces.</summary>
    [Fact]
    public void A_node_that_was_away_for_long_catches_up()
    {
        var cluster = Formed(3);
        cluster.Nodes[2].Crash();
        cluster.RunSeconds(5);
        for (var i = 0; i < 100; i++) cluster.Nodes[0].Set($"key{i:d3}", new string('x', 2000));
        cluster.RunSeconds(5);
        var expected = cluster.Nodes[0].Read();
        Assert.Equal(100, expected.Split(' ').Length);
        cluster.Nodes[2].Boot();
        cluster.RunSeconds(5);
        Assert.Equal(expected, cluster.Nodes[2].Read());
        foreach (var node in cluster.Nodes) node.Crash();
        cluster.BootAll().RunSeconds(10);
        Assert.All(cluster.Nodes, node => Assert.Equal(expected, node.Read()));
    }

    /// <summary>A linearizable read, also on a leader that does not know yet that it is cut off.</summary>
    [Fact]
    public void A_node_that_is_cut_off_answers_only_the_read_that_may_be_old()
    {
        var cluster = Formed(3);
        cluster.Nodes[0].Set("a", "1");
        cluster.RunSeconds(1);
        cluster.Isolate(0);
        var read = StateClients.Ask(
            cluster.Nodes[0], call => new ReadState("a", false, true, false, 0) { Call = call });
        cluster.RunSeconds(5);
        cluster.Nodes[1].Set("a", "2");
        cluster.RunSeconds(1);
        Assert.Equal("a=1", cluster.Nodes[0].Read());
        Assert.Empty(cluster.Nodes[0].Told<StateTold>(read));
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.Equal("2", cluster.Nodes[0].Told<StateTold>(read).Single().Entries.Single().Value);
    }

    [Fact]
    public void A_read_of_the_newest_state_waits_for_what_was_done_before_it()
    {
        var cluster = Formed(3);
        cluster.Nodes[0].Set("a", "1");
        cluster.Run(TimeSpan.FromMilliseconds(9));
        var read = StateClients.Ask(
            cluster.Nodes[2], call => new ReadState("a", false, true, false, 0) { Call = call });
        cluster.RunSeconds(1);
        Assert.Equal("1", cluster.Nodes[2].Told<StateTold>(read).Single().Entries.Single().Value);
    }

    /// <summary>A watch goes on where it was, without a gap.</summary>
    [Fact]
    public void A_client_that_comes_back_is_told_what_it_has_missed()
    {
        var cluster = Formed(3);
        cluster.Nodes[0].Set("a", "1");
        cluster.RunSeconds(1);
        var first = cluster.Nodes[1].Watch("");
        var revision = cluster.Nodes[1].Told<StateTold>(first).Single().Revision;
        cluster.Nodes[1].Raise(new CallEnded(first));
        cluster.Nodes[0].Set("b", "2");
        cluster.Nodes[0].Set("a", null);
        cluster.RunSeconds(1);
        var second = cluster.Nodes[2].Watch("", revision);
        var told = cluster.Nodes[2].Told<StateTold>(second).ToArray();
        Assert.All(told, each => Assert.False(each.IsWhole));
        Assert.Equal(["b"], told.SelectMany(each => each.Entries).Select(entry => entry.Key));
        Assert.Equal(["a"], told.SelectMany(each => each.Gone).Select(entry => entry.Key));
    }

    /// <summary>The client makes an error of that mark.</summary>
    [Fact]
    public void A_client_that_comes_back_too_late_is_told_that_it_gets_everything_anew()
    {
        var cluster = Formed(1);
        var node = cluster.Nodes[0];
        var revision = node.Told<StateTold>(node.Watch("")).Single().Revision;
        for (var i = 0; i <= 1000; i++)
        {
            node.Set("a", $"{i}");
            cluster.Run(TimeSpan.FromMilliseconds(5));
        }

        var told = node.Told<StateTold>(node.Watch("", revision)).Single();
        Assert.Equal((true, "1000"), (told.IsWhole, told.Entries.Single().Value));
    }

    /// <summary>The node has applied nothing since its start, and the client has missed nothing.</summary>
    [Fact]
    public void A_watch_from_the_present_revision_has_no_gap_after_a_restart()
    {
        var cluster = Formed(1);
        var node = cluster.Nodes[0];
        node.Set("local/a", "1");
        cluster.RunSeconds(1);
        node.Crash();
        cluster.BootAll().RunSeconds(5);
        Assert.False(node.Told<StateTold>(node.Watch("local/", after: 1)).Single().IsWhole);
    }

    private static ClientCall Once(MiniNode node, string value) => StateClients.Ask(
        node, call => new ChangeState([], [new StateWrite("a", value)], "ticket-7", TimeSpan.FromSeconds(5))
        {
            Call = call,
        });

    private static HoldState[] States(MiniNode node, ClientCall call) =>
        [.. node.Told<HoldTold>(call).Select(told => told.State)];

    private static ulong Token(MiniNode node, ClientCall call) => node.Told<HoldTold>(call).Last().Token;

    private static MiniCluster Formed(int nodes, QuorumOptions? quorum = null)
    {
        var cluster = new MiniCluster(nodes, quorum).BootAll();
        cluster.RunSeconds(5);
        Assert.All(cluster.Nodes, node => Assert.True(node.IsQuorate));
        return cluster;
    }
}
