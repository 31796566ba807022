using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>The vote of a member that only waits for its clients does not count for a lock.</summary>
public sealed class LockedNodesTests
{
    [Fact]
    public void A_locked_node_stays_beside_a_member_that_is_about_to_leave()
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(5));
        cluster[4].Raise(new WatchLeave("hangs"));
        cluster.Command(0, OperatorAction.Leave, 4);
        cluster.Run(1).Command(0, OperatorAction.Lock, 3);
        cluster.Run(5).Command(0, OperatorAction.Lock, 2);
        cluster.Run(5);

        Assert.Equal([false, true, false], [IsLeaving(2), IsLeaving(3), IsLeaving(4)]);

        bool IsLeaving(int node) => !cluster[node].IsOn || ResourceCluster.Manager(cluster[node]).IsLeaving;
    }
}
