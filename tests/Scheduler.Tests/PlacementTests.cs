namespace Ocf.Tests;

/// <summary>Where resources go, and what constraints do to that.</summary>
public sealed class PlacementTests
{
    private readonly SmallCluster _cluster = new();

    [Fact]
    public void Resources_are_spread_over_the_nodes() => Assert.Equal(
        "A@n1, B@n2, C@n3, D@n1", _cluster.Add("A").Add("B").Add("C").Add("D").Places());

    [Fact]
    public void A_group_stays_together_and_moves_as_a_whole() => Assert.Equal(
        "a@n2, b@n2", _cluster.Group("G", "a", "b").Prefers("b", "n2").Running("a", "n1").Running("b", "n1").Places());

    [Fact]
    public void Stickiness_outweighs_a_weaker_preference() => Assert.Equal(
        "A@n1", _cluster.Add("A", "resource-stickiness=100").Prefers("A", "n2").Running("A", "n1").Places());

    [Fact]
    public void A_mandatory_colocation_keeps_a_resource_from_running_alone() => Assert.Equal(
        "", _cluster.Add("A", "target-role=Stopped").Add("B").Together("B", "A").Places());

    [Fact]
    public void A_colocation_below_infinity_is_only_a_wish() => Assert.Equal(
        "B@n1", _cluster.Add("A", "target-role=Stopped").Add("B").Together("B", "A", 100).Places());

    [Fact]
    public void A_negative_colocation_keeps_two_resources_apart() => Assert.Equal(
        "A@n2, B@n1", _cluster.Add("A").Add("B").Prefers("B", "n1", 5).Together("B", "A", -1_000_000).Places());

    [Fact]
    public void A_cycle_of_colocations_runs_on_one_node() => Assert.Equal(
        "A@n1, B@n1, C@n1",
        _cluster.Add("A").Add("B").Add("C").Together("A", "B").Together("B", "C").Together("C", "A").Places());

    [Fact]
    public void The_resource_with_the_higher_priority_gets_the_capacity()
    {
        _cluster.Option("no-quorum-policy", "stop").Prefers("A", "n1").Prefers("B", "n1");
        Assert.Equal("B@n1, A@n1", _cluster.Add("A").Add("B", "priority=1").Places());
    }

    [Fact]
    public void A_clone_runs_once_on_each_node() => Assert.Equal(
        "c:0@n1, c:1@n2, c:2@n3", _cluster.Clone("C", "c").Places());

    [Fact]
    public void The_instance_with_the_best_score_is_promoted() => Assert.Equal(
        "c:0@n1, c:1@n2!, c:2@n3",
        _cluster.Clone("C", "c", "promotable=true").Attribute("n1", "master-c", "5").Attribute("n2", "master-c", "10")
            .Running("c", "n1", "n2", "n3").Places());

    [Fact]
    public void Without_a_score_no_instance_is_promoted() => Assert.Equal(
        "c:0@n1, c:1@n2, c:2@n3", _cluster.Clone("C", "c", "promotable=true").Places());

    [Fact]
    public void A_resource_does_not_start_without_the_company_that_it_needs() => Assert.Equal(
        "",
        new SmallCluster().Add("A", "target-role=Stopped").Add("B").Add("C")
            .Order("A", "B").Together("C", "B").Running("A").Running("B").Running("C").Actions());

    [Fact]
    public void A_clone_with_an_instance_for_every_node_ignores_the_wishes_of_others() => Assert.Equal(
        "A@n2, C@n1, C@n2, C@n3",
        string.Join(", ", new SmallCluster().Add("A").Clone("clone", "C").Together("A", "clone")
            .Prefers("A", "n1", -1_000_000).Places().Replace(":0", "").Replace(":1", "").Replace(":2", "")
            .Split(", ").Order(StringComparer.Ordinal)));
}
