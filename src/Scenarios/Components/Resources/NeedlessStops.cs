using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of L2 about resources: a healthy resource is not stopped or migrated without a recent cause. The
/// cause may concern its node, the resource itself (<see cref="StopCauses"/>), or another resource that affects its
/// placement.
/// </summary>
internal sealed class NeedlessStops(IServiceTruth truth, StopCauses causes)
{
    private readonly long?[] _unquorateSince = new long?[truth.Cluster.Nodes.Count];

    // By node: the last of its incarnations in which it had quorum; zero if there is none.
    private readonly int[] _quorateIncarnation = new int[truth.Cluster.Nodes.Count];

    // By node: the last of its disks with which it had quorum. The vote of a newer disk does not count yet.
    private readonly int[] _countedDisk = new int[truth.Cluster.Nodes.Count];

    private readonly QuorumLossDoubts _doubts = new(truth);

    // Nodes whose loss of quorum is not clearly legitimate, but may be explained by an exemption.
    private readonly RecentNodes _inDoubt = new(truth.Exemptions.Settling);

    // Nodes that had a reason to stop everything.
    private readonly RecentNodes _troubled = new(truth.Exemptions.Settling);

    private readonly RoundTrips _trips = new(truth.Exemptions.Settling);

    // How often the weighed-placement exemption has been granted.
    private int _weighed;

    public string? Check()
    {
        foreach (var node in truth.Cluster.MemberNodes)
            if (DiskOf(node) != _countedDisk[node.Index] && truth.Quorate(node))
                _countedDisk[node.Index] = DiskOf(node);
        var healthy = FindHealthy();
        var lagging = causes.Nodes.Lagging;
        _doubts.NoteCuts(healthy);
        var troubled = NodeSet.Empty;
        var inDoubt = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
        {
            var hasLostQuorum = HasLostQuorum(node);
            if (HasReasonToStopAll(node, hasLostQuorum, healthy, lagging)) troubled += node;
            else if (hasLostQuorum && _doubts.TryExplain(node, HasRestarted(node), healthy)) inDoubt += node;
        }

        _troubled.Set(troubled);
        _inDoubt.Set(inDoubt);
        _trips.OnChanged(causes.ChangedAt);
        for (var i = 0; i < truth.ResourceCount; i++)
            if (Check(truth.Cluster.Resources[i]) is { } offence) return offence;
        return null;
    }

    /// <summary>
    /// Whether the node lacks its storage, or has lost or may lose its quorum for a legitimate reason.
    /// </summary>
    private bool HasReasonToStopAll(NodeId node, bool hasLostQuorum, NodeSet healthy, NodeSet lagging)
    {
        if (!truth.HasStorage(node)) return true;
        if (hasLostQuorum && _troubled.InForce.Contains(node)) return true;
        if (!lagging.IsEmpty && MayLoseQuorum(node, healthy - lagging)) return true;
        if (hasLostQuorum && MayLoseQuorum(node, healthy)) return true;
        return causes.Nodes.StayingBeside(node) is { } staying && MayLoseQuorum(node, staying);
    }

    private string? Check(Resource resource)
    {
        var known = truth.Resource(resource.Index);
        foreach (var node in known.Stopping - _troubled.Nodes)
        {
            var weighed = _weighed;
            if (!MayStop(GroupOf(resource), node))
                return $"{truth.Cluster.NameOf(node)} stops {resource.Id}, which is well, without a reason";
            if (_weighed != weighed) _trips.OnExcused(resource.Index, node, truth.Now);
        }

        for (var i = 0; i < known.Starting.Count; i++)
        {
            var node = known.Starting[i].Node;
            var isRoundTrip = _trips.EndsOne(resource.Index, node, resource.MaxActive);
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
        if (causes.HasReason(group, node)) return true;
        var placers = Placers.Of(truth.Cluster, group);
        IReadOnlyList<ResourceGroup> others = [];
        if (placers.HasFlag(PlacedBy.Load)) others = truth.Cluster.Groups;
        else if (placers.HasFlag(PlacedBy.OtherResources)) others = TiedGroups.Of(group, truth.Cluster);
        if (others.Any(each => each.Index != group.Index && HasHadToMove(each))) return true;
        if (others.Any(IsWaiting) && HasAnythingChanged()) return true;
        var places = others.Aggregate(NodeSet.Of(node), (all, each) => all | causes.Of(each).Places);
        foreach (var place in places & _inDoubt.Nodes)
            if (_doubts.ExcusesStop(place))
                return true;
        if (!WeighedPlacementExemption.ExcusesStop(truth, causes, others.Append(group))) return false;
        _weighed++;
        return true;
    }

    /// <summary>
    /// Returns whether the group should run but has long been stopped. After a change, a resource that it depends on
    /// may then move to a node where both can run (a-disk-moves-so-that-its-waiting-user-can-run).
    /// </summary>
    private bool IsWaiting(ResourceGroup group) => group.StartedMembers > 0 && truth.IsWanted(group.Index)
        && truth.Resource(group.Members[group.StartedMembers - 1].Index) is { PresentOn.IsEmpty: true } known
        && !known.Intervals.Any(each => truth.Exemptions.Settling.IsRecent(each.Until));

    private bool HasAnythingChanged() => causes.MayCauseMove || truth.Exemptions.Settling.IsRecent(causes.ChangedAt);

    private bool HasHadToMove(ResourceGroup group) => causes.MayHaveMoved(group)
        || !causes.Of(group).Places.Where(node => causes.HasReason(group, node)).IsEmpty;

    private NodeSet FindHealthy()
    {
        var healthy = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
            if (truth.HasLasted(truth.WellSince(node)) && !truth.IsLetGo(node))
                healthy += node;
        return healthy;
    }

    private bool HasRestarted(NodeId node) => _quorateIncarnation[node.Index] != truth.LifeOf(node);

    private int DiskOf(NodeId node) => truth.DiskOf(node, (ulong)truth.LifeOf(node));

    private ResourceGroup GroupOf(Resource resource) => truth.Cluster.Groups[truth.Cluster.FindGroupWith(resource.Id)];

    /// <summary>
    /// Returns whether a node that once had quorum has lost it. A node that restarts while its resources are running
    /// must first wait a while for its first view.
    /// </summary>
    private bool HasLostQuorum(NodeId node)
    {
        ref var since = ref _unquorateSince[node.Index];
        var hasWaited = truth.Now - since > truth.Cluster.Timing.Patience.Ticks;
        if (truth.Quorate(node))
        {
            _quorateIncarnation[node.Index] = truth.LifeOf(node);
            since = null;
        }
        else if (_quorateIncarnation[node.Index] > 0) since ??= truth.Now;
        if (hasWaited) return true;
        return since is not null && (truth.ViewOf(node) is not null || truth.RemoteNodes.Contains(node));
    }

    /// <summary>
    /// Returns whether the node may legitimately lose quorum. A healthy node must keep it while the healthy nodes are a
    /// majority or win by a rule.
    /// </summary>
    private bool MayLoseQuorum(NodeId node, NodeSet healthy)
    {
        var quorums = truth.Exemptions.Quorums;
        if (quorums.Winners is { } winners)
        {
            var survivors = winners.Survivors.Where(each => !truth.IsLetGo(each));
            if (survivors.Contains(node) && winners.Include(survivors)) return IsBeingFenced(node);
        }
        var counted = healthy.Where(each => DiskOf(each) == _countedDisk[each.Index]);
        return !healthy.Contains(node) || !MostVotes.Have(counted, truth.Cluster)
            || quorums.Winners?.Include(counted) == false || IsBeingFenced(node);
    }

    /// <summary>
    /// Returns whether the node's fencing is in progress or recent. The request was judged when it was made, and keeps
    /// the node out even if it has recovered (a-healed-node-may-lose-its-quorum-while-it-is-being-fenced).
    /// </summary>
    private bool IsBeingFenced(NodeId node)
    {
        if (truth.Fencing.Entries.LastOrDefault(entry => entry.Target == node) is not { } last) return false;

        // An unanswered request may stay in progress until the fencing timeout.
        var pendingTicks = last.Kind == FencingKind.Asked ? truth.Cluster.Properties.FencingTimeout.Ticks : 0;
        return !truth.HasLasted(last.Time + pendingTicks);
    }
}
