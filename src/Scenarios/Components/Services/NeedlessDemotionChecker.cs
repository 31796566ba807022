using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks L5: a primary is demoted or stopped only because of a failure, a full disk, a loss of quorum or storage, a
/// command, a preference, or a promotion ban on its node. The return of another node is not a cause, and neither is a
/// quick restart of the daemon. Causes expire as in L2, which also checks whether a loss of quorum was necessary.
/// </summary>
internal sealed class NeedlessDemotionChecker(IServiceTruth truth) : IChecker
{
    private readonly bool _hasPrimaries = truth.Cluster.Groups.Any(group => group.IsPromotable);

    // By node: when a restarted daemon must have quorum again, and the last incarnation that had quorum.
    private readonly long?[] _rejoinDeadline = new long?[truth.Cluster.Nodes.Count];
    private readonly int[] _quorateIncarnation = new int[truth.Cluster.Nodes.Count];
    private readonly StopCauseTracker _causes = new(truth);

    // By resource: the nodes that have had a cause since they last began to promote it.
    private readonly RecentCauseTracker[] _hadCause =
        [.. truth.Cluster.Resources.Select(_ => new RecentCauseTracker(truth.Exemptions.Settling))];

    public Aspect Judges => _hasPrimaries ? Aspect.All : Aspect.None;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        _causes.Update();
        var isolated = FindIsolatedNodes();
        foreach (var node in truth.Cluster.AllNodes)
            if (_causes.Nodes.FindRemainingMembers(node) is { } staying && !MayKeepQuorum(staying, node))
                isolated += node;
        for (var i = 0; i < _hadCause.Length; i++)
        {
            var promotion = truth.Promotion(i);
            IsExercised |= !promotion.ActiveOn.IsEmpty;
            for (var k = 0; k < promotion.Starting.Count; k++) _hadCause[i].Forget(promotion.Starting[k].Node);
            // If there may be more primaries than allowed, each of them has a cause to be demoted.
            var surplusPrimaries =
                promotion.MayRunOn.Count > truth.Cluster.Resources[i].MaxPromoted ? promotion.MayRunOn : default;
            // A monitor shows which of two primaries promoted itself, so only that one has a cause. A probe after a
            // restart or a refresh cannot tell them apart.
            if (!surplusPrimaries.IsEmpty && !promotion.StartedExternallyOn.IsEmpty
                && !promotion.FoundByProbeOn.Overlaps(promotion.StartedExternallyOn)) surplusPrimaries = default;
            var onFullDisks = truth.FindDatabase(i)?.OnFullDisks ?? NodeSet.Empty;
            _hadCause[i].SetActive(promotion.StartedExternallyOn | isolated | surplusPrimaries | onFullDisks
                | truth.BannedFromPromotion(i));
        }

        for (var i = 0; i < truth.NewlyStartedActions.Count; i++)
            if (truth.NewlyStartedActions[i] is { Action: AgentAction.Demote or AgentAction.Stop } begun
                && IsNeedless(begun))
                return $"{truth.Cluster.NameOf(begun.Node)} demotes {truth.Cluster.Resources[begun.Resource].Id}, "
                    + "which is healthy, without a cause";
        return null;
    }

    /// <summary>
    /// Returns whether the staying nodes include this node and are a plain majority. If a quorum rule decides,
    /// <see cref="NeedlessStopChecker"/> checks whether the loss of quorum was necessary.
    /// </summary>
    private bool MayKeepQuorum(NodeSet staying, NodeId node) =>
        staying.Contains(node) && !truth.Exemptions.Quorums.HasQuorumRules && truth.ReplacedDisks.IsEmpty
        && VoteMajority.IsHeldBy(staying, truth.Cluster);

    /// <summary>
    /// Returns the nodes without storage or quorum. A restarted daemon is given some time to find the others.
    /// </summary>
    private NodeSet FindIsolatedNodes()
    {
        var nodes = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
        {
            ref var deadline = ref _rejoinDeadline[node.Index];
            if (truth.Now > deadline || !truth.HasStorage(node)) nodes += node;
            if (truth.Quorate(node))
            {
                _quorateIncarnation[node.Index] = truth.LifeOf(node);
                deadline = null;
            }
            else if (_quorateIncarnation[node.Index] == truth.LifeOf(node)) nodes += node;
            else deadline = truth.IsUp(node) ? deadline ?? truth.Now + truth.GetTiming(node).Patience.Ticks : null;
        }

        return nodes;
    }

    private bool IsNeedless(StartedAction begun)
    {
        var cluster = truth.Cluster;
        var node = begun.Node;
        var primariesWithoutCause = truth.PromotedOn(begun.Resource) - _hadCause[begun.Resource].Nodes;
        if (!primariesWithoutCause.Contains(node)) return false;
        var group = cluster.Groups[cluster.FindGroupWith(cluster.Resources[begun.Resource].Id)];
        // A group is a primary once its last member is promoted, and that member is demoted first.
        if (group.Members[^1].Index != begun.Resource) return false;
        // A member may die while the daemon is stopped. No action fails then, but the group is not healthy.
        var hasDeadMember = group.Members.Any(each =>
            truth.Resource(each.Index) is { IsDisturbed: true } member && !member.ActiveOn.Contains(node));
        if (hasDeadMember) return false;
        var tiedGroups = RelatedGroups.Find(group, cluster);
        return !_causes.Nodes.StorageUnverified.Contains(node) && !_causes.MayBeEvacuated(node)
            && !HasStuckFollower(tiedGroups, node)
            && !tiedGroups.Exists(each => HasCauseToLeave(each, node)) && !IsExcused(tiedGroups, node);
    }

    private bool IsExcused(List<ResourceGroup> tiedGroups, NodeId node) =>
        WeighedPlacementExemption.ExcusesDemotion(truth, _causes, tiedGroups)
        || NotAdmittedExemption.ExcusesDemotion(truth, _causes.Nodes, tiedGroups, node)
        || ReplicatedStateLostExemption.Excuses(truth);

    /// <summary>
    /// Returns whether a colocated resource, such as an IP address, cannot follow the primary: it has failed on the
    /// primary's node, or is unmanaged on another node. The primary may then move to a node that becomes available
    /// (a-primary-moves-to-where-its-address-can-run).
    /// </summary>
    private bool HasStuckFollower(List<ResourceGroup> tiedGroups, NodeId node)
    {
        var hasOtherNodeArrived = !(_causes.Nodes.Arrived - node).IsEmpty;
        return hasOtherNodeArrived && tiedGroups.Skip(1).Any(follower =>
            IsColocated(follower) && follower.Members.Any(member => IsKeptOffNode(follower, member)));

        bool IsColocated(ResourceGroup follower) =>
            truth.Cluster.Colocations.Any(each => each.Score > 0 && follower.Has(each.Dependent));

        bool IsKeptOffNode(ResourceGroup follower, Resource member)
        {
            if (truth.ActiveOn(member.Index).Contains(node)) return false;
            if (truth.IsBarred(member.Index, node)) return true;
            return truth.MayBeUnmanagedOn(follower.Index, node) && !truth.ActiveOn(member.Index).IsEmpty;
        }
    }

    /// <summary>
    /// Returns whether the group has a cause to leave the node. A group that is tied to a primary takes the primary
    /// with it.
    /// </summary>
    private bool HasCauseToLeave(ResourceGroup group, NodeId node) =>
        (truth.OrderedOff(group.Index) | _causes.GetGroupTracker(group).FailedOn | _causes.GetGroupTracker(
            group).OutOfScope).Contains(node)
        || (PrefersOtherNode(group, node) && _causes.MayCauseMove)
        || (_causes.GetGroupTracker(group).IsDisturbed && group.Members.Any(MustBeStopped));

    private bool PrefersOtherNode(ResourceGroup group, NodeId node) =>
        !_causes.Nodes.Present.Where(other => group.Scores[other.Index] > group.Scores[node.Index]).IsEmpty;

    private bool MustBeStopped(Resource resource)
    {
        var state = truth.Resource(resource.Index);
        return state.IsHopeless || state.MostCopies > resource.MaxActive
            || (resource.OnFail.Has(OnFail.Stop) && !state.FailedOn.IsEmpty);
    }
}
