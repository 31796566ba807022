using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Resources.OperatorAction;

namespace Ocf.Tests.Resources;

/// <summary>A command that finds nothing to change is done, and its answer says that it was so.</summary>
public sealed class NeedlessCommandTests
{
    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, 1));

    [Theory]
    [InlineData(Standby, Unstandby)]
    [InlineData(Maintenance, Unmaintenance)]
    [InlineData(OperatorAction.Lock, Unlock)]
    [InlineData(Disable, Enable)]
    [InlineData(Unmanage, Manage)]
    [InlineData(Move, Unmove)]
    [InlineData(Ban, Unmove)]
    public void The_second_of_two_equal_orders_changes_nothing(OperatorAction action, OperatorAction undoing) =>
        Assert.Equal([false, true, false, true], Give(Order(action), Order(action), Order(undoing), Order(undoing)));

    [Fact]
    public void Another_lifetime_is_a_change()
    {
        var timed = Order(Ban) with { Until = 4_000_000_000 };
        Assert.Equal(
            [false, false, true, false, false],
            Give(Order(Ban), timed, timed, timed with { Until = timed.Until + 1 }, Order(Ban)));
    }

    [Fact]
    public void An_order_that_is_no_decision_always_counts() =>
        Assert.Equal([false, false], Give(Order(Restart), Order(Restart)));

    [Fact]
    public void A_node_that_is_off_has_left_already()
    {
        _cluster[1].Raise(Order(Leave));
        _cluster.Run(5);
        _cluster[2].PowerOff();
        _cluster.Run(5);
        Assert.Equal([false, true], Give(Order(Leave)));
    }

    [Fact]
    public void An_order_that_finds_its_own_work_in_the_next_view_has_changed_something()
    {
        _cluster.World.Lose = (_, _, message) => message is Data { Payload: OperatorRequestDone };
        Assert.Empty(Give(Order(Standby)));
        Assert.Equal(1, _cluster.Coordinator().Standby.Count);
        _cluster[0].Crash();
        _cluster.World.Lose = (_, _, _) => false;
        _cluster.Run(10);
        Assert.Equal([false, true], Give(Order(Standby)));
    }

    private static OperatorCommand Order(OperatorAction action) => new(action, new NodeId(2), 0);

    /// <returns>For each answer so far, whether it was so already.</returns>
    private bool[] Give(params OperatorCommand[] orders)
    {
        foreach (var order in orders)
        {
            _cluster[1].Raise(order);
            _cluster.Run(3);
        }

        var answers = _cluster[1].Raised.OfType<OperatorAnswer>().ToList();
        Assert.All(answers, answer => Assert.Equal(OperatorOutcome.Done, answer.Outcome));
        return [.. answers.Select(answer => answer.WasSoAlready)];
    }
}
