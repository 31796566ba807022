using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks the history of quorate views, disk replacements and rollbacks in a run, as far as exemptions depend on it.
/// </summary>
/// <remarks>
/// A view's <c>Newcomers</c> are the members whose stores were empty or rolled back. Its <c>WentBack</c> are those
/// whose rollback a peer has noticed. A primary view is a set of nodes that had quorum in a process group with dynamic
/// voting. Disks are numbered for each node, from 0 for its original one.
/// </remarks>
internal sealed class QuorumHistory(ReplicaLagTracker copies)
{
    private readonly RollbackDetectionTracker _rollbackDetection = new();

    // Nodes that were the only one with quorum, and have shared no quorate view since. View ids cannot show this,
    // because the loser of a split pair may have the higher id.
    private NodeSet _soleSurvivors;

    // Nodes whose disk was rolled back to a snapshot, until a peer notices that or could have noticed it.
    private NodeSet _rolledBack;

    // Nodes restored from a snapshot older than their first quorum, which no peer could distinguish from a restart.
    // They still remember the primary views of process groups from that snapshot.
    private NodeSet _withOldPrimaries;

    // The nodes that have had quorum on their current disks.
    private NodeSet _withData;

    // The nodes of _withData that had been removed from the cluster when all other nodes founded it again.
    private NodeSet _leftOutOfRefounding;

    // The nodes that the last recovery declared lost, and that still have the disks of that time.
    private NodeSet _declaredLost;

    /// <summary>The nodes, remote ones too, that have been in a view with quorum and were not removed since.</summary>
    public NodeSet Joined { get; private set; }

    /// <summary>The members in <c>Joined</c> that have installed a quorate view themselves.</summary>
    public NodeSet HadQuorum { get; private set; }

    /// <summary>The nodes that have had quorum as the only member of a view.</summary>
    public NodeSet HadQuorumAlone { get; private set; }

    /// <summary>
    /// Whether the cluster was founded a second time: a quorate view had only empty disks, at least one of them a
    /// replacement. This counts if the view lacked a node, and either no member's machine had evidence of the cluster
    /// or the protocol level was below 4. It also counts if the view lacked only removed nodes, and one of them is
    /// added again with its data.
    /// </summary>
    public bool WasFoundedAgain { get; private set; }

    /// <summary>
    /// Returns whether all disks of a set of nodes that could commit were replaced before any other node had caught up.
    /// </summary>
    public bool HasLostWriteQuorum(ClusterConfiguration cluster) => copies.HasLostMajority
        || ExpectedWinners is { HasLostWriteQuorum: true }
        || (cluster.Quorum.TwoNode && copies.Replaced.Overlaps(copies.HadQuorumAlone));

    /// <summary>Whether a node has left the cluster while it ran an instance of a deleted resource.</summary>
    public bool HasNodeLeftWithDeletedResource { get; set; }

    /// <summary>How often an operator has recovered the cluster, or restored a node.</summary>
    public int RecoveryCount { get; set; }

    /// <summary>Whether an operator has ever recovered the cluster, or restored a node.</summary>
    public bool WasRecovered => RecoveryCount > 0;

    /// <summary>
    /// Whether a rolled-back newcomer has voted in a process group, in a case where no peer could notice the rollback.
    /// </summary>
    public bool HasVotedWithOldPrimaries { get; private set; }

    /// <summary>
    /// Whether nodes that a recovery declared lost have since had quorum, out of reach of the others.
    /// </summary>
    public bool HaveLostNodesServed { get; private set; }

    /// <summary>
    /// Whether an operator has confirmed as off a node that has worked alone since it last met another.
    /// </summary>
    public bool WasSoleSurvivorConfirmedOff { get; private set; }

    /// <summary>Whether an operator has confirmed any node as off.</summary>
    public bool WasAnyNodeConfirmedOff { get; private set; }

    /// <summary>
    /// Predicts which nodes must get quorum. Null until the cluster has zones, or a rule besides the majority and
    /// <c>two-node</c>.
    /// </summary>
    public QuorumOracle? ExpectedWinners { get; private set; }

    public bool HasQuorumRules => ExpectedWinners is not null;

    /// <summary>Whether <c>two-node</c> is in force, or may still be after a rule has replaced it.</summary>
    public bool MayUseTwoNodeRule(ClusterConfiguration cluster) =>
        cluster.Quorum.TwoNode || ExpectedWinners is { MayBeTwoNode: true };

    public void OnConfirmedOff(NodeId node)
    {
        WasAnyNodeConfirmedOff = true;
        WasSoleSurvivorConfirmedOff |= _soleSurvivors.Contains(node);
    }

    public void OnRecovered(NodeSet lost)
    {
        ExpectedWinners?.OnRecovered(lost);
        WasSoleSurvivorConfirmedOff |= _soleSurvivors.Overlaps(lost);
        _declaredLost = lost;
    }

    /// <summary>
    /// Records that these nodes formed the primary view of a process group. Group members vote even where the cluster
    /// has no quorum.
    /// </summary>
    public void OnGroupPrimary(NodeSet nodes)
    {
        copies.HasUnnoticedRollback |= nodes.Overlaps(_rolledBack);
        HasVotedWithOldPrimaries |= nodes.Overlaps(_withOldPrimaries);
    }

    public void OnSnapshot(NodeId node) => _rollbackDetection.OnSnapshot(node);

    public void OnNewDisk(NodeId node, bool isRolledBack)
    {
        _rollbackDetection.OnNewDisk(node);
        _rolledBack = isRolledBack ? _rolledBack + node : _rolledBack - node;
        _declaredLost -= node;
        _withData -= node;
        _leftOutOfRefounding -= node;
        _withOldPrimaries -= node;
        copies.OnNewDisk(node);
    }

    /// <summary>Updates the history after an event of the run.</summary>
    /// <param name="changed">What the event may have changed.</param>
    public void Update(ITruth truth, Aspect changed)
    {
        if (truth is IExactTruth exact)
        {
            _rollbackDetection.Update(exact, _rolledBack);
            ExpectedWinners?.Handovers.Update(exact);
        }

        if ((changed & (Aspect.Views | Aspect.Machines | Aspect.Scenario)) == 0) return;
        if (truth.Cluster.Quorum.HasRules || VoteMajority.HasZones(truth.Cluster))
            ExpectedWinners ??= new QuorumOracle(truth);
        ExpectedWinners?.Update();
        if ((changed & Aspect.Views) == 0) return;
        var quorate = NodeSet.Empty;
        foreach (var node in truth.Nodes - truth.RemoteNodes)
        {
            if (truth.ViewOf(node) is not { } view) continue;
            TrackRollback(truth, view, node);
            if (!truth.Quorate(node)) continue;
            Joined |= view.Nodes | view.Remotes;
            HadQuorum += node;
            _withData += node;
            quorate |= view.Nodes;
            if (view.Nodes.Count == 1)
            {
                HadQuorumAlone += node;
                copies.OnQuorateAlone(node);
            }
            else
            {
                _soleSurvivors -= node;
            }

            TrackDiskDependence(truth, view);
            HaveLostNodesServed |= _declaredLost.Contains(view.Nodes) && !ReachesRecoveredNode(truth, node);
        }

        if (quorate.Count == 1) _soleSurvivors |= quorate;

        // A node that was left out of the second founding has been added again, with the first cluster's data.
        WasFoundedAgain |= _leftOutOfRefounding.Overlaps(truth.Cluster.MemberNodes - truth.RemovedNodes);
        Joined -= truth.RemovedNodes;
        HadQuorum &= Joined;
    }

    /// <summary>Returns whether the node is in contact with a running member that the last recovery has kept.</summary>
    private bool ReachesRecoveredNode(ITruth truth, NodeId node) =>
        !(truth.Cluster.MemberNodes - _declaredLost)
            .Where(other => truth.IsUp(other) && truth.AreInContact(node, other))
            .IsEmpty;

    /// <summary>
    /// Updates the state of a rolled-back node from its view. With a snapshot from before its first quorum, a node is a
    /// newcomer anyway, but keeps its old primary views of process groups.
    /// </summary>
    private void TrackRollback(ITruth truth, View view, NodeId node)
    {
        if (view.WentBack.Contains(node)) _withOldPrimaries -= node;
        if (!_rolledBack.Contains(node) || !IsRollbackDetectable(view, node)) return;

        // The node counts as a newcomer only because its snapshot is that old, and not because a peer has noticed the
        // rollback. It stays in _rolledBack until it has quorum.
        var keepsPrimaries = (view.Newcomers - view.WentBack).Contains(node);
        if (keepsPrimaries && !truth.Quorate(node)) return;
        _rolledBack -= node;
        if (keepsPrimaries && !_rollbackDetection.MayDetect(view, node)) _withOldPrimaries += node;
    }

    /// <summary>
    /// Returns whether the node's rollback was noticed, or a peer could have noticed it. Its vote is then not exempt,
    /// whatever the view says about the node.
    /// </summary>
    private bool IsRollbackDetectable(View view, NodeId node) =>
        view.Newcomers.Contains(node) || (!WasRecovered && _rollbackDetection.CanDetect(view, node));

    /// <summary>Records whether a quorate view depends on a rolled-back disk, or on replaced disks.</summary>
    private void TrackDiskDependence(ITruth truth, View view)
    {
        // A rollback counts only if the incarnation in the view runs on the node's newest disk.
        const ulong NewestIncarnation = ulong.MaxValue;
        foreach (var node in view.Nodes & _rolledBack)
            copies.HasUnnoticedRollback |= !IsRollbackDetectable(view, node)
                && truth.DiskOf(node, view.IncarnationOf(node)) == truth.DiskOf(node, NewestIncarnation);

        // A newcomer may have forgotten what earlier views agreed on. Disk 0 is a node's original one.
        var onReplacedDisks = view.Newcomers.Where(node => truth.DiskOf(node, view.IncarnationOf(node)) > 0);
        if (onReplacedDisks.IsEmpty) return;
        var cluster = truth.Cluster;
        var hasOnlyNewcomers = view.Newcomers == view.Nodes;
        var hasAllMembers = view.Nodes.Contains(cluster.MemberNodes - truth.RemovedNodes);
        if (hasAllMembers)
        {
            if (hasOnlyNewcomers) _leftOutOfRefounding |= _withData - view.Nodes;
            copies.HasLostMajority |= hasOnlyNewcomers || VoteMajority.IsHeldBy(view.Newcomers, cluster);
        }
        else if (hasOnlyNewcomers)
        {
            // Some of the nodes have founded the cluster again, unless one of them could know that it exists.
            var couldKnowOfCluster = view.Level >= FeatureLevel.Identity
                && truth is IServiceTruth exact
                && !view.Nodes.Where(exact.HasEvidenceOfCluster).IsEmpty;
            WasFoundedAgain |= !couldKnowOfCluster;
        }
    }
}
