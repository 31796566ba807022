using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>
/// What becomes of the resource of a node that is fenced, for each fault of its fence devices, on the
/// first level or on both, in a partition with quorum or without. Only a confirmed fencing releases recovery.
/// </summary>
public sealed class FencingTruthTableTests
{
    private const string Recovered =
        "eventually: [{that: \"running(app) and owner(app) != n3\", after: cut, within: 90s}]";
    private const string Blocked = "never: [{that: takeover(app)}]";
    private const string NoFencing = "never: [{that: fence_attempts(any) > 0}, {that: takeover(app)}]";
    private const string Deceived = "sometimes: [{that: \"fenced(n3) and powered(n3) and running(app)\"}]";

    [Theory]
    [InlineData("", 1, true, Recovered)]
    [InlineData("error", 1, true, Recovered)]
    [InlineData("hang", 1, true, Recovered)]
    [InlineData("late, takes: 20s", 1, true, Recovered)]
    [InlineData("lie", 1, true, Deceived)]
    [InlineData("error", 2, true, Blocked)]
    [InlineData("hang", 2, true, Blocked)]
    [InlineData("late, takes: 20s", 2, true, Blocked)]
    [InlineData("lie", 2, true, Deceived)]
    [InlineData("", 1, false, NoFencing)]
    [InlineData("error", 1, false, NoFencing)]
    [InlineData("hang", 1, false, NoFencing)]
    [InlineData("late, takes: 20s", 1, false, NoFencing)]
    [InlineData("lie", 1, false, NoFencing)]
    [InlineData("error", 2, false, NoFencing)]
    [InlineData("hang", 2, false, NoFencing)]
    [InlineData("late, takes: 20s", 2, false, NoFencing)]
    [InlineData("lie", 2, false, NoFencing)]
    public void Holds(string fault, int faultyLevels, bool isQuorate, string expected)
    {
        var faults = "";
        if (fault != "") faults += $"- {{at: 5s, fail-device: {{device: board, how: {fault}}}}}\n  ";
        if (faultyLevels == 2) faults += $"- {{at: 5s, fail-device: {{device: right, how: {fault}}}}}\n  ";
        var parts = isQuorate ? "[[n1, n2], [n3]]" : "[[n1], [n2], [n3]]";
        var invariants = fault == "lie" ? "none" : "no-split-brain, fence-before-takeover";
        var scenario = ScenarioTexts.Read($$$"""
            ocf: 1
            name: truth-table
            summary: A node that runs a resource is cut off from the others.
            seeds: 1..4
            limit: 2m
            cluster:
              nodes: [n1, n2, n3]
              fencing:
                - {id: board, agent: "sim:power-switch", off-takes: 1s, timeout: 5s}
                - {id: left, agent: "sim:power-switch", off-takes: 1s, timeout: 5s}
                - {id: right, agent: "sim:power-switch", off-takes: 1s, timeout: 5s}
              fencing-topology: {all: [board, [left, right]]}
              resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
            steps:
              {{{faults}}}- {at: 20s, id: cut, partition: {{{parts}}}}
            expect:
              invariants: [{{{invariants}}}]
              {{{expected}}}
            """);
        var result = SeedSweep.Run(scenario, scenario.Seeds.All(), workers: 1);
        Assert.Equal(Verdict.Held, result.Verdict);
    }
}
