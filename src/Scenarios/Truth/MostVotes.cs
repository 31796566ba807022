using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Decides whether a set of nodes has a majority of the votes. This deliberately duplicates Core's rule, so that the
/// rule is not checked against itself.
/// </summary>
internal static class MostVotes
{
    public static bool Have(NodeSet nodes, ClusterConfiguration cluster) => Weigh(nodes, cluster) > 0;

    /// <summary>
    /// Returns a positive number for a majority, zero for a tie, and a negative number for a minority.
    /// </summary>
    public static int Weigh(NodeSet nodes, ClusterConfiguration cluster) =>
        HasZones(cluster) ? ZoneVotes.Weigh(nodes, cluster) : Lead(nodes, cluster.AllNodes, cluster);

    /// <summary>How many more votes these nodes have than the other voters, whatever their zones.</summary>
    public static int Lead(NodeSet nodes, NodeSet voters, ClusterConfiguration cluster)
    {
        var lead = 0;
        foreach (var node in voters & cluster.AllNodes)
            lead += cluster.Nodes[node.Index].Votes * (nodes.Contains(node) ? 1 : -1);
        return lead;
    }

    /// <summary>
    /// Returns a positive number if plug-ins break a tie in favour of the nodes, and a negative one if against them.
    /// Zero if there is no tie or no preference.
    /// </summary>
    public static int PlugInLead(NodeSet nodes, NodeSet voters, ClusterConfiguration cluster) =>
        cluster.Components.OfType<ComponentKind>().Sum(kind =>
            kind.TieBreaker is { } rule && Lead(nodes, voters, cluster) == 0
                ? rule.Decide(nodes & voters, voters - nodes) - rule.Decide(voters - nodes, nodes & voters)
                : 0);

    public static bool HasZones(ClusterConfiguration cluster)
    {
        for (var i = 0; i < cluster.Nodes.Count; i++)
            if (cluster.Nodes[i].Zone != "")
                return true;
        return false;
    }

    /// <summary>The node that <c>auto-tie-breaker</c> names after a view of these members; empty for none.</summary>
    public static NodeSet TieBreaker(NodeSet members, ClusterConfiguration cluster)
    {
        var voters = (members & cluster.MemberNodes).Where(node => cluster.Nodes[node.Index].Votes > 0)
            .Select(NodeSet.Of);
        return cluster.Quorum.AutoTieBreaker?.Nodes switch
        {
            null => NodeSet.Empty,
            [WitnessOptions.Lowest] => voters.FirstOrDefault(),
            [WitnessOptions.Highest] => voters.LastOrDefault(),
            // The first named node that is a voting member, or else the first named node.
            var names => names.SelectMany(name => voters.Where(each => cluster.NameOf(each.Lowest) == name))
                .FirstOrDefault(cluster.MemberNodes.Where(node => cluster.NameOf(node) == names[0])),
        };
    }
}
