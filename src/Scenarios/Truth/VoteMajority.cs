using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Decides whether a set of nodes has a majority of the votes. This deliberately duplicates Core's rule, so that the
/// rule is not checked against itself.
/// </summary>
internal static class VoteMajority
{
    public static bool IsHeldBy(NodeSet nodes, ClusterConfiguration cluster) => CompareToRest(nodes, cluster) > 0;

    /// <summary>
    /// Returns a positive number for a majority, zero for a tie, and a negative number for a minority.
    /// </summary>
    public static int CompareToRest(NodeSet nodes, ClusterConfiguration cluster) =>
        HasZones(cluster) ? ZoneVotes.CompareToRest(nodes, cluster) : CountVoteMargin(nodes, cluster.AllNodes, cluster);

    /// <summary>How many more votes these nodes have than the other voters, whatever their zones.</summary>
    public static int CountVoteMargin(NodeSet nodes, NodeSet voters, ClusterConfiguration cluster)
    {
        var margin = 0;
        foreach (var node in voters & cluster.AllNodes)
            margin += cluster.Nodes[node.Index].Votes * (nodes.Contains(node) ? 1 : -1);
        return margin;
    }

    /// <summary>
    /// Returns a positive number if plug-ins break a tie in favour of the nodes, and a negative one if against them.
    /// Zero if there is no tie or no preference.
    /// </summary>
    public static int GetPlugInTiePreference(NodeSet nodes, NodeSet voters, ClusterConfiguration cluster)
    {
        var ownHalf = nodes & voters;
        var otherHalf = voters - nodes;
        var preference = 0;
        foreach (var kind in cluster.Components.OfType<ComponentKind>())
        {
            if (kind.TieBreaker is not { } rule) continue;
            var isTie = CountVoteMargin(nodes, voters, cluster) == 0;
            // The rule is asked about both halves. Its answers are ordered from worst to best, so the difference is
            // positive if it prefers the own half.
            if (isTie) preference += rule.Decide(ownHalf, otherHalf) - rule.Decide(otherHalf, ownHalf);
        }

        return preference;
    }

    public static bool HasZones(ClusterConfiguration cluster)
    {
        for (var i = 0; i < cluster.Nodes.Count; i++)
            if (cluster.Nodes[i].Zone != "")
                return true;
        return false;
    }

    /// <summary>
    /// Returns the node that <c>auto-tie-breaker</c> chooses among these members, as a set of one. The set is empty if
    /// there is no such node.
    /// </summary>
    public static NodeSet FindAutoTieBreaker(NodeSet members, ClusterConfiguration cluster)
    {
        // One set for each voting member, in the order of the node numbers.
        var singleVoterSets = (members & cluster.MemberNodes).Where(node => cluster.Nodes[node.Index].Votes > 0)
            .Select(NodeSet.Of);
        return cluster.Quorum.AutoTieBreaker?.Nodes switch
        {
            null => NodeSet.Empty,
            [WitnessOptions.Lowest] => singleVoterSets.FirstOrDefault(),
            [WitnessOptions.Highest] => singleVoterSets.LastOrDefault(),
            var names => FindNamedNode(names),
        };

        // Returns the first named node that is a voting member, or else the first named node.
        NodeSet FindNamedNode(IReadOnlyList<string> nodeNames)
        {
            var namedVoters =
                nodeNames.SelectMany(name => singleVoterSets.Where(each => cluster.NameOf(each.Lowest) == name));
            var firstNamedNode = cluster.MemberNodes.Where(node => cluster.NameOf(node) == nodeNames[0]);
            return namedVoters.FirstOrDefault(defaultValue: firstNamedNode);
        }
    }
}
