using Ocf.Groups;
using Ocf.Hosting;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>Beyond promise S6: most disks are lost at once, and the log goes on without an agreed change.</summary>
public sealed class DivergedLogTests
{
    [Fact]
    public void A_member_with_another_history_keeps_it_and_is_named_while_the_others_go_on()
    {
        var cluster = Diverged();
        var call = cluster.Nodes[4].Set("b", "1");
        cluster.RunSeconds(1);

        Assert.Equal(StateOutcome.Done, cluster.Nodes[4].OutcomeOf(call));
        Assert.Equal("a=old", cluster.Nodes[0].Read());
        Assert.All(cluster.Nodes[1..], node => Assert.Equal("a=new b=1", node.Read()));
        Assert.Contains("n0 has another history of the replicated state", Assert.Single(Warnings(cluster)));
    }

    [Fact]
    public void A_member_with_another_history_takes_that_of_the_others_on_an_empty_disk()
    {
        var cluster = Diverged();
        cluster.Nodes[0].Restart(hasNewDisk: true);
        cluster.RunSeconds(10);

        Assert.All(cluster.Nodes, node => Assert.Equal("a=new", node.Read()));
        Assert.Empty(Warnings(cluster));
    }

    [Fact]
    public void A_member_with_another_history_is_still_known_when_the_leader_has_folded_its_log()
    {
        var cluster = Diverged();
        for (var i = 0; i < 100; i++) cluster.Nodes[4].Set("a", new string('x', 500));
        cluster.RunSeconds(20);
        cluster.Nodes[4].Restart();
        cluster.RunSeconds(10);

        Assert.Equal("a=old", cluster.Nodes[0].Read());
        Assert.Single(Warnings(cluster));
    }

    /// <summary>Four nodes lose their disks and found a new cluster, while the first one is cut off.</summary>
    private static MiniCluster Diverged()
    {
        var cluster = Formed(5);
        foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.Failed;
        cluster.Nodes[0].Set("a", "old");
        cluster.RunSeconds(1);
        cluster.Isolate(0);
        foreach (var node in cluster.Nodes[1..]) node.Restart(hasNewDisk: true);
        cluster.RunSeconds(10);
        cluster.Nodes[2].Set("a", "new");
        cluster.RunSeconds(1);
        cluster.Heal();
        cluster.RunSeconds(20);
        return cluster;
    }

    private static IEnumerable<string> Warnings(MiniCluster cluster) =>
        cluster.Nodes.SelectMany(node => node.Stack!.StatusOf("state")!.Warnings);
}
