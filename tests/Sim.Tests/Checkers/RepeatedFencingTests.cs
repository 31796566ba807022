using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>L2: a node that is known to be off is fenced again only for a later life of that node.</summary>
public sealed class RepeatedFencingTests
{
    private const string OneLoss = """
        ocf: 1
        name: one-loss
        seeds: 1..3
        limit: 90s
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch"}]
        steps: [{at: 10s, power-off: n3}]
        expect: {invariants: [no-needless-fencing]}
        """;

    /// <summary>Two later lives of n5 have each been in a proposal, and become known in two views.</summary>
    private const string HiddenLives = """
        ocf: 1
        name: hidden-lives
        limit: 50s
        cluster:
          nodes: {n1: {}, n2: {}, n3: {votes: 3}, n4: {votes: 0}, n5: {votes: 0}, n6: {votes: 2},
            n7: {clock: {drift: "-200ppm"}}, n8: {votes: 3}}
          timing: {join: 250ms}
          fencing:
            - {id: board-n5, agent: "sim:power-switch", off-takes: 1ms}
            - {id: board-n8, agent: "sim:power-switch", targets: [n8]}
        steps:
          - {at: 19.41s, restart: {node: n6, down-for: 10s}}
          - {at: 21s, partition: [[n7], [n1, n2, n3, n4, n5, n6, n8]], for: 100ms}
          - {at: 25s, pause: [n2, n4, n8], for: 3s}
          - {at: 26s, link: {latency: 1ms..600ms, loss: 5%}, for: 20s}
          - {at: 27.7s, pause: n5, for: 5.8s}
          - {at: 29.5s, partition: [[n1], [n2, n3, n4, n5, n6, n7, n8]], for: 400ms}
          - {at: 30.51s, crash: {node: [n2, n3, n8], down-for: 1ms, boots-in: 10ms}}
          - {at: 31.35s, crash: {node: n1, down-for: 1ms}}
          - {at: 34.25s, crash: {node: [n1, n2, n3, n5], down-for: 300ms, boots-in: 64ms..256ms}}
          - {at: 37s, crash: {node: n5, down-for: 1ms, boots-in: 1ms}}
        expect: {invariants: [no-needless-fencing]}
        """;

    [Fact]
    public void A_proof_that_is_noted_for_the_wrong_life_is_caught()
    {
        var planted = Planting.Does<FenceExecute>("fencing", order => order with { Life = 0 });
        var run = ScenarioRunner.Run(ScenarioTexts.Read(OneLoss), 1, planted);
        Assert.Contains(run.Promises, each => each.Violation?.Explanation.Contains("cut off again and again") == true);
    }

    [Fact]
    public void Each_later_life_is_a_reason_to_fence_again()
    {
        var run = ScenarioRunner.Run(ScenarioTexts.Read(HiddenLives), 3);
        Assert.Equal(Verdict.Held, run.Verdict);
        Assert.Equal(3, run.Story.Count(told => told.Node?.Index == 3 && told.Text == "asks for n5 to be cut off"));
    }
}
