using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>At protocol level 1 no order is confirmed that the members cannot keep.</summary>
public sealed class CommandsDuringUpgradeTests
{
    private readonly ResourceCluster _cluster = new(TestResources.Cluster(3, 1));

    public CommandsDuringUpgradeTests()
    {
        _cluster[2].Speaks = new LevelRange(1, 1);
        _cluster.World.BootAll();
        _cluster.Run(4).AssertAllRun();
    }

    [Theory]
    [InlineData(OperatorAction.Ban, 0)]
    [InlineData(OperatorAction.Maintenance, 0)]
    [InlineData(OperatorAction.Unmanage, 0)]
    [InlineData(OperatorAction.Restart, 0)]
    [InlineData(OperatorAction.Reload, 0)]
    [InlineData(OperatorAction.Move, 100)]
    public void What_the_earlier_release_does_not_know_is_refused(OperatorAction action, long until)
    {
        var answer = Give(new OperatorCommand(action, new NodeId(0), 0) { Until = until });
        Assert.Equal(OperatorOutcome.Refused, answer.Outcome);
        Assert.Contains("earlier release", answer.Why);
    }

    [Fact]
    public void A_move_is_carried_out()
    {
        Assert.Equal(OperatorOutcome.Done, Give(new OperatorCommand(OperatorAction.Move, new NodeId(2), 0)).Outcome);
        Assert.Equal(new NodeId(2), _cluster.Where(0));
    }

    /// <summary>Level 1 has no word for NO_OP.</summary>
    [Fact]
    public void An_order_that_finds_nothing_to_change_is_only_done()
    {
        var answer = Give(new OperatorCommand(OperatorAction.Unstandby, new NodeId(2), 0));
        Assert.Equal((OperatorOutcome.Done, false), (answer.Outcome, answer.WasSoAlready));
    }

    private OperatorAnswer Give(OperatorCommand command)
    {
        _cluster[1].Raise(command);
        _cluster.Run(5);
        return Assert.Single(_cluster[1].Raised.OfType<OperatorAnswer>());
    }
}
