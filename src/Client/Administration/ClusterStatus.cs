using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Client;

/// <summary>The nodes and resources of the cluster at one moment, as the node on this machine knows them.</summary>
/// <param name="View">The number that identifies the view. See <see cref="Membership.View"/>.</param>
/// <param name="IsQuorate">
/// Whether this partition has quorum. If not, the resources may be running on nodes outside it.
/// </param>
/// <param name="Nodes">All configured nodes.</param>
/// <param name="Resources">All resources, in the order of the configuration.</param>
public sealed record ClusterStatus(
    ulong View, bool IsQuorate, IReadOnlyList<NodeSummary> Nodes, IReadOnlyList<ResourceSummary> Resources)
{
    internal const string PacemakerNotice = "Pacemaker manages resources and fences in this cluster; see crm_mon";

    /// <summary>The release that "earlier release" and "legacy" refer to in this type.</summary>
    private const string LegacyVersion = "0.1.0";

    /// <summary>The node that answers, its view, fencing, bans and components.</summary>
    public StatusDetails Details { get; init; } = StatusDetails.Empty;

    /// <summary>
    /// For each node, which services its failure would cost. Empty unless the result of
    /// <see cref="Cluster.GetSurvivalAsync"/> was added.
    /// </summary>
    internal IReadOnlyList<NodeSurvival> Survival { get; init; } = [];

    /// <summary>
    /// The inputs of the health check beyond the plain status, such as notices and the states of databases. Empty
    /// unless the status was read by <see cref="GetWithFactsAsync"/>.
    /// </summary>
    internal HealthFacts Facts { get; init; } = HealthFacts.None;

    /// <summary>
    /// Whether Pacemaker manages the resources and does the fencing. The warnings mention this, although it is not a
    /// fault.
    /// </summary>
    internal bool IsBesidePacemaker { get; init; }

    /// <summary>The node attributes, or null unless they were requested.</summary>
    internal IReadOnlyList<Groups.ListedAttribute>? Attributes { get; init; }

    /// <summary>
    /// Whether the node runs release 0.1.0. Such a node reports no agents, does not distinguish unclean nodes from
    /// those that are off, and reports only its name, members and quorum in the details.
    /// </summary>
    public bool IsOfEarlierRelease => Details.Version == LegacyVersion;

    /// <summary>The name of the oldest member; empty without a view.</summary>
    public string Coordinator => Details.View is { } view ? NameOf(view.Coordinator) : "";

    /// <summary>What an administrator should know or fix, in sentences.</summary>
    public IEnumerable<string> Warnings =>
        ReleaseWarnings.Concat(ToSnapshot().Findings.Select(each => each.Sentence)).Concat(ReportWarnings);

    /// <summary>The warning that the node is too old to report everything, if it is.</summary>
    internal IEnumerable<string> ReleaseWarnings
    {
        get
        {
            if (IsOfEarlierRelease)
                yield return $"this node runs release {LegacyVersion}, and reports only nodes and resources to a "
                    + "later client; a node that is shown offline may be unclean";
        }
    }

    /// <summary>
    /// The warnings that this client derives from what the members report, as opposed to the health findings of a node.
    /// </summary>
    internal IEnumerable<string> ReportWarnings
    {
        get
        {
            var localNode = Details.Node;
            foreach (var resource in Resources)
                foreach (var instance in resource.Instances.Where(each => each.IsDegraded))
                    yield return $"{resource.Id} on {instance.Node} is {instance.Reason}";
            if (IsBesidePacemaker) yield return $"{localNode}: {PacemakerNotice}";
            if (Details.View is not null && !IsComplete)
                yield return $"{localNode} knows its own resources only: another member has not reported what it runs";
        }
    }

    /// <summary>Whether every member has reported what it runs. If not, instances may be missing.</summary>
    public bool IsComplete => Nodes.Any(node => node.IsMember) && Nodes.All(node => node.HasReported == node.IsMember);

    /// <summary>Whether all members have reported, and no instance is changing.</summary>
    internal bool IsSettled =>
        IsComplete && !Resources.Any(resource => resource.Instances.Any(instance => instance.State.IsChanging()));

    /// <summary>
    /// The view as it is displayed: its epoch and, if the node reports it, its founder, which is the node that proposed
    /// it. Empty without a view.
    /// </summary>
    internal string ViewName
    {
        get
        {
            if (Details.View?.Id is not { } id) return "";
            return IsOfEarlierRelease ? $"{id.Epoch}" : $"{id.Epoch} by {NameOf(id.Founder)}";
        }
    }

    /// <summary>The resource with that id.</summary>
    /// <exception cref="KeyNotFoundException">The cluster has no such resource.</exception>
    public ResourceSummary this[string id] =>
        Resources.FirstOrDefault(resource => resource.Id == id)
        ?? throw new KeyNotFoundException($"the cluster has no resource '{id}'");

    /// <summary>The name of a node of the view; empty if it has been removed.</summary>
    public string NameOf(NodeId node) => Nodes.FirstOrDefault(each => each.Number == node.Index).Name ?? "";

    /// <summary>Whether that node is in the view, as a member or as a remote node.</summary>
    public bool HasMember(string node) => Nodes.Any(each => each.IsMember && NodeName.Same(each.Name, node));

    /// <summary>Returns what keeps a resource, group, clone or bundle from its desired state, or null.</summary>
    public string? ShortfallOf(string id) =>
        Resources.FirstOrDefault(each => each.Obstacle != "" && each.IsPartOf(id))?.Obstacle;

    internal ClusterSnapshot ToSnapshot() => new(new StatusTold(Nodes, Resources, Details), Facts);

    internal HealthVerdict EvaluateHealth() => new(ToSnapshot(), Survival);

    /// <summary>Reads the status for display and monitoring, including the warnings of all members.</summary>
    /// <param name="link">The connection to the node on this machine.</param>
    /// <param name="explain">A resource or group whose placement the details are to explain; empty for none.</param>
    /// <param name="cancellation">Cancels the request.</param>
    internal static async Task<ClusterStatus> GetWithFactsAsync(
        INodeLink link, string explain, CancellationToken cancellation)
    {
        var request = new GetHealthFacts(GetStatus.InteractiveTimeout, explain);
        try
        {
            // A large answer arrives in several parts, which Join puts together.
            var (parts, quorumState) = await link.CallAsync<ClientAnswer>(request, cancellation).ConfigureAwait(false);
            var snapshot = ClusterSnapshot.Join(parts);
            return new ClusterStatus(
                quorumState.View, quorumState.IsQuorate, snapshot.Status.Nodes, snapshot.Status.Resources)
            {
                Details = snapshot.Details, Facts = snapshot.Facts,
            };
        }
        catch (RequestRefusedException refusal) when (!refusal.IsForbidden)
        {
            // A node of an earlier release does not know this request, so ask for the status alone.
            return await GetAsync(link, request.Status, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Reads the status without the health facts, from a node of any release.</summary>
    internal static async Task<ClusterStatus> GetAsync(
        INodeLink link, GetStatus request, CancellationToken cancellation)
    {
        var (parts, quorumState) = await link.CallAsync<StatusTold>(request, cancellation).ConfigureAwait(false);
        var (nodes, resources, details) = StatusTold.Join(parts);
        var status = new ClusterStatus(quorumState.View, quorumState.IsQuorate, nodes, resources);
        if (details is not null) return status with { Details = details };
        // Only a node of release 0.1.0 sends no details. It cannot explain a placement either. For any other request,
        // the details are filled in from its membership.
        if (request.Explain != "") throw RequestRefusedException.ByEarlierRelease();
        try
        {
            var membership = await MembershipCalls.GetAsync(link, cancellation).ConfigureAwait(false);
            return status.WithLegacyDetails(membership);
        }
        catch (RequestRefusedException)
        {
            return status.WithLegacyDetails(Membership.Unknown); // A remote node has no membership.
        }
    }

    /// <summary>
    /// Completes the status of a 0.1.0 node. Such a node reports no node numbers, so a node's position in the list is
    /// used as its number.
    /// </summary>
    private ClusterStatus WithLegacyDetails(Membership membership)
    {
        NodeSummary[] nodes = [.. Nodes.Select((node, position) => node with { Number = position })];
        // Rebuild the view from the membership. The epoch in which each member joined (Born) is not known.
        Ocf.Nodes.Member[] members =
        [
            .. from member in membership.Members
               join node in nodes on member.Name equals node.Name
               select new Ocf.Nodes.Member(new NodeId((byte)node.Number), member.Incarnation, Born: 0),
        ];
        var view = members.Length == 0 ? null : new View(ViewId.FromPacked(membership.View), members, LastSeen: []);
        var details = Details with { Node = membership.Node, Version = LegacyVersion, IsQuorate = IsQuorate };
        return this with { Nodes = nodes, Details = details with { View = view } };
    }
}
