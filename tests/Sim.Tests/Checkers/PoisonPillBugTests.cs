using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>Mistakes of nodes that share a disk to tell each other to end are found.</summary>
public sealed class PoisonPillBugTests
{
    [Fact]
    public void A_node_that_ignores_what_the_disk_says_is_caught() => PlantedBugTests.AssertCaught(
        CutOff(""),
        Planting.Hears<PowerReply>("self-fencing", reply => reply with { Life = 0 }),
        "S1", "S2");

    /// <summary>Such a node is reset by its watchdog alone, which takes longer.</summary>
    [Fact]
    public void Members_that_do_not_wait_for_a_node_that_cannot_read_are_caught() => PlantedBugTests.AssertCaught(
        CutOff("- {at: 15s, fail-device: {device: pill, how: error, from: n3}}"),
        Planting.Hears<ResetDue>("fencing", due => due with { Steps = 0 }),
        "S1", "S2");

    private static string CutOff(string fault) => $$$"""
        ocf: 1
        name: cut-off
        summary: A node is cut off from the others, which share a disk with it.
        seeds: 1..12
        limit: 1m
        cluster:
          nodes: [n1, n2, n3]
          properties: {no-quorum-policy: freeze}
          fencing: [{id: pill, agent: fence_poison_pill, timeout: 16s}]
          resources: [{id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
        steps:
          {{{fault}}}
          - {at: 20s, partition: [[n1, n2], [n3]]}
          - {at: 50s, heal: all}
        expect:
          invariants: [no-split-brain, fence-before-takeover]
        """;
}
