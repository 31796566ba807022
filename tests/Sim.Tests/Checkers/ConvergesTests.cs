using Ocf.Hosting;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Faults that stay leave open what is right: L1 does not report it, and still sees what is wrong.</summary>
public sealed class ConvergesTests
{
    [Theory]
    [InlineData("partition: bridge", 5)]
    [InlineData("link: {from: n1, to: n2, loss: 3%}", 3)]
    [InlineData("flap: {from: n1, up: 200ms..5s, down: 200ms..5s}", 3)]
    [InlineData("slow: {node: n1, takes: 5ms..30ms}", 3)]
    [InlineData("config: {disable: vip}", 3)]
    public void A_fault_that_stays_is_not_held_against_the_cluster(string verb, int nodes)
    {
        for (ulong seed = 1; seed <= 3; seed++)
        {
            var result = ScenarioRunner.Run(ScenarioTexts.Read(Text(verb, nodes)), seed);
            Assert.All(result.Promises, invariant => Assert.Null(invariant.Violation?.Explanation));
        }
    }

    /// <summary>The others have quorum, so the resource must run, whether or not n1 is a member.</summary>
    [Theory]
    [InlineData("slow: {node: n1, takes: 5ms..30ms}")]
    [InlineData("link: {from: n1, both-ways: true, loss: 30%}")]
    [InlineData("disk: {node: n1, how: slow, takes: 100ms}")]
    public void One_degraded_node_excuses_no_other(string verb)
    {
        var bug = Planting.Hears<QuorumDecided>("manager", _ => null);
        var result = ScenarioRunner.Run(ScenarioTexts.Read(Text(verb, 3)), 1, bug);
        Assert.Contains(result.Promises, broken => broken is { Promise.Id: "L1", Violation: not null });
    }

    /// <summary>
    /// What a node had promised on the disk that is gone, the others know only if they are a majority without it: seed
    /// 5083241 of generated clusters.
    /// </summary>
    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void Quorum_is_demanded_of_nodes_whose_majority_remembers(bool isOneOff, bool isDemanded)
    {
        var text = Text("disk: {node: n3, how: replaced}", 3);
        if (isOneOff) text = text.Replace("steps:\n", "steps:\n  - {at: 10s, power-off: n1}\n");
        var bug = Planting.Does<QuorumDecided>("quorum", decided => decided with { Quorate = false });
        var result = ScenarioRunner.Run(ScenarioTexts.Read(text), 1, bug with { HasOperator = false });
        Assert.Equal(isDemanded, result.Promises.Any(each => each is { Promise.Id: "L1", Violation: not null }));
    }

    /// <summary>The planted bug makes each monitor say that the resource runs.</summary>
    [Theory]
    [InlineData("0s", false)]
    [InlineData("10s", true)]
    public void Only_a_resource_with_a_monitor_must_be_recovered_from_its_death(string monitor, bool isDemanded)
    {
        var text = Text("fail-resource: {id: vip, how: die}", 3).Replace("Dummy\"", $"Dummy\", monitor: {monitor}");
        var bug = Planting.In("instantiation", site =>
        {
            var hasStarted = false;
            return Planting.Deaf<AgentReply>(
                site.Sound, reply => (hasStarted |= reply.ExitCode == 0) ? reply with { ExitCode = 0 } : reply);
        });
        var result = ScenarioRunner.Run(ScenarioTexts.Read($"{text}\n  invariants: [converges]"), 1, bug);
        Assert.Equal(isDemanded, result.Promises.Any(each => each is { Promise.Id: "L1", Violation: not null }));
    }

    [Theory]
    [InlineData("on-fail: {monitor: ignore}", "20s", "how: die")]
    [InlineData("monitor: 1h", "20s", "how: die")]
    [InlineData("monitor: 0s", "0s", "how: lie, action: start, count: 1")]
    [InlineData("start-timeout: 5m", "0s", "how: hang, action: start, count: 1")]
    public void A_recovery_is_not_demanded_sooner_than_it_is_configured(string setting, string at, string fault)
    {
        var text = Text($"fail-resource: {{id: vip, {fault}}}", 3)
            .Replace("Dummy\"", $"Dummy\", {setting}").Replace("at: 20s", $"at: {at}");
        Assert.Null(Failure.FirstOf(ScenarioRunner.Run(ScenarioTexts.Read(text), 1)));
    }

    [Theory]
    [InlineData("2m", Verdict.Undecided)]
    [InlineData("6m", Verdict.Failed)]
    public void A_cluster_that_never_recovers_does_not_pass(string limit, Verdict verdict)
    {
        var text = Text("power-off: n1", 3).Replace("limit: 6m", $"limit: {limit}");
        var run = ScenarioRunner.Run(ScenarioTexts.Read(text), 1, Planting.Hears<QuorumDecided>("manager", _ => null));
        Assert.Equal(verdict, run.Verdict);
        Assert.Equal("L1", Assert.Single(run.Promises, each => each.Verdict == verdict).Promise.Id);
    }

    [Theory]
    [InlineData(false, Verdict.Held)]
    [InlineData(true, Verdict.Failed)]
    public void A_slow_agent_gets_a_longer_time_that_still_ends(bool hasBug, Verdict verdict)
    {
        var text = Text("power-off: n1", 3).Replace("Dummy\"", "Dummy\", start-timeout: 10m")
            .Replace("limit: 6m", "limit: 20m\nagents: [{agent: \"ocf:heartbeat:Dummy\", start: 5m}]");
        var bug = Planting.Hears<QuorumDecided>("manager", decided => hasBug ? null : decided);
        Assert.Equal(verdict, ScenarioRunner.Run(ScenarioTexts.Read(text), 1, bug).Verdict);
    }

    [Fact]
    public void No_recovery_is_awaited_while_faults_go_on()
    {
        var text = Text("kill: {node: all, down-for: 1s}\n    every: 10s", 3).Replace("limit: 6m", "limit: 31100ms");
        Assert.Equal(Verdict.Held, ScenarioRunner.Run(ScenarioTexts.Read(text), 1).Verdict);
    }

    [Fact]
    public void An_instance_that_dies_unnoticed_keeps_its_place()
    {
        var text = Text("fail-resource: {id: vip-0, how: die}", 1).Replace("active(vip)", "active(vip-0)")
            .Replace("Dummy\"", "Dummy\", monitor: 0s, clone: {globally-unique: true, clone-max: 2}");
        Assert.Null(Failure.FirstOf(ScenarioRunner.Run(ScenarioTexts.Read(text), 1)));
    }

    [Fact]
    public void A_long_timeout_that_no_fault_brings_into_play_excuses_nothing()
    {
        var text = Text("power-off: n1", 3).Replace("Dummy\"", "Dummy\", start-timeout: 1h");
        var bug = Planting.Hears<QuorumDecided>("manager", _ => null);
        Assert.Equal("L1", Failure.FirstOf(ScenarioRunner.Run(ScenarioTexts.Read(text), 1, bug))?.Id);
    }

    [Fact]
    public void A_long_timeout_excuses_no_other_resource()
    {
        var text = Text("power-off: owner(vip)", 3).Replace("steps:", """
                - {id: web, agent: "ocf:heartbeat:Dummy", start-timeout: 1h}
            steps:
              - {at: 5s, fail-resource: {id: web, how: die}}
            """);
        var bug = Planting.Hears<QuorumDecided>("manager", decided => decided.View.Nodes.Count == 3 ? decided : null);
        var failure = Failure.FirstOf(ScenarioRunner.Run(ScenarioTexts.Read(text), 1, bug));
        Assert.StartsWith("vip does not run", failure?.Explanation);
    }

    [Fact]
    public void The_fencing_after_a_long_timeout_gets_its_time()
    {
        var text = Text("fail-resource: {id: vip, node: n1, how: hang, action: stop, count: 1}", 3)
            .Replace("Dummy\"", "Dummy\", stop-timeout: 5m").Replace("expect:", "  - {at: 21s, standby: n1}\nexpect:");
        for (ulong seed = 1; seed <= 5; seed++)
            Assert.Null(Failure.FirstOf(ScenarioRunner.Run(ScenarioTexts.Read(text), seed)));
    }

    [Fact]
    public void An_order_of_stops_makes_its_first_resource_depend_on_the_other()
    {
        var text = Text("config: {disable: vip}", 3).Replace("steps:", """
                - {id: web, agent: "ocf:heartbeat:Dummy"}
              constraints: [{order: stop web then stop vip}]
            steps:
            """);
        Assert.Null(Failure.FirstOf(ScenarioRunner.Run(ScenarioTexts.Read(text), 1)));
    }

    [Fact]
    public void Links_flap_until_they_are_healed()
    {
        var text = Text("flap: {from: n1, up: 1s, down: 100ms}", 3).Replace(
            "expect:", "  - after: 10500ms\n    heal: all\nexpect:", StringComparison.Ordinal);
        var result = ScenarioRunner.Run(ScenarioTexts.Read(text), 1);
        Assert.Equal(10, result.Story.Count(told => told.Text.EndsWith("go down", StringComparison.Ordinal)));
        Assert.Equal(10, result.Story.Count(told => told.Text.EndsWith("go up", StringComparison.Ordinal)));
    }

    private static string Text(string verb, int nodes) => $$"""
        ocf: 1
        name: stays
        limit: 6m
        cluster:
          nodes: {count: {{nodes}}}
          fencing:
            - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..3s}
          resources:
            - {id: vip, agent: "ocf:heartbeat:Dummy"}
        steps:
          - at: 20s
            {{verb}}
        expect:
          never: [{that: "active(vip) > 1"}]
        """;
}
