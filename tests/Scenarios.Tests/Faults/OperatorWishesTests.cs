using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>What invariants may demand after orders of operators.</summary>
public sealed class OperatorWishesTests
{
    private static readonly NodeId Node = new(1);

    /// <summary>
    /// Seed 5040497 of generated clusters: 'standby' waited on a node without quorum, and was carried out after the
    /// 'unstandby' that an operator had meanwhile given elsewhere.
    /// </summary>
    [Fact]
    public void Of_two_orders_under_way_at_once_either_may_come_last()
    {
        var wishes = new OperatorIntent(Sample.Read(Sample.Text()).Cluster);
        wishes.RecordCommand(OperatorAction.Standby, Node, 0, racesEarlierCommand: false);
        wishes.RecordCommand(OperatorAction.Unstandby, Node, 0, racesEarlierCommand: true);
        Assert.False(wishes.IsStandby(Node));
        Assert.True(wishes.MayBeStandby(Node));
        wishes.RecordCommand(OperatorAction.Unstandby, Node, 0, racesEarlierCommand: false);
        Assert.False(wishes.MayBeStandby(Node));

        wishes.RecordCommand(OperatorAction.Disable, default, 0, racesEarlierCommand: false);
        wishes.RecordCommand(OperatorAction.Enable, default, 0, racesEarlierCommand: true);
        Assert.False(wishes.ShouldRun(0));
        wishes.RecordCommand(OperatorAction.Enable, default, 0, racesEarlierCommand: false);
        Assert.True(wishes.ShouldRun(0));
    }
}
