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

    /// <summary>The second node misses a change, and then leads three nodes that have lost their disks.</summary>
    private static MiniCluster Diverged()
    {
        var cluster = Formed(5);
        foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.Failed;
        cluster.Isolate(1);
        cluster.RunSeconds(5);
        cluster.Nodes[0].Set("a", "old");
        cluster.RunSeconds(1);
        cluster.Cut = (from, to) => from.Index < 2 || to.Index < 2;
        foreach (var node in cluster.Nodes[2..]) node.Restart(hasNewDisk: true);
        cluster.RunSeconds(10);
        cluster.Isolate(0);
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
