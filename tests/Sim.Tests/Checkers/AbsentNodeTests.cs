using Ocf.Hosting;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>A cluster that waits for an absent node names the remedy, and goes on after it.</summary>
public sealed class AbsentNodeTests
{
    private const string Unfenced = "properties: {fencing-enabled: false}";

    [Theory]
    [InlineData("{n1: {}, n2: {votes: 2}}", "n1", "[1, 1]")]
    [InlineData("{n1: {}, n2: {}, n3: {votes: 3}}", "[n1, n2]", "[1, 1, 2]")]
    public void Nodes_that_missed_a_change_of_votes_rejoin(string nodes, string absent, string votes) =>
        AssertConverges(ExemptionRuns.Text($"nodes: {nodes}, {Unfenced}",
            $"{{at: 3s, for: 10s, power-off: {absent}}}, {{at: 8s, reconfigure: {{votes: {votes}}}}}"));

    [Fact]
    public void A_pill_for_a_node_that_never_started_asks_for_a_confirmation()
    {
        Assert.Contains(
            "ocf fence confirm", FenceHistory.Of(AtEndOf("pill-not-registered", 0))[^1].Text);
        AssertConverges(ExemptionRuns.Text("nodes: [n1, n2, n3], " + ExemptionRuns.Pill,
            "{at: 0s, power-off: n3}, {at: 60s, fence-confirm: n3}"));
    }

    [Fact]
    public void A_majority_that_needs_a_new_node_asks_for_the_absent_ones()
    {
        var quorum = Assert.IsType<NodeQuorum>(AtEndOf("empty-disks/never-joined", 1).Of<IQuorum>());
        Assert.Contains("start the absent nodes", Assert.Single(quorum.Warnings));
        AssertConverges(ExemptionRuns.Text($"nodes: [n1, n2, n3], {Unfenced}",
            "{at: 0s, for: 10s, power-off: n3}, {at: 5s, for: 40s, power-off: n1}"));
    }

    private static Stack AtEndOf(string exemption, int node)
    {
        var scenario = ScenarioTexts.Read(ExemptionRuns.All[exemption]);
        var run = new ScenarioRun(scenario, 1, new RunOptions { DeniedExemption = ExemptionRuns.NameOf(exemption) });
        run.Run(1);
        var stack = run.World.Nodes[node].Stack;
        Assert.NotNull(stack);
        return stack;
    }

    private static void AssertConverges(string text)
    {
        var scenario = ScenarioTexts.Read(text);
        for (ulong seed = 1; seed <= 5; seed++)
        {
            var results = ScenarioRunner.Run(scenario, seed, new RunOptions()).Promises;
            Assert.Equal(Judgement.Held, results.Single(each => each.Promise == ResourcesTestbed.Converges).Judgement);
        }
    }
}
