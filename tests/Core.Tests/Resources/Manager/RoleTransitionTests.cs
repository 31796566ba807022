using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>The order of actions, and the notify lists, that the agents of replicated databases rely on.</summary>
public sealed class RoleTransitionTests
{
    private readonly MiniCluster _cluster = new(Database(promotedMax: 1));

    [Fact]
    public void Each_notification_of_a_switchover_names_both_primaries()
    {
        _cluster.BootAll();
        _cluster.RunSeconds(5);
        SetScore(0, "10");
        _cluster.RunSeconds(5);
        _cluster.Agents.Calls.Clear();
        SetScore(1, "1000");
        _cluster.RunSeconds(5);
        var whole = new CloneTransition(Set(0, 1, 2), Set(0), Demote: Set(0), default, default, Promote: Set(1));
        Assert.Equal(Enumerable.Repeat(whole, 12), Calls(AgentAction.Notify).Select(call => call.News?.Transition));
    }

    [Fact]
    public void An_instance_that_can_start_does_so_before_a_promotion()
    {
        _cluster.BootAll();
        _cluster.RunSeconds(5);
        Command(OperatorAction.Standby);
        Command(OperatorAction.Unmanage);
        SetScore(0, "10");
        Command(OperatorAction.Unstandby);
        Command(OperatorAction.Manage);
        Assert.Equal(Set(0, 1, 2), Assert.Single(Calls(AgentAction.Promote)).News?.Active);
    }

    [Theory]
    [InlineData("p", 0), InlineData("P", 2)]
    public void Further_promotions_wait_for_one_that_is_under_way(string first, int promotions)
    {
        var table = new PlannerTable(Database(promotedMax: 3), first, "R", "R");
        table.Situation = table.Situation with { PromotionScores = new int?[,] { { 100, 100, 100 } } };
        Assert.Equal(promotions, table.Actions().Count(action => action.StartsWith("promote")));
    }

    [Theory]
    [InlineData("RR", "stop r1 n0"), InlineData("Rt", ""), InlineData("R.", "stop r0 n0"), InlineData("t.", "")]
    [InlineData("..", "promote r0 n1")]
    public void A_promotion_waits_for_the_stops_of_all_members(string former, string actions)
    {
        var table = new PlannerTable(Database(promotedMax: 1, members: 2), former, "RR", "-");
        table.Situation = table.Situation with { Standby = Set(0) };
        Assert.Equal(actions, string.Join(", ", table.Actions()));
    }

    private static ClusterConfiguration Database(int promotedMax, int members = 1) => TestResources.Cluster(
        3, ClusterProperties.Default,
        each => each with { CloneOptions = new(3, promotedMax, false, false) { Notifies = true } }, each => each,
        members);

    private void SetScore(int node, string score) => _cluster.Nodes[node].Raise(
        new SetAttribute(new(AttributeName.Permanent, $"n{node}", "master-r0"), score, default));

    private void Command(OperatorAction action)
    {
        _cluster.Nodes[0].Raise(new OperatorCommand(action, new NodeId(2), 0));
        _cluster.RunSeconds(5);
    }

    private IEnumerable<AgentCall> Calls(AgentAction action) =>
        _cluster.Agents.Calls.Select(each => each.Call).Where(call => call.Action == action);
}
