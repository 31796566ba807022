using Ocf.Events;
using Ocf.Tests.Groups;

namespace Ocf.Tests;

/// <summary>The memberships with quorum have numbers without gaps, which are the same on all nodes.</summary>
public sealed class MembershipSequenceTests
{
    private const string First = "1 lives=n0:1,n1:1,n2:1";

    // It fences no node, so a node that was cut off comes back in the same incarnation.
    private readonly MiniCluster _cluster = new MiniCluster(3).BootAll();

    public MembershipSequenceTests()
    {
        _cluster.RunSeconds(5);
        // The coordinator publishes already when the sequence is asked for.
        foreach (var topic in (string[])[Topics.Liveness, Topics.Lives])
            new TestClient(_cluster, 1).Ask(new UseTopic(topic, TopicAct.Open, "", null, "", TimeSpan.FromSeconds(9)));
    }

    [Fact]
    public void The_first_membership_is_number_one() => AssertAllKnow(First);

    [Fact]
    public void A_node_that_was_away_learns_the_memberships_that_it_has_missed()
    {
        _cluster.Nodes[0].Crash();
        _cluster.RunSeconds(5);
        _cluster.Nodes[0].Boot();
        AssertAllKnow(First, "2 lives=n1:1,n2:1", "3 lives=n0:2,n1:1,n2:1");
    }

    [Fact]
    public void Quorum_that_is_lost_and_comes_back_changes_nothing()
    {
        _cluster.Lose = (_, _, _) => true;
        _cluster.RunSeconds(5);
        Assert.All(_cluster.Nodes, node => Assert.False(node.IsQuorate));
        _cluster.Lose = (_, _, _) => false;
        AssertAllKnow(First);
    }

    [Theory]
    [InlineData(TopicAct.Clear)]
    [InlineData(TopicAct.Remove)]
    public void The_sequence_cannot_be_erased(TopicAct act)
    {
        AssertAllKnow(First);
        new TestClient(_cluster, 1).Ask(new UseTopic(Topics.Lives, act, "", 1, "", TimeSpan.FromSeconds(9)));
        AssertAllKnow(First);
    }

    [Fact]
    public void The_sequence_outlives_all_nodes()
    {
        foreach (var node in _cluster.Nodes) node.Crash();
        _cluster.BootAll();
        AssertAllKnow(First, "2 lives=n0:2,n1:2,n2:2");
    }

    private void AssertAllKnow(params string[] sequence)
    {
        _cluster.RunSeconds(15);
        Assert.All(_cluster.Nodes, node => Assert.True(node.IsQuorate));
        Assert.All(_cluster.Nodes, node => Assert.Equal(
            sequence, node.Stack?.Of<IEvents>().EventsOf(Topics.Lives).Select(each => $"{each.Number} {each.Text}")));
    }
}
