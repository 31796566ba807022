namespace Ocf.Tests;

/// <summary>The faults that the other tests rely on do happen.</summary>
public sealed class ClusterTests
{
    [Fact]
    public void A_partition_heals_and_a_killed_node_returns()
    {
        using var cluster = new Cluster();
        cluster.Cut(3);
        cluster.AwaitQuorum(1, 2);
        cluster.Await(3, "not quorate(n3)");
        cluster.Heal();
        cluster.KillNode(1);
        cluster.AwaitQuorum(2, 3);
        cluster.StartNode(1);
        cluster.AwaitQuorum();
    }

    [Fact]
    public void A_frozen_node_is_fenced_and_keeps_its_disk()
    {
        using var cluster = new Cluster(fencing: true);
        cluster[3].Run("touch /var/lib/kept /run/lost");
        var bystander = cluster[3].Start("cat");
        cluster.FreezeNode(3);
        cluster.Await(1, "fenced(n3)");
        Assert.Equal(137, bystander.AwaitExit());
        Assert.EndsWith("off n3", cluster.Fencings[0]);
        cluster[3].AwaitOff();
        cluster.StartNode(3);
        cluster.AwaitQuorum();
        cluster[3].Run("test -e /var/lib/kept; test ! -e /run/lost");
        cluster[1].Run("test ! -e /var/lib/kept");
    }
}
