using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>
/// What Pacemaker does where its documentation is silent. Each was found by comparing plans for random clusters.
/// </summary>
public sealed class ObservedTests
{
    private const int Never = -1_000_000;

    private static SmallCluster Fenced(int nodes) => new SmallCluster { Nodes = nodes }
        .Option("stonith-enabled", "true")
        .Add(SmallCluster.Primitive("switch", "target-role=Stopped") with { Class = "stonith" }).Running("switch");

    [Fact]
    public void Nothing_starts_before_a_joining_node_can_say_what_it_runs() => Assert.Equal(
        "monitor A@n1, monitor A@n2", Fenced(3).Add("A").Joining("n3").Actions());

    [Fact]
    public void What_must_be_with_a_group_needs_its_last_member() => Assert.Equal(
        "a@n1",
        new SmallCluster { Nodes = 1 }.Group("G", "a", "b target-role=Stopped").Add("C").Together("C", "G").Places());

    [Fact]
    public void Without_fencing_a_lost_ticket_only_stops_its_resource() => Assert.Equal(
        "B@n1",
        new SmallCluster { Nodes = 1 }.Add("A").Add("B").Running("A", "n1").Ticket("A", "fence", false).Places());

    [Fact]
    public void A_frozen_resource_holds_what_it_is_ordered_after() => Assert.Equal(
        "",
        new SmallCluster().Add("A", "target-role=Stopped").Add("B").Order("A", "B").Running("A", "n1")
            .Running("B", "n1").Ticket("B", "freeze", false).Actions());

    [Fact]
    public void A_member_that_runs_twice_blocks_only_itself() => Assert.Equal(
        "stop b@n1",
        new SmallCluster().Group("G", "a multiple-active=block", "b").Running("a", "n1", "n2").Running("b", "n1")
            .Actions());

    [Fact]
    public void A_joining_node_that_is_to_leave_stops_its_resources() => Assert.Equal(
        "A@n1", Fenced(2).Add("A").Running("A", "n2").Joining("n2").Attribute("n2", "shutdown", "9").Places());

    [Theory]
    [InlineData("false", "A@n1")]
    [InlineData("true", "")]
    public void A_shutdown_lock_keeps_a_resource_from_other_nodes(string isLocked, string places) => Assert.Equal(
        places,
        new SmallCluster().Option("shutdown-lock", isLocked).Add("A").Running("A", "n2")
            .Attribute("n2", "shutdown", "9").Places());

    [Fact]
    public void A_joining_node_is_told_nothing() => Assert.Equal(
        "", Fenced(3).Add("A", "target-role=Stopped").Running("A", "n3").Joining("n3").Actions());

    [Theory]
    [InlineData("A", "B")]
    [InlineData("B", "A")]
    public void Of_two_companions_that_cannot_both_be_avoided_the_first_by_name_is(string one, string other) =>
        Assert.Equal(
            "A@n1, B@n2, C@n2",
            new SmallCluster { Nodes = 2 }.Add("A").Add("B").Add("C").Together("C", one, -100)
                .Together("C", other, -100).Places());

    [Fact]
    public void A_clone_of_groups_has_started_when_the_last_member_has() => Assert.Equal(
        "a:0@n1",
        new SmallCluster { Nodes = 1 }.Clone("C", SmallCluster.GroupOf("G", "a", "b target-role=Stopped")).Add("D")
            .Order("C", "D").Places());

    [Fact]
    public void An_unmanaged_member_holds_those_before_it_in_the_group() => Assert.Equal(
        "a@n1, b@n1",
        new SmallCluster().Add(SmallCluster.GroupOf("G", "a", "b is-managed=false")).Prefers("G", "n1", Never)
            .Running("a", "n1").Running("b", "n1").Places());

    [Fact]
    public void Instances_of_a_unique_clone_go_where_least_is_done() => Assert.Equal(
        "A@n1, B@n2, D@n2, c:0@n1, c:1@n1",
        new SmallCluster { Nodes = 2 }.Add("A").Add("B").Add("D").Prefers("D", "n1", -10)
            .Clone("C", "c", "globally-unique=true", "clone-node-max=2").Places());

    [Fact]
    public void An_instance_moves_to_be_promoted_where_its_clone_is_known() => Assert.Equal(
        "c:0@n2!",
        new SmallCluster().Clone("C", "c", "promotable=true", "clone-max=1").Attribute("n2", "master-c", "5")
            .Running("c", "n1").Places());

    [Fact]
    public void No_stickiness_keeps_an_instance_where_its_clone_is_unwanted() => Assert.Equal(
        "",
        new SmallCluster { Nodes = 1 }.Clone("C", "c", "resource-stickiness=INFINITY").Prefers("C", "n1", -10)
            .Running("c", "n1").Places());

    [Fact]
    public void A_clone_leaves_a_node_on_which_the_agent_of_one_member_is_missing() => Assert.Equal(
        "",
        new SmallCluster { Nodes = 1 }.Clone("C", SmallCluster.GroupOf("G", "a", "b")).Running("a")
            .Running("b", "n1").Then("b", "n1", "monitor", code: 5).Places());

    [Fact]
    public void A_resource_that_also_runs_on_a_lost_node_stays_where_it_is_well() => Assert.Equal(
        "reboot n2", Fenced(3).Add("A").Running("A", "n1", "n2").Lost("n2").Actions());

    [Fact]
    public void A_role_says_nothing_of_a_clone_that_is_never_promoted() => Assert.Equal(
        "c:0@n1, A@n1",
        new SmallCluster { Nodes = 1 }.Clone("C", "c").Add("A").Together("A", "C", role: Role.Promoted).Places());

    [Fact]
    public void Nodes_without_an_attribute_are_alike_in_it() => Assert.Equal(
        "A@n1, B@n2", new SmallCluster().Add("A").Add("B").Together("B", "A", attribute: "rack").Places());

    [Fact]
    public void The_company_of_the_promoted_instance_goes_where_the_clone_is_wanted() => Assert.Equal(
        "A@n2",
        new SmallCluster { Nodes = 2 }.Clone("C", "c", "promotable=true").Add("A").Prefers("C", "n2", 1_000_000)
            .Together("C", "A", 100, own: Role.Promoted).Places().Split(", ")[^1]);

    [Fact]
    public void A_clone_avoids_the_company_of_another_as_far_as_it_can() => Assert.Equal(
        "c:0@n3, c:1@n2",
        new SmallCluster().Clone("C", "c", "clone-max=2").Clone("D", "d").Together("C", "D", -100).Places()
            .Split(", d")[0]);

    [Fact]
    public void In_a_cycle_of_colocations_the_last_one_follows_what_has_its_place() => Assert.Equal(
        "a@n1, b@n1, C@n1",
        new SmallCluster { Nodes = 2 }.Group("G", "a", "b").Add("C").Together("C", "G", 10, attribute: "rack")
            .Together("G", "C").Places());

    [Fact]
    public void Where_capacity_counts_a_clone_that_has_failed_somewhere_is_placed_last() => Assert.Equal(
        "c:0@n1, A@n1, B@n2",
        new SmallCluster { Nodes = 2 }.Option("placement-strategy", "utilization").Clone("C", "c").Add("A").Add("B")
            .Attribute("n2", "fail-count-c#monitor_10000", "INFINITY").Places());

    /// <summary>A cluster of ours keeps what runs; Pacemaker stops it there, and starts the instance that it counts.
    /// </summary>
    [Theory]
    [InlineData(false, "stop c@n1")]
    [InlineData(true, "start c@n2, stop c@n1, stop c@n2")]
    public void An_instance_beyond_the_size_of_its_clone_takes_the_place_of_another(bool asPacemaker, string actions) =>
        Assert.Equal(
            actions,
            new SmallCluster { Nodes = 2, IsOfPacemaker = asPacemaker }.Clone("C", "c", "clone-max=1")
                .Running("c", "n1", "n2").Prefers("C", "n1", Never).Actions());

    [Fact]
    public void Of_two_orders_for_the_same_steps_the_first_counts() => Assert.Equal(
        "B@n2",
        new SmallCluster().Add("A", "target-role=Stopped").Add("B").Running("B", "n2")
            .Order("A", "B", kind: OrderKind.Optional).Order("A", "B").Places());

    [Fact]
    public void What_needs_a_blocked_resource_does_not_start() => Assert.Equal(
        "A@n1", new SmallCluster { Nodes = 1 }.Add("A").Add("B").Order("A", "B").Running("A", "n1")
            .Then("A", "n1", "stop", code: 1).Places());

    [Fact]
    public void What_needs_a_resource_without_its_ticket_does_not_start() => Assert.Equal(
        "A@n1", new SmallCluster { Nodes = 1 }.Add("A").Add("B").Order("A", "B").Running("A", "n1")
            .Ticket("A", "freeze", false).Places());

    [Fact]
    public void A_clone_needs_no_more_instances_than_it_has() => Assert.Equal(
        "c:0@n1, A@n1",
        new SmallCluster { Nodes = 1 }.Clone("C", "c", "clone-min=2").Add("A").Order("C", "A").Places());

    [Fact]
    public void Of_equal_instances_the_one_that_is_well_is_promoted() => Assert.Equal(
        "c:0@n2!, c:1@n1",
        new SmallCluster { Nodes = 2 }.Clone("C", "c", "promotable=true").Attribute("n1", "master-c", "5")
            .Attribute("n2", "master-c", "5").Running("c", "n1", "n2").Then("c", "n1", "monitor", code: 1).Places());

    [Fact]
    public void Failures_expire_only_together_with_their_count()
    {
        var cluster = new SmallCluster { Nodes = 1 }.Add("A", "failure-timeout=60s", "migration-threshold=1")
            .Running("A", "n1").Attribute("n1", "fail-count-A", "1").Attribute("n1", "last-failure-A", "999990");
        Assert.Equal("", cluster.Places());
        Assert.Equal("A@n1", cluster.Attribute("n1", "last-failure-A", "1000").Places());
    }

    [Fact]
    public void What_was_promoted_and_can_no_longer_be_begins_anew() => Assert.Equal(
        "demote A@n1, start A@n1, stop A@n1",
        new SmallCluster { Nodes = 1 }.Add("A").Running("A", "n1").Then("A", "n1", "promote").Actions());

    [Fact]
    public void The_strategy_minimal_goes_by_the_names_of_the_nodes() => Assert.Equal(
        "A@n1",
        new SmallCluster { Nodes = 2 }.Option("placement-strategy", "minimal").Add("A").Running("A", "n2").Places());

    [Fact]
    public void An_instance_is_not_promoted_on_a_node_that_never_heard_of_its_clone() => Assert.Equal(
        "c:0@n2",
        Fenced(2).Clone("C", "c", "promotable=true", "clone-max=1").Attribute("n2", "master-c", "10")
            .KnownOnlyOn("c", "n1").Lost("n1").Places());

    [Fact]
    public void A_wish_to_be_elsewhere_keeps_an_instance_from_its_promotion() => Assert.Equal(
        "c:0@n1, A@n1",
        new SmallCluster { Nodes = 1 }.Clone("C", "c", "promotable=true").Add("A").Attribute("n1", "master-c", "5")
            .Together("C", "A", -100, own: Role.Promoted).Places());

    [Fact]
    public void What_runs_after_a_group_does_not_restart_before_all_of_the_group_runs() => Assert.Equal(
        "a@n1, A@n1",
        new SmallCluster { Nodes = 1 }.Add(SmallCluster.GroupOf("G", "a", "b target-role=Stopped")).Add("A")
            .Running("A", "n1").Order("G", "A", symmetrical: false).Places());

    [Fact]
    public void An_instance_beyond_the_configured_number_has_no_configured_operations() => Assert.Equal(
        "c:0@n1",
        new SmallCluster { Nodes = 1 }.Clone("C", SmallCluster.Primitive("c") with
        {
            Operations = [new OperationDefinition("m", "monitor", 0, Role.Unknown, true, "block", null, [])],
        }, "globally-unique=true").Running("c:3", "n1").Then("c:3", "n1", "monitor", 1).Places());

    [Fact]
    public void A_blocked_member_keeps_its_group_off_the_node_where_it_failed() => Assert.Equal(
        "a@n2, b@n1",
        new SmallCluster { Nodes = 2 }.Add(new ResourceDefinition(ResourceKind.Group, "G")
        {
            Children =
            [
                SmallCluster.Primitive("a"), SmallCluster.Primitive("b") with
                {
                    Operations = [new OperationDefinition("m", "monitor", 0, Role.Unknown, true, "block", null, [])],
                },
            ],
        }).Running("b", "n1").Then("b", "n1", "monitor", 1).Attribute("n1", "fail-count-b", "INFINITY").Places());

    [Fact]
    public void The_instance_with_the_best_score_takes_the_place_of_a_lost_one() => Assert.Equal(
        "c:1@n1!",
        Fenced(2).Clone("C", "c", "promotable=true").Attribute("n1", "master-c", "10").KnownOnlyOn("c", "n2")
            .Lost("n2").Places());

    [Fact]
    public void A_frozen_partition_still_moves_what_it_runs() => Assert.Equal(
        "A@n2",
        new SmallCluster { HasQuorum = false }.Option("stonith-enabled", "true").Option("no-quorum-policy", "freeze")
            .Add(SmallCluster.Primitive("switch", "target-role=Stopped") with { Class = "stonith" }).Running("switch")
            .Add("A").Running("A", "n1").Prefers("A", "n2").Lost("n3").Places());

    [Fact]
    public void Nothing_starts_after_an_unmanaged_resource_on_a_lost_node() => Assert.Equal(
        "reboot n2",
        Fenced(2).Add("A", "is-managed=false").Add("B").Order("A", "B").Running("A", "n2").Running("B").Lost("n2")
            .Actions());

    [Fact]
    public void A_group_follows_its_member_on_a_node_under_maintenance_to_its_other_node() => Assert.Equal(
        "a@n3, b@n2+n3",
        new SmallCluster().Group("G", "a", "b").Running("a").Running("b", "n2", "n3")
            .Attribute("n2", "maintenance", "true").Places());

    [Fact]
    public void Where_capacity_counts_the_scores_of_the_company_decide_which_resource_is_placed_first() =>
        Assert.Equal(
            "B@n1, C@n1, A@n1",
            new SmallCluster { Nodes = 2 }.Option("placement-strategy", "utilization").Add("B").Add("C").Add("A")
                .Together("B", "C").Prefers("C", "n2", -10).Places());

    [Fact]
    public void Where_capacity_counts_a_group_is_placed_last_if_a_node_rests() => Assert.Equal(
        "a@n3, b@n3, A@n2",
        new SmallCluster().Option("placement-strategy", "utilization").Attribute("n1", "standby", "on")
            .Group("G", "a", "b").Add("A").Places());

    [Fact]
    public void A_group_whose_copy_failed_on_a_lost_node_has_no_home() => Assert.Equal(
        "a@n1",
        Fenced(3).Group("G", "a").Running("a", "n2", "n3").Then("a", "n2", "monitor", 1).Lost("n2").Places());
}
