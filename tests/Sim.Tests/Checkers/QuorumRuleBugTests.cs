using Ocf.Nodes;

namespace Ocf.Sim.Tests;

/// <summary>The checkers notice a wrong winner, and a missing one, under each quorum rule.</summary>
public sealed class QuorumRuleBugTests
{
    private const string Arbiter = "device: {host: judge, timeout: 2s}";
    private const string Shrinks = "last-man-standing: true, last-man-standing-window: 1s";
    private const string Split = "{at: 15s, partition: [[n1, n2], [n3, n4]]}";
    private const string Losses = "{at: 15s, power-off: n4}, {at: 30s, power-off: n3}";

    [Theory]
    [InlineData("auto-tie-breaker: true", Split)]
    [InlineData(Arbiter, Split)]
    [InlineData("device: {host: judge, algorithm: lms, timeout: 2s}", "{at: 15s, power-off: [n1, n2, n3]}")]
    [InlineData("disk: {device: /dev/q, timeout: 2s}", Losses)]
    [InlineData(Shrinks, Losses)]
    public void A_due_winner_without_quorum_is_caught(string rule, string steps) =>
        PlantedBugTests.AssertCaught(Text(rule, steps), Decides(view => view.Nodes.Count > 2), "L1", "L2");

    [Theory]
    [InlineData("auto-tie-breaker: true", "{at: 15s, power-off: [n1, n2]}")]
    [InlineData(Arbiter, "{at: 10s, fail-witness: {how: down}}, {at: 15s, power-off: [n1, n2]}")]
    public void A_lone_half_that_no_rule_has_chosen_is_caught(string rule, string steps) =>
        PlantedBugTests.AssertCaught(Text(rule, steps), Decides(view => view.Nodes.Count > 1), "S3");

    /// <summary>The two never have quorum at the same time.</summary>
    [Fact]
    public void A_majority_that_returns_without_the_last_winner_is_caught() => PlantedBugTests.AssertCaught(
        Text(
            $"{Shrinks}, auto-tie-breaker: true",
            Losses + ", {at: 40s, power-off: n2}, {at: 50s, power-off: n1}, {at: 51s, power-on: [n2, n3, n4]}"),
        Planting.Does<QuorumDecided>("quorum", each => each.View.Nodes.Count > 2 ? each with { Quorate = true } : each),
        "S3");

    private static RunOptions Decides(Func<View, bool> isQuorate) =>
        Planting.Does<QuorumDecided>("quorum", each => new QuorumDecided(each.View, isQuorate(each.View)));

    private static string Text(string rule, string steps) => ExemptionRuns.Text(
        $"nodes: [n1, n2, n3, n4], quorum: {{{rule}}}, fencing: [{{id: pdu, agent: 'sim:power-switch'}}]", steps);
}
