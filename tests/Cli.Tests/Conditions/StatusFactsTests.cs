using Ocf.Cli;
using Ocf.Client;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Conditions of scenarios, asked of what a live node tells.</summary>
public sealed class StatusFactsTests
{
    [Theory]
    [InlineData("running(vip)", true)]
    [InlineData("owner(vip) == bob", true)]
    [InlineData("active(db) == 1 and failcount(db) == 2", true)]
    [InlineData("members == [alice, bob] and quorate(alice)", true)]
    [InlineData("standby(bob) and not standby(alice)", true)]
    [InlineData("fenced(carol) or stable", false)]
    [InlineData("level(alice) == 2", true)]
    public void The_coordinator_can_tell(string condition, bool holds) =>
        Assert.Equal(holds, Judge(condition, StatusCommandTests.Coordinator));

    [Fact]
    public void A_node_says_what_it_cannot_know()
    {
        var bob = StatusSamples.OfBobAlone(StatusCommandTests.Coordinator);
        Assert.Null(Judge("running(vip)", bob));
        Assert.Null(Judge("stable", bob));
        Assert.True(Judge("quorate(bob)", bob));
    }

    [Theory]
    [InlineData("running(vap)", "Did you mean 'vip'?")]
    [InlineData("running(vip", "^")]
    [InlineData("powered(alice)", "powered")]
    public void A_condition_that_cannot_be_asked_is_shown_with_its_place(string condition, string words)
    {
        var fault = Assert.Throws<FormatException>(() => Judge(condition, StatusCommandTests.Coordinator));
        Assert.Contains(words, fault.Message);
    }

    private static bool? Judge(string text, ClusterStatus status)
    {
        var facts = new StatusFacts(status);
        var holds = Condition.Of(text, facts.Cluster, LiveFacts.All).Judge(facts);
        return facts.IsAskedTooMuch ? null : holds;
    }
}
