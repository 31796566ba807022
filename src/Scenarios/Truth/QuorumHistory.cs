using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks the history of quorate views, disk replacements and rollbacks in a run, as far as exemptions depend on it.
/// </summary>
/// <remarks>
/// The test oracle calls <see cref="Update"/> after each event, and exemptions read the properties. The terms:
/// <list type="bullet">
/// <item>A rollback puts an earlier snapshot of a node's disk in place of the current disk.</item>
/// <item>A view's <c>Newcomers</c> are the members whose stores were empty or rolled back. Its <c>WentBack</c> are the
/// members whose rollback a peer has noticed.</item>
/// <item>A primary view is a set of nodes that had quorum in a process group. The group's next quorum is counted from
/// its last primary view, so a node that remembers only an outdated one may vote wrongly.</item>
/// <item>Each node's disks are numbered, from 0 for its original disk.</item>
/// </list>
/// </remarks>
internal sealed class QuorumHistory(ReplicaLagTracker replicaLag)
{
    private readonly RollbackDetectionTracker _rollbackDetection = new();

    // Nodes that were the only node with quorum, and have shared no quorate view since. This needs its own field: after
    // a pair splits, the view ids do not show which node survived, because the loser's view may have the higher id.
    private NodeSet _soleSurvivors;

    // Nodes whose disk was rolled back to a snapshot, until a peer notices that or could have noticed it.
    private NodeSet _rolledBack;

    // Nodes that were rolled back to a snapshot from before their first quorum, in a way that no peer could tell from a
    // restart. Such a node still remembers the outdated primary views that were in the snapshot.
    private NodeSet _withOldPrimaryViews;

    // The nodes that have had quorum on their current disks.
    private NodeSet _withData;

    // The nodes of _withData that had been removed from the cluster when all other nodes founded it a second time. They
    // still have the first cluster's data.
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
    /// Whether the cluster was founded a second time, by a quorate view of only newcomers, at least one of them on a
    /// replacement disk.
    /// </summary>
    /// <remarks>
    /// Two cases count. In the first, the view lacked a member, and its nodes could not know of the first cluster:
    /// their machines had no evidence of it, or the protocol level was below <c>FeatureLevel.Identity</c>. In the
    /// second, the view lacked only removed nodes, and one of those is later added again with its old data.
    /// </remarks>
    public bool WasFoundedAgain { get; private set; }

    /// <summary>
    /// Returns whether all disks of a set of nodes that could commit were replaced before any other node had caught up.
    /// </summary>
    public bool HasLostWriteQuorum(ClusterConfiguration cluster) => replicaLag.HasLostMajority
        // Under quorum rules, the oracle knows which sets could commit. In a pair, one node that was alone could.
        || ExpectedWinners is { HasLostWriteQuorum: true }
        || replicaLag.Replaced.Overlaps(
            cluster.Quorum.TwoNode ? replicaLag.HadQuorumAlone : replicaLag.HadQuorumAloneInPair);

    /// <summary>Whether a node has left the cluster while it ran an instance of a deleted resource.</summary>
    public bool HasNodeLeftWithDeletedResource { get; set; }

    /// <summary>How often an operator has recovered the cluster, or restored a node.</summary>
    public int RecoveryCount { get; set; }

    /// <summary>Whether an operator has ever recovered the cluster, or restored a node.</summary>
    public bool WasRecovered => RecoveryCount > 0;

    /// <summary>
    /// Whether a node with outdated primary views (see <c>_withOldPrimaryViews</c>) has voted in a process group.
    /// </summary>
    public bool HasVotedWithOldPrimaryViews { get; private set; }

    /// <summary>
    /// Whether nodes that a recovery declared lost have since had quorum, out of reach of the others.
    /// </summary>
    public bool HaveLostNodesHadQuorum { get; private set; }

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
        replicaLag.HasUnnoticedRollback |= nodes.Overlaps(_rolledBack);
        HasVotedWithOldPrimaryViews |= nodes.Overlaps(_withOldPrimaryViews);
    }

    public void OnSnapshot(NodeId node) => _rollbackDetection.OnSnapshot(node);

    public void OnNewDisk(NodeId node, bool isRolledBack)
    {
        _rollbackDetection.OnNewDisk(node);
        _rolledBack = isRolledBack ? _rolledBack + node : _rolledBack - node;
        _declaredLost -= node;
        _withData -= node;
        _leftOutOfRefounding -= node;
        _withOldPrimaryViews -= node;
        replicaLag.OnNewDisk(node);
    }

    /// <summary>Updates the history after an event of the run.</summary>
    /// <param name="changed">What the event may have changed.</param>
    /// <param name="truth">The test oracle.</param>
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

        // The rest depends only on the views.
        if ((changed & Aspect.Views) == 0) return;
        var nodesInQuorateViews = NodeSet.Empty;
        foreach (var node in truth.Nodes - truth.RemoteNodes)
        {
            if (truth.ViewOf(node) is not { } view) continue;
            TrackRollback(truth, view, node);
            if (!truth.Quorate(node)) continue;
            Joined |= view.Nodes | view.Remotes;
            HadQuorum += node;
            _withData += node;
            nodesInQuorateViews |= view.Nodes;
            if (view.Nodes.Count == 1)
            {
                HadQuorumAlone += node;
                replicaLag.OnQuorateAlone(node, MayUseTwoNodeRule(truth.Cluster));
            }
            else
            {
                _soleSurvivors -= node;
            }

            TrackDiskDependence(truth, view);
            // The view consists only of nodes that the last recovery declared lost, and they are cut off from the rest.
            HaveLostNodesHadQuorum |= _declaredLost.Contains(view.Nodes) && !ReachesSurvivingMember(truth, node);
        }

        if (nodesInQuorateViews.Count == 1) _soleSurvivors |= nodesInQuorateViews;

        // A node that was left out of the second founding has been added again, with the first cluster's data.
        WasFoundedAgain |= _leftOutOfRefounding.Overlaps(truth.Cluster.MemberNodes - truth.RemovedNodes);
        Joined -= truth.RemovedNodes;
        HadQuorum &= Joined;
    }

    /// <summary>Returns whether the node is in contact with a running member that the last recovery has kept.</summary>
    private bool ReachesSurvivingMember(ITruth truth, NodeId node) =>
        !(truth.Cluster.MemberNodes - _declaredLost)
            .Where(other => truth.IsUp(other) && truth.AreInContact(node, other))
            .IsEmpty;

    /// <summary>
    /// Removes a node from <c>_rolledBack</c> once its view shows that the rollback can be detected. If the snapshot is
    /// from before the node's first quorum, the node is a newcomer even if no peer has noticed the rollback. The node
    /// may then go on using the outdated primary views in the snapshot.
    /// </summary>
    private void TrackRollback(ITruth truth, View view, NodeId node)
    {
        if (view.WentBack.Contains(node)) _withOldPrimaryViews -= node;
        if (!_rolledBack.Contains(node) || !IsRollbackDetectable(view, node)) return;

        // A newcomer that is not in WentBack is a newcomer only because its snapshot predates its first quorum. Such a
        // node stays in _rolledBack until it has quorum.
        var keepsOldPrimaryViews = (view.Newcomers - view.WentBack).Contains(node);
        if (keepsOldPrimaryViews && !truth.Quorate(node)) return;
        _rolledBack -= node;
        if (keepsOldPrimaryViews && !_rollbackDetection.IsDetectionPossible(view, node)) _withOldPrimaryViews += node;
    }

    /// <summary>
    /// Returns whether the view treats the node as a newcomer, or has a peer that must be able to detect the rollback.
    /// A vote from the rolled-back disk then earns the run no exemption.
    /// </summary>
    private bool IsRollbackDetectable(View view, NodeId node) =>
        view.Newcomers.Contains(node) || (!WasRecovered && _rollbackDetection.IsDetectionCertain(view, node));

    /// <summary>Records whether a quorate view depends on a rolled-back disk, or on replaced disks.</summary>
    private void TrackDiskDependence(ITruth truth, View view)
    {
        // A rollback counts only if the incarnation in the view runs on the node's newest disk. An incarnation on an
        // older disk ran before the rollback.
        const ulong NewestIncarnation = ulong.MaxValue;
        foreach (var node in view.Nodes & _rolledBack)
            replicaLag.HasUnnoticedRollback |= !IsRollbackDetectable(view, node)
                && truth.DiskOf(node, view.IncarnationOf(node)) == truth.DiskOf(node, NewestIncarnation);

        // A newcomer may have forgotten what earlier views agreed on. Disk 0 is a node's original one.
        var onReplacedDisks = view.Newcomers.Where(node => truth.DiskOf(node, view.IncarnationOf(node)) > 0);
        if (onReplacedDisks.IsEmpty) return;
        var cluster = truth.Cluster;
        var hasOnlyNewcomers = view.Newcomers == view.Nodes;
        var hasAllMembers = view.Nodes.Contains(cluster.MemberNodes - truth.RemovedNodes);
        if (hasAllMembers)
        {
            // If all members are newcomers, they found the cluster again, and only removed nodes still have its data.
            if (hasOnlyNewcomers) _leftOutOfRefounding |= _withData - view.Nodes;
            // The data that a majority held is lost if the newcomers by themselves are a majority.
            replicaLag.HasLostMajority |= hasOnlyNewcomers || VoteMajority.IsHeldBy(view.Newcomers, cluster);
        }
        else if (hasOnlyNewcomers)
        {
            // A part of the members, all newcomers, has founded the cluster again. That is excused only if none of them
            // could know that the cluster exists.
            var couldKnowOfCluster = view.Level >= FeatureLevel.Identity
                && truth is IServiceTruth serviceTruth
                && !view.Nodes.Where(serviceTruth.HasEvidenceOfCluster).IsEmpty;
            WasFoundedAgain |= !couldKnowOfCluster;
        }
    }
}
