using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim.Tests;

/// <summary>A component that misses a change of the configuration is found by the checkers.</summary>
public sealed class ChangeBugTests
{
    private const string Changing = """
        ocf: 1
        name: changing
        summary: n1 gets most votes in two changes, and is cut off from the others.
        seeds: 1..12
        limit: 10m
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 20s}]
          resources: [{id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
        steps:
          - {at: 5s, reconfigure: {votes: [2, 1, 1]}}
          - {at: 6s, reconfigure: {votes: [3, 1, 1]}}
          - {at: 20s, partition: [[n1], [n2, n3]]}
        expect:
          always: [{that: "active(db) <= 1"}]
        """;

    [Fact]
    public void Nodes_that_go_on_counting_by_the_old_votes_are_caught() => PlantedBugTests.AssertCaught(
        Changing,
        Planting.In("quorum", site => site.Self.Index > 0
            ? Planting.Deaf<VotesChanged>(site.Sound, _ => null)
            : site.Sound),
        "S3");

    [Fact]
    public void An_executor_that_goes_on_with_the_old_configuration_is_caught() => PlantedBugTests.AssertCaught(
        Changing.Replace("partition: [[n1], [n2, n3]]", "power-off: n3"),
        Planting.Hears<Reconfigured>("instantiation", _ => null), "L1");

    [Fact]
    public void Nodes_that_go_on_needing_two_votes_among_four_nodes_are_caught() =>
        PlantedBugTests.AssertCaught(
            Changing.Replace("n3]\n", "n3, n4]\n").Replace("[[n1], [n2, n3]]", "[[n1, n4], [n2, n3]]")
                .Replace("5s, reconfigure: {votes: [2, 1, 1]}", "0s, reconfigure: {without: [n4]}")
                .Replace("{votes: [3, 1, 1]}", "{}"),
            Planting.In("quorum", site => site.Self.Index == 3 ? site.Sound : Planting.Deaf<VotesChanged>(
                site.Sound, changed => new VotesChanged(WithoutOneVote(changed.Configuration, site.Self.Index)))),
            "S3");

    [Fact]
    public void A_stop_with_the_new_parameters_is_caught() => PlantedBugTests.AssertCaught(
        With("{at: 5s, edit: resource update db port=2}"),
        Planting.Does<AgentCall>("instantiation", call => call.Action == AgentAction.Stop
            ? call with { Definition = call.Definition with { Parameters = [new("port", "2")] } }
            : call),
        "L1");

    [Fact]
    public void An_executor_that_forgets_the_parameters_in_a_crash_is_caught() => PlantedBugTests.AssertCaught(
        With(
            "{at: 5s, for: 20s, unmanage: db}", "{at: 7s, edit: resource update db port=2}",
            "{at: 15s, kill: {node: n3, down-for: 100ms}}"),
        Planting.Hears<Started>("instantiation", started => started with { Records = [], BootNotes = [] }), "L1");

    private static string With(params string[] steps) =>
        $"{Changing[..Changing.IndexOf("steps:", StringComparison.Ordinal)]}steps: [{string.Join(", ", steps)}]\n"
        + Changing[Changing.IndexOf("expect:", StringComparison.Ordinal)..];

    private static ClusterConfiguration WithoutOneVote(ClusterConfiguration cluster, int self) => cluster with
    {
        Nodes = [.. cluster.Nodes.Select((node, i) => i == (self == 0 ? 1 : 0) ? node with { Votes = 0 } : node)],
    };
}
