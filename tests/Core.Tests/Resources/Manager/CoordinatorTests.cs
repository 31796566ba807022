using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>
/// The manager by itself, as coordinator on node 0: what it believes, what it repeats, what it forgets.
/// </summary>
public sealed class CoordinatorTests : CoordinatorBench
{
    [Fact]
    public void It_acts_when_all_have_reported_and_fencing_has_spoken()
    {
        Enter(First);
        Report(First, 0, 1, 2);
        Assert.Empty(Bench.Take<RunAction>());
        Assert.Equal("waiting to learn which nodes are known to be off", Manager.WhyNotRunning(0));
        Bench.Deliver(Off(First));
        Assert.Equal(AgentAction.Start, Assert.Single(Bench.Take<RunAction>()).Action);
        Assert.False(Manager.IsStable);
    }

    [Fact]
    public void What_fencing_said_about_an_older_view_does_not_count()
    {
        var alone = View(6, 0, 1);
        Enter(First);
        Bench.Deliver(Off(First, 2));
        Enter(alone);
        Report(alone, 0, 1);
        Assert.Empty(Bench.Take<RunAction>());
        Assert.Empty(Bench.Take<FenceWanted>());
        Bench.Deliver(Off(alone));
        Assert.Empty(Bench.Take<FenceWanted>());
        Bench.Deliver(new ViewLasted(First.Id, false));
        Assert.Empty(Bench.Take<FenceWanted>());
        Bench.Deliver(new ViewLasted(alone.Id, false));
        Assert.Equal(Set(2), Assert.Single(Bench.Take<FenceWanted>()).Targets);
        Assert.Empty(Bench.Take<RunAction>());
        Bench.Deliver(Off(alone, 2));
        Assert.Equal(NodeSet.Empty, Assert.Single(Bench.Take<FenceWanted>()).Targets);
        Assert.Single(Bench.Take<RunAction>());
    }

    [Fact]
    public void Fencing_may_speak_before_the_view_is_heard_of()
    {
        Bench.Deliver(Off(First));
        Enter(First);
        Report(First, 0, 1, 2);
        Assert.Single(Bench.Take<RunAction>());
    }

    [Fact]
    public void A_member_that_has_not_answered_is_asked_again_at_a_pace()
    {
        Enter(First);
        Assert.Equal(First.Nodes, AskedForReports());
        var due = Assert.Single(Bench.Take<AskAgainDue>());
        Report(First, 0, 2);
        Bench.Deliver(due);
        Assert.Equal(Set(1), AskedForReports());
        Assert.Single(Bench.Take<AskAgainDue>());
        Enter(View(6, 0, 1));
        Bench.Forget();
        Bench.Deliver(due);
        Assert.Empty(Bench.All);
    }

    [Fact]
    public void A_report_for_another_view_or_from_outside_is_void()
    {
        Enter(First);
        Bench.Deliver(Off(First));
        Report(View(4, 0, 1, 2), 0, 1, 2);
        Report(First, 0, 1);
        Report(First, 7);
        Assert.Empty(Bench.Take<RunAction>());
        Assert.Equal("waiting for n2 to report what runs there", Manager.WhyNotRunning(0));
    }

    [Fact]
    public void An_order_is_repeated_as_it_was_until_it_is_taken_up()
    {
        var order = Ordered();
        var due = Assert.Single(Bench.Take<AskAgainDue>());
        Bench.Deliver(due);
        Assert.Equal(order, Assert.Single(Bench.Take<RunAction>()));
        Answer(order, ResourceState.Starting);
        Bench.Deliver(Assert.Single(Bench.Take<AskAgainDue>()));
        Assert.Empty(Bench.Take<RunAction>());
        Assert.Equal(1, Manager.PendingActions);
        Answer(order, ResourceState.Started);
        Assert.Equal(0, Manager.PendingActions);
        Assert.Equal("", Manager.WhyNotRunning(0));
        Assert.True(Manager.IsStable);
    }

    /// <summary>A node that has got one copy carries it out, whatever became of the others.</summary>
    [Fact]
    public void An_order_is_made_anew_only_if_the_disk_has_held_every_copy_back()
    {
        var order = Ordered();
        Bench.Deliver(Assert.Single(Bench.Take<AskAgainDue>()));
        Assert.Equal(order, Assert.Single(Bench.Take<RunAction>()));
        var held = new HeldTooLong(order, Set(0));
        Bench.Deliver(held);
        Assert.Empty(Bench.Take<RunAction>());
        Assert.Equal(1, Manager.PendingActions);
        Bench.Deliver(held);
        Assert.True(Assert.Single(Bench.Take<RunAction>()).ActionId > order.ActionId);
    }

    [Fact]
    public void A_refused_order_is_made_anew_at_a_pace_and_not_at_once()
    {
        var order = Ordered();
        var refused = Stopped with { ActionId = order.ActionId };
        Bench.Deliver(new NodeId(0), new ResourceReport(First.Id, "r0", refused, true));
        Assert.Empty(Bench.Take<RunAction>());
        Bench.Deliver(Assert.Single(Bench.Take<AskAgainDue>()));
        Assert.True(Assert.Single(Bench.Take<RunAction>()).ActionId > order.ActionId);
    }

    [Fact]
    public void An_answer_to_an_older_order_ends_nothing()
    {
        var order = Ordered();
        Answer(order with { ActionId = order.ActionId - 1 }, ResourceState.Stopped);
        Assert.Equal(1, Manager.PendingActions);
        Assert.Empty(Bench.Take<RunAction>());
        Assert.Equal("r0 is changing state on n0", Manager.WhyNotRunning(0));
    }

    [Fact]
    public void A_new_view_forgets_orders_and_waits_for_those_under_way()
    {
        var order = Ordered();
        var next = View(6, 0, 1, 2);
        Enter(next);
        Bench.Deliver(Off(next));
        Assert.Equal(0, Manager.PendingActions);
        Report(next, 1, 2);
        Bench.Deliver(Self, Own(next));
        Bench.Deliver(Self, TestResources.Report(next.Id, 0, Stopped with { State = ResourceState.Starting }));
        Assert.Empty(Bench.Take<RunAction>());
        Assert.Equal("r0 is changing state on n0", Manager.WhyNotRunning(0));
        Answer(order, ResourceState.Started);
        Assert.Equal("r0 is changing state on n0", Manager.WhyNotRunning(0));
    }

    [Fact]
    public void A_node_that_does_not_coordinate_wants_nothing()
    {
        Enter(View(5, 0, 1));
        Bench.Deliver(Off(View(5, 0, 1)));
        Bench.Deliver(new ViewLasted(View(5, 0, 1).Id, false)).Deliver(new DeadtimeOver());
        Assert.Equal(Set(2), Assert.Single(Bench.Take<FenceWanted>()).Targets);
        Enter(View(6, 1, 0));
        Assert.Equal(NodeSet.Empty, Assert.Single(Bench.Take<FenceWanted>()).Targets);
        Assert.Equal("another node decides: ask the coordinator", Manager.WhyNotRunning(0));
    }

    [Fact]
    public void A_full_report_comes_in_parts_and_in_order()
    {
        var manager = new ResourceManager(TestResources.Cluster(3, [.. Enumerable.Repeat(1, 300)]), Self);
        var bench =
            new ComponentBench(manager, Self).Deliver(new Started(1, [])).Deliver(new QuorumDecided(First, true));
        bench.Deliver(Off(First));
        var part = Enumerable.Repeat(Stopped, NodeReport.MaxStatuses).ToArray();
        foreach (var node in First.Nodes.ToArray())
        {
            bench.Deliver(node, Own(First));
            bench.Deliver(node, TestResources.Report(First.Id, 0, part));
            bench.Deliver(node, TestResources.Report(First.Id, 240, part[..60]));
            Assert.Empty(bench.Take<RunAction>());
            bench.Deliver(node, TestResources.Report(First.Id, 120, part));
            bench.Deliver(node, TestResources.Report(First.Id, 240, part));
            Assert.Empty(bench.Take<RunAction>());
            bench.Deliver(node, TestResources.Report(First.Id, 240, part[..60]));
        }

        Assert.Equal(3 * ClusterProperties.Default.NodeActionLimit, bench.Take<RunAction>().Length);
        Assert.Equal(3 * ClusterProperties.Default.NodeActionLimit, manager.PendingActions);
    }

    private RunAction Ordered()
    {
        Enter(First);
        Bench.Deliver(Off(First));
        Report(First, 0, 1, 2);
        return Assert.Single(Bench.Take<RunAction>());
    }

    private void Answer(RunAction order, ResourceState state)
    {
        var status = Stopped with { State = state, ActionId = order.ActionId };
        Bench.Deliver(Self, new ResourceReport(order.View, order.Resource, status, false));
    }

    private NodeSet AskedForReports()
    {
        var asked = Bench.All.Where(effect => effect.Event is NodeReportWanted).Select(effect => effect.To);
        var all = asked.Aggregate(NodeSet.Empty, (set, to) => set | to);
        Bench.Take<NodeReportWanted>();
        return all;
    }
}
