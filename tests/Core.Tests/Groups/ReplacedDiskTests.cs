using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>A node does not vouch for an attempt at a primary that it made with an earlier disk.</summary>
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
        foreach (var node in (int[])[1, 3, 4]) cluster.Nodes[node].Restart(hasNewDisk: true);
        if (doubterRestarts) doubter.Restart();
        cluster.RunSeconds(10);
        cluster.Isolate(0);
        cluster.RunSeconds(10);
        if (doubterRestarts) doubting = Join(doubter, "", cluster, LastView);
        var forgetful = Join(partner, "", cluster, LastView);

        Assert.Equal(4, partner.View?.Members.Count);
        Assert.Equal(
            [true, false, false],
            [IsQuorate(heir, acting), IsQuorate(partner, forgetful), IsQuorate(doubter, doubting)]);
    }

    /// <summary>The partner has not written the attempt, and has the same disk two incarnations later.</summary>
    [Fact]
    public void A_disk_refutes_its_own_attempt_after_restarts()
    {
        var cluster = Formed(5);
        var (partner, doubter) = (cluster.Nodes[1], cluster.Nodes[2]);
        var doubting = FormAloneOnThird(cluster);
        cluster.Lose = (_, to, message) => to == partner.Id && message is Data { Payload: PrimaryKnown };
        Join(partner, "", cluster, LastView);
        for (var incarnation = 0; incarnation < 2; incarnation++)
        {
            partner.Restart();
            cluster.RunSeconds(5);
        }

        cluster.Lose = (_, _, _) => false;
        Assert.False(IsQuorate(doubter, doubting));
        Join(partner, "", cluster, LastView);
        Assert.True(IsQuorate(doubter, doubting));
    }

    /// <summary>
    /// The second node copies the attempt onto its new disk. Both nodes then have the attempt and have not seen it
    /// succeed, but the old disk may have.
    /// </summary>
    [Fact]
    public void An_attempt_that_a_new_disk_has_copied_stays_open()
    {
        var (first, second, both) = (new NodeId(0), new NodeId(1), NodeSet.FirstNodes(2));
        var (last, tried) = (new GroupPrimary(2, NodeSet.FirstNodes(1)), new GroupPrimary(3, both));
        var (effects, vote) = (new Effects(), new DynamicVoting(second, new PrimaryRecord(1, "g", default, [], [])));
        foreach (var place in (ulong[])[1, 2])
        {
            var (now, told) = (new GroupNodes(1, place, both), effects.Count);
            vote.Begin(now, both, new MissingHistory(false, false, Disk: 9), effects);
            vote.Receive(first, new PrimaryKnown("g", first, now, last, [tried], Disks: [4, 7], Disk: 4), effects);
            vote.Receive(second, Assert.IsType<PrimaryKnown>(effects[told].Event), effects);
        }

        var written = Assert.IsType<PrimaryRecord>(effects[effects.Count - 2].Event);
        Assert.Equal([tried, new(5, both)], written.Tried);
        Assert.Equal([4UL, 7UL], written.Disks);
    }

    /// <summary>No node of the first primary remembers it, so only the other voters can prevent a second one.</summary>
    [Fact]
    public void The_other_voters_remember_a_first_primary()
    {
        var cluster = Formed(4);
        Join(cluster.Nodes[0], "", cluster, LastView);
        Assert.True(IsQuorate(cluster.Nodes[1], Join(cluster.Nodes[1], "", cluster, LastView)));
        foreach (var node in cluster.Nodes[..2]) node.Restart(hasNewDisk: true);
        cluster.RunSeconds(10);

        var members = cluster.Nodes[1..].Select(node => (node, Join(node, "", cluster, LastView))).ToArray();

        foreach (var (node, member) in members) Assert.False(IsQuorate(node, member));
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

    private static bool IsQuorate(MiniNode node, ClientCall member) =>
        node.IsOn && node.Told<ClientAnswer>(member).OfType<GroupQuorumTold>().Last().IsQuorate;
}
