using Ocf.Configuration;
using Ocf.Hosting;

namespace Ocf.Tests;

/// <summary>One node of a pair and a majority of three never have quorum apart from each other.</summary>
public sealed class PairChangeTests
{
    private static readonly ClusterConfiguration Three = TestConfiguration.Of(3, new());

    private static readonly ClusterConfiguration Pair =
        TestConfiguration.Of(2, new(TwoNode: true, WaitForAll: true)) with { Agreed = new AgreedText(1, "pair") };

    private readonly MiniCluster _cluster = new(Three);

    public PairChangeTests()
    {
        _cluster.BootAll().RunSeconds(3);
        _cluster.Nodes[2].Crash();
        _cluster.RunSeconds(3);
    }

    [Fact]
    public void A_node_does_not_go_on_alone_while_its_peer_may_count_by_the_old_votes()
    {
        Change(Pair, 0);
        _cluster.Isolate(0);
        _cluster.Nodes[2].Boot();
        _cluster.RunSeconds(5);
        Assert.Equal([false, true, true], _cluster.Nodes.Select(node => node.IsQuorate));
    }

    /// <summary>The third node has its old disk, so its vote counts at once.</summary>
    [Theory]
    [InlineData(false, "three")]
    [InlineData(true, "three")]
    [InlineData(true, "")]
    public void The_new_majority_waits_for_a_peer_that_may_go_on_alone_unless_edited_by_hand(bool restarts, string text)
    {
        var next = Three with { Agreed = new AgreedText(2, text) };
        Change(Pair, 0, 1);
        _cluster.Isolate(1);
        _cluster.ConfigurationOf = _ => next;
        if (restarts) _cluster.Nodes[0].Crash();
        if (restarts) _cluster.Nodes[0].Boot();
        else Change(next, 0);
        _cluster.Nodes[2].Boot();
        _cluster.RunSeconds(5);
        Assert.Equal(TestViews.Set(0, 2), _cluster.Nodes[2].View?.Nodes);
        Assert.Equal([text == "", true, text == ""], _cluster.Nodes.Select(node => node.IsQuorate));
    }

    [Fact]
    public void Two_node_alone_is_switched_off_and_on_within_an_incarnation()
    {
        Change(Pair, 0, 1);
        Change(Pair with { Quorum = new() }, 0, 1);
        Change(Pair, 0);
        _cluster.Isolate(1);
        _cluster.RunSeconds(3);
        Assert.Equal([true, false], _cluster.Nodes[..2].Select(node => node.IsQuorate));
    }

    private void Change(ClusterConfiguration next, params int[] nodes)
    {
        foreach (var node in nodes) _cluster.Nodes[node].Raise(new Reconfigured(next, 0));
        _cluster.RunSeconds(1);
    }
}
