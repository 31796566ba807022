using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>A ban or a step is explained by what has decided it.</summary>
public sealed class ExplanationTests
{
    private static readonly NodeId First = new(0);

    private static ClusterConfiguration Colocated => TestResources.Cluster(2, 1, 1) with
    {
        Colocations = [new("r1 with r0", "r1", Role.Unknown, "r0", Role.Unknown, Score.Infinity, null, null, [])],
    };

    private static ClusterConfiguration Ordered => TestResources.Cluster(2, 1, 1) with
    {
        Orders = [new("r0 then r1", "r0", "start", "r1", "start", OrderKind.Mandatory, true, true, [])],
    };

    [Fact]
    public void A_full_node_is_named_as_full()
    {
        var cluster = TestResources.Cluster(
            1, ClusterProperties.Default with { PlacementStrategy = PlacementStrategy.Utilization },
            each => each with { Utilization = [new("cpu", 2)] }, group => group, [1, 1]);
        cluster = cluster with { Nodes = [cluster.Nodes[0] with { Utilization = [new("cpu", 3)] }] };
        Assert.Equal("has too little capacity left", BanOf(new PlannerTable(cluster, "R."), 1));
    }

    [Fact]
    public void A_colocation_is_named() =>
        Assert.Equal("is ruled out by 'r1 with r0'", BanOf(new PlannerTable(Colocated, "..", "RR"), 1));

    [Fact]
    public void A_resource_that_its_follower_draws_away_names_the_colocation() => Assert.Equal(
        "n0 is ruled out by 'r1 with r0'",
        ReasonOf(new PlannerTable(Colocated, "R.", "..").Failed(0, 1, ban: ResourceBan.Here), 0));

    [Fact]
    public void A_node_that_is_only_left_to_a_rival_is_not_called_ruled_out()
    {
        var apart = Colocated with { Colocations = [Colocated.Colocations[0] with { Score = Score.MinusInfinity }] };
        Assert.StartsWith("is kept for another resource", BanOf(new PlannerTable(apart, ".R", "R."), 0));
    }

    [Fact]
    public void A_colocation_that_a_cycle_leaves_unmet_is_named()
    {
        ColocationConstraint apart = new("apart", "r0", default, "r1", default, Score.MinusInfinity, null, null, []);
        var table = new PlannerTable(Colocated with { Colocations = [.. Colocated.Colocations, apart] }, "..", "..");
        Assert.Equal("is ruled out by 'r1 with r0'", BanOf(table, 1));
    }

    [Fact]
    public void A_start_that_an_order_prevents_names_the_prerequisite()
    {
        var table = new PlannerTable(Ordered, "..", "..");
        table.Situation = table.Situation with { IsWanted = [false, true] };
        Assert.Equal("cannot start it, because it waits for r0", BanOf(table, 1));
    }

    [Fact]
    public void A_restart_by_an_order_names_the_prerequisite() => Assert.StartsWith(
        "it depends on r0", ReasonOf(new PlannerTable(Ordered, "F.", ".R").Failed(0, 0, count: 1), 1));

    [Fact]
    public void A_group_could_run_elsewhere_although_its_members_follow_each_other() =>
        Assert.Null(BanOf(new PlannerTable(TestResources.Cluster(2, 2), "..", "RR"), 0));

    [Fact]
    public void A_negative_score_that_a_move_outweighs_is_no_ban()
    {
        var table = new PlannerTable(
            TestResources.Cluster(
                2, ClusterProperties.Default, each => each, group => group with { Scores = [-5, 0] }, [1]),
            ".", "R");
        Assert.Equal("has a negative score for it", BanOf(table, 0));
        table.Situation = table.Situation with { Preferred = [First] };
        Assert.Null(BanOf(table, 0));
        Assert.Equal("an operator moved it to n0", ReasonOf(table, 0));
    }

    [Fact]
    public void Failures_from_before_a_restart_are_named()
    {
        var table = new PlannerTable(TestResources.Cluster(2, 1), ".", "R");
        table.Situation = table.Situation with { FailedBefore = [NodeSet.Of(First)] };
        Assert.Equal("is banned after failures of r0 before its restart", BanOf(table, 0));
    }

    [Fact]
    public void A_move_for_a_better_placement_names_the_service()
    {
        var cluster = TestResources.Cluster(2, 1, 1, 1) with
        {
            Colocations =
            [
                new("r2 with r0", "r2", default, "r0", default, Score.Infinity, null, null, []),
                new("r2 with r1", "r2", default, "r1", default, Score.Infinity, null, false, []),
            ],
        };
        Assert.Equal("n0 is ruled out, so that r2 can run", ReasonOf(new PlannerTable(cluster, "R..", ".R."), 0));
    }

    private static string? BanOf(PlannerTable table, int group) =>
        table.Plan().Explanations.ExplainBan(table.Situation.Configuration.Groups[group], First);

    private static string ReasonOf(PlannerTable table, int resource)
    {
        var plan = table.Plan();
        return plan.Explanations.Explain(Assert.Single(plan.Actions, each => each.Resource == resource));
    }
}
