using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>A rotation that commits nothing leaves no key behind. No claim of a scenario can see the files.</summary>
public sealed class RefusedRotationTests
{
    [Theory]
    [InlineData("{at: 9s, for: 20s, disk: {node: n3, how: config-error}}")]
    [InlineData("{at: 10040ms..10090ms, crash: {node: n1, down-for: 80s}}")]
    [InlineData("{at: 10040ms..10090ms, crash: {node: n3, down-for: 6s}}, {at: 14s, cancel-procedure: n2}")]
    public void No_node_keeps_the_new_key(string steps)
    {
        var scenario = ScenarioTexts.Read($$"""
            ocf: 1
            name: a-refused-rotation-leaves-no-key
            cluster:
              nodes: [n1, n2, n3]
              fencing: [{id: pdu, agent: "sim:power-switch"}]
            steps: [{at: 10s, rotate-key: n1}, {{steps}}, {at: 120s, heal: all}]
            expect: {invariants: [no-split-brain]}
            """);
        var refusalCount = 0;
        for (var seed = 1UL; seed <= 20; seed++)
        {
            var run = new ScenarioRun(scenario, seed, new RunOptions());
            run.Run(seed);
            // If the fault came too late, the rotation has committed a revision.
            if (run.World.Files.Count > 1) continue;
            refusalCount++;
            Assert.All(run.World.Nodes, node => Assert.Empty(node.Keys.Unused));
        }

        Assert.InRange(refusalCount, 5, 20);
    }
}
