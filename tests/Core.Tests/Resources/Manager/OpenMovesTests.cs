using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>A move that does not happen fails, and does not happen later.</summary>
public sealed class OpenMovesTests
{
    private static readonly OrderGiven Move = new(OperatorAction.Move, "n2", "g0", TimeSpan.FromSeconds(9), true);

    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(
        3, ClusterProperties.Default, each => each, group => group with { Scores = [10, 30, 20] }, 1));

    private GroupOverride Decided => _cluster.Coordinator().Decisions.WordOn("g0");

    [Theory]
    [InlineData(OperatorAction.Standby, "n2", "n2 is in standby")]
    [InlineData(OperatorAction.Leave, "n2", "n2 ")]
    [InlineData(OperatorAction.Maintenance, "n1", "maintenance")]
    [InlineData(OperatorAction.Maintenance, "n2", "maintenance")]
    [InlineData(OperatorAction.Ban, "n2", "banned")]
    [InlineData(OperatorAction.Disable, "", "disabled")]
    [InlineData(OperatorAction.Unmanage, "", "unmanaged")]
    public void A_move_that_cannot_happen_is_refused_unless_it_is_forced(OperatorAction first, string node, string why)
    {
        Ask(Move with { Action = first, Node = node, IsForAnyLife = true, IsToBeCarriedOut = false });
        var answer = Ask(Move);
        Assert.Equal(OperatorOutcome.Refused, answer.Outcome);
        Assert.Contains(why, answer.Why);
        Assert.Null(Decided.Preferred);
        Assert.Equal(OperatorOutcome.Done, Ask(Move with { IsForced = true }).Outcome);
        Assert.NotNull(Decided.Preferred);
    }

    [Fact]
    public void A_move_that_has_happened_stays()
    {
        Assert.Equal(new OrderAnswered(OperatorOutcome.Done, ""), Ask(Move));
        Assert.True(Ask(Move).WasSoAlready);
        Ask(Move with { Action = OperatorAction.Standby });
        Assert.True(Decided is { Preferred.Index: 2, Moving: null });
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_move_whose_start_fails_is_withdrawn(bool isAway)
    {
        FailStartsElsewhere();
        var answer = Ask(isAway ? Move with { Action = OperatorAction.Ban, Node = "n1", IsMove = true } : Move);
        Assert.StartsWith("the move has failed, and is withdrawn", answer.Why);
        Assert.Equal(new GroupOverride("g0", null), Decided);
        Assert.Equal(1, _cluster.Where(0).Index);
    }

    [Fact]
    public void The_next_coordinator_withdraws_a_move_for_which_no_client_waits()
    {
        FailStartsElsewhere(() => _cluster[0].PowerOff());
        Ask(Move with { IsToBeCarriedOut = false });
        Assert.Equal(1, _cluster.Run(5).Where(0).Index);
        Assert.Null(Decided.Preferred);
    }

    private void FailStartsElsewhere(Action? then = null) => _cluster.Agents.Fault = (node, call) =>
    {
        if (node.Index == 1 || call.Action != AgentAction.Start) return null;
        then?.Invoke();
        return new AgentReply(call.Id, AgentOutcome.Exited, 1, "broken");
    };

    private OrderAnswered Ask(OrderGiven order)
    {
        _cluster[1].Answers.Clear();
        _cluster[1].Raise(order);
        _cluster.Run(5);
        return (OrderAnswered)Assert.Single(_cluster[1].Answers).Answer;
    }
}
