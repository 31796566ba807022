using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>A machine passes the check of a file, and then fails to apply it.</summary>
public sealed class LagHandoverTests
{
    private static readonly ClusterConfiguration First = ChangingCluster.WithVotes(1, 1, 1);

    [Fact]
    public void Every_node_warns_until_the_member_has_followed()
    {
        var nodes = Change(First, First with { Revision = 1 }, 2);
        Assert.StartsWith("knows that n2 cannot run change 1", Assert.Single(nodes.WarningsOf(1)));
        Assert.StartsWith("cannot run change 1 of the configuration: no key", Assert.Single(nodes.WarningsOf(2)));
        nodes.Fault = (_, _) => null;
        nodes.Cluster.RunSeconds(11);
        Assert.All([0, 1, 2], node => Assert.Empty(nodes.WarningsOf(node)));
    }

    [Theory]
    [InlineData(new[] { 0 }, new[] { 0 })]
    [InlineData(new[] { 2 }, new[] { 2 })]
    [InlineData(new[] { 0, 2 }, new[] { 1 })]
    [InlineData(new[] { 0, 1, 2 }, new int[0])]
    public void The_side_without_quorum_leaves_and_is_not_fenced(int[] failing, int[] leaving)
    {
        var nodes = Change(First, Vital(First), failing).Cluster.Nodes;
        Assert.Equal(leaving, nodes.Where(each => each.Raised.OfType<LeftCluster>().Any()).Select(it => +it.Id.Index));
        Assert.Empty(nodes.SelectMany(each => each.Raised).OfType<FenceBegun>());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_lagging_node_of_a_pair_starts_again_only_if_it_would_wait_for_its_peer(bool waits)
    {
        var pair = ChangingCluster.WithVotes(1, 1) with { Quorum = QuorumOptions.Exactly(true, waits) };
        var nodes = Change(pair, Vital(pair), 1).Cluster.Nodes;
        Assert.Equal(waits, Assert.Single(nodes[1].Raised.OfType<LeftCluster>()).Restarts);
        Assert.DoesNotContain(nodes[0].Raised, each => each is FenceBegun or LeftCluster);
    }

    [Fact]
    public void A_member_that_cannot_take_its_new_address_leaves()
    {
        static ClusterConfiguration At(string address) =>
            First with { Nodes = [.. First.Nodes.Take(2), First.Nodes[2] with { Address = address }] };
        Assert.Single(Change(At("192.0.2.3"), At("192.0.2.4"), 2).Cluster.Nodes[2].Raised.OfType<LeftCluster>());
    }

    private static ClusterConfiguration Vital(ClusterConfiguration cluster) =>
        cluster with { Properties = cluster.Properties with { SymmetricCluster = false } };

    private static ChangingCluster Change(ClusterConfiguration first, ClusterConfiguration next, params int[] failing)
    {
        var nodes = new ChangingCluster(first)
        {
            Fault = (node, call) =>
                failing.Contains(node) && call is PrepareRevision ? new RevisionPrepared(call.Id, "no key") : null,
        };
        Assert.Equal(ChangeOutcome.Committed, nodes.Decide(nodes.Request(next)).Outcome);
        nodes.Cluster.RunSeconds(25);
        return nodes;
    }
}
