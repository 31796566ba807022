using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>L2: the loss or the return of another node is no reason to stop a resource.</summary>
public sealed class NeedlessStopTests
{
    private const string Bystander = """
        ocf: 1
        name: bystander
        seeds: 1..5
        limit: 90s
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch"}]
          resources: [{id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}]
        steps:
          - {at: 30s, power-off: n3}
          - {at: 40s, id: return, power-on: all}
        expect:
          invariants: [no-needless-fencing]
          eventually: [{id: back, that: members == all, after: return, within: 40s}]
        """;

    [Fact]
    public void An_executor_that_takes_a_smaller_view_for_a_lost_quorum_is_caught() => PlantedBugTests.AssertCaught(
        Bystander, Planting.Hears<QuorumDecided>("instantiation", WantsAll), "L2");

    [Fact]
    public void A_quorum_that_a_healthy_majority_loses_is_no_reason() =>
        PlantedBugTests.AssertCaught(Bystander, Planting.Does<QuorumDecided>("quorum", WantsAll), "L2");

    [Fact]
    public void A_manager_that_forgets_the_stickiness_is_caught() => PlantedBugTests.AssertCaught(
        Bystander.Replace("off: n3", "off: n1").Replace("prefer:", "meta: {resource-stickiness: 200}, prefer:"),
        Planting.In("manager", site => new ResourceManager(
            site.Cluster with { Groups = [site.Cluster.Groups[0] with { Stickiness = 0 }] }, site.Self)),
        "L2");

    private static QuorumDecided WantsAll(QuorumDecided decided) =>
        decided with { Quorate = decided.View.Nodes.Count == 3 };
}
