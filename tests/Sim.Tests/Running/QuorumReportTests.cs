using Ocf.Hosting;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Sim.Tests;

/// <summary>What <c>ocf quorum</c> reports on node a, and that its forecasts come true.</summary>
public sealed class QuorumReportTests
{
    private const string Sites = "{a: {zone: e}, b: {zone: e}, c: {zone: w}}";

    [Theory]
    [InlineData("[a, b, c]", "", "heal: all", "majority", "111", "")]
    [InlineData("[a, b, c]", "", "power-off: c", "majority", "111", "a b")]
    [InlineData("[a, b]", "two-node: true", "power-off: b", "two-node", "11", "a")]
    [InlineData("[b, a]", "auto-tie-breaker: true", "heal: all", "majority", "11", "b")]
    [InlineData("[c, b, a, d]", "auto-tie-breaker: true", "power-off: c", "majority", "1111", "b")]
    [InlineData("[a, b, c, d]", "auto-tie-breaker: true", "power-off: [c, d]", "auto-tie-breaker", "1111", "a b")]
    [InlineData("[a, b, c, d]", "last-man-standing: true", "power-off: d", "last-man-standing", "1110", "")]
    [InlineData("[a, b]", "device: {host: x}", "heal: all", "majority", "11", "")]
    [InlineData("[a, b, c]", "device: {host: x, algorithm: lms}", "power-off: c", "device", "111", "")]
    [InlineData("[a, b]", "disk: {device: /x}", "power-off: b", "disk", "11", "a")]
    [InlineData(Sites, "", "heal: all", "zones", "111", "c")]
    public void Exactly_the_named_losses_end_quorum(
        string nodes, string quorum, string step, string rule, string votes, string critical)
    {
        var report = After(nodes, quorum, step);
        var fatal = report.Nodes.Where(node => node.Loss == LossEffect.LosesQuorum).Select(node => node.Name).ToList();
        Assert.Equal(
            (true, rule, votes, critical),
            (report.IsQuorate, report.Rule, string.Concat(report.Nodes.Select(n => n.Votes)), string.Join(' ', fatal)));
        Assert.False(report.IsChanging);
        foreach (var node in report.Nodes.Where(node => node is { IsMember: true, Name: not "a" }))
            Assert.Equal(!fatal.Contains(node.Name), After(nodes, quorum, step, $"power-off: {node.Name}").IsQuorate);
    }

    [Theory]
    [InlineData("[a, b]", "", "half of the votes, and no tie-breaker", "power-off: b")]
    [InlineData("[a, b, c]", "", "lacks a majority of the votes", "power-off: [b, c]")]
    [InlineData("[b, a]", "auto-tie-breaker: true", "loses the tie to the side of b", "power-off: b")]
    [InlineData("[a, b]", "two-node: true", "wait-for-all", "power-off: all", "power-on: a")]
    [InlineData("[a, b]", "device: {host: x}", "does not reach", "fail-witness: {how: down}", "power-off: b")]
    public void A_partition_without_quorum_gives_the_reason(
        string nodes, string quorum, string reason, params string[] steps)
    {
        var report = After(nodes, quorum, steps);
        Assert.False(report.IsQuorate);
        Assert.Contains(reason, string.Concat(report.Warnings));
    }

    [Fact]
    public void Each_zone_has_its_own_verdict() => Assert.Equal(
        [new("e", true, LossEffect.LosesQuorum), new ZoneReport("w", false, LossEffect.Unknown)],
        After(Sites, "device: {host: x}", "power-off: c").Zones);

    [Fact]
    public void Two_of_three_disks_stay_enrolled() => Assert.True(
        After("[a, b]", "disk: {device: [/x, /y, /z]}", "fail-witness: {how: down, name: /y}").Witness
            is { IsEnrolled: true, Fault: not "" });

    private static QuorumReport After(string nodes, string quorum, params string[] steps)
    {
        var timed = steps.Append("stop: {}").Select((step, i) => $"{{at: {10 + 30 * i}s, {step}}}");
        var scenario = ScenarioTexts.Read($$"""
            ocf: 1
            name: report
            cluster:
              nodes: {{nodes}}
              quorum: { {{quorum}} }
              fencing: [{id: pdu, agent: "sim:power-switch"}]
            steps: [{{string.Join(", ", timed)}}]
            expect: {invariants: [view-agreement]}
            """);
        var stacks = new Dictionary<string, Stack>();
        ScenarioRunner.Run(scenario, 1, new RunOptions
        {
            BuildStack = (cluster, self) => stacks[cluster.NameOf(self)] = Composition.Build(cluster, self),
        });
        var last = stacks["a"].Of<NodeQuorum>();
        Assert.NotNull(last.View);
        return new QuorumReportBuilder(stacks["a"], new QuorumDecided(last.View, last.IsQuorate)).Build();
    }
}
