using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S3: at most one partition has quorum (<see cref="DisjointPartitionsChecker"/>), and a node without
/// quorum starts nothing.
/// <para>
/// In a two-node cluster each node can be quorate alone, so wait-for-all is checked instead: a node that has just
/// started must not be quorate until it has "seen all". That means that it, or a member of its view, has been in a
/// view with every other node. Nodes that are off do not count, nor do "departed" nodes, which were fenced or left and
/// have had no quorum since. Such nodes must themselves wait for all when they return.
/// </para>
/// </summary>
internal sealed class SingleQuorumChecker(IServiceTruth truth) : IChecker
{
    // By node: the incarnation in which it has seen all, as the simulator counts incarnations (truth.LifeOf). It is 0
    // if there is none, and is reset whenever the node has no view.
    private readonly int[] _seenAllInIncarnation = new int[truth.Cluster.Nodes.Count];

    // By node: the last incarnation that has seen all, as views number incarnations, and the first view in which it
    // had. Unlike the field above, this outlasts a crash: if n1 has seen all, forms a view with n2 and then crashes,
    // n2 still counts as having seen all.
    private readonly (ulong Incarnation, ViewId Since)[] _seenAllSinceView =
        new (ulong, ViewId)[truth.Cluster.Nodes.Count];

    // The nodes that were fenced or have left, and have had no quorum since.
    private NodeSet _departed;

    // The last incarnation of each node that was fenced while it had quorum. It keeps its quorum for a moment after
    // unfencing, until it restarts.
    private readonly int[] _fencedIncarnation = new int[truth.Cluster.Nodes.Count];

    // When each node last had quorum, in any incarnation; null for never.
    private readonly long?[] _lastQuorateAt = new long?[truth.Cluster.Nodes.Count];

    // The nodes that had quorum at the previous check.
    private NodeSet _previouslyQuorate;

    private readonly DisjointPartitionsChecker _partitions = new(truth);
    private readonly ZoneStartChecker _zoneStartChecker = new(truth);
    private readonly SeparateHistoriesChecker _histories = new(truth);

    public Aspect Judges => Aspect.Views | Aspect.Fencing | Aspect.Resources;

    public bool IsExercised => _partitions.IsExercised;

    public string? Look()
    {
        TrackWhoHasSeenAll();
        var hasWaitForAll = truth.Cluster.Quorum.Waits;
        // HasQuorumRules is true once the cluster has had zones, or a rule besides the majority and two-node. Some
        // nodes may then still run an older cluster file that has wait-for-all.
        var mayNeedWaitForAll = hasWaitForAll || truth.Exemptions.Quorums.HasQuorumRules;
        if (mayNeedWaitForAll && FindWaitForAllViolation() is { } violation) return violation;
        if (_zoneStartChecker.Check() is { } zoneViolation) return zoneViolation;
        return FindStartWithoutQuorum() ?? _histories.Check() ?? _partitions.Look();
    }

    /// <summary>
    /// Finds a start or promotion without quorum. A recent loss of quorum is tolerated, because a slow disk may delay a
    /// start for up to a token.
    /// </summary>
    private string? FindStartWithoutQuorum()
    {
        foreach (var node in truth.Cluster.AllNodes)
        {
            // A node that has lost quorum since the previous check had it until now.
            if (_previouslyQuorate.Contains(node) || truth.Quorate(node)) _lastQuorateAt[node.Index] = truth.Now;
            _previouslyQuorate = truth.Quorate(node) ? _previouslyQuorate + node : _previouslyQuorate - node;
        }

        foreach (var resourceIndex in truth.ChangedResources)
        {
            var startingNode = FindNodeStartingWithoutQuorum(truth.Resource(resourceIndex));
            var offender = startingNode ?? FindNodeStartingWithoutQuorum(truth.Promotion(resourceIndex));
            if (offender is not { } node) continue;
            if (QuorumIgnoredExemption.Excuses(truth)) continue;
            var verb = startingNode is null ? "promotes" : "starts";
            return $"{truth.Cluster.NameOf(node)} {verb} {truth.Cluster.Resources[resourceIndex].Id} without quorum";
        }

        return null;
    }

    private NodeId? FindNodeStartingWithoutQuorum(ResourceTruth resource)
    {
        foreach (var (node, _) in resource.Starting)
            if (!truth.Quorate(node)
                && !StaleDecisionExemption.ExcusesStartWithoutQuorum(truth, _lastQuorateAt[node.Index]))
                return node;
        return null;
    }

    /// <summary>
    /// Tracks which nodes have seen all others. This is needed even without wait-for-all, because a single node has
    /// seen the whole cluster, which may then become a pair.
    /// </summary>
    private void TrackWhoHasSeenAll()
    {
        foreach (var node in truth.Cluster.AllNodes)
        {
            TrackDeparture(node);
            if (truth.ViewOf(node) is not { } view) _seenAllInIncarnation[node.Index] = 0;
            else if (HasSeenAll(view) || RunsWithoutWaitForAll(node)) RecordSeenAll(node, view);
        }
    }

    private string? FindWaitForAllViolation()
    {
        foreach (var node in truth.Cluster.AllNodes)
        {
            // Only a quorate node that has not seen all in its current incarnation can violate the rule.
            if (!truth.Quorate(node) || _seenAllInIncarnation[node.Index] == truth.LifeOf(node)) continue;
            if (truth.ViewOf(node) is not { } view) continue;
            // A node that has not applied a change of the quorum options follows its old ones.
            if (!truth.FileOn(node).Quorum.Waits) continue;
            if (AreOff(GetAbsentNodes(view)))
            {
                // The node may keep its quorum when the missing nodes come back.
                RecordSeenAll(node, view);
                continue;
            }

            return $"{truth.Cluster.NameOf(node)} is quorate and has not seen "
                + $"{truth.Cluster.NamesOf(GetAbsentNodes(view))} since it started";
        }

        return null;
    }

    /// <summary>
    /// Returns whether the node runs without <c>wait-for-all</c>. If a change of the rules adds it, it applies from the
    /// node's next start.
    /// </summary>
    private bool RunsWithoutWaitForAll(NodeId node) =>
        truth.Exemptions.Quorums.HasQuorumRules && !truth.FileOn(node).Quorum.Waits;

    private NodeSet GetAbsentNodes(View view) => truth.Cluster.MemberNodes - truth.RemovedNodes - view.Nodes;

    private void RecordSeenAll(NodeId node, View view)
    {
        _seenAllInIncarnation[node.Index] = truth.LifeOf(node);
        var incarnation = view.IncarnationOf(node);
        if (_seenAllSinceView[node.Index].Incarnation != incarnation)
            _seenAllSinceView[node.Index] = (incarnation, view.Id);
    }

    private void TrackDeparture(NodeId node)
    {
        // A node that was allowed to leave counts as gone, even if it freezes or loses power before learning so.
        // It is back once it has quorum again, except in the incarnation that was fenced.
        if (truth.IsLetGo(node) || truth.Fencing.IsConfirmed(node)) _departed += node;
        else if (truth.Quorate(node) && _fencedIncarnation[node.Index] != truth.LifeOf(node)) _departed -= node;
        if (truth.Fencing.IsConfirmed(node) && truth.Quorate(node)) _fencedIncarnation[node.Index] = truth.LifeOf(node);
    }

    /// <summary>
    /// Returns whether the view satisfies wait-for-all: all absent nodes have departed, or a member has satisfied it
    /// already. The view need not have quorum yet, which it may lack because a member with an empty disk has no vote.
    /// </summary>
    private bool HasSeenAll(View view)
    {
        var haveAllAbsentNodesDeparted = _departed.Contains(GetAbsentNodes(view));
        if (haveAllAbsentNodesDeparted) return true;
        foreach (var member in view.Nodes)
            if (_seenAllInIncarnation[member.Index] == truth.LifeOf(member) || HadSeenAllByView(member, view))
                return true;
        return false;
    }

    /// <summary>Whether the member's incarnation in this view had seen all, in this view or an earlier one.</summary>
    private bool HadSeenAllByView(NodeId member, View view)
    {
        var (incarnation, since) = _seenAllSinceView[member.Index];
        return view.IncarnationOf(member) == incarnation && view.Id.CompareTo(since) >= 0;
    }

    /// <summary>Returns whether each of the nodes has departed or has no power.</summary>
    private bool AreOff(NodeSet nodes)
    {
        foreach (var node in nodes - _departed)
            if (truth.HasPower(node))
                return false;
        return true;
    }
}
