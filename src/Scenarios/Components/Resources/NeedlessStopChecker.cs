using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of invariant L2 (no-needless-fencing) about resources: a healthy resource is not stopped or migrated
/// without a recent cause. The cause may concern its node, the resource itself (<see cref="StopCauseTracker"/>), or
/// another resource that affects its placement.
/// </summary>
/// <remarks>
/// The most general cause is that a node has lost its quorum or storage, and must stop everything. So
/// <see cref="Check()"/> first finds those nodes, and then looks for a cause of each stop on the other nodes. A
/// <see cref="RecentCauseTracker"/> remembers a cause after it has ended, until the cluster has settled.
/// </remarks>
internal sealed class NeedlessStopChecker(IServiceTruth truth, StopCauseTracker causes)
{
    // By node: since when it has lacked quorum; null while it has quorum, or if it never had.
    private readonly long?[] _unquorateSince = new long?[truth.Cluster.Nodes.Count];

    // By node: the last of its incarnations in which it had quorum; zero if there is none.
    private readonly int[] _quorateIncarnation = new int[truth.Cluster.Nodes.Count];

    // By node: the number of the last disk with which it had quorum. After a disk is replaced, the node's vote does not
    // count until it has been in a quorate view again.
    private readonly int[] _lastQuorateDisk = new int[truth.Cluster.Nodes.Count];

    private readonly QuorumLossExemptions _quorumLossExemptions = new(truth);

    // Nodes whose loss of quorum is not clearly legitimate, but may be explained by an exemption.
    private readonly RecentCauseTracker _quorumLossInDoubt = new(truth.Exemptions.Settling);

    // Nodes that had a reason to stop everything.
    private readonly RecentCauseTracker _stopAllCauses = new(truth.Exemptions.Settling);

    private readonly RoundTripDetector _roundTrips = new(truth.Exemptions.Settling);

    // How often WeighedPlacementExemption has been granted. It excuses a move that follows from a sum of scores, but
    // not a move there and back. CheckResource compares this count before and after MayStop, to learn whether a stop
    // needed the exemption.
    private int _weighedExemptionCount;

    /// <summary>Returns a description of the first needless stop or move, or null if there is none.</summary>
    public string? Check()
    {
        foreach (var node in truth.Cluster.MemberNodes)
            if (GetCurrentDisk(node) != _lastQuorateDisk[node.Index] && truth.Quorate(node))
                _lastQuorateDisk[node.Index] = GetCurrentDisk(node);
        var healthyNodes = FindHealthyNodes();

        // The nodes that could not apply the newest revision of the cluster file.
        var laggingNodes = causes.Nodes.Lagging;
        _quorumLossExemptions.RecordBrokenLinks(healthyNodes);
        var nodesWithStopAllCause = NodeSet.Empty;
        var nodesWithDoubtfulLoss = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
        {
            var hasLostQuorum = UpdateAndCheckQuorumLoss(node);
            if (HasReasonToStopAll(node, hasLostQuorum, healthyNodes, laggingNodes)) nodesWithStopAllCause += node;
            else if (hasLostQuorum && _quorumLossExemptions.TryExplain(node, HasRestarted(node), healthyNodes))
                nodesWithDoubtfulLoss += node;
        }

        _stopAllCauses.SetActive(nodesWithStopAllCause);
        _quorumLossInDoubt.SetActive(nodesWithDoubtfulLoss);
        _roundTrips.RecordChange(causes.LastCauseAt);

        for (var i = 0; i < truth.ResourceCount; i++)
            if (CheckResource(truth.Cluster.Resources[i]) is { } violation) return violation;
        return null;
    }

    /// <summary>
    /// Whether the node lacks its storage, or has lost or may lose its quorum for a legitimate reason.
    /// </summary>
    private bool HasReasonToStopAll(NodeId node, bool hasLostQuorum, NodeSet healthyNodes, NodeSet laggingNodes)
    {
        if (!truth.HasStorage(node)) return true;

        // A loss of quorum that began legitimately stays legitimate until the node has quorum again.
        if (hasLostQuorum && _stopAllCauses.Active.Contains(node)) return true;
        if (!laggingNodes.IsEmpty && MayLoseQuorum(node, healthyNodes - laggingNodes)) return true;
        if (hasLostQuorum && MayLoseQuorum(node, healthyNodes)) return true;

        // A node with a watchdog stops its resources in advance, if a member's pending leave would cost it the quorum.
        return causes.Nodes.FindRemainingMembers(node) is { } staying && MayLoseQuorum(node, staying);
    }

    /// <summary>Checks that each stop of the resource has a cause, and that no start undoes an excused move.</summary>
    private string? CheckResource(Resource resource)
    {
        var resourceTruth = truth.Resource(resource.Index);
        foreach (var node in resourceTruth.Stopping - _stopAllCauses.ActiveOrRecent)
        {
            var exemptionsBefore = _weighedExemptionCount;
            if (!MayStop(GetGroup(resource), node))
                return $"{truth.Cluster.NameOf(node)} stops {resource.Id}, which is well, without a reason";
            if (_weighedExemptionCount != exemptionsBefore)
                _roundTrips.RecordExcusedStop(resource.Index, node, truth.Now);
        }

        for (var i = 0; i < resourceTruth.Starting.Count; i++)
        {
            var node = resourceTruth.Starting[i].Node;
            var isRoundTrip = _roundTrips.CompletesRoundTrip(resource.Index, node, resource.MaxActive);
            if (isRoundTrip)
                return $"{resource.Id} has moved from {truth.Cluster.NameOf(node)} and back for one change";
        }
        return null;
    }

    /// <summary>
    /// Returns whether there is a cause to stop the group on that node, in the group itself or in one that affects its
    /// placement.
    /// </summary>
    public bool MayStop(ResourceGroup group, NodeId node)
    {
        if (causes.HasStopCause(group, node)) return true;
        var placementFactors = PlacementInfluences.GetFactors(truth.Cluster, group);
        // With placement by load every group matters. With colocations or orders, only the related groups do.
        IReadOnlyList<ResourceGroup> influencingGroups = [];
        if (placementFactors.HasFlag(PlacementFactors.Load)) influencingGroups = truth.Cluster.Groups;
        else if (placementFactors.HasFlag(PlacementFactors.OtherResources))
            influencingGroups = RelatedGroups.Find(group, truth.Cluster);
        if (influencingGroups.Any(each => each.Index != group.Index && HadReasonToMove(each))) return true;
        if (influencingGroups.Any(IsLongStopped) && HasAnythingChanged()) return true;

        // An exemption may explain a loss of quorum on this node, or on one where an influencing group has run.
        var involvedNodes = influencingGroups.Aggregate(
            NodeSet.Of(node), (all, each) => all | causes.GetGroupTracker(each).RecentLocations);
        foreach (var involvedNode in involvedNodes & _quorumLossInDoubt.ActiveOrRecent)
            if (_quorumLossExemptions.ExcusesStop(involvedNode))
                return true;
        if (CommandInDoubtExemption.ExcusesStop(truth, node)) return true;
        if (!WeighedPlacementExemption.ExcusesStop(truth, causes, influencingGroups.Append(group))) return false;
        _weighedExemptionCount++;
        return true;
    }

    /// <summary>
    /// Returns whether the group should run but has long been stopped. After a change, a resource that it depends on
    /// may then move to a node where both can run (scenario <c>a-disk-moves-so-that-its-waiting-user-can-run</c>).
    /// </summary>
    private bool IsLongStopped(ResourceGroup group)
    {
        if (group.StartedMembers <= 0 || !truth.IsWanted(group.Index)) return false;

        // StartedMembers counts the leading members that should run. The group is complete once the last of them runs.
        var lastMember = truth.Resource(group.Members[group.StartedMembers - 1].Index);
        return lastMember.PresentOn.IsEmpty
            && !lastMember.Intervals.Any(each => truth.Exemptions.Settling.IsRecent(each.Until));
    }

    private bool HasAnythingChanged() => causes.MayCauseMove || truth.Exemptions.Settling.IsRecent(causes.LastCauseAt);

    private bool HadReasonToMove(ResourceGroup group) => causes.MayHaveMoved(group)
        || !causes.GetGroupTracker(group).RecentLocations.Where(node => causes.HasStopCause(group, node)).IsEmpty;

    /// <summary>
    /// Returns the nodes that have long been sound and well connected, and were not allowed to leave.
    /// </summary>
    private NodeSet FindHealthyNodes()
    {
        var healthyNodes = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
            if (truth.HasLastedLongEnough(truth.WellSince(node)) && !truth.IsLetGo(node))
                healthyNodes += node;
        return healthyNodes;
    }

    /// <summary>Whether the node's incarnation (<c>LifeOf</c>) differs from the last one that had quorum.</summary>
    private bool HasRestarted(NodeId node) => _quorateIncarnation[node.Index] != truth.LifeOf(node);

    private int GetCurrentDisk(NodeId node) => truth.DiskOf(node, (ulong)truth.LifeOf(node));

    private ResourceGroup GetGroup(Resource resource) => truth.Cluster.Groups[truth.Cluster.FindGroupWith(resource.Id)];

    /// <summary>
    /// Updates the node's quorum record, and returns whether it once had quorum and has lost it. A node that has
    /// restarted has no view at first. That counts as a loss only after the grace period (<c>Timing.Patience</c>).
    /// </summary>
    private bool UpdateAndCheckQuorumLoss(NodeId node)
    {
        ref var unquorateSince = ref _unquorateSince[node.Index];
        // The comparison is false while unquorateSince is null.
        var hasGraceExpired = truth.Now - unquorateSince > truth.Cluster.Timing.Patience.Ticks;
        if (truth.Quorate(node))
        {
            _quorateIncarnation[node.Index] = truth.LifeOf(node);
            unquorateSince = null;
        }
        else if (_quorateIncarnation[node.Index] > 0) unquorateSince ??= truth.Now;
        if (hasGraceExpired) return true;
        if (unquorateSince is null) return false;

        // Within the grace period, a member without a view may merely be restarting.
        return truth.ViewOf(node) is not null || truth.RemoteNodes.Contains(node);
    }

    /// <summary>
    /// Returns whether the node may legitimately lose quorum. A healthy node must keep it while the healthy nodes are a
    /// majority or win by a rule.
    /// </summary>
    private bool MayLoseQuorum(NodeId node, NodeSet healthyNodes)
    {
        var quorums = truth.Exemptions.Quorums;
        // ExpectedWinners predicts which nodes get quorum under zones or rules such as a witness, and is null without
        // them. A predicted survivor that was not allowed to leave may lose quorum only by being fenced.
        if (quorums.ExpectedWinners is { } winners)
        {
            var survivors = winners.Survivors.Where(each => !truth.IsLetGo(each));
            if (survivors.Contains(node) && winners.MustGetQuorum(survivors)) return IsBeingFenced(node);
        }

        // Otherwise the node must keep quorum only if it is healthy, the healthy nodes whose votes count are a
        // majority, and no rule denies them quorum.
        var nodesWithCountedVote = healthyNodes.Where(each => GetCurrentDisk(each) == _lastQuorateDisk[each.Index]);
        if (!healthyNodes.Contains(node) || !VoteMajority.IsHeldBy(nodesWithCountedVote, truth.Cluster)) return true;
        var mayLoseByRule = quorums.ExpectedWinners?.MustGetQuorum(nodesWithCountedVote) == false;
        return mayLoseByRule || IsBeingFenced(node);
    }

    /// <summary>
    /// Returns whether the node's fencing is in progress or recent. Another checker has judged whether the request was
    /// needed. The request keeps the node out of the view even if the node has recovered meanwhile
    /// (scenario <c>a-healed-node-may-lose-its-quorum-while-it-is-being-fenced</c>).
    /// </summary>
    private bool IsBeingFenced(NodeId node)
    {
        if (truth.Fencing.Entries.LastOrDefault(entry => entry.Target == node) is not { } last) return false;

        // An unanswered request may stay in progress until the fencing timeout.
        var pendingTicks = last.Kind == FencingKind.Asked ? truth.Cluster.Properties.FencingTimeout.Ticks : 0;
        return !truth.HasLastedLongEnough(last.Time + pendingTicks);
    }
}
