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
        var remaining = nodes.Count;
        foreach (var node in nodes)
        {
            if (names != "") names += remaining == 1 ? " and " : ", ";
            names += cluster.NameOf(node);
            remaining--;
        }

        return names == "" ? "no node" : names;
    }
}
