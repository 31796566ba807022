using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Which nodes have most of the votes. Counted here and not by Core's rule: a rule is not judged by itself.
/// </summary>
internal static class MostVotes
{
    public static bool Have(NodeSet nodes, ClusterConfiguration configuration)
    {
        var (votes, all) = (0, 0);
        foreach (var node in nodes) votes += configuration.Nodes[node.Index].Votes;
        for (var i = 0; i < configuration.Nodes.Count; i++) all += configuration.Nodes[i].Votes;
        return votes * 2 > all;
    }
}
