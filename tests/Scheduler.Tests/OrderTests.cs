using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>What the start or stop of one resource means for those that are ordered with it.</summary>
public sealed class OrderTests
{
    private readonly SmallCluster _cluster = new();

    [Fact]
    public void What_is_ordered_after_a_restarted_resource_restarts() => Assert.Equal(
        "start A@n1, start B@n2, stop A@n1, stop B@n2",
        _cluster.Add("A").Add("B", "resource-stickiness=1").Order("A", "B").Running("A", "n1").Running("B", "n2")
            .Then("A", "n1", "monitor", code: 1).Actions());

    [Fact]
    public void What_is_ordered_after_a_stopped_resource_stops() => Assert.Equal(
        "stop B@n1",
        _cluster.Add("A", "target-role=Stopped").Add("B").Order("A", "B").Running("A").Running("B", "n1").Actions());

    [Fact]
    public void An_asymmetrical_order_lets_run_what_runs() => Assert.Equal(
        "stop A@n1",
        _cluster.Add("A", "target-role=Stopped").Add("B").Order("A", "B", symmetrical: false)
            .Running("A", "n1").Running("B", "n1").Actions());

    [Fact]
    public void An_optional_order_matters_only_if_both_act() => Assert.Equal(
        "start B@n1",
        _cluster.Add("A", "target-role=Stopped").Add("B").Order("A", "B", kind: OrderKind.Optional)
            .Running("A").Running("B").Actions());

    [Fact]
    public void A_group_starts_in_order_and_stops_in_reverse()
    {
        var actions = _cluster.Group("G", "a", "b").Running("a", "n1").Running("b", "n1")
            .Then("a", "n1", "monitor", code: 1).Plan().Actions;
        Assert.Equal(
            ["stop b", "stop a", "start a", "start b"], actions.Select(action => $"{action.Task} {action.Resource}"));
    }

    [Fact]
    public void A_resource_follows_the_instance_of_a_clone_on_its_own_node() => Assert.Equal(
        "start c@n2, stop c@n2",
        _cluster.Clone("C", "c").Add("X", "resource-stickiness=1").Order("C", "X").Running("c", "n1", "n2", "n3")
            .Running("X", "n1").Then("c", "n2", "monitor", code: 1).Actions());

    [Fact]
    public void Interleaved_clones_follow_each_other_node_by_node() => Assert.Equal(
        "start c@n2, start d@n2, stop c@n2, stop d@n2",
        _cluster.Clone("C", "c", "interleave=true").Clone("D", "d", "interleave=true").Order("C", "D")
            .Running("c", "n1", "n2", "n3").Running("d", "n1", "n2", "n3").Then("c", "n2", "monitor", code: 1)
            .Actions());

    [Fact]
    public void The_graph_of_a_plan_puts_a_promotion_after_the_demotion()
    {
        var cib = new SmallCib
        {
            Resources = $"""<clone id="dbs">{SmallCib.Meta("promotable", "true")}{SmallCib.Dummy("db")}</clone>""",
            Constraints = """
                <rsc_location id="ban" rsc="dbs" node="n1" score="-INFINITY"/>
                <rsc_location id="lead" rsc="dbs" role="Promoted" node="n2" score="100"/>
                """,
        }.Did("n1", "db", "promote").Did("n2", "db", "start");
        var order = ActionOrder.In(Scheduler.Plan(cib.Read().Input).Actions);
        Assert.True(order.Has("db demote n1", "db promote n2"));
        Assert.True(order.Has("db stop n1", "db promote n2"));
    }

    [Fact]
    public void A_live_migration_disturbs_no_dependent() => Assert.Equal(
        "migrate_from A@n2, migrate_to A@n1, stop A@n1",
        _cluster.Add("A", "allow-migrate=true").Add("B", "resource-stickiness=1").Order("A", "B").Prefers("A", "n2")
            .Running("A", "n1").Running("B", "n3").Actions());
}
