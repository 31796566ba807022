using Ocf.Hosting;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>L2: a node that is known to be off is fenced again only for a later incarnation of that node.</summary>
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

    /// <summary>
    /// Before n4 is cut off, n2 has met its second incarnation and n3 its third. They join one by one.
    /// </summary>
    private const string HiddenIncarnations = """
        ocf: 1
        name: hidden-lives
        limit: 90s
        cluster:
          nodes: {n1: {votes: 4}, n2: {}, n3: {}, n4: {}}
          fencing: [{id: pdu, agent: "sim:power-switch", targets: [n4], off-takes: 1ms}]
        steps:
          - {at: 2s, fail-device: {device: pdu, how: error}, for: 9s}
          - {at: 2s, partition: [[n1], [n2, n3, n4]], for: 28s}
          - {at: 4s, kill: {node: n4, down-for: 1ms}}
          - {at: 8s, link: {from: n2, to: [n3, n4], both-ways: true, loss: 100%}, for: 40s}
          - {at: 8s, kill: {node: n4, down-for: 1ms}}
          - {at: 29s, link: {from: n3, to: n1, both-ways: true, loss: 100%}, for: 19s}
          - {at: 55s, heal: all}
        expect: {invariants: [no-needless-fencing]}
        """;

    /// <summary>Every second call asks whether the cut before it has worked.</summary>
    [Fact]
    public void A_fencer_that_never_believes_its_device_is_caught()
    {
        var planted = Planting.Hears<PowerReply>(
            "fencing", reply => reply.Id % 2 == 0 ? reply with { Outcome = PowerOutcome.On } : reply);
        var run = ScenarioRunner.Run(ScenarioTexts.Read(OneLoss), 1, planted);
        Assert.Contains(run.Promises, each => each.Violation?.Explanation.Contains("fenced again and again") == true);
    }

    [Fact]
    public void Each_later_incarnation_is_a_reason_to_fence_again()
    {
        var run = ScenarioRunner.Run(ScenarioTexts.Read(HiddenIncarnations), 1);
        Assert.Equal(Verdict.Held, run.Verdict);
        Assert.Equal(3, run.Story.Count(told => told.Text == "is told that n4 is off"));
    }
}
