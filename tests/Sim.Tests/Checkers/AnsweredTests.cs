using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>L3 catches a client that is left waiting, that is answered twice, or wrongly.</summary>
public sealed class AnsweredTests
{
    private const string Orders = """
        ocf: 1
        name: orders
        summary: An operator talks to a node without quorum, then to one with quorum.
        seeds: 1..3
        limit: 2m
        cluster:
          nodes: [n1, n2, n3]
          properties: {fencing-enabled: false}
        steps:
          - at: 5s
            partition: [[n1, n2], [n3]]
            for: 60s
          - at: 10s
            standby: n3
          - at: 20s
            standby: n1
        expect:
          invariants: [operators-answered]
        """;

    [Fact]
    public void A_command_whose_time_is_not_watched_is_caught() =>
        PlantedBugTests.AssertCaught(Orders, Planting.Hears<CommandOverdue>("manager", _ => null), "L3");

    [Fact]
    public void A_command_that_is_answered_twice_is_caught() =>
        PlantedBugTests.AssertCaught(Orders, Planting.In("manager", site => new SaysItTwice(site.Sound)), "L3");

    [Fact]
    public void A_client_that_is_told_other_members_than_those_of_the_view_is_caught() => PlantedBugTests.AssertCaught(
        Orders,
        Planting.Hears<QuorumDecided>("membership-watch", decided => decided with
        {
            View = decided.View with { Members = [.. decided.View.Members.Reverse()] },
        }),
        "L3");

    [Fact]
    public void A_node_that_does_not_wait_for_its_clients_is_caught() => PlantedBugTests.AssertCaught(
        Orders.Replace("steps:", "workload: [{id: w, kind: leave-watchers, clients: 9, until: 30s}]\nsteps:")
            .Replace("1..3", "1..20"),
        Planting.Hears<LeaveProposed>("leave-watch", proposed => proposed with { Patience = new TimeSpan(1000) }),
        "L3");

    [Fact]
    public void A_client_that_misses_a_change_of_the_state_is_caught() => PlantedBugTests.AssertCaught(
        """
        ocf: 1
        name: watchers
        summary: Programs watch the replicated state.
        seeds: 1..3
        limit: 2m
        cluster:
          nodes: [n1, n2, n3]
          properties: {fencing-enabled: false}
        workload:
          - {id: registers, kind: state-register, clients: 3, keys: 3, rate: 50/s, from: 5s, until: 20s}
          - {id: watchers, kind: state-watcher, clients: 8, think: exp(50ms), from: 5s, until: 20s}
        steps:
          - {at: 10s, restart: n2}
        expect:
          invariants: [operators-answered]
        """,
        Planting.Does<Kernel.Answered>("state", answered => answered is
        {
            Answer: StateTold { IsWhole: false, Revision: var revision },
            Call.Session: var session,
        } && revision % 50 == session % 50 ? null : answered),
        "L3");

    /// <summary>The members are not given the keys of one kind of order.</summary>
    [Theory]
    [InlineData("Move")]
    [InlineData("Restart")]
    public void An_order_that_is_carried_out_again_is_caught(string action) => PlantedBugTests.AssertCaught(
        """
        ocf: 1
        name: repeated
        summary: Programs give each order again, while its coordinators change.
        seeds: 1..3
        limit: 2m
        cluster:
          nodes: [n1, n2, n3]
          properties: {fencing-enabled: false}
          resources:
            - {id: app, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped}}
        workload:
          - {id: orders, kind: repeated-orders, via: app, clients: 3, think: exp(1s), from: 5s, until: 60s}
        steps:
          - {at: 20s, restart: n1}
          - {at: 35s, restart: n2}
        expect:
          invariants: [operators-answered]
        """,
        Planting.Hears<DecisionsLogged>("manager", logged => logged with
        {
            Entries = [.. logged.Entries.Select(entry => entry with { Value = Without(action, entry.Value ?? "") })],
        }),
        "L3");

    [Fact]
    public void A_coordinator_that_goes_by_its_own_old_log_is_caught() => PlantedBugTests.AssertCaught(
        """
        ocf: 1
        name: stale
        summary: n1 is off while app is disabled, and is the coordinator after a power failure.
        seeds: 1..20
        limit: 2m
        cluster:
          nodes: [n1, n2, n3]
          properties: {fencing-enabled: false}
          resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
        steps:
          - {at: 10s, power-off: n1}
          - {at: 15s, config: {disable: app}}
          - {at: 20s, power-off: [n2, n3]}
          - {at: 21s, disk: {node: n2, how: slow, takes: 300ms}}
          - {at: 25s, power-on: all}
        expect:
          invariants: [operators-answered]
        """,
        // The wait for current state would hide the bug, so it ends at once.
        Planting.In("manager", site => new Altered(
            site.Sound,
            heard => heard is MemberReport report ? report with { Operator = OperatorState.Initial } : heard,
            effect => effect.Event.GetType().Name == "StateOverdue" ? effect with { Delay = new(1) } : effect)),
        "L3");

    /// <summary>
    /// Seed 5014645 of generated clusters: the timeout of a node begins when that can hear its operator.
    /// </summary>
    [Fact]
    public void A_node_that_was_frozen_has_all_its_time_for_an_answer()
    {
        var scenario = ScenarioTexts.Read("""
            ocf: 1
            name: frozen
            summary: A frozen node is asked to leave, and its resource cannot be stopped for a minute.
            seeds: 1..1
            limit: 2m
            cluster:
              nodes: [n1]
              properties: {fencing-enabled: false}
              resources:
                - {id: app, agent: "ocf:heartbeat:Dummy", stop-timeout: 60s}
            steps:
              - {at: 5s, fail-resource: {id: app, action: stop, how: hang}}
              - {at: 9s, pause: n1, for: 10s}
              - {at: 10s, restart: n1}
            expect:
              invariants: [operators-answered]
            """);
        Assert.Empty(PlantedBugTests.Broken(ScenarioRunner.Run(scenario, 1)));
    }

    private sealed class SaysItTwice(IComponent sound) : IComponent
    {
        public void Step(in Input input, Effects effects)
        {
            sound.Step(input, effects);
            for (var i = effects.Count - 1; i >= 0; i--)
                if (effects[i].Event is OperatorAnswer answer)
                    effects.Raise(answer);
        }
    }

    /// <summary>An entry of the decisions without the keys of one action.</summary>
    private static string Without(string action, string entry)
    {
        var reader = new WireReader(Convert.FromBase64String(entry));
        var state = OperatorState.Decode(ref reader);
        var writer = new WireWriter();
        (state with { Taken = [.. state.Taken.Where(key => !key.Contains(action))] }).Encode(writer);
        return Convert.ToBase64String(writer.Written);
    }
}
