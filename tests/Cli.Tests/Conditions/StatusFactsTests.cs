using Ocf.Client;
using Ocf.Hosting;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Conditions of scenarios, asked of what a live node tells.</summary>
public sealed class StatusFactsTests
{
    [Theory]
    [InlineData("running(vip)", true)]
    [InlineData("owner(vip) == bob", true)]
    [InlineData("active(db) == 1 or failcount(db) == 2", true)]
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
        Assert.Null(Judge("stable", bob with { Details = bob.Details with { Fencing = [] } }));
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

    [Fact]
    public void A_cluster_can_be_asked_all_that_a_scenario_can() => Assert.Equal(
        LiveFacts.All.Select(each => each.Usage),
        new StatusFacts(StatusCommandTests.Coordinator.ToSnapshot()).All.Select(each => each.Usage));

    /// <summary>A start that fails passes through these states, and so does a service that has died.</summary>
    [Theory]
    [InlineData(ResourceState.Starting, null, null)]
    [InlineData(ResourceState.Failed, AgentAction.Start, null)]
    [InlineData(ResourceState.Failed, AgentAction.Monitor, false)]
    [InlineData(ResourceState.Stopping, AgentAction.Start, null)]
    [InlineData(ResourceState.StopFailed, AgentAction.Stop, null)]
    public void Only_what_its_agent_has_found_running_runs(ResourceState state, AgentAction? failed, bool? runs)
    {
        var status = StatusCommandTests.Coordinator;
        var reply = new AgentReply(0, AgentOutcome.Exited, AgentVerdict.NotRunning, "");
        var failure = failed is { } action ? FailedAction.FromReply(action, reply) : (FailedAction?)null;
        var vip = status["vip"] with { Instances = [new("bob", state, 1, "", false, failure)] };
        Assert.Equal(runs, Judge("running(vip)", status with { Nodes = [.. status.Nodes.Take(2)], Resources = [vip] }));
    }

    /// <summary>Two members run an instance each, and the unclean third node may run one too.</summary>
    [Theory]
    [InlineData("active(dns) >= 2", true)]
    [InlineData("active(dns) <= 3", true)]
    [InlineData("active(dns) != 1", true)]
    [InlineData("1 >= active(dns)", false)]
    [InlineData("active(dns) == 4", false)]
    [InlineData("active(dns) == 2", null)]
    [InlineData("active(dns) > 2", null)]
    [InlineData("active_on(all, dns) > 1", true)]
    [InlineData("active_on(carol, dns) <= 1", true)]
    [InlineData("owner(dns) == alice", false)]
    [InlineData("owner(dns) != [bob, carol]", true)]
    [InlineData("owner(dns) == [alice, bob]", null)]
    [InlineData("standby(owner(dns))", false)]
    [InlineData("quorate(owner(dns))", null)]
    public void The_known_facts_decide_what_they_can(string condition, bool? holds)
    {
        var status = StatusCommandTests.Coordinator;
        var dns = status["vip"] with
        {
            Id = "dns", Group = "dns", InClone = new("dns-clone", false, false),
            Instances = [new("alice", ResourceState.Started, 0, ""), new("bob", ResourceState.Started, 0, "")],
        };
        NodeSummary[] nodes = [.. status.Nodes.Take(2), status.Nodes[2] with { IsMember = false, IsUnclean = true }];
        Assert.Equal(holds, Judge(condition, status with { Nodes = nodes, Resources = [dns] }));
    }

    private static bool? Judge(string text, ClusterStatus status) =>
        new StatusFacts(status.ToSnapshot()).EvaluateCondition(text).Holds;
}
