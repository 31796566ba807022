using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant L5 (no-needless-demotion): a primary is demoted or stopped only for a cause. The causes are a
/// failure, a full disk, a loss of quorum or storage, a command, a preference, and a promotion ban on its node.
/// The return of another node is not a cause, and neither is a quick restart of the daemon.
/// A cause counts until the cluster has settled. Whether a loss of quorum was itself necessary is left to invariant L2
/// (no-needless-fencing).
/// </summary>
/// <remarks>
/// A primary may also have to move because of a group that is "related" to it, which means that a chain of colocations
/// and orders joins the two. A list of related groups begins with the primary's own group.
/// </remarks>
internal sealed class NeedlessDemotionChecker(IServiceTruth truth) : IChecker
{
    private readonly bool _hasPrimaries = truth.Cluster.Groups.Any(group => group.IsPromotable);

    // By node: the time by which its restarted daemon must have quorum again. After that time the node counts as
    // isolated. Null while the daemon is down or has quorum.
    private readonly long?[] _rejoinDeadline = new long?[truth.Cluster.Nodes.Count];

    // By node: its last incarnation that had quorum.
    private readonly int[] _quorateIncarnation = new int[truth.Cluster.Nodes.Count];
    private readonly StopCauseTracker _stopCauses = new(truth);

    // By resource: the nodes that have had a cause to demote it since they last began to promote it.
    private readonly RecentCauseTracker[] _demotionCauses =
        [.. truth.Cluster.Resources.Select(_ => new RecentCauseTracker(truth.Exemptions.Settling))];

    public Aspect Judges => _hasPrimaries ? Aspect.All : Aspect.None;

    public bool IsExercised { get; private set; }

    /// <summary>Returns a description of a needless demotion that has just begun, or null if there is none.</summary>
    public string? Look()
    {
        _stopCauses.Update();
        var isolated = FindIsolatedNodes();

        // A node with a watchdog stops its resources in advance, if a member's pending leave would cost it the quorum.
        // Such a node counts as isolated already. The remaining members are null if no such leave is pending.
        foreach (var node in truth.Cluster.AllNodes)
            if (_stopCauses.Nodes.FindRemainingMembers(node) is { } staying && !KeepsVoteMajority(staying, node))
                isolated += node;

        for (var i = 0; i < _demotionCauses.Length; i++) UpdateDemotionCauses(i, isolated);

        for (var i = 0; i < truth.NewlyStartedActions.Count; i++)
            if (truth.NewlyStartedActions[i] is { Action: AgentAction.Demote or AgentAction.Stop } startedAction
                && IsNeedless(startedAction))
                return $"{truth.Cluster.NameOf(startedAction.Node)} demotes "
                    + $"{truth.Cluster.Resources[startedAction.Resource].Id}, "
                    + "which is healthy, without a cause";
        return null;
    }

    /// <summary>Records the nodes on which the resource now has a cause to be demoted.</summary>
    private void UpdateDemotionCauses(int resource, NodeSet isolated)
    {
        var promotion = truth.Promotion(resource);
        IsExercised |= !promotion.ActiveOn.IsEmpty;

        // A new promotion on a node voids the causes that the node had before.
        for (var k = 0; k < promotion.Starting.Count; k++) _demotionCauses[resource].Forget(promotion.Starting[k].Node);

        // If there may be more primaries than allowed, each of them has a cause to be demoted. But if a recurring
        // monitor has shown which primary was promoted outside the cluster's control, only that primary has a cause.
        // A probe, which runs after a restart or a refresh, cannot show this.
        var hasTooManyPrimaries = promotion.MayRunOn.Count > truth.Cluster.Resources[resource].MaxPromoted;
        var selfPromoted = promotion.StartedExternallyOn;
        var isSelfPromotionIdentified = !selfPromoted.IsEmpty && !promotion.FoundByProbeOn.Overlaps(selfPromoted);
        var surplusPrimaries = hasTooManyPrimaries && !isSelfPromotionIdentified ? promotion.MayRunOn : NodeSet.Empty;
        var onFullDisks = truth.FindDatabase(resource)?.OnFullDisks ?? NodeSet.Empty;
        _demotionCauses[resource].SetActive(
            selfPromoted | isolated | surplusPrimaries | onFullDisks | truth.BannedFromPromotion(resource));
    }

    /// <summary>
    /// Returns whether <paramref name="node"/> is among the staying nodes, and these hold a majority of the votes.
    /// Returns false if a special quorum rule applies or a disk was replaced, because votes alone do not decide then.
    /// Under a quorum rule, <see cref="NeedlessStopChecker"/> checks whether the loss of quorum was necessary.
    /// </summary>
    private bool KeepsVoteMajority(NodeSet staying, NodeId node) =>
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
            var hasMissedRejoinDeadline = truth.Now > deadline; // False if there is no deadline.
            if (hasMissedRejoinDeadline || !truth.HasStorage(node)) nodes += node;
            if (truth.Quorate(node))
            {
                _quorateIncarnation[node.Index] = truth.LifeOf(node);
                deadline = null;
            }
            else if (_quorateIncarnation[node.Index] == truth.LifeOf(node))
            {
                // The node has lost its quorum without a restart.
                nodes += node;
            }
            else if (truth.IsUp(node))
            {
                // The daemon has restarted, and gets the grace period of a lost node to rejoin.
                deadline ??= truth.Now + truth.GetTiming(node).Patience.Ticks;
            }
            else
            {
                deadline = null;
            }
        }

        return nodes;
    }

    /// <summary>Returns whether a demotion or stop hits a healthy primary that has no cause to leave.</summary>
    private bool IsNeedless(StartedAction startedAction)
    {
        var cluster = truth.Cluster;
        var node = startedAction.Node;
        var primariesWithoutCause =
            truth.PromotedOn(startedAction.Resource) - _demotionCauses[startedAction.Resource].ActiveOrRecent;
        if (!primariesWithoutCause.Contains(node)) return false;

        // A group is a primary once its last member is promoted, and that member is demoted first. So only the action
        // on the last member is judged.
        var group = cluster.Groups[cluster.FindGroupWith(cluster.Resources[startedAction.Resource].Id)];
        if (group.Members[^1].Index != startedAction.Resource) return false;

        // A member may die while the daemon is stopped. No action fails then, but the group is not healthy.
        // "Disturbed" means that the member has failed, died or migrated, or that its agent has misbehaved.
        var hasDeadMember = group.Members.Any(each =>
            truth.Resource(each.Index) is { IsDisturbed: true } member && !member.ActiveOn.Contains(node));
        if (hasDeadMember) return false;

        var relatedGroups = RelatedGroups.Find(group, cluster);
        var hasCause = _stopCauses.Nodes.StorageUnverified.Contains(node)
            || _stopCauses.MayBeEvacuated(node)
            || HasStuckFollower(relatedGroups, node)
            || relatedGroups.Exists(each => HasCauseToLeave(each, node));
        return !hasCause && !IsExcused(relatedGroups, node);
    }

    private bool IsExcused(List<ResourceGroup> relatedGroups, NodeId node) =>
        WeighedPlacementExemption.ExcusesDemotion(truth, _stopCauses, relatedGroups)
        || NotAdmittedExemption.ExcusesDemotion(truth, _stopCauses.Nodes, relatedGroups, node)
        || ReplicatedStateLostExemption.Excuses(truth);

    /// <summary>
    /// Returns whether a colocated resource, such as an IP address, cannot follow the primary: it has failed on the
    /// primary's node, or is unmanaged on another node. The primary may then move to a node that becomes available
    /// (scenario <c>a-primary-moves-to-where-its-address-can-run</c>), or whose failed instance runs again
    /// (scenario <c>a-primary-returns-to-where-its-address-can-run</c>).
    /// </summary>
    private bool HasStuckFollower(List<ResourceGroup> relatedGroups, NodeId node)
    {
        var ownGroup = relatedGroups[0];
        var recovered = _stopCauses.GetGroupTracker(ownGroup).FailedOn & truth.ActiveOn(ownGroup.Members[^1].Index);
        var hasOtherNodeBecomeAvailable = !((_stopCauses.Nodes.Arrived | recovered) - node).IsEmpty;
        // Skip the first group, which is the primary's own.
        return hasOtherNodeBecomeAvailable && relatedGroups.Skip(1).Any(follower =>
            IsColocated(follower) && follower.Members.Any(member => IsKeptOffNode(follower, member)));

        bool IsColocated(ResourceGroup follower) =>
            truth.Cluster.Colocations.Any(each => each.Score > 0 && follower.Has(each.Dependent));

        bool IsKeptOffNode(ResourceGroup follower, Resource member)
        {
            if (truth.ActiveOn(member.Index).Contains(node)) return false;
            // "Barred" means that its failures keep it from this node.
            if (truth.IsBarred(member.Index, node)) return true;
            return truth.MayBeUnmanagedOn(follower.Index, node) && !truth.ActiveOn(member.Index).IsEmpty;
        }
    }

    /// <summary>
    /// Returns whether the group has a cause to leave the node. If a group that is related to the primary must leave,
    /// the primary must leave too.
    /// </summary>
    private bool HasCauseToLeave(ResourceGroup group, NodeId node)
    {
        var excludedByCommand = truth.OrderedOff(group.Index);
        var groupCauses = _stopCauses.GetGroupTracker(group);
        // OutOfScope holds the nodes on which the group ran without the quorum that its quorum-scope requires.
        if ((excludedByCommand | groupCauses.FailedOn | groupCauses.OutOfScope).Contains(node)) return true;
        if (PrefersOtherNode(group, node) && _stopCauses.MayCauseMove) return true;
        // A recent failure, death or migration of a member is also a cause, if a member must then stop everywhere.
        return groupCauses.IsDisturbed && group.Members.Any(MustBeStopped);
    }

    private bool PrefersOtherNode(ResourceGroup group, NodeId node) =>
        !_stopCauses.Nodes.Present.Where(other => group.Scores[other.Index] > group.Scores[node.Index]).IsEmpty;

    /// <summary>
    /// Returns whether the resource must stop everywhere: its agent says that it can run nowhere, it has run on too
    /// many nodes at once, or it has failed with <c>on-fail: stop</c>.
    /// </summary>
    private bool MustBeStopped(Resource resource)
    {
        var state = truth.Resource(resource.Index);
        var canRunNowhere = state.IsHopeless;
        var hasRunOnTooManyNodes = state.MostCopies > resource.MaxActive;
        return canRunNowhere || hasRunOnTooManyNodes || (resource.OnFail.Has(OnFail.Stop) && !state.FailedOn.IsEmpty);
    }
}
