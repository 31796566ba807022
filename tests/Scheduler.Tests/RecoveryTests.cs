namespace Ocf.Tests;

/// <summary>Failures, lost nodes, lost quorum, and the orders of an administrator.</summary>
public sealed class RecoveryTests
{
    /// <summary>A fence device that is kept stopped can be used all the same.</summary>
    private static SmallCluster WithFencing(bool hasQuorum = true) =>
        new SmallCluster { HasQuorum = hasQuorum }.Option("stonith-enabled", "true")
            .Add(SmallCluster.Primitive("switch", "target-role=Stopped") with { Class = "stonith" }).Running("switch");

    /// <summary>As the manager of a running cluster has it, so that <c>ocf simulate</c> tells the truth.</summary>
    [Theory]
    [InlineData("false", true)]
    [InlineData("true", false)]
    public void A_failed_stop_fences_no_node_under_maintenance(string maintenance, bool fences) => Assert.Equal(
        fences,
        new SmallCluster().Option("stonith-enabled", "true").Option("stonith-watchdog-timeout", "1s")
            .Attribute("n1", "maintenance", maintenance).Add("A").Running("A", "n1").Then("A", "n1", "stop", code: 1)
            .Plan().Actions.Any(action => action.Task == "reboot"));

    [Fact]
    public void A_failed_resource_restarts_where_it_is() => Assert.Equal(
        "start A@n1, stop A@n1",
        new SmallCluster().Add("A", "resource-stickiness=1").Running("A", "n1")
            .Then("A", "n1", "monitor", code: 1).Actions());

    [Fact]
    public void After_as_many_failures_as_the_threshold_a_resource_leaves() => Assert.Equal(
        "A@n2",
        new SmallCluster().Add("A", "migration-threshold=2").Running("A", "n1")
            .Attribute("n1", "fail-count-A", "2").Places());

    [Fact]
    public void A_failed_stop_blocks_a_resource_where_nothing_can_fence() => Assert.Equal(
        "", new SmallCluster().Add("A").Running("A", "n1").Then("A", "n1", "stop", code: 1).Actions());

    [Fact]
    public void A_failed_stop_has_the_node_fenced() => Assert.Equal(
        "reboot n1, start A@n2",
        WithFencing().Add("A").Running("A", "n1").Then("A", "n1", "stop", code: 1).Actions());

    [Fact]
    public void Nothing_starts_elsewhere_before_a_lost_node_is_fenced()
    {
        var actions = WithFencing().Add("A").Running("A", "n1").Lost("n1").Plan()
            .Actions.Where(action => !action.IsPseudo).Select(action => $"{action.Task} {action.Node}");
        Assert.Equal(["reboot n1", "start n2"], actions);
    }

    [Fact]
    public void A_partition_that_cannot_fence_takes_nothing_over() => Assert.Equal(
        "",
        WithFencing(hasQuorum: false).Option("no-quorum-policy", "freeze").Add("A").Running("A", "n1").Lost("n1")
            .Actions());

    [Theory]
    [InlineData("stop", "stop A@n1")]
    [InlineData("freeze", "")]
    [InlineData("ignore", "start B@n2")]
    public void Without_quorum_the_policy_decides(string policy, string actions) => Assert.Equal(
        actions,
        new SmallCluster { HasQuorum = false }.Option("no-quorum-policy", policy).Add("A", "resource-stickiness=1")
            .Add("B").Running("A", "n1").Running("B").Actions());

    [Fact]
    public void A_resource_that_runs_twice_begins_anew() => Assert.Equal(
        "start A@n1, stop A@n1, stop A@n2", new SmallCluster().Add("A").Running("A", "n1", "n2").Actions());

    [Fact]
    public void Every_node_is_asked_before_the_first_start() => Assert.Equal(
        "monitor A@n1, monitor A@n2, monitor A@n3, start A@n1", new SmallCluster().Add("A").Actions());

    [Fact]
    public void A_node_in_standby_is_left() => Assert.Equal(
        "start A@n2, stop A@n1",
        new SmallCluster().Add("A").Running("A", "n1").Attribute("n1", "standby", "on").Actions());

    [Fact]
    public void What_is_not_managed_is_left_alone() => Assert.Equal(
        "",
        new SmallCluster().Add("A", "is-managed=false").Running("A", "n1").Attribute("n1", "standby", "on").Actions());

    [Theory]
    [InlineData("stop", false, "stop A@n1")]
    [InlineData("freeze", false, "")]
    [InlineData("fence", false, "reboot n1")]
    [InlineData("fence", true, "")]
    public void A_lost_ticket_has_the_consequence_that_was_chosen(string policy, bool isGranted, string actions) =>
        Assert.Equal(
            actions,
            WithFencing().Add("A", "resource-stickiness=1").Running("A", "n1").Ticket("A", policy, isGranted)
                .Actions());
}
