using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>A simulated operator applies only what a cluster file can say.</summary>
public sealed class ClusterChangeTests
{
    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void Unequal_votes_end_two_node(int votes, bool isPair)
    {
        var cluster = Sample.Read(Sample.Text()).Cluster;
        var pair = cluster with { Nodes = [.. cluster.Nodes.Take(2)], Quorum = new QuorumOptions(TwoNode: true) };
        Assert.Equal(isPair, new ClusterChange { Votes = [votes, 1] }.AppliedTo(pair).Quorum.TwoNode);
    }
}
