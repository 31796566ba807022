using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>L11 and L2 judge while a fault lasts.</summary>
public sealed class LastingFaultTests
{
    private const string Asked = "invariants: [default, served-during-faults]";

    private static readonly RunOptions NeverStartsOnOthers = Planting.In(
        "instantiation",
        site => site.Self.Index == 0
            ? site.Sound
            : Planting.Deaf<RunAction>(site.Sound, order => order.Action == Hosting.AgentAction.Start ? null : order));

    [Theory]
    [InlineData("power-off: n1"), InlineData("unplug: n1"), InlineData("pause: n1")]
    [InlineData("partition: [[n1], [n2, n3]]")]
    public void A_service_that_waits_for_the_repair_is_caught_although_it_then_returns(string fault)
    {
        var steps = $"{{at: 20s, for: 10m, {fault}}}";
        Assert.Equal(Judgement.Held, Judge("L11", steps));
        Assert.Equal(Judgement.Failed, Judge("L11", steps, NeverStartsOnOthers));
    }

    [Fact]
    public void A_scenario_that_does_not_ask_for_it_is_not_judged_by_it()
    {
        var scenario = Read("{at: 20s, power-off: n1}", "invariants: [default]");
        Assert.DoesNotContain(ScenarioRunner.Run(scenario, 1).Promises, each => each.Promise.Id == "L11");
    }

    [Theory]
    [InlineData("{at: 20s, power-off: [n1, n2]}")]
    [InlineData("{at: 20s, fail-device: {device: pdu, how: hang}}, {at: 20s, for: 10m, pause: n1}")]
    [InlineData("{at: 20s, maintenance-mode: true}, {at: 20s, power-off: n1}")]
    [InlineData("{at: 20s, maintenance-mode: true}, {at: 1m, power-off: n1}")]
    [InlineData("{at: 20s, fail-device: {device: pdu, how: error}}, {at: 20s, power-off: n1}")]
    public void Faults_that_no_such_architecture_survives_are_not_judged(string steps) =>
        Assert.Equal(Judgement.NotExercised, Judge("L11", steps));

    [Fact]
    public void An_outage_is_not_judged_if_a_side_that_may_win_cannot_run_the_service()
    {
        var scenario = ScenarioTexts.Read($$"""
            ocf: 1
            name: standby-wins
            limit: 20m
            cluster:
              nodes: [n1, n2]
              quorum: {two-node: true}
              fencing: [{id: pdu, agent: fence_apc_snmp, action: reboot, delay: {n2: 10s} }]
              resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]
            steps: [{at: 10s, standby: n1}, {at: 30s, for: 5m, partition: [[n1], [n2]]}]
            expect: { {{Asked}} }
            """);
        Assert.Equal(Judgement.NotExercised, ScenarioRunner.Run(scenario, 1).Promises[^1].Judgement);
    }

    [Fact]
    public void Each_fault_is_judged_once_the_cluster_has_been_whole_again()
    {
        const string Steps = "{at: 20s, for: 10s, power-off: n2}, {at: 1m, for: 10s, power-off: n3}, "
            + "{at: 2m, for: 10m, power-off: n1}";
        Assert.Equal(Judgement.Failed, Judge("L11", Steps, NeverStartsOnOthers));
    }

    /// <summary>Each fault kept the cluster from counting as calm, so that it excused any later stop.</summary>
    [Theory]
    [InlineData("unplug: n3"), InlineData("partition: [[n1, n2], [n3]]")]
    [InlineData("fail-device: {device: pdu, how: hang}")]
    [InlineData("fail-resource: {id: app, node: n3, action: start}")]
    public void A_needless_stop_during_a_lasting_fault_is_caught(string fault)
    {
        var steps = $"{{at: 20s, for: 5m, {fault}}}";
        var losesQuorumLate = Planting.In("instantiation", site => new LosesQuorumAfterTwoMinutes(site.Sound));
        Assert.Equal(Judgement.Held, Judge("L2", steps));
        Assert.Equal(Judgement.Failed, Judge("L2", steps, losesQuorumLate));
    }

    [Theory]
    [InlineData("", Verdict.Held), InlineData(", no-exemptions: [no-lost-write]", Verdict.Failed)]
    public void A_scenario_can_refuse_the_exemptions_of_an_invariant(string more, Verdict verdict)
    {
        var scenario = ScenarioTexts.Read($$"""
            ocf: 1
            name: asynchronous
            cluster:
              nodes: [n1, n2, n3]
              fencing: [{id: pdu, agent: fence_apc_snmp}]
              resources: [{id: db, agent: "ocf:ocf:postgresql", params: {replication: async} }]
            steps: [{at: 20s, power-off: primary(db)}]
            expect: {invariants: [default]{{more}} }
            """);
        var written = ScenarioTexts.Read(YamlWriter.Write(ScenarioWriter.BuildTree(scenario)));
        Assert.Equal(verdict, ScenarioRunner.Run(written, 1).Verdict);
    }

    /// <summary>The state of the node that is given up has events, and the one that replaces it has none.</summary>
    [Fact]
    public void A_pair_that_has_served_by_turns_comes_together_without_a_crash()
    {
        var scenario = ScenarioTexts.Read("""
            ocf: 1
            name: by-turns
            limit: 3m
            cluster:
              nodes: [n1, n2]
              quorum: {two-node: true, wait-for-all: false}
              fencing: [{id: pdu, agent: fence_apc_snmp, action: reboot, delay: {n2: 10s}}]
            steps: [{at: 1s, for: 120s, unplug: n2}]
            expect: {invariants: [none]}
            """);
        Assert.All(Enumerable.Range(1, 10), seed => Assert.Equal("", ScenarioRunner.Run(scenario, (ulong)seed).Bug));
    }

    /// <summary>For L2 a fenced node reboots, so that it runs outside the view while its fault lasts.</summary>
    private static Judgement Judge(string invariant, string steps, RunOptions? bug = null) => ScenarioRunner
        .Run(Read(steps, Asked, invariant == "L2" ? "reboot" : "off"), 1,
            (bug ?? RunOptions.Default) with { StopAtFailure = false })
        .Promises.Single(each => each.Promise.Id == invariant).Judgement;

    private static Scenario Read(string steps, string expect, string action = "off") => ScenarioTexts.Read($$"""
        ocf: 1
        name: lasting
        limit: 20m
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: fence_apc_snmp, action: {{action}} }]
          resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100} }]
        steps: [{{steps}}]
        expect: { {{expect}} }
        """);

    /// <summary>Tells the executor of its node, without any cause, that the quorum is gone.</summary>
    private sealed class LosesQuorumAfterTwoMinutes(IComponent sound) : IComponent
    {
        private QuorumDecided? _last;

        public void Step(in Input input, Effects effects)
        {
            sound.Step(input, effects);
            if (input.Event is QuorumDecided decided) _last = decided;
            if (_last is not { Quorate: true } quorum || input.Now.Ticks < TimeSpan.FromMinutes(2).Ticks) return;
            _last = null;
            sound.Step(input with { Event = quorum with { Quorate = false } }, effects);
        }
    }
}
