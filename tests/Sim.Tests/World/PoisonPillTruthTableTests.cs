using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// A poison pill on a shared disk: what becomes of a node that is cut off from the others, and of its resource,
/// for each fault of the disk, for the node alone or for all, in a partition with quorum or without.
/// </summary>
[Slow]
public sealed class PoisonPillTruthTableTests
{
    private const string Recovered =
        "eventually: [{that: \"running(app) and owner(app) != n3\", after: cut, within: 40s}]";
    private const string Blocked = "never: [{that: takeover(app)}]";
    private const string Deceived = "eventually: [{that: \"active(app) == 2\", after: cut, within: 40s}]";
    private const string AllGoOn = "always: [{that: \"up(n1) and up(n2) and up(n3)\", from: 15s}]";
    private const string AllReset = "sometimes: [{that: \"not up(n1)\", from: 15s}, {that: \"not up(n3)\", from: 15s}]";

    [Theory]
    [InlineData("", "all", true, Recovered)]
    [InlineData("error", "n3", true, Recovered)]
    [InlineData("hang", "n3", true, Recovered)]
    [InlineData("slow, takes: 8s", "n3", true, Recovered)]
    [InlineData("lie", "n3", true, Deceived)]
    [InlineData("error", "all", true, Blocked)]
    [InlineData("error", "[n1, n2]", true, Blocked, ", {id: watchdog, agent: fence_watchdog, timeout: 16s}")]
    [InlineData("unshared", "n3", true, Recovered)]
    [InlineData("unshared", "all", true, Blocked)]
    [InlineData("hang", "all", true, Blocked)]
    [InlineData("lie", "all", true, Deceived)]
    [InlineData("", "all", false, AllGoOn)]
    [InlineData("error", "n3", false, "sometimes: [{that: \"not up(n3)\", from: 15s}]")]
    [InlineData("error", "all", false, AllReset)]
    [InlineData("hang", "all", false, AllReset)]
    public void Holds(string fault, string from, bool isQuorate, string expected, string nextLevel = "")
    {
        var step = fault == "" ? "" : $"- {{at: 15s, fail-device: {{device: pill, how: {fault}, from: {from}}}}}\n  ";
        var parts = isQuorate ? "[[n1, n2], [n3]]" : "[[n1], [n2], [n3]]";
        var invariants = fault == "lie" ? "none" : "no-split-brain, fence-before-takeover";
        var scenario = ScenarioTexts.Read($$$"""
            ocf: 1
            name: truth-table
            summary: A node that runs a resource is cut off from the others, which share a disk with it.
            seeds: 1..4
            limit: 90s
            cluster:
              nodes: [n1, n2, n3]
              properties: {no-quorum-policy: freeze}
              fencing: [{id: pill, agent: fence_poison_pill, timeout: 16s}{{{nextLevel}}}]
              resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
            steps:
              {{{step}}}- {at: 20s, id: cut, partition: {{{parts}}}}
            expect:
              invariants: [{{{invariants}}}]
              {{{expected}}}
            """);
        var result = SeedSweep.Run(scenario, scenario.Seeds.All(), workers: 1);
        Assert.Equal(Verdict.Held, result.Verdict);
    }
}
