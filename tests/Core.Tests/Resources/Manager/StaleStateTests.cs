using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>What is planned while the coordinator's copy of the replicated state may be outdated.</summary>
public sealed class StaleStateTests
{
    private static readonly ClusterConfiguration Database = TestResources.Cluster(
        2, ClusterProperties.Default, each => each with { CloneOptions = new(2, 1, false, false) }, each => each, 1);

    private static readonly Rule NoRoute = new(
        "", false, 0, null, Role.Unknown, [new AttributeCondition("ping", "not_defined", null, "", "")]);

    [Fact]
    public void Nothing_is_ordered_while_the_state_is_awaited()
    {
        var table = new PlannerTable(TestResources.Cluster(2, 1), ".", ".");
        table.Situation = table.Situation with { StateFreshness = StateFreshness.Awaited };
        Assert.Empty(table.Actions());
        Assert.False(table.Plan().IsSettled);
    }

    [Theory]
    [InlineData("R", "P")]
    [InlineData("R", "R")]
    [InlineData(".", "P", "start r0 n0")]
    public void Old_scores_change_no_role(string first, string second, params string[] steps)
    {
        var table = Stale(Database, first, second);
        table.Situation = table.Situation with { PromotionScores = new int?[,] { { 1000, null } } };
        Assert.Equal(steps, table.Actions());
    }

    [Fact]
    public void The_node_of_a_primary_can_still_leave()
    {
        var table = Stale(Database, "P", "-");
        table.Situation = table.Situation with { Leaving = TestViews.Set(0) };
        Assert.Equal(["demote r0 n0"], table.Actions());
    }

    [Theory]
    [InlineData(Score.MinusInfinity, "R")]
    [InlineData(Score.MinusInfinity, ".")]
    [InlineData(Score.MinusInfinity, "F", "stop r0 n0")]
    [InlineData(100, ".", "start r0 n0")]
    public void A_rule_stops_nothing_and_holds_back_what_it_could_forbid(int score, string row, params string[] steps)
    {
        var location = new LocationConstraint(
            "", ["g0"], null, 0, Role.Unknown, LocationConstraint.Always, [NoRoute with { Score = score }]);
        Assert.Equal(steps, Stale(TestResources.Cluster(2, 1) with { Locations = [location] }, row, "-").Actions());
    }

    [Fact]
    public void An_old_ticket_neither_starts_nor_fences()
    {
        var site = TestResources.Cluster(3, 1) with
        {
            Tickets = [new TicketConstraint("", "site", "r0", Role.Unknown, "fence", [])],
        };
        Assert.True(Stale(site, "R", ".", ".").Plan().Fence.IsEmpty);
        var table = Stale(site, ".", ".", ".");
        table.Situation = table.Situation with { Tickets = [new TicketState("site", true, false)] };
        Assert.Empty(table.Actions());
        Assert.StartsWith("waiting for the replicated state", table.Why());
    }

    private static PlannerTable Stale(ClusterConfiguration cluster, params string[] rows)
    {
        var table = new PlannerTable(cluster, rows);
        table.Situation = table.Situation with { StateFreshness = StateFreshness.Stale };
        return table;
    }
}
