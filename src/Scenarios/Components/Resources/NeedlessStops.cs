using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The part of L2 about resources: a resource that is well is not stopped or migrated without a reason in the history
/// of the run. A reason counts for the rest of the run, because a node may act on it much later.
/// </summary>
/// <remarks>
/// Groups that constraints, rules or capacities place are not judged: only a second scheduler could say where they
/// belong.
/// </remarks>
/// <param name="hasLasted">Whether a time is so long ago that no decision from before it can be under way.</param>
internal sealed class NeedlessStops(IExactTruth truth, Func<long?, bool> hasLasted)
{
    private readonly long?[] _unquorateSince = new long?[truth.Cluster.Nodes.Count];

    // By node: the last of its lives in which it had quorum; zero if there is none.
    private readonly int[] _quorateLife = new int[truth.Cluster.Nodes.Count];

    // By node: the last of its disks with which it had quorum. The vote of a newer disk does not count yet.
    private readonly int[] _countedDisk = new int[truth.Cluster.Nodes.Count];

    // By node: when it was last seen at one end of a broken link, whose other end was not well.
    private readonly long?[] _cutAt = new long?[truth.Cluster.Nodes.Count];

    // Nodes that had a reason to stop everything.
    private NodeSet _troubled;

    public string? Look()
    {
        foreach (var node in truth.Cluster.MemberNodes)
            if (DiskOf(node) != _countedDisk[node.Index] && truth.Quorate(node))
                _countedDisk[node.Index] = DiskOf(node);
        var well = FindWell();
        NoteCuts(well);
        foreach (var node in truth.Cluster.AllNodes - _troubled)
            if ((HasLostQuorum(node) && MayLoseQuorum(node, well)) || !truth.HasStorage(node)
                || truth.HasFailedAction(node) || truth.FenceAttempts(node) >= FencingChanged.UnsteadyAfter)
                _troubled += node;
        for (var i = 0; i < truth.ResourceCount; i++)
            foreach (var node in truth.Resource(i).Stopping - _troubled)
                if (truth.Cluster.Resources[i] is var resource && !HasReason(GroupOf(resource), node))
                    return $"{truth.Cluster.NameOf(node)} stops {resource.Id}, which is well, without a reason";
        return null;
    }

    private NodeSet FindWell()
    {
        var well = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
            if (hasLasted(truth.WellSince(node)) && !truth.IsLetGo(node))
                well += node;
        return well;
    }

    /// <summary>
    /// A link that is down may cost either end, also the faster one. That end may learn so only when the link has
    /// healed (the-end-of-a-healed-link-may-still-lose-its-quorum).
    /// </summary>
    private void NoteCuts(NodeSet well)
    {
        foreach (var other in truth.Cluster.AllNodes - well)
        {
            if (!truth.IsUp(other)) continue;
            var cut = NodeSet.Empty;
            foreach (var node in well)
                if (!truth.AreInContact(node, other))
                    cut += node;
            if (cut == well) continue;
            foreach (var node in cut) _cutAt[node.Index] = truth.Now;
        }
    }

    private int DiskOf(NodeId node) => truth.DiskOf(node, (ulong)truth.LifeOf(node));

    private ResourceGroup GroupOf(Resource resource) => truth.Cluster.Groups[truth.Cluster.FindGroupWith(resource.Id)];

    /// <summary>A node that starts again beside its resources must wait a while for its first view.</summary>
    private bool HasLostQuorum(NodeId node)
    {
        ref var since = ref _unquorateSince[node.Index];
        var hasWaited = truth.Now - since > truth.Cluster.Timing.Patience.Ticks;
        if (truth.Quorate(node)) (_quorateLife[node.Index], since) = (truth.LifeOf(node), null);
        else if (_quorateLife[node.Index] > 0) since ??= truth.Now;
        return hasWaited || (since is not null && (truth.ViewOf(node) is not null || truth.RemoteNodes.Contains(node)));
    }

    /// <summary>
    /// A node that is well keeps its quorum while the nodes that are well have most votes. With wait-for-all
    /// a new life needs all nodes (a-restarted-node-waits-for-a-stalled-disk-without-quorum).
    /// </summary>
    private bool MayLoseQuorum(NodeId node, NodeSet well)
    {
        // Until all its members have new votes, a view counts by the old ones.
        if (truth.ViewOf(node) is { Level: >= Propose.VotesLevel } view
            && view.Votes != VoteChange.HashOf(ClusterChange.Without(truth.RemovedNodes, truth.Cluster))) return true;
        var uncounted = NodeSet.Empty;
        foreach (var each in truth.Cluster.AllNodes)
            if (DiskOf(each) != _countedDisk[each.Index])
                uncounted += each;
        if (truth.Cluster.Quorum.WaitForAll && _quorateLife[node.Index] != truth.LifeOf(node)
            && !well.Contains(truth.Cluster.MemberNodes)) return true;
        if (_cutAt[node.Index] is { } cutAt && !hasLasted(cutAt)) return true;
        if (IsBeingFenced(node)) return true;
        return !well.Contains(node) || !MostVotes.Have(well - uncounted, truth.Cluster);
    }

    /// <summary>
    /// The order was judged when it was given, and keeps the node out however well it is by now
    /// (a-healed-node-may-lose-its-quorum-while-it-is-being-fenced).
    /// </summary>
    private bool IsBeingFenced(NodeId node) =>
        truth.Fencing.Entries.LastOrDefault(entry => entry.Target == node) is { } last
        && (last.Kind == FencingKind.Asked || !hasLasted(last.Time));

    private bool HasReason(ResourceGroup group, NodeId node) =>
        Placers.Of(truth.Cluster, group) != PlacedBy.None || MayCountAsSick(node) || HasRival(group, node)
        || truth.OrderedOff(group.Index).Contains(node)
        || group.Members.Any(member => truth.Resource(member.Index) is var known
            && (known.IsDisturbed || known.MostCopies > member.MaxActive));

    /// <summary>The node has not been well at some time after the handover could first be due.</summary>
    private bool MayCountAsSick(NodeId node) => truth.Cluster.Properties.SickNodeHandover is { Ticks: > 0 } handover
        && !(truth.WellSince(node) < handover.Ticks);

    /// <summary>Whether another node may score as much as this node with its stickiness.</summary>
    private bool HasRival(ResourceGroup group, NodeId node)
    {
        if (group.Members[0].MaxActive >= truth.Cluster.AllNodes.Count) return false;
        var kept = Math.Min((long)group.Scores[node.Index] + Math.Max(1, group.Stickiness), Score.Infinity);
        foreach (var other in truth.Cluster.AllNodes - node)
            if (group.Scores[other.Index] >= kept)
                return true;
        return false;
    }
}
