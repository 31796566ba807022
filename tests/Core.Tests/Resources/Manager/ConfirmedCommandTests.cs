using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>What an operator was told is done stays done, whichever nodes die.</summary>
public sealed class ConfirmedCommandTests
{
    [Theory]
    [InlineData(0, false)]
    [InlineData(0, true)]
    [InlineData(1, false)]
    [InlineData(1, true)]
    public void An_order_that_was_confirmed_outlives_the_coordinator(int listener, bool isLost)
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(3, 2, 1, 1));
        if (isLost) cluster.World.Lose = (from, _, message) => from.Index == 0 && IsAbout<EntriesGiven>(message);
        cluster[listener].Raise(
            new OperatorCommand(OperatorAction.Standby, new NodeId(2), 0) { IsToBeCarriedOut = false });
        cluster.World.Run(TimeSpan.FromMilliseconds(100));
        var isConfirmed = cluster[listener].Raised.OfType<OperatorAnswer>().Any();
        cluster[0].PowerOff();
        cluster.World.Lose = (_, _, _) => false;
        cluster.Run(5).AssertAllRun();
        Assert.NotEqual(isLost, isConfirmed);
        // A node with a waiting client repeats the command to the next coordinator, unless it has died itself.
        var isKnown = isConfirmed || listener != 0;
        Assert.Equal(isKnown ? Set(2) : NodeSet.Empty, cluster.Coordinator().Standby);
    }

    private static bool IsAbout<T>(Message message) => message is Data { Payload: T };
}
