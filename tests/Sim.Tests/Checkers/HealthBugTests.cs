using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>L8 finds planted bugs.</summary>
public sealed class HealthBugTests
{
    private static readonly RunOptions HidesFailures =
        Planting.Hears<ResourceReport>("manager", report => report.Status.FailCount > 0 ? null : report);

    [Fact]
    public void A_failure_that_does_not_reach_the_coordinator_is_caught() => AssertCaught(
        ExemptionRuns.Text(
            "nodes: [n1, n2, n3], fencing: [{id: pdu, agent: 'sim:power-switch'}]",
            "{at: 0s, power-off: n3}, {at: 5s, power-on: n3}, {at: 1m, fail-resource: {id: app, how: die}}, "
            + "{at: 3m, heal: all}", app: "monitor: 5s, avoid: {n1: INFINITY, n2: INFINITY}"),
        HidesFailures);

    [Fact]
    public void A_revoked_ticket_that_is_shown_at_another_site_is_caught() => AssertCaught(
        TicketBugTests.Text("{at: 10s, revoke: {ticket: geo}}"),
        Planting.In("tickets", site => new SeesItElsewhere(site.Sound)));

    [Fact]
    public void An_enable_that_waits_for_quorum_is_no_hidden_outage()
    {
        var scenario = ScenarioTexts.Read("""
            ocf: 1
            name: unsent-enable
            limit: 20s
            protocol-levels: {from: 2, to: 4}
            cluster:
              nodes: [n1, n2]
              fencing: [{id: board-n1, agent: "sim:power-switch"}]
              resources: [{id: g1, agent: "ocf:heartbeat:Dummy"}]
            steps:
              - {at: 0s, for: 5s, config: {disable: g1}}
              - {at: 0s, for: 10s, fail-device: {device: board-n1, how: late, takes: 1ms}}
              - {at: 2s, kill: {node: n2, down-for: 10s}}
            expect: {invariants: [no-false-ok]}
            """);
        Assert.All(Enumerable.Range(1, 30), seed =>
            Assert.DoesNotContain("L8", PlantedBugTests.Broken(ScenarioRunner.Run(scenario, (ulong)seed))));
    }

    [Fact, Slow]
    public void The_swarm_finds_starts_and_monitors_that_only_seem_to_succeed()
    {
        var planted = Planting.In("instantiation", site =>
        {
            var started = new HashSet<int>();
            return Planting.Lame<AgentCall>(site.Sound, call =>
            {
                if (call.Action == AgentAction.Start) started.Add(call.Resource);
                return started.Contains(call.Resource) ? call with { Action = AgentAction.Stop } : call;
            });
        });
        var swarm = ScenarioTexts.File(
            Path.Combine(ScenarioFilesTests.RootOf(AppContext.BaseDirectory), "scenarios/everything.yaml"));
        Assert.Contains(
            Enumerable.Range(1, 100),
            seed => PlantedBugTests.Broken(ScenarioRunner.Run(swarm, (ulong)seed, planted)).Contains("L8"));
    }

    private static void AssertCaught(string text, RunOptions bug)
    {
        Assert.Equal(Verdict.Held, VerdictOf(null));
        Assert.Equal(Verdict.Failed, VerdictOf(bug));

        Verdict VerdictOf(RunOptions? options) => ScenarioRunner.Run(ScenarioTexts.Read(text), 1, options).Promises
            .Single(each => each.Promise.Id == "L8").Verdict;
    }

    private sealed class SeesItElsewhere(IComponent sound) : IComponent, ITicketStates
    {
        public IEnumerable<TicketStatus> Tickets => [new("geo", TicketStatus.Elsewhere, "south", "")];

        public void Step(in Input input, Effects effects) => sound.Step(input, effects);
    }
}
