using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>A node of a pair that was fenced from its storage runs on, and must not go on alone.</summary>
public sealed class FencedPairTests
{
    private const string Pair = "nodes: [n1, n2], quorum: {two-node: true}, fencing-topology: {all: [san, pdu]}, "
        + "fencing: [{id: san, agent: 'sim:power-switch', cuts: storage, delay: {n2: 5s}}, "
        + "{id: pdu, agent: 'sim:power-switch'}]";

    private const string Split = "{at: 5s, for: 20s, partition: halves}";

    [Theory]
    [InlineData(Split)]
    [InlineData(Split + ", {at: 10s, for: 20s, fence-confirm: {node: n1, how: power-off}}")]
    [InlineData("{at: 5s, for: 15s, pause: n1}, {at: 15s, restart: n2}")]
    public void It_never_commits_over_what_its_peer_committed(string steps)
    {
        var scenario = ScenarioTexts.Read(ExemptionRuns.Text(Pair, steps));
        for (ulong seed = 1; seed <= 10; seed++)
        {
            var result = ScenarioRunner.Run(scenario, seed, new RunOptions { StopAtFailure = false });
            Assert.Contains(result.Fencing, each => each.Kind == FencingKind.Cut);
            Assert.Null(result.Promises.Single(each => each.Promise == StateTestbed.StateAgreement).Violation);
        }
    }
}
