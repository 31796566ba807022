using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks what has happened to the nodes since the cluster last settled, so that invariants L2 and L5 can tell whether
/// a stop or move had a cause.
/// </summary>
internal sealed class NodeChangeTracker(IServiceTruth truth)
{
    /// <summary>
    /// After its last symptom, a node counts as degraded for this multiple of <c>sick-node-handover</c>.
    /// </summary>
    private const int DegradedHandoverFactor = 11;

    private const int ProbationTokens = 10;
    private const int MaxProbationDoublings = 11;

    private static readonly TimeSpan UnsteadyDuration = TimeSpan.FromHours(1);

    private readonly RecentCauseTracker _lost = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _present = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _arrived = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _degraded = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _lagging = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _unfenceable = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _onProbation = new(truth.Exemptions.Settling);

    private readonly RecentCauseTracker _storageUnverified = new(truth.Exemptions.Settling);

    // For each node, the last incarnation in which it had quorum.
    private readonly int[] _quorateIncarnation = new int[truth.Cluster.Nodes.Count];

    // By node: the members of its view while it has quorum.
    private readonly NodeSet[] _peers = new NodeSet[truth.Cluster.Nodes.Count];

    // For each node, how often it may have been fenced, and the last such time.
    private readonly (int Count, long At)[] _fencings = new (int, long)[truth.Cluster.Nodes.Count];
    private NodeSet _unsteady;

    // The nodes whose fence device has yet to confirm their access to storage.
    private NodeSet _awaitingStorageAnswer;

    // When a fence device was last seen faulty; -1 for never.
    private long _deviceFaultyAt = -1;

    /// <summary>The nodes that have been absent, degraded or without quorum, or were to be fenced.</summary>
    public NodeSet Lost => _lost.Nodes;

    /// <summary>The nodes that have had quorum and their storage.</summary>
    public NodeSet Present => _present.Nodes;

    /// <summary>The nodes of <see cref="Present"/> that may have just become available.</summary>
    public NodeSet Arrived => (_arrived.Nodes | Degraded | Lagging | truth.Exemptions.Commands.FreedNodes) & Present;

    /// <summary>The nodes that may count as degraded for <c>sick-node-handover</c>.</summary>
    public NodeSet Degraded => _degraded.Nodes;

    /// <summary>
    /// The nodes that could not apply a revision that another node runs, because of a fault of their cluster file.
    /// </summary>
    public NodeSet Lagging => _lagging.Nodes;

    /// <summary>The nodes that have refused resources, because they could not be fenced.</summary>
    public NodeSet Unfenceable => _unfenceable.Nodes;

    /// <summary>The nodes that have started while a device could not say whether they have their storage.</summary>
    public NodeSet StorageUnverified => _storageUnverified.Nodes;

    /// <summary>
    /// The nodes that have put themselves on probation, provided that their faults and fencings justify it.
    /// </summary>
    public NodeSet OnProbation => _onProbation.Nodes.Where(MayBeOnProbation);

    /// <summary>The nodes that were fenced so often within an hour that resources prefer others.</summary>
    public NodeSet Unsteady => _unsteady;

    /// <summary>Whether a node has recently arrived or left. One that has long been absent does not count.</summary>
    public bool HasChanged =>
        !(Arrived | (Lost & Present) | (truth.Exemptions.Commands.NodesToEvacuate & Present)).IsEmpty;

    public void Update()
    {
        var present = NodeSet.Empty;
        var unhealthy = NodeSet.Empty;
        var unsteady = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
        {
            var peers = truth.Quorate(node) ? truth.ViewOf(node)?.Nodes ?? NodeSet.Empty : NodeSet.Empty;
            if (!_peers[node.Index].IsEmpty && !peers.IsEmpty)
            {
                _arrived.Mark(peers - _peers[node.Index]);
                _lost.Mark(_peers[node.Index] - peers);
            }

            _peers[node.Index] = peers;
            if (truth.Quorate(node) && truth.HasStorage(node)) present += node;
            if (truth.WellSince(node) is null || truth.IsLetGo(node)) unhealthy += node;
            if (IsUnsteady(node)) unsteady += node;
            TrackUnverifiedStart(node);
        }

        // A node also arrives when it becomes present, is no longer unsteady, or is healthy again.
        _arrived.Mark((present - _present.Active) | (_unsteady - unsteady) | (_lost.Active & (present - unhealthy)));
        _unsteady = unsteady;
        if (!truth.AreSwitchesHealthy) _deviceFaultyAt = truth.Now;
        TrackStorageAnswers();
        TrackAdmissions();
        TrackLaggingNodes();
        _present.SetActive(present);
        _lost.SetActive((truth.Cluster.AllNodes - present) | unhealthy);
        var handover = truth.Cluster.Properties.SickNodeHandover;
        _degraded.SetActive(handover > TimeSpan.Zero ? unhealthy : NodeSet.Empty, DegradedHandoverFactor * handover);
    }

    /// <summary>
    /// Returns the members on which the node's quorum would rest after the pending leaves. A node that its watchdog
    /// would reset stops its resources before a leave costs it the quorum. Returns null without such a watchdog, or if
    /// no member is leaving.
    /// </summary>
    public NodeSet? FindRemainingMembers(NodeId node)
    {
        if (truth.ViewOf(node) is not { } view || !HasWatchdog()) return null;
        var leaving = (view.Nodes - view.Remotes).Where(truth.IsLetGo);
        return leaving.IsEmpty || truth.Cluster.FindWatchdog(node) is not { IsPoisonPill: false }
            ? null
            : (view.Nodes - leaving - truth.Exemptions.Commands.Leaving).Where(truth.IsWell);
    }

    public void MarkArrival(NodeSet nodes, TimeSpan within) => _arrived.Mark(nodes, within);

    /// <summary>
    /// Marks a node as arrived when its fence device finally confirms its storage access, because it runs nothing until
    /// then. The answer may come one timeout after the repair. See the scenario
    /// a-node-gets-its-resource-back-when-its-fence-device-answers.
    /// </summary>
    private void TrackStorageAnswers()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var node = truth.NewlyRaised[i].Node;
            if (truth.NewlyRaised[i].Raised is not StorageChanged { Access: var access }) continue;
            // Require a faulty device. Otherwise a node could excuse its own bug by claiming to have no answer.
            if (access == StorageAccess.Unclear && truth.Exemptions.Settling.IsRecent(_deviceFaultyAt))
                _awaitingStorageAnswer += node;
            if (access != StorageAccess.Open || !_awaitingStorageAnswer.Contains(node)) continue;
            _awaitingStorageAnswer -= node;
            _arrived.Mark(NodeSet.Of(node));
        }
    }

    /// <summary>Marks a node that could not be fenced as arrived once it can be.</summary>
    private void TrackAdmissions()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var raised = truth.NewlyRaised[i].Raised;
            var node = truth.NewlyRaised[i].Node;
            if (raised is PeersIgnored ignored)
                _onProbation.SetActive(ignored.Peers.IsEmpty ? _onProbation.Active - node : _onProbation.Active + node);
            if (raised is not AdmissionChanged changed) continue;
            if (changed.IsAdmitted) _arrived.Mark(_unfenceable.Active & NodeSet.Of(node));
            if (changed.Obstacle == "") _unfenceable.SetActive(_unfenceable.Active - node);
            else if (MayBeUnfenceable(node)) _unfenceable.SetActive(_unfenceable.Active + node);
        }
    }

    /// <summary>
    /// Returns whether there is a real reason why the node cannot be fenced. Without this check, a node could excuse
    /// its own bug by refusing resources.
    /// </summary>
    private bool MayBeUnfenceable(NodeId node) =>
        truth.Exemptions.Settling.IsRecent(_deviceFaultyAt)
        || truth.Fencing.Entries.Any(each => each.Kind == FencingKind.Asked && each.Target == node
            && truth.Now - each.Time <= truth.Cluster.Properties.FencingTimeout.Ticks)
        || !truth.Cluster.MemberNodes.Where(each => truth.IsUp(each) && truth.WellSince(each) is null).IsEmpty;

    /// <summary>
    /// Returns whether probation is justified. It follows a fencing and lasts ten tokens after the fault, doubled by
    /// each relapse.
    /// </summary>
    private bool MayBeOnProbation(NodeId node)
    {
        var fencings = truth.Fencing.Entries.Count(
            each => each.Target == node && each.Kind is FencingKind.Cut or FencingKind.Answered);
        var probationTicks =
            (ProbationTokens * truth.Cluster.Timing.Token.Ticks) << Math.Min(fencings, MaxProbationDoublings);
        return fencings > 0 && !(truth.Now - truth.FaultlessSince(node) > probationTicks);
    }

    /// <summary>
    /// Marks a node that starts while a fence device is faulty, because it cannot know whether it has its storage. The
    /// mark lasts until the fault has ended and the last blocked call has timed out.
    /// </summary>
    private void TrackUnverifiedStart(NodeId node)
    {
        if (_quorateIncarnation[node.Index] == truth.LifeOf(node) && !StorageUnverified.Contains(node)) return;
        if (truth.IsUp(node) && !truth.AreSwitchesHealthy && truth.Cluster.Fencing.Any(each => each.LeavesPower))
            _storageUnverified.Mark(NodeSet.Of(node), lingerTime: truth.Cluster.Fencing.Max(each => each.Timeout));
        if (truth.Quorate(node)) _quorateIncarnation[node.Index] = truth.LifeOf(node);
    }

    /// <summary>
    /// Marks the nodes that a file fault keeps on an old revision. A node still lags after the fault has ended, until
    /// its next attempt.
    /// </summary>
    private void TrackLaggingNodes()
    {
        var lagging = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
        {
            var runsOldRevision = truth.ChangeOn(node) < (int)truth.Cluster.Agreed.Number && truth.IsUp(node);
            if (runsOldRevision && (_lagging.Active.Contains(node) || truth.HasFileFault(node))) lagging += node;
        }
        _lagging.SetActive(lagging);
    }

    private bool IsUnsteady(NodeId node)
    {
        ref var fenced = ref _fencings[node.Index];

        // Waiting for a watchdog is also a fencing attempt, although no device sees it.
        var count = Math.Max(truth.FenceAttempts(node), HasWatchdog() ? truth.LifeOf(node) - 1 : 0);
        if (count > fenced.Count)
        {
            _lost.Mark(NodeSet.Of(node));
            fenced = (count, truth.Now);
        }
        return count >= FencingChanged.UnsteadyAfter && truth.Now - fenced.At <= UnsteadyDuration.Ticks;
    }

    private bool HasWatchdog()
    {
        for (var i = 0; i < truth.Cluster.Fencing.Count; i++)
            if (truth.Cluster.Fencing[i].IsWatchdog)
                return true;
        return false;
    }
}
