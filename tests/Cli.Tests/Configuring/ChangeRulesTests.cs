using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>CF8: a change that could give quorum to two halves of the cluster is refused.</summary>
public sealed class ChangeRulesTests
{
    /// <summary>Compares with all ways to divide the nodes among the old and the new configuration.</summary>
    [Fact]
    public void Two_halves_can_have_quorum_exactly_where_some_division_gives_it_to_both()
    {
        var random = new Random(1);
        var found = new int[2];
        for (var i = 0; i < 2000; i++)
        {
            int[] old = Votes(), next = [.. old];
            for (var changes = random.Next(1, 4); changes > 0; changes--) next[random.Next(6)] = random.Next(4);
            var expected = Enumerable.Range(0, 1 << 7).Any(by =>
                old.Where((_, node) => (by >> node & 1) == 1).Sum() * 2 > old.Sum()
                && next.Where((_, node) => (by >> node & 1) == 0).Sum() * 2 > next.Sum());
            Assert.Equal(expected, VoteChange.CanSplit(Cluster(old), Cluster(next)));
            found[expected ? 1 : 0]++;
        }

        Assert.All(found, count => Assert.True(count > 100));

        int[] Votes() => [.. Enumerable.Range(0, 6).Select(_ => random.Next(3) == 0 ? 0 : random.Next(1, 4)), 1];
    }

    [Fact]
    public void One_node_more_or_less_never_splits_a_cluster()
    {
        for (var nodes = 1; nodes < 64; nodes++)
        {
            int[] few = [.. Enumerable.Repeat(1, nodes)];
            Assert.False(VoteChange.CanSplit(Cluster(few), Cluster([.. few, 1])));
            Assert.False(VoteChange.CanSplit(Cluster([.. few, 1]), Cluster(few)));
        }
    }

    [Theory]
    [InlineData(3, "n0 n1 n2", false)]
    [InlineData(3, "n0 n1", true)]
    [InlineData(4, "n0 n1 n2", false)]
    [InlineData(1, "n0", false)]
    public void A_node_is_not_added_where_the_members_would_lose_their_quorum(int nodes, string members, bool loses)
    {
        int[] few = [.. Enumerable.Repeat(1, nodes)];
        Assert.Equal(loses, ChangeRules.WouldLoseQuorum(Cluster(few), Cluster([.. few, 1]), members.Contains));
    }

    private static ClusterConfiguration Cluster(int[] votes)
    {
        var nodes = votes.Select((each, i) => $"  n{i}: {{address: 10.0.0.{i + 1}, votes: {each}}}\n");
        var text = $"name: c\nkey-file: key\nproperties: {{fencing-enabled: false}}\nnodes:\n{string.Concat(nodes)}";
        var read = ClusterFileReader.Read(System.Text.Encoding.UTF8.GetBytes(text), "cluster.yaml");
        return read.Value?.Cluster ?? throw new Xunit.Sdk.XunitException(string.Join('\n', read.Diagnostics));
    }
}
