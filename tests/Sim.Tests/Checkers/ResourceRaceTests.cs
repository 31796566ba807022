namespace Ocf.Sim.Tests;

/// <summary>Races of the resource manager, and legal histories that a checker could take for faults.</summary>
public sealed class ResourceRaceTests
{
    private const string Switch = "fencing: [{id: pdu, agent: 'sim:power-switch'}]";
    private const string Port = "fencing: [{id: port, agent: fence_ifmib}]";
    private const string Pair = "nodes: [n1, n2], quorum: {two-node: true}";
    private const string Database = "id: db, agent: 'ocf:heartbeat:Stateful', clone: {promotable: true}";
    private const string Orders = "{id: w, kind: repeated-orders, via: app, clients: 4, think: 300ms, until: 12s}";
    private const string Idle = "{at: 5s, heal: all}";

    [Fact]
    public void A_fenced_node_stops_a_deleted_resource_before_it_is_unfenced() => AssertHolds(ExemptionRuns.Text(
        $"nodes: [n1, n2, n3], properties: {{no-quorum-policy: freeze}}, {Port}",
        "{at: 3s, for: 20s, drop: {from: n2, to: n3}}, {at: 15s, for: 10s, reconfigure: {remove: app}}, "
        + "{at: 20s, kill: {node: n3, down-for: 100ms}}, {at: 22s, kill: {node: n3, down-for: 30s}}",
        app: "prefer: {n3: 100}"));

    [Fact]
    public void Without_fencing_a_transitional_view_does_not_recover_from_a_live_node() => AssertHolds(
        ExemptionRuns.Text(
            "nodes: {n1: {}, n2: {}, n3: {votes: 2}}, properties: {fencing-enabled: false}",
            "{at: 2s, crash: {node: n3, down-for: 1ms, boots-in: 1ms}}", app: "prefer: {n2: 100}"));

    [Fact]
    public void A_remote_node_keeps_the_score_that_it_set_before_it_had_a_copy() => AssertHolds(ExemptionRuns.Text(
        $"nodes: {{n1: {{}}, n2: {{}}, x1: {{remote: true}}}}, quorum: {{two-node: true}}, {Switch}, "
        + "timing: {token: 6s}", Idle, more: $"{{{Database}, prefer: {{x1: 100}}}}"));

    [Fact]
    public void A_promotion_counts_the_score_of_the_instance_that_starts_last() => AssertHolds(ExemptionRuns.Text(
        $"{Pair}, {Switch}, constraints: [{{colocation: app with db}}]", Idle,
        app: "meta: {resource-stickiness: 100}", more: $"{{{Database}}}"));

    [Fact]
    public void The_fenced_half_of_a_pair_repeats_no_order() => AssertHolds(
        ExemptionRuns.Text($"{Pair}, {Port}", "{at: 2s, for: 4s, suspend: n2}", workload: Orders));

    [Fact]
    public void A_ban_ends_with_its_resource() => AssertHolds(ExemptionRuns.Text(
        $"{Pair}, {Switch}", "{at: 2s, ban: {resource: app, node: n1}}, {at: 4s, for: 5s, reconfigure: {remove: app}}",
        app: "prefer: {n1: 100}"));

    [Fact]
    public void A_resource_of_an_opt_in_cluster_stops_when_its_location_is_deleted() => AssertHolds(ExemptionRuns.Text(
        $"{Pair}, {Switch}, properties: {{symmetric-cluster: false}}",
        "{at: 2s, for: 6s, reconfigure: {prefer: {resource: app, node: n1}}}, {at: 15s, heal: all}"));

    private static void AssertHolds(string text)
    {
        var scenario = ScenarioTexts.Read(text);
        for (ulong seed = 1; seed <= 20; seed++)
            Assert.Empty(PlantedBugTests.Broken(ScenarioRunner.Run(scenario, seed)));
    }
}
