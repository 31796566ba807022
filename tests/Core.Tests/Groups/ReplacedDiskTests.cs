using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>GQ4: a node does not vouch for an attempt at a primary that it made with an earlier disk.</summary>
public sealed class ReplacedDiskTests
{
    private static readonly GroupRules LastView = new(false, false, GroupQuorumRule.LastView);

    /// <summary>
    /// The doubter has not seen its attempt with the partner succeed, and the heir goes on from that primary. The
    /// partner and two more nodes take themselves for a new cluster on empty disks, and then meet the doubter.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Nodes_that_took_themselves_for_a_new_cluster_refute_no_attempt(bool doubterRestarts)
    {
        var cluster = Formed(5);
        var (heir, partner, doubter) = (cluster.Nodes[0], cluster.Nodes[1], cluster.Nodes[2]);
        foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.Failed;
        var doubting = FormAloneOnThird(cluster);
        cluster.Lose = (_, to, message) => to == doubter.Id && message is Data { Payload: PrimaryTried };
        Assert.True(IsQuorate(partner, Join(partner, "", cluster, LastView)));
        cluster.Isolate(2);
        cluster.RunSeconds(5);
        cluster.Lose = (_, _, _) => false;
        var acting = Join(heir, "", cluster, LastView);

        cluster.Cut = (from, to) => from.Index is 0 or 2 || to.Index is 0 or 2;
        foreach (var node in (int[])[1, 3, 4]) Restart(cluster.Nodes[node], hasNewDisk: true);
        if (doubterRestarts) Restart(doubter, hasNewDisk: false);
        cluster.RunSeconds(10);
        cluster.Isolate(0);
        cluster.RunSeconds(10);
        if (doubterRestarts) doubting = Join(doubter, "", cluster, LastView);
        var forgetful = Join(partner, "", cluster, LastView);

        Assert.Equal(4, partner.View?.Members.Count);
        Assert.Equal(
            [true, false, false],
            [IsQuorate(heir, acting), IsQuorate(partner, forgetful), IsQuorate(doubter, doubting)]);
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.True(IsQuorate(partner, forgetful) && IsQuorate(doubter, doubting));
    }

    /// <summary>The partner has not written the attempt, and has the same disk two lives later.</summary>
    [Fact]
    public void A_disk_refutes_its_own_attempt_after_restarts()
    {
        var cluster = Formed(5);
        var (partner, doubter) = (cluster.Nodes[1], cluster.Nodes[2]);
        var doubting = FormAloneOnThird(cluster);
        cluster.Lose = (_, to, message) => to == partner.Id && message is Data { Payload: PrimaryKnown };
        Join(partner, "", cluster, LastView);
        for (var life = 0; life < 2; life++)
        {
            Restart(partner, hasNewDisk: false);
            cluster.RunSeconds(5);
        }

        cluster.Lose = (_, _, _) => false;
        Assert.False(IsQuorate(doubter, doubting));
        Join(partner, "", cluster, LastView);
        Assert.True(IsQuorate(doubter, doubting));
    }

    /// <summary>The group shrinks from the last three nodes to the first of them.</summary>
    private static ClientCall FormAloneOnThird(MiniCluster cluster)
    {
        var members = cluster.Nodes[2..].Select(each => Join(each, "", cluster, LastView)).ToArray();
        foreach (var leaving in (int[])[2, 1])
        {
            cluster.Nodes[2 + leaving].Raise(new CallEnded(members[leaving]));
            cluster.RunSeconds(1);
        }

        Assert.True(IsQuorate(cluster.Nodes[2], members[0]));
        return members[0];
    }

    private static void Restart(MiniNode node, bool hasNewDisk)
    {
        node.Crash();
        if (hasNewDisk) node.ReplaceDisk();
        node.Boot();
    }

    private static bool IsQuorate(MiniNode node, ClientCall member) =>
        node.IsOn && node.Told<ClientAnswer>(member).OfType<GroupQuorumTold>().Last().IsQuorate;
}
