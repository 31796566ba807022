using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Formats node names for sentences about a run.</summary>
public static class ClusterWords
{
    /// <summary>Lists the nodes by name, as in "alice", "alice and bob" or "alice, bob and carol".</summary>
    public static string NamesOf(this ClusterConfiguration cluster, NodeSet nodes)
    {
        var names = "";
        var left = nodes.Count;
        foreach (var node in nodes)
        {
            if (names != "") names += left == 1 ? " and " : ", ";
            names += cluster.NameOf(node);
            left--;
        }

        return names == "" ? "no node" : names;
    }
}
