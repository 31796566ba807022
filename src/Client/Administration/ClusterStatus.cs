using Ocf.Resources;

namespace Ocf.Client;

/// <summary>The nodes and resources of the cluster at one moment, as the node on this machine knows them.</summary>
/// <param name="View">See <see cref="Membership.View"/>.</param>
/// <param name="IsQuorate">Without quorum the resources may run on nodes that are no members here.</param>
/// <param name="Nodes">All configured nodes.</param>
/// <param name="Resources">All resources, in the order of the configuration.</param>
public sealed record ClusterStatus(
    ulong View, bool IsQuorate, IReadOnlyList<NodeSummary> Nodes, IReadOnlyList<ResourceSummary> Resources)
{
    /// <summary>Whether every member has said what it runs. If not, instances may be missing.</summary>
    public bool IsComplete => Nodes.Any(node => node.IsMember) && Nodes.All(node => node.HasReported == node.IsMember);

    /// <summary>The resource with that id.</summary>
    /// <exception cref="KeyNotFoundException">The cluster has no such resource.</exception>
    public ResourceSummary this[string id] =>
        Resources.FirstOrDefault(resource => resource.Id == id)
        ?? throw new KeyNotFoundException($"the cluster has no resource '{id}'");

    internal static async Task<ClusterStatus> GetAsync(Cluster cluster, CancellationToken cancellation)
    {
        using var connection = await cluster.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.AskAsync(new GetStatus(), cancellation).ConfigureAwait(false);
        var (nodes, resources) = (new List<NodeSummary>(), new List<ResourceSummary>());
        while (await connection.ReadAsync(cancellation).ConfigureAwait(false) is { Answer: StatusTold part } told)
        {
            nodes.AddRange(part.Nodes);
            resources.AddRange(part.Resources);
            if (told.IsLast) return new ClusterStatus(told.Standing.View, told.Standing.IsQuorate, nodes, resources);
        }

        throw new NodeUnavailableException("the node ended before it answered");
    }
}
