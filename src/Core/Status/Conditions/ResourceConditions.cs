using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Evaluates the conditions of <c>ocf query</c> and <c>ocf wait</c> about resources, which are identified by their
/// index in the status. A result of null means that the snapshot does not decide the condition.
/// </summary>
internal sealed class ResourceConditions(ClusterSnapshot snapshot)
{
    /// <summary>
    /// Whether every member has reported, each resource runs, and no instance has failed or is changing.
    /// </summary>
    public bool AreAllRunning => HaveAllMembersReported && Resources.All(IsRunningCleanly);

    private bool HaveAllMembersReported => Nodes.All(node => node.HasReported == node.IsMember);

    private IReadOnlyList<NodeSummary> Nodes => snapshot.Status.Nodes;

    private IReadOnlyList<ResourceSummary> Resources => snapshot.Status.Resources;

    private string[] NodesThatMayLackStorage =>
        field ??= [.. Nodes.Where(snapshot.MayLackStorage).Select(node => node.Name)];

    public NodeBounds GetActiveNodes(int[] resources) =>
        GetNodesWhere(node => IsTrueForAny(resources, resource => IsActive(resource, node)));

    public NodeBounds GetPromotedNodes(int[] resources) =>
        GetNodesWhere(node => IsTrueForAny(resources, resource => IsPromoted(resource, node)));

    /// <summary>Whether all the resources are active on the same node, and on no other.</summary>
    public bool? AreRunning(int[] resources)
    {
        var isAnyCertainlyStopped = resources.Any(each => GetActiveNodes([each]).Possible.IsEmpty);
        if (isAnyCertainlyStopped) return false;
        var areCertainlyOnSeveralNodes = GetActiveNodes(resources).Certain.Count > 1;
        if (areCertainlyOnSeveralNodes) return false;
        var areAllNodesKnown = resources.All(each => GetActiveNodes([each]).Exact is not null);
        return areAllNodesKnown ? true : null;
    }

    /// <summary>Counts how many of the resources, or of all resources for null, are active on the node.</summary>
    public CountBounds CountActiveOn(NodeId node, int[]? resources)
    {
        var summary = Nodes.FirstOrDefault(each => each.Number == node.Index);
        var selected = resources?.Select(each => Resources[each]) ?? Resources;
        bool?[] answers = [.. selected.Select(resource => IsActive(resource, summary))];
        // The lower bound counts the certain answers, and the upper bound the unknown ones too.
        return new(answers.Count(each => each == true), answers.Count(each => each != false));
    }

    /// <summary>Sums the fail counts on the members. The count of a node that has left is not included.</summary>
    public CountBounds GetFailCount(int[] resources)
    {
        var reported = resources.Sum(each => Resources[each].Instances.Sum(instance => instance.FailCount));
        var isComplete = Nodes.Any(node => node.IsMember) && HaveAllMembersReported;
        return isComplete ? CountBounds.FromCount(reported) : CountBounds.AtLeast(reported);
    }

    private static bool IsRunningCleanly(ResourceSummary resource) => resource.RunsOn.Any()
        && resource.Instances.All(each => each.State.IsRunning() || each.State == ResourceState.Stopped);

    private bool? IsActive(ResourceSummary resource, NodeSummary node)
    {
        if (FindInstance(resource, node) is { } instance) return MakeUnknownIfDoubtful(instance.IsActive, node);
        if (IsFullyReported(node)) return false;
        // The node has not reported. The resource is still known to be inactive there if it may run only once, and runs
        // elsewhere. Only an anonymous (not unique) clone may run on several nodes at once.
        var runsOnlyOnce = resource.InClone is not { IsUnique: false };
        return runsOnlyOnce && HasFailedOverFrom(resource, node) ? false : null;
    }

    private bool? IsPromoted(ResourceSummary resource, NodeSummary node)
    {
        // Only a promotable clone can be promoted. But a status from release 0.1.0 does not say which resources are
        // clones, so any of its resources may be promotable. Such a status is recognized by its empty agent names.
        var hasCloneDetails = resource.Agent != "";
        var isPromotableClone = resource.InClone is { IsPromotable: true };
        if (hasCloneDetails && !isPromotableClone) return false;
        if (FindInstance(resource, node) is { } instance)
        {
            if (instance.State == ResourceState.Promoted) return MakeUnknownIfDoubtful(isActive: true, node);
            var isCertainlyNotPromoted = instance.State == ResourceState.Started || instance.IsActive == false;
            return isCertainlyNotPromoted ? false : null;
        }

        // The status lists no instance on the node. If the node has not reported, the resource is still known not to be
        // promoted there if it may have only one primary, and that is elsewhere.
        // Facts.Targets holds the number of promoted instances that each group of resources should have.
        var maxPromoted = snapshot.Facts.Targets.FirstOrDefault(each => each.Group == resource.Group)?.Promoted ?? 1;
        var isKnownNotPromoted = IsFullyReported(node) || (maxPromoted <= 1 && HasFailedOverFrom(resource, node));
        return isKnownNotPromoted ? false : null;
    }

    /// <summary>Turns "active" into unknown if the report may no longer be true.</summary>
    private bool? MakeUnknownIfDoubtful(bool? isActive, NodeSummary node) =>
        isActive == true && IsReportDoubtful(node) ? null : isActive;

    /// <summary>Whether an instance that is reported as active on the node may in fact be out of service.</summary>
    private bool IsReportDoubtful(NodeSummary node)
    {
        // An agent does not notice that its node was fenced from the storage, and goes on reporting "active".
        if (NodesThatMayLackStorage.Contains(node.Name)) return true;

        // Without quorum, the answering node cannot know whether others have taken over a detached node's resources.
        // An unclean one is being fenced, which may have happened already without a confirmation.
        if (node.IsDetached) return !snapshot.Details.IsQuorate || node.IsUnclean;

        // If the lost nodes may form the real cluster, they may have fenced this node from the storage or the network.
        var hasFabricFencing = snapshot.Facts.StorageDevices.Count > 0;
        return hasFabricFencing && !snapshot.CanSpeakForCluster;
    }

    /// <summary>
    /// Whether the status lists everything that is not stopped on the node. With fencing disabled, that includes an
    /// unclean node: the administrator has declared that a lost node runs nothing, and no fencing would ever prove it.
    /// </summary>
    private bool IsFullyReported(NodeSummary node)
    {
        var isAnsweringNode = node.Name == snapshot.Details.Node;
        if (isAnsweringNode) return true;
        if (node.IsMember) return node.HasReported;
        if (node.IsUnclean) return snapshot is { Facts.IsFencingDisabled: true, Details.IsQuorate: true };
        // The node is absent but not unclean. That proves that it is off only if the answering node has a view.
        return snapshot.ConfirmedView is not null;
    }

    /// <summary>
    /// Whether the given node is absent from a view with quorum, and a member has a competing instance of the resource:
    /// a promoted one for an anonymous clone, and otherwise a running one. If only one such instance is allowed, the
    /// absent node cannot have it.
    /// </summary>
    private bool HasFailedOverFrom(ResourceSummary resource, NodeSummary node) =>
        snapshot.Details.IsQuorate && !node.IsMember && resource.CompetingInstances.Any();

    private static InstanceSummary? FindInstance(ResourceSummary resource, NodeSummary node) =>
        resource.Instances.Where(each => each.Node == node.Name).Cast<InstanceSummary?>().FirstOrDefault();

    /// <summary>A three-valued "or": true if any answer is true, otherwise null if any is null.</summary>
    private bool? IsTrueForAny(int[] resources, Func<ResourceSummary, bool?> predicate) =>
        resources.Aggregate((bool?)false, (result, each) => result | predicate(Resources[each]));

    private NodeBounds GetNodesWhere(Func<NodeSummary, bool?> predicate)
    {
        var certain = NodeSet.Empty;
        var possible = NodeSet.Empty;
        foreach (var node in Nodes)
        {
            var answer = predicate(node);
            if (answer == true) certain += new NodeId((byte)node.Number);
            if (answer != false) possible += new NodeId((byte)node.Number);
        }

        return new(certain, possible);
    }
}
