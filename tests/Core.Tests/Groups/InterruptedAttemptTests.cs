using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>An attempt that only some of its nodes have written down does not block the group for ever.</summary>
public sealed class InterruptedAttemptTests
{
    /// <summary>The second node has written the attempt. The first one is there, and has not.</summary>
    [Theory]
    [InlineData(2, false, false, true)]
    [InlineData(2, true, true, true)]
    [InlineData(0, false, true, true)]
    [InlineData(0, true, false, true)]
    [InlineData(0, true, true, false)]
    public void An_attempt_is_refuted_by_a_node_that_would_know_it(
        ulong last, bool mayHaveForgotten, bool hadEmptyDisk, bool isTried)
    {
        var (first, second, now) = (new NodeId(0), new NodeId(1), new GroupNodes(1, 1, NodeSet.FirstNodes(2)));
        var record = new PrimaryRecord(1, "g", new(last, now.Nodes), [new(3, now.Nodes)], []);
        var (effects, vote) = (new Effects(), new DynamicVoting(first, record with { Tried = [] }));
        vote.Begin(now, now.Nodes, new MissingHistory(mayHaveForgotten, hadEmptyDisk), effects);
        vote.Receive(second, new PrimaryKnown("g", second, now, record.Last, record.Tried, []), effects);
        vote.Receive(first, Assert.IsType<PrimaryKnown>(effects[0].Event), effects);
        Assert.Equal(isTried, effects[effects.Count - 1].Event is PrimaryTried);
    }

    /// <summary>The first node has an empty disk, and is cut off before it hears what the second one knows.</summary>
    [Fact]
    public void A_first_attempt_that_a_new_node_has_missed_does_not_block_the_group()
    {
        var cluster = Formed(3);
        var (first, second, third) = (cluster.Nodes[0], cluster.Nodes[1], cluster.Nodes[2]);
        var member = Join(second, "", cluster, new GroupRules(false, false, GroupQuorumRule.LastView));
        third.Raise(new CallEnded(Join(third, "", cluster)));
        first.Restart(hasNewDisk: true);
        cluster.RunSeconds(10);
        cluster.Lose = (_, to, message) => to == first.Id && message is Data { Payload: PrimaryKnown };
        Join(first, "", cluster);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        cluster.Lose = (_, _, _) => false;
        cluster.Heal();
        cluster.RunSeconds(5);
        Assert.True(second.Told<ClientAnswer>(member).OfType<GroupQuorumTold>().Last().IsQuorate);
    }
}
