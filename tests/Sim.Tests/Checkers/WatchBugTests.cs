using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>A resource without a monitor stays dead if its watch does not work.</summary>
public sealed class WatchBugTests
{
    [Fact]
    public void Heartbeats_that_are_not_missed_are_caught() => PlantedBugTests.AssertCaught(
        Dies("heartbeat-timeout: 2s"), Planting.Does<NoReportDue>("instantiation", _ => null), "L1");

    [Fact]
    public void The_end_of_a_process_that_is_taken_for_an_old_one_is_caught() => PlantedBugTests.AssertCaught(
        Dies("pid-file: /run/app.pid"),
        Planting.Hears<ResourceProcessEnded>("instantiation", ended => ended with { Call = 0 }), "L1");

    private static string Dies(string watch) => $$"""
        ocf: 1
        name: dies
        summary: A resource without a monitor dies.
        seeds: 1..3
        limit: 10m
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch"}]
          resources: [{id: app, agent: "ocf:heartbeat:Dummy", monitor: 0s, watch: { {{watch}} } }]
        steps:
          - {at: 20s, fail-resource: {id: app, how: die} }
        expect:
          invariants: [converges]
        """;
}
