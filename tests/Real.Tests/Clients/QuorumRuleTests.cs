using Ocf.Client;

namespace Ocf.Tests;

/// <summary>A quorum rule that is code.</summary>
public sealed class QuorumRuleTests
{
    private static readonly string[] Nodes = ["a", "b", "c", "d"];

    [Fact]
    public void A_rule_becomes_its_smallest_sets() => Assert.Equal(
        ["ab", "ac", "ad", "bcd"],
        QuorumRule.SetsOf(Nodes, up => up.Count >= (up.Contains("a") ? 2 : 3)).Select(set => string.Concat(set)));

    [Fact]
    public void A_rule_that_is_not_safe_is_refused_with_an_example()
    {
        Assert.Contains("[a, b] and [c, d] could act in two partitions", WhyNot(up => up.Count >= 2));
        Assert.Contains("[b, c, d] may act and [a, b, c, d] may not", WhyNot(up => up.Count == 3 && !up.Contains("a")));
        Assert.Contains("0 smallest sets", WhyNot(_ => false));
    }

    private static string WhyNot(Func<IReadOnlySet<string>, bool> rule) =>
        Assert.Throws<ArgumentException>(() => QuorumRule.SetsOf(Nodes, rule)).Message;
}
