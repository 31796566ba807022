using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>The rows of the table in <c>docs/internals/standing.md</c>, for the absent node n2.</summary>
public sealed class StandingRulesTests
{
    private static readonly NodeId Absent = new(2);
    private static readonly NodeSet Only = NodeSet.Of(Absent);

    [Theory]
    [InlineData("off seen missed", nameof(NodeStanding.Off))]
    [InlineData("detached seen missed maintenance", nameof(NodeStanding.Detached))]
    [InlineData("detached seen missed", nameof(NodeStanding.Lost))]
    [InlineData("unfenced seen heard", nameof(NodeStanding.AwaitedToRejoin))]
    [InlineData("unfenced heard", nameof(NodeStanding.AssumedOff))]
    [InlineData("unfenced seen missed", nameof(NodeStanding.AssumedOff))]
    [InlineData("no-startup-fencing missed", nameof(NodeStanding.AssumedOff))]
    [InlineData("no-startup-fencing remembered missed", nameof(NodeStanding.Lost))]
    [InlineData("deadtime missed", nameof(NodeStanding.AwaitedAtStartup))]
    [InlineData("deadtime seen missed", nameof(NodeStanding.Lost))]
    [InlineData("maintenance seen missed", nameof(NodeStanding.AwaitedUnderMaintenance))]
    [InlineData("seen", nameof(NodeStanding.AwaitedToRejoin))]
    [InlineData("seen missed", nameof(NodeStanding.Lost))]
    public void The_first_row_that_fits_decides(string facts, string standing) =>
        Assert.Equal(standing, $"{StandingRules.Classify(Absent, SituationWith(facts.Split(' ')))}");

    [Fact]
    public void No_combination_fences_a_node_that_is_off_or_within_its_grace_period()
    {
        string[] all =
        [
            "off", "seen", "missed", "heard", "detached", "remembered", "deadtime", "maintenance", "unfenced",
            "no-startup-fencing",
        ];
        foreach (var bits in Enumerable.Range(0, 1 << all.Length))
        {
            var facts = all.Where((_, place) => (bits >> place & 1) != 0).ToArray();
            var plan = Planner.Make(SituationWith(facts));
            var isProtected = facts.Contains("off") || facts.Contains("unfenced") || !facts.Contains("missed");
            var mustBeAwaited = facts.Contains("seen") && !facts.Contains("off") && !facts.Contains("unfenced");
            Assert.False(isProtected && plan.Fence.Contains(Absent), string.Join(' ', facts));
            Assert.False(mustBeAwaited && !plan.NotKnownOff.Contains(Absent), string.Join(' ', facts));
        }
    }

    private static Situation SituationWith(string[] facts)
    {
        var properties = ClusterProperties.Default with
        {
            FencingEnabled = !facts.Contains("unfenced"),
            StartupFencing = !facts.Contains("no-startup-fencing"),
            MaintenanceMode = facts.Contains("maintenance"),
        };
        var situation = new PlannerTable(TestResources.Cluster(3, properties, 1), ".", ".", "-").Situation;
        return situation with
        {
            KnownOff = If("off"), Seen = situation.Members | If("seen"), Missed = If("missed"), Rejoining = If("heard"),
            SeenBeforeRestart = If("remembered"), DeadtimeOver = !facts.Contains("deadtime"),
            Detached = new DetachedNodes(If("detached"), []),
        };

        NodeSet If(string fact) => facts.Contains(fact) ? Only : NodeSet.Empty;
    }
}
