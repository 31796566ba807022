using Ocf.Nodes;

namespace Ocf.Real;

/// <summary>What <c>ocf arbiter status</c> shows. Nodes have their numbers, because an arbiter gets no names.</summary>
internal sealed record ArbiterStatus(string Fingerprint, string Address, int Port, AdmittedCluster[] Clusters);

/// <param name="Fingerprints">Two while the cluster replaces its key.</param>
/// <param name="Vote">The newest grant that the arbiter keeps; null if there is none.</param>
internal sealed record AdmittedCluster(
    string Name, string[] Fingerprints, ConnectedNode[] Connected, GrantedVote? Vote);

internal sealed record ConnectedNode(int Number, string Address);

/// <param name="Epoch">Of the view.</param>
internal sealed record GrantedVote(ulong Epoch, int[] Nodes)
{
    public static GrantedVote? Of(ServedCluster cluster)
    {
        var nodes = new List<int>();
        foreach (var node in cluster.GrantedTo) nodes.Add(node.Index);
        return nodes is [] ? null : new(cluster.GrantedView.Epoch, [.. nodes]);
    }
}
