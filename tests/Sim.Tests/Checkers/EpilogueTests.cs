using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>What follows a run: L10 asks each node all conditions, and an operator follows the status for L1.</summary>
public sealed class EpilogueTests
{
    private const string Trio = "nodes: [n1, n2, n3], fencing: [{id: pdu, agent: 'sim:power-switch'}]";
    private const string Blocks = "monitor: 5s, on-fail: {monitor: block}";
    private const string Dies = "{at: 5s, fail-resource: {id: app, how: die}}";

    /// <summary>That is a case of L2, after which nothing waits.</summary>
    private const string Stop = "missed-change/stop";

    public static TheoryData<string> Waits =>
    [
        .. ExemptionRuns.All.Keys.Where(key => key != Stop
            && ResourcesTestbed.Converges.Exemptions
                .Any(each => each.AwaitsOperator && each.Name == ExemptionRuns.NameOf(key))),
    ];

    [Theory, MemberData(nameof(Waits))]
    public void A_wait_for_an_operator_ends_by_the_remedy_of_the_status(string key)
    {
        var scenario = ExemptionRuns.Of(key, MuseumSwarm.Root);
        scenario = scenario with { Limit = TimeSpan.FromMinutes(10), Expect = scenario.Expect with { Claims = [] } };
        for (ulong seed = 1; seed <= 4; seed++)
        {
            var result = ScenarioRunner.Run(scenario, seed);
            var converges = result.Promises.Single(each => each.Promise == ResourcesTestbed.Converges);
            Assert.Empty(PlantedBugTests.Broken(result));
            Assert.DoesNotContain(ExemptionRuns.NameOf(key), converges.Exemptions);
        }
    }

    [Fact]
    public void A_remedy_that_does_not_help_is_caught()
    {
        var bug = Planting.Hears<OperatorRequest>("manager", request => request.Action == OperatorAction.Cleanup
            ? request with { Action = OperatorAction.Enable }
            : request);
        Assert.Empty(PlantedBugTests.Broken(Run(Dies, Blocks, null)));
        Assert.Contains("L1", PlantedBugTests.Broken(Run(Dies, Blocks, bug with { StopAtFailure = false })));
    }

    [Fact]
    public void A_member_without_proof_of_a_removal_advises_a_confirmation()
    {
        var scenario = ExemptionRuns.Of("missed-change/removal", MuseumSwarm.Root);
        var remedies = Enumerable.Range(1, 20)
            .SelectMany(seed => ScenarioRunner.Run(scenario, (ulong)seed).Story)
            .Where(each => each.Text.Contains("advises '"))
            .ToList();
        Assert.NotEmpty(remedies);
        Assert.All(remedies, each => Assert.Contains("advises 'ocf fence confirm n2'", each.Text));
    }

    [Fact]
    public void Claims_see_the_cluster_as_the_scenario_has_left_it()
    {
        var text = ExemptionRuns.Text(Trio, Dies, Blocks).Replace(
            "sometimes: [{id: runs, that: active(app) > 0}]", "never: [{that: failcount(app) == 0, from: 1m}]");
        var result = ScenarioRunner.Run(ScenarioTexts.Read(text.Replace(Dies, $"{Dies}, {{at: 70s, heal: all}}")), 1);
        Assert.Contains(result.Story, each => each.Text.Contains("advises 'ocf resource cleanup app'"));
        Assert.Equal(Verdict.Held, result.Verdict);
    }

    [Fact]
    public void An_exemption_does_not_end_a_run_before_the_cluster_has_had_its_time() =>
        Assert.True(Run(Dies, "monitor: 0s", null).VirtualTime > TimeSpan.FromSeconds(35));

    [Fact]
    public void A_gauge_that_is_a_constant_is_caught()
    {
        var bug = Planting.Does<FindingsReport>("manager", report => report with
        {
            Facts = report.Facts with { Gauges = [.. report.Facts.Gauges.Select(each => each with { Number = 0 })] },
        });
        Assert.Equal(["L10"], PlantedBugTests.Broken(Run(Dies, "monitor: 5s", bug)));
    }

    [Fact]
    public void A_remote_node_is_asked_only_when_it_has_had_the_time_to_miss_its_coordinator()
    {
        var scenario = ScenarioTexts.Read("""
            ocf: 1
            name: remote
            cluster: {nodes: {n1: {}, n2: {}, x1: {remote: true}}, fencing: [{id: pdu, agent: 'sim:power-switch'}]}
            steps: [{at: 5s, power-off: n1}]
            expect: {invariants: [true-conditions]}
            """);
        var result = ScenarioRunner.Run(scenario, 1);
        Assert.Contains(result.Story, each => each.Text == "has lost n1");
        Assert.Equal(Verdict.Held, result.Verdict);
    }

    private static RunResult Run(string steps, string app, RunOptions? options) =>
        ScenarioRunner.Run(ScenarioTexts.Read(ExemptionRuns.Text(Trio, steps, app)), 1, options);
}
