using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Each row of the table of excuses is needed: without the row, a run of sound code fails.</summary>
public sealed class ExcuseTests
{
    /// <summary>The nodes and the steps that show each excuse, in the order of the table.</summary>
    private static readonly (string Nodes, string Steps)[] Runs =
    [
        ("nodes: [n1, n2, n3]",
            "{at: 0s, disk: {node: all, how: lose-sync}}, {when: members == all, crash: {node: all, down-for: 1s}}"),
        ("nodes: [n1, n2, n3]", "{at: 5s, fail-device: {device: pdu, how: lie}}, {at: 6s, kill: owner(db)}"),
        ("nodes: [n1, n2, n3]",
            "{at: 5s, fail-resource: {id: db, action: stop, how: lie}}, {at: 6s, standby: owner(db)}"),
        ("nodes: [n1, n2], quorum: {two-node: true}",
            "{at: 1s, power-off: n1}, {at: 5s, power-on: n1}, {at: 6s, disk: {node: n2, how: replaced}}"),
    ];

    public static TheoryData<int> Rows => [.. Enumerable.Range(0, StandardExcuses.All.Count)];

    [Theory]
    [MemberData(nameof(Rows))]
    public void A_run_holds_only_with_its_excuse(int row)
    {
        var excused = ScenarioTexts.Read($$"""
            ocf: 1
            name: excused
            limit: 2m
            cluster: { {{Runs[row].Nodes}},
              fencing: [{id: pdu, agent: "sim:power-switch"}], resources: [{id: db, agent: "ocf:heartbeat:Dummy"}]}
            steps: [{{Runs[row].Steps}}]
            expect: {sometimes: [{id: runs, that: running(db)}]}
            """);
        var others = StandardExcuses.All.Where((_, index) => index != row);
        var strict = excused with { Testbed = new Testbed(StandardTestbed.Slices, [.. others], StandardVerbs.All) };
        Assert.Contains(Enumerable.Range(1, 50).Select(seed => (ulong)seed), seed =>
            ScenarioRunner.Run(strict, seed).Verdict == Verdict.Failed
            && ScenarioRunner.Run(excused, seed).Verdict == Verdict.Held);
    }
}
