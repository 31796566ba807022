using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>As <see cref="ObservedTests"/>, for the instances of clones.</summary>
public sealed class ObservedCloneTests
{
    [Fact]
    public void A_blocked_member_keeps_other_instances_of_its_group_from_its_node() => Assert.Equal(
        "start a@n1, start a@n2, start b@n2",
        new SmallCluster { Nodes = 2 }.Clone("C", SmallCluster.GroupOf("G", "a", "b")).Running("a").Running("b", "n1")
            .Then("b", "n1", "stop", code: 1).Actions());

    [Fact]
    public void An_instance_of_a_group_stays_where_its_last_member_runs() => Assert.Equal(
        "A@n1, a:0@n1, b:0@n1",
        new SmallCluster { Nodes = 2 }.Add("A")
            .Clone("C", SmallCluster.GroupOf("G", "a", "b"), "clone-max=1", "resource-stickiness=0")
            .Running("a").Running("b", "n1").Places());

    [Fact]
    public void A_unique_instance_that_is_to_stop_after_a_failure_stops_alone() => Assert.Equal(
        "c:1@n2",
        new SmallCluster { Nodes = 2 }.Clone("C", SmallCluster.Primitive("c") with
        {
            Operations = [new OperationDefinition("m", "monitor", 0, Role.Unknown, true, "stop", null, [])],
        }, "globally-unique=true").Running("c:0", "n1").Running("c:1", "n2").Then("c:0", "n1", "monitor", 1).Places());

    [Theory]
    [InlineData(false, "c:0@n1!, c:1@n2!")]
    [InlineData(true, "c:0@n2!, c:1@n1")]
    public void Only_for_Pacemaker_an_instance_leaves_its_node_to_another_one(bool isOfPacemaker, string places) =>
        Assert.Equal(
            places,
            new SmallCluster { Nodes = 2, IsOfPacemaker = isOfPacemaker }
                .Clone("C", "c", "promotable=true", "promoted-max=2").Running("c", "n1")
                .Attribute("n1", "master-c", "10").Attribute("n2", "master-c", "100")
                .Places());

    [Fact]
    public void An_instance_that_can_be_promoted_takes_the_best_node_before_one_that_runs() => Assert.Equal(
        "c:0@n4, c:1@n2, c:2@n1!",
        new SmallCluster { Nodes = 4, IsOfPacemaker = true }.Clone("C", "c", "promotable=true", "clone-max=3")
            .Prefers("C", "n2", 1000).Attribute("n1", "master-c", "100").KnownOnlyOn("c", "n4").Places());

    [Fact]
    public void The_company_of_promoted_instances_goes_to_the_best_of_them() => Assert.EndsWith(
        "A@n2",
        new SmallCluster { Nodes = 2 }.Clone("C", "c", "promotable=true", "promoted-max=2").Add("A")
            .Attribute("n1", "master-c", "5").Attribute("n2", "master-c", "10").Running("c", "n1", "n2")
            .Together("A", "C", role: Role.Promoted).Places(),
        StringComparison.Ordinal);

    [Fact]
    public void A_clone_with_fewer_instances_than_nodes_seeks_the_company_that_it_prefers() => Assert.Equal(
        "A@n1, c:0@n1", new SmallCluster().Add("A").Clone("C", "c", "clone-max=1").Together("C", "A", 10).Places());

    [Fact]
    public void A_group_that_follows_a_clone_has_a_say_in_where_the_instances_go() => Assert.Equal(
        "c:0@n3, a@n3",
        new SmallCluster().Clone("C", "c", "clone-max=1").Group("G", "a").Together("G", "C").Prefers("G", "n3")
            .Places());

    [Fact]
    public void An_order_that_is_not_symmetrical_restarts_no_instance() => Assert.Equal(
        "start A@n1",
        new SmallCluster { Nodes = 1 }.Add("A").Clone("C", "c").Running("A").Running("c", "n1")
            .Order("A", "C", symmetrical: false).Actions());

    [Theory]
    [InlineData(false, "c:0@n1, A@n1")]
    [InlineData(true, "c:0@n1")]
    public void Only_for_Pacemaker_an_optional_order_waits_for_clone_min(bool isOfPacemaker, string places) =>
        Assert.Equal(
            places,
            new SmallCluster { Nodes = 1, IsOfPacemaker = isOfPacemaker }.Clone("C", "c", "clone-min=2").Add("A")
                .Order("C", "A", kind: OrderKind.Optional).Places());

    [Fact]
    public void The_failures_of_an_unmanaged_member_keep_its_clone_from_the_node() => Assert.Equal(
        "",
        new SmallCluster { Nodes = 1 }.Clone("C", SmallCluster.GroupOf("G", "a", "b is-managed=false"))
            .Attribute("n1", "fail-count-b", "INFINITY").Places());

    [Fact]
    public void A_wish_to_be_elsewhere_does_not_make_two_instances_change_places() => Assert.Equal(
        "",
        new SmallCluster { Nodes = 2, IsOfPacemaker = true }.Add("A").Clone("C", "c").Running("A", "n1")
            .Running("c", "n1", "n2").Together("C", "A", -10).Actions());

    [Fact]
    public void Each_instance_that_was_found_stopped_is_blocked() => Assert.Equal(
        "c:0@n1, c:1@n2",
        new SmallCluster { Nodes = 2 }.Clone("C", SmallCluster.Primitive("c") with
        {
            Operations = [new OperationDefinition("m", "monitor", 10, Role.Unknown, true, "block", null, [])],
        }).Running("c", "n1", "n2").Then("c", "n1", "monitor", 7, interval: 10)
            .Then("c", "n2", "monitor", 7, interval: 10).Places());
}
