using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary>Reads the node attributes for the status, as this node's agents see them. This needs no quorum.</summary>
internal static class StatusAttributes
{
    public static async Task<IReadOnlyList<ListedAttribute>> ReadAsync(Cluster cluster, CancellationToken stop)
    {
        var (parts, _) = await cluster.CallAsync<AttributesListed>(new GetAttributes(Name: null), stop);
        // The answer comes in parts, and the first lists the nodes. The join orders the attributes by node.
        return
        [
            .. from node in parts[0].Nodes
               join each in parts.SelectMany(part => part.Attributes) on node.Name equals each.Name.Owner
               where each.Name.Scope is AttributeName.Transient or AttributeName.Permanent
               select each,
        ];
    }
}
