using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>Mistakes with levels of fence devices, and the checker that finds them.</summary>
public sealed class FencingTopologyBugTests
{
    private const string TwoSupplies = """
        ocf: 1
        name: two-supplies
        summary: One of the two switches that feed each node does not answer.
        seeds: 1..12
        limit: 1m
        cluster:
          nodes: [n1, n2, n3]
          properties: {no-quorum-policy: freeze}
          fencing:
            - {id: left, agent: "sim:power-switch", off-takes: 1s, timeout: 3s}
            - {id: right, agent: "sim:power-switch", off-takes: 1s, timeout: 3s}
          fencing-topology: {all: [[left, right]]}
          resources:
            - {id: vip, agent: "ocf:heartbeat:Dummy"}
        steps:
          - {at: 1s, fail-device: {device: right, how: hang}}
          - {when: running(vip), after: 3s, partition: isolate-one}
        expect:
          invariants: [no-split-brain, fence-before-takeover, single-dc, view-agreement]
        """;

    [Fact]
    public void A_node_that_counts_as_off_with_one_power_supply_on_is_caught_by_fence_first() =>
        PlantedBugTests.AssertCaught(
            TwoSupplies,
            Planting.In("fencing", site => new Fencer(site.Self, site.Cluster with
            {
                Topology =
                [
                    .. site.Cluster.Topology.Select(level => new FencingLevel(level.Target, [level.Devices[0]])),
                ],
            })),
            "S2");

    [Fact]
    public void A_recovery_on_an_unconfirmed_level_is_caught_by_fence_first() => PlantedBugTests.AssertCaught(
        TwoSupplies,
        Planting.Hears<PowerReply>(
            "fencing",
            reply => reply.Outcome == PowerOutcome.Unknown ? reply with { Outcome = PowerOutcome.Off } : reply),
        "S2");
}
