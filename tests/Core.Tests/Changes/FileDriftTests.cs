using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>Nodes start with a cluster file that was edited after revision 1.</summary>
public sealed class FileDriftTests
{
    private static readonly ClusterConfiguration First = ChangingCluster.WithVotes(1, 1, 1);

    private static readonly ClusterConfiguration Edited =
        First with { Properties = First.Properties with { SymmetricCluster = false } };

    private readonly ChangingCluster _nodes = new(First);

    [Fact]
    public void A_majority_with_the_edit_gives_way_to_one_node_with_the_revision()
    {
        Start(Edited, 1, 2);
        Assert.All(_nodes.Files, file => Assert.True(file.Properties.SymmetricCluster));
        Assert.Equal(First.AllNodes, _nodes.Cluster.Nodes[0].View?.Nodes);
        Assert.Empty(_nodes.Cluster.Nodes.SelectMany(each => each.Raised).OfType<FenceBegun>());
        _nodes.Cluster.Nodes[1].Raise(new FileCompared("/c.yaml", FileState.Edited));
        Assert.EndsWith("ocf config show > /c.yaml", Assert.Single(_nodes.WarningsOf(1)));
    }

    [Fact]
    public void An_edit_on_all_nodes_runs_and_shows_until_it_is_committed()
    {
        Start(Edited, 0, 1, 2);
        _nodes.Cluster.Nodes[1].Raise(new FileCompared("/c.yaml", FileState.Same));
        Assert.Contains("ocf config apply --force /c.yaml", Assert.Single(_nodes.WarningsOf(1)));
        _nodes.Decide(_nodes.Request(Edited) with { IsForced = true });
        Assert.Empty(_nodes.WarningsOf(1));
    }

    [Fact]
    public void An_edit_of_the_votes_stays()
    {
        _nodes.Cluster.Nodes[0].Switch = _nodes.Cluster.Nodes[1].Switch = _ => PowerOutcome.Failed;
        Start(ChangingCluster.WithVotes(1, 1, 0), 2);
        Assert.Equal(0, _nodes.Files[2].Nodes[2].Votes);
    }

    private void Start(ClusterConfiguration edited, params int[] nodes)
    {
        _nodes.Decide(_nodes.Request(First));
        foreach (var node in nodes)
        {
            _nodes.Files[node] = edited with { Agreed = new(1, "") { VotesBeforeEdit = VoteChange.HashOf(First) } };
            _nodes.Cluster.Nodes[node].Restart();
        }

        _nodes.Cluster.RunSeconds(30);
    }
}
