using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>Commands about one member of a group, and about all of them.</summary>
public sealed class GroupMemberTests
{
    private static readonly ClusterConfiguration Group = TestResources.Cluster(3, 3);

    private ResourceCluster _cluster = new(Group);

    [Fact]
    public void A_disabled_member_stops_with_those_behind_it_until_it_is_enabled()
    {
        Boot();
        Assert.Equal("Stop r2, Stop r1", Give(OperatorAction.Disable, "r1"));
        Assert.Equal("", _cluster.Coordinator().WhyNotAsWanted(0));
        Assert.Equal("Stop r0", Give(OperatorAction.Disable, "g0"));
        Assert.Equal("Start r0", Give(OperatorAction.Enable, "g0"));
        Assert.Equal("Start r1, Start r2", Give(OperatorAction.Enable, "r1"));
    }

    [Fact]
    public void A_member_stays_disabled_in_a_failover()
    {
        Boot();
        Give(OperatorAction.Disable, "r2");
        var home = _cluster.Where(0);
        _cluster[home.Index].PowerOff();
        Assert.NotEqual(home, _cluster.Run(6).Where(1));
        Assert.True(_cluster.Agents.ActiveOn(2).IsEmpty);
    }

    [Fact]
    public void A_member_that_is_configured_as_stopped_can_be_enabled_and_still_stops_with_its_group()
    {
        Resource[] members = [.. Group.Resources.Select(each => each with { Started = each.Index < 2 })];
        _cluster = new ResourceCluster(Group with { Groups = [Group.Groups[0] with { Members = members }] });
        Boot();
        Assert.Equal("Start r2", Give(OperatorAction.Enable, "r2"));
        Assert.Equal("Stop r2, Stop r1, Stop r0", Give(OperatorAction.Disable, "g0"));
    }

    [Fact]
    public void A_group_is_restarted_once()
    {
        Boot();
        Assert.Equal("Stop r2, Stop r1, Stop r0, Start r0, Start r1, Start r2", Give(OperatorAction.Restart, "g0"));
    }

    [Theory]
    [InlineData(OperatorAction.Cleanup, "g0", "Start r0, Start r1, Start r2")]
    [InlineData(OperatorAction.Refresh, "g0", "Start r0, Start r1, Start r2")]
    [InlineData(OperatorAction.Disable, "r1", "Start r0")]
    public void A_member_that_failed_everywhere_no_longer_keeps_its_group_down(
        OperatorAction action, string subject, string actions)
    {
        _cluster.Agents.Fault = (_, call) =>
            call is { Action: AgentAction.Start, Resource: 1 } ? new AgentReply(0, AgentOutcome.Exited, 1, "") : null;
        Boot();
        _cluster.Agents.Fault = (_, _) => null;
        Assert.Equal(actions, Give(action, subject));
    }

    [Theory]
    [InlineData(OperatorAction.Disable, "r1")]
    [InlineData(OperatorAction.Cleanup, "g0")]
    public void These_commands_are_refused_while_a_member_runs_an_earlier_release(OperatorAction action, string subject)
    {
        _cluster[2].Speaks = new LevelRange(1, 2);
        Boot();
        Assert.Equal("", Give(action, subject, OperatorOutcome.Refused));
    }

    private void Boot()
    {
        _cluster.World.BootAll();
        _cluster.Run(4);
    }

    /// <summary>Returns what the agents did, which the dry run must have foreseen.</summary>
    private string Give(OperatorAction action, string subject, OperatorOutcome outcome = OperatorOutcome.Done)
    {
        var foreseen = _cluster.Coordinator().Foresee(OperatorActionKind.Of(action), default, subject);
        _cluster.Agents.Calls.Clear();
        _cluster[1].Raise(new OperatorCommand(action, default, 0) { Subject = subject });
        Assert.Equal(outcome, _cluster.Run(3)[1].Raised.OfType<OperatorAnswer>().Last().Outcome);
        var done = _cluster.Agents.Calls.Select(each => each.Call).Where(call => call.Action.ChangesState())
            .Select(call => $"{call.Action} r{call.Resource}").ToList();
        if (outcome == OperatorOutcome.Done)
            Assert.Equal(done, foreseen?.Select(step => $"{step.Action} r{step.Resource}"));
        return string.Join(", ", done);
    }
}
