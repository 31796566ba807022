using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>What is said of the nodes decides where resources run.</summary>
public sealed class PlannerRuleTests
{
    private static ClusterConfiguration Ruled
    {
        get
        {
            var rule = RuleText.Read(["pingd", "lt", "1"]);
            Assert.NotNull(rule);
            return TestResources.Cluster(2, 1, 1) with
            {
                Locations =
                [
                    new LocationConstraint(
                        "r0 if pingd lt 1", ["r0"], null, 0, Role.Unknown, "always",
                        [rule with { Score = Score.MinusInfinity }]),
                ],
            };
        }
    }

    [Fact]
    public void A_resource_leaves_a_node_that_a_rule_forbids()
    {
        var table = new PlannerTable(Ruled, "RR", "..");
        Assert.Empty(table.Actions());
        table.Situation = table.Situation with { Facts = [[("pingd", "0")], [("pingd", "100")]] };
        Assert.Equal(["stop r0 n0"], table.Actions());
        Assert.Equal(
            "is ruled out by 'r0 if pingd lt 1'",
            Refusals.Reason(table.Situation, Ruled.Groups[0], TestViews.Set(0).Lowest));
    }

    [Fact]
    public void All_resources_leave_a_node_with_red_health()
    {
        var properties = ClusterProperties.Default with { NodeHealthStrategy = NodeHealthStrategy.MigrateOnRed };
        var table = new PlannerTable(TestResources.Cluster(2, properties, 1, 1), "RR", "..");
        table.Situation = table.Situation with { Facts = [[("#health-smart", "yellow")], []] };
        Assert.Empty(table.Actions());
        table.Situation = table.Situation with { Facts = [[("#health-smart", "red")], []] };
        Assert.Equal(["stop r0 n0", "stop r1 n0"], table.Actions().Order());
    }

    [Theory]
    [InlineData(NodeHealthStrategy.Progressive, "green", null)]
    [InlineData(NodeHealthStrategy.Progressive, "-80", "has #health-cpu=-80 and #health-smart=yellow")]
    [InlineData(NodeHealthStrategy.Custom, "30", null)]
    [InlineData(NodeHealthStrategy.Custom, "green", "has #health-smart=yellow")]
    public void Colours_and_numbers_add_up_to_the_health_of_a_node(NodeHealthStrategy strategy, string cpu, string? why)
    {
        var properties = ClusterProperties.Default with
        {
            NodeHealthStrategy = strategy, HealthScores = HealthScores.Default with { Base = 100, Yellow = -30 },
        };
        var table = new PlannerTable(TestResources.Cluster(1, properties, 1), "R");
        table.Situation = table.Situation with { Facts = [[("#health-smart", "yellow"), ("#health-cpu", cpu)]] };
        Assert.Equal(why is null ? [] : ["stop r0 n0"], table.Actions());
        var group = table.Situation.Configuration.Groups[0];
        Assert.Equal(why, Refusals.Reason(table.Situation, group, TestViews.Set(0).Lowest));
    }

    [Fact]
    public void Only_what_a_rule_asks_for_makes_a_new_plan()
    {
        var facts = new RuleAttributes(Ruled);
        Assert.False(facts.Apply(Said("load", "3")));
        Assert.True(facts.Apply(Said("pingd", "0")));
        Assert.Equal([("pingd", "0")], facts.ByNode[1]);
        Assert.True(facts.Apply(Said("pingd", null)));
        Assert.Empty(facts.ByNode[1]);
    }

    private static AttributesChanged Said(string name, string? value) =>
        new([new AttributeValue(new AttributeName(AttributeName.Transient, "n1", name), value)], false);
}
