using Ocf.Nodes;
using Ocf.Scenarios;
using static Ocf.Sim.Tests.ExemptionRuns;

namespace Ocf.Sim.Tests;

/// <summary>A cause or an exemption ends once the cluster has been at rest: it hides no later bug.</summary>
public sealed class SpentCauseTests
{
    private const string Switch = "fencing: [{id: pdu, agent: 'sim:power-switch'}]";
    private const string Five = $"nodes: [n1, n2, n3, n4, n5], {Switch}";
    private const string Pair = $"nodes: [n1, n2], quorum: {{two-node: true}}, {Switch}";
    private const string Dummy = "agent: 'ocf:heartbeat:Dummy'";
    private const string Sticky = "monitor: 1s, meta: {resource-stickiness: 200}, prefer: {n1: 100, n2: 50}";
    private const string Database =
        "{id: db, agent: 'ocf:pacemaker:Stateful', monitor: 1s, clone: {promotable: true}}";

    // The bug strikes when n5 is lost, which runs nothing that is unique.
    private const string Loss = "{at: 4m, power-off: n5}";

    private static RunOptions StopsAll => Planting.In("instantiation", site =>
    {
        var hasMet = false;
        return Planting.Deaf<QuorumDecided>(site.Sound, decided =>
        {
            var hasLast = decided.View.Nodes.IndexLimit == 5;
            hasMet |= hasLast;
            return hasMet && !hasLast && decided.View.Nodes.Count == 4 ? decided with { Quorate = false } : decided;
        });
    }) with { StopAtFailure = false };

    [Theory]
    [InlineData("")]
    [InlineData($"{{id: web, {Dummy}}}")]
    public void Equal_scores_are_no_cause_for_a_stop(string more) =>
        AssertCaught("L2", Text(Five, Loss, more: more));

    [Theory]
    [InlineData("{at: 5s, for: 5s, standby: [n1, n2]}")]
    [InlineData("{at: 5s, for: 5s, config: {disable: app}}")]
    [InlineData("{at: 5s, fail-resource: {id: app, how: die}}")]
    [InlineData("{at: 5s, for: 30s, disk: {node: [n1, n2], how: no-space}}")]
    [InlineData("{at: 5s, for: 20s, power-off: [n2, n3, n4]}, {at: 1m, power-on: all}")]
    [InlineData("{at: 5s, for: 9s, fail-device: {device: pdu, how: lie}}, {at: 6s, for: 9s, power-off: n4}")]
    public void An_old_cause_is_none_for_a_stop(string cause) =>
        AssertCaught("L2", Text(Five, $"{cause}, {Loss}", Sticky));

    [Theory]
    [InlineData("{at: 5s, for: 5s, standby: [n1, n2]}")]
    [InlineData("{at: 5s, fail-resource: {id: app, how: die}}")]
    public void An_old_cause_is_none_for_a_demotion(string cause) => AssertCaught(
        "L5", Text(Five, $"{cause}, {{at: 20s, standby: [n2, n3, n4, n5]}}, {Loss}", Sticky, Database));

    [Theory]
    [InlineData("{at: 5s, disk: {node: n2, how: replaced}}", false)]
    [InlineData("{at: 5s, disk: {node: n2, how: replaced}}, {at: 2m, disk: {node: n1, how: replaced}}", false)]
    [InlineData("{at: 3s, config: {disable: app}}, {at: 5s, disk: {node: all, how: replaced}}", true)]
    public void A_disk_that_has_caught_up_excuses_no_loss_of_state(string steps, bool mayHaveLost)
    {
        var run = new ScenarioRun(
            ScenarioTexts.Read(Text(Pair, steps + ", {at: 4m, heal: all}")), 1, new RunOptions());
        run.Run(1);
        Assert.Equal(mayHaveLost, run.World.Truth.MayHaveLostState);
    }

    private static void AssertCaught(string id, string text)
    {
        Assert.Equal(Judgement.Held, Judge(id, text, null));
        Assert.Equal(Judgement.Failed, Judge(id, text, StopsAll));
    }

    private static Judgement Judge(string id, string text, RunOptions? bug) => ScenarioRunner
        .Run(ScenarioTexts.Read(text), 1, bug).Promises.Single(each => each.Promise.Id == id).Judgement;
}
