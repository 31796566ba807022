using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>Entries whose scope is one node.</summary>
public sealed class LocalStateTests
{
    private static readonly StateWrite Count = new("local/n", null, Integer: 1, IsAdded: true);

    private readonly MiniCluster _cluster = TestClient.Formed(3);

    private MiniNode Node => _cluster.Nodes[2];

    [Fact]
    public void They_need_no_quorum_outlive_the_node_and_reach_no_other()
    {
        _cluster.Nodes[0].Crash();
        _cluster.Nodes[1].Crash();
        _cluster.RunSeconds(5);
        var (watch, call) = (Node.Watch("local/"), Node.Set("local/a", "1"));
        Assert.Null(Node.OutcomeOf(call)); // It is not durable yet, and so no client hears of it.
        Assert.Single(Node.Told<StateTold>(watch));
        _cluster.RunSeconds(1);
        Assert.Equal("1", Node.Told<StateTold>(watch).Last().Entries.Single().Value);
        Assert.Equal(StateOutcome.Conflict, Outcome(Node.Set("local/a", "2", new StateCondition("local/a", 0))));
        Node.PowerOff();
        _cluster.BootAll().RunSeconds(10);
        Assert.Equal(["", "", "local/a=1"], _cluster.Nodes.Select(node => node.Read("local/")));
    }

    [Fact]
    public void A_change_that_is_repeated_after_a_crash_is_done_once()
    {
        Outcome(Node.Write("key", Count));
        Node.Crash();
        Node.Boot();
        Assert.Equal(StateOutcome.Done, Outcome(Node.Write("key", Count)));
        Assert.Equal("local/n=1", Node.Read("local/"));
    }

    [Fact]
    public void A_flood_of_changes_makes_few_writes_and_the_largest_state_fits_its_record()
    {
        var before = Node.Written.Count;
        var calls = Enumerable.Range(0, 1000).Select(i => Node.Write($"{i:D64}", Count)).ToArray();
        _cluster.RunSeconds(1);
        Assert.InRange(Node.Written.Count - before, 1, 10);
        Assert.Equal([StateOutcome.Done, StateOutcome.Busy], calls.Select(Node.OutcomeOf).Distinct());
        var value = new string('x', 19_000);
        Assert.Equal(StateOutcome.Done, Outcome(Node.Write("", new("local/a", value), new("local/b", value))));
        Assert.Equal(StateOutcome.Full, Outcome(Node.Set("local/c", value)));
        Assert.Equal(StateOutcome.Done, Outcome(Node.Set("local/b", value + new string('x', 1700))));
        var state = Node.Read("local/");
        Node.Crash();
        Node.Boot();
        _cluster.RunSeconds(1);
        Assert.Equal(state, Node.Read("local/"));
    }

    [Fact]
    public void They_are_not_held_and_not_changed_together_with_replicated_ones()
    {
        Assert.Equal(StateOutcome.Invalid, Outcome(Node.Write("", Count, new("a", "1"))));
        Assert.Equal(StateOutcome.Invalid, Outcome(Node.Set("a", "1", new StateCondition("local/n", 0))));
        var hold = Node.Hold("local/h", "", isExclusive: true);
        _cluster.RunSeconds(1);
        Assert.Equal(StateOutcome.Invalid, Node.Told<HoldTold>(hold).Single().Outcome);
    }

    /// <summary>The earlier release must still be able to read the store.</summary>
    [Fact]
    public void None_is_written_before_the_upgrade_is_over()
    {
        var cluster = new MiniCluster(2);
        cluster.Nodes[1].Speaks = new LevelRange(1, 1);
        cluster.BootAll().RunSeconds(5);
        Assert.Equal(StateOutcome.Unavailable, cluster.Nodes[0].OutcomeOf(cluster.Nodes[0].Write("", Count)));
    }

    private StateOutcome? Outcome(ClientCall call)
    {
        _cluster.RunSeconds(1);
        return Node.OutcomeOf(call);
    }
}
