using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks what has happened to the nodes since the cluster last settled, so that invariants L2
/// (<c>no-needless-fencing</c>) and L5 (<c>no-needless-demotion</c>) can tell whether a stop or move had a cause.
/// </summary>
/// <remarks>
/// A "cause" is a condition that justifies a stop or a move, such as a lost node. Each cause has a
/// <see cref="RecentCauseTracker"/>. Its <c>Active</c> nodes have the cause now, and its <c>ActiveOrRecent</c> nodes
/// have had it at some time since the cluster last settled. <c>RecordCauseEnded</c> records a cause that lasts only a
/// moment, such as a join: it adds the nodes to <c>ActiveOrRecent</c> without making them <c>Active</c>.
/// <para>
/// A node "arrives" when it becomes available to resources, which may draw them to it. A node on "probation" was fenced
/// for bad links or a slow processor, and stays out of the cluster until it has been healthy for a while. A node is
/// "admitted" once it may get resources, which requires that it can be fenced.
/// </para>
/// </remarks>
internal sealed class NodeChangeTracker(IServiceTruth truth)
{
    /// <summary>
    /// After its last symptom, a node counts as degraded for this multiple of <c>sick-node-handover</c>.
    /// </summary>
    private const int DegradedHandoverFactor = 11;

    // Probation lasts this many tokens after a fault, doubled for each fencing of the node up to the given limit.
    private const int ProbationTokens = 10;
    private const int MaxProbationDoublings = 11;

    // A node is "unsteady" if it is fenced repeatedly within this period.
    private static readonly TimeSpan UnsteadyWindow = TimeSpan.FromHours(1);

    private readonly RecentCauseTracker _lost = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _present = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _arrived = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _degraded = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _lagging = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _onProbation = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _storageUnverified = new(truth.Exemptions.Settling);
    private readonly AdmissionTracker _admissions = new(truth);

    // For each node, the last incarnation in which it had quorum.
    private readonly int[] _quorateIncarnation = new int[truth.Cluster.Nodes.Count];

    // By node: the members of its view while it has quorum.
    private readonly NodeSet[] _quoratePeers = new NodeSet[truth.Cluster.Nodes.Count];

    // For each node, how often it may have been fenced, and the last such time.
    private readonly (int Count, long At)[] _fencings = new (int, long)[truth.Cluster.Nodes.Count];
    private NodeSet _unsteady;

    // The nodes whose fence device has yet to confirm their access to storage.
    private NodeSet _awaitingStorageAnswer;

    /// <summary>The nodes that have been absent, degraded or without quorum, or were to be fenced.</summary>
    public NodeSet Lost => _lost.ActiveOrRecent;

    /// <summary>The nodes that have had quorum and their storage.</summary>
    public NodeSet Present => _present.ActiveOrRecent;

    /// <summary>
    /// The nodes of <see cref="Present"/> that may have just become available. Besides the recorded arrivals, these are
    /// the nodes that may have recovered from being degraded or lagging, and those that a command has freed.
    /// </summary>
    public NodeSet Arrived =>
        (_arrived.ActiveOrRecent | Degraded | Lagging | truth.Exemptions.Commands.NodesAvailableAgain) & Present;

    /// <summary>The nodes that may count as degraded for <c>sick-node-handover</c>.</summary>
    public NodeSet Degraded => _degraded.ActiveOrRecent;

    /// <summary>
    /// The nodes that could not apply a revision that another node runs, because of a fault of their cluster file.
    /// </summary>
    public NodeSet Lagging => _lagging.ActiveOrRecent;

    /// <summary>The nodes that have refused resources, because they could not be fenced.</summary>
    public NodeSet Unfenceable => _admissions.Unfenceable;

    /// <summary>The nodes that have started while a device could not say whether they have their storage.</summary>
    public NodeSet StorageUnverified => _storageUnverified.ActiveOrRecent;

    /// <summary>
    /// The nodes that have put themselves on probation, provided that their faults and fencings justify it.
    /// </summary>
    public NodeSet OnProbation => _onProbation.ActiveOrRecent.Where(MayBeOnProbation);

    /// <summary>The nodes that were fenced so often within an hour that resources prefer others.</summary>
    public NodeSet Unsteady => _unsteady;

    /// <summary>Whether a node has recently arrived or left. One that has long been absent does not count.</summary>
    public bool HasChanged
    {
        get
        {
            var arrived = Arrived;

            // Both sets cover the time since the cluster settled, so a node in both was present and is now lost, or
            // the reverse.
            var recentlyLost = Lost & Present;
            var evacuated = truth.Exemptions.Commands.NodesToEvacuate & Present;
            return !(arrived | recentlyLost | evacuated).IsEmpty;
        }
    }

    /// <summary>Brings all causes up to date with the current state of the run.</summary>
    public void Update()
    {
        var present = NodeSet.Empty;
        var unhealthy = NodeSet.Empty;
        var unsteady = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
        {
            var peers = truth.Quorate(node) ? truth.ViewOf(node)?.Nodes ?? NodeSet.Empty : NodeSet.Empty;

            // Record who has joined or left this node's view, if it had quorum both before and now.
            if (!_quoratePeers[node.Index].IsEmpty && !peers.IsEmpty)
            {
                _arrived.RecordCauseEnded(peers - _quoratePeers[node.Index]);
                _lost.RecordCauseEnded(_quoratePeers[node.Index] - peers);
            }

            _quoratePeers[node.Index] = peers;
            if (truth.Quorate(node) && truth.HasStorage(node)) present += node;
            var isUnhealthy = truth.WellSince(node) is null;
            // IsLetGo means that the node has left, or has permission to leave.
            if (isUnhealthy || truth.IsLetGo(node)) unhealthy += node;
            if (UpdateAndCheckUnsteady(node)) unsteady += node;
            TrackUnverifiedStart(node);
        }

        // A node arrives when it gains quorum and storage, stops being unsteady, or recovers its health.
        var newlyPresent = present - _present.Active;
        var steadyAgain = _unsteady - unsteady;
        var healthyAgain = _lost.Active & (present - unhealthy);
        _arrived.RecordCauseEnded(newlyPresent | steadyAgain | healthyAgain);
        _unsteady = unsteady;

        _admissions.Update();
        TrackStorageAnswers();
        TrackAdmissions();
        TrackLaggingNodes();

        _present.SetActive(present);
        _lost.SetActive((truth.Cluster.AllNodes - present) | unhealthy);

        // With a sick-node-handover of zero, resources never leave a degraded node.
        var handover = truth.Cluster.Properties.SickNodeHandover;
        _degraded.SetActive(handover > TimeSpan.Zero ? unhealthy : NodeSet.Empty, DegradedHandoverFactor * handover);
    }

    /// <summary>
    /// Returns the healthy nodes that will remain in the node's view after the pending leaves. A node that its watchdog
    /// would reset stops its resources in advance, if the remaining nodes lack the quorum. Returns null if the node has
    /// no such watchdog, or if no member is leaving.
    /// </summary>
    public NodeSet? FindRemainingMembers(NodeId node)
    {
        if (!ClusterHasWatchdog() || FindViewWith(node) is not { } view) return null;
        var leaving = (view.Nodes - view.Remotes).Where(truth.IsLetGo);
        if (leaving.IsEmpty) return null;

        // A plain watchdog resets its node on the loss of quorum, unlike one that serves a poison pill.
        var hasPlainWatchdog = truth.Cluster.FindWatchdog(node) is { IsPoisonPill: false };
        if (!hasPlainWatchdog) return null;
        // The node itself is added, because a remote node is not among the members of its view.
        var remaining = view.Nodes + node - leaving - truth.Exemptions.Commands.Leaving;
        return remaining.Where(truth.IsWell);
    }

    /// <summary>Returns a member's own view, or the view to which a remote node is attached.</summary>
    private View? FindViewWith(NodeId node) => truth.RemoteNodes.Contains(node)
        ? truth.Cluster.MemberNodes.Where(truth.Quorate).Select(truth.ViewOf)
            .FirstOrDefault(view => view?.Remotes.Contains(node) == true)
        : truth.ViewOf(node);

    /// <summary>Records that the nodes may become available at any time within the given period.</summary>
    public void MarkArrival(NodeSet nodes, TimeSpan within) => _arrived.RecordCauseEnded(nodes, within);

    /// <summary>
    /// Marks a node as arrived when its fence device finally confirms its storage access, because it runs nothing until
    /// then. The answer may come one timeout after the repair. See scenario
    /// <c>a-node-gets-its-resource-back-when-its-fence-device-answers</c>.
    /// </summary>
    private void TrackStorageAnswers()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var node = truth.NewlyRaised[i].Node;
            if (truth.NewlyRaised[i].Raised is not StorageChanged { Access: var access }) continue;
            // Require a faulty device. Otherwise a node could excuse its own bug by claiming to have no answer.
            if (access == StorageAccess.Unclear && _admissions.WasDeviceFaulty) _awaitingStorageAnswer += node;
            if (access != StorageAccess.Open || !_awaitingStorageAnswer.Contains(node)) continue;
            _awaitingStorageAnswer -= node;
            _arrived.RecordCauseEnded(NodeSet.Of(node));
        }
    }

    /// <summary>
    /// Tracks which nodes report that they are on probation, or cannot be fenced. A node that could not be fenced
    /// arrives once it is admitted.
    /// </summary>
    private void TrackAdmissions()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var raised = truth.NewlyRaised[i].Raised;
            var node = truth.NewlyRaised[i].Node;
            // A node on probation ignores some peers. An empty set ends the probation.
            if (raised is PeersIgnored ignored)
                _onProbation.SetActive(ignored.Peers.IsEmpty ? _onProbation.Active - node : _onProbation.Active + node);
            if (raised is not AdmissionChanged verdict) continue;
            var hasEndedRefusal = _admissions.Record(node, verdict);
            if (hasEndedRefusal) _arrived.RecordCauseEnded(NodeSet.Of(node));
        }
    }

    /// <summary>
    /// Returns whether probation is justified. Probation follows a fencing, and lasts for a while after the node's last
    /// fault has ended. That time is <see cref="ProbationTokens"/> tokens, doubled for each fencing of the node.
    /// </summary>
    private bool MayBeOnProbation(NodeId node)
    {
        var fencings = truth.Fencing.Entries.Count(
            each => each.Target == node && each.Kind is FencingKind.Cut or FencingKind.Answered);
        var probationTicks =
            (ProbationTokens * truth.Cluster.Timing.Token.Ticks) << Math.Min(fencings, MaxProbationDoublings);
        if (fencings == 0) return false;

        // FaultlessSince is null while the node has a fault, and the probation is then not over.
        var isProbationOver = truth.Now - truth.FaultlessSince(node) > probationTicks;
        return !isProbationOver;
    }

    /// <summary>
    /// Marks a node that starts while a fence device is faulty, because it cannot know whether it has its storage. The
    /// mark lasts until the fault has ended and the last blocked call has timed out.
    /// </summary>
    private void TrackUnverifiedStart(NodeId node)
    {
        // A start is finished once the node has had quorum in its current incarnation. After that, a node that is
        // already marked has its mark renewed, but no node is newly marked.
        var hasFinishedStart = _quorateIncarnation[node.Index] == truth.LifeOf(node);
        if (hasFinishedStart && !StorageUnverified.Contains(node)) return;

        // Only a device that leaves the power on, such as one that cuts storage, is asked for the node's access.
        if (truth.IsUp(node) && !truth.AreSwitchesHealthy && truth.Cluster.Fencing.Any(each => each.LeavesPower))
            _storageUnverified.RecordCauseEnded(
                NodeSet.Of(node), lingerTime: truth.Cluster.Fencing.Max(each => each.Timeout));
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
            var appliedRevision = truth.ChangeOn(node);
            var runsOldRevision = appliedRevision < (int)truth.Cluster.Agreed.Number && truth.IsUp(node);
            if (runsOldRevision && (_lagging.Active.Contains(node) || truth.HasFileFault(node))) lagging += node;
        }
        _lagging.SetActive(lagging);
    }

    /// <summary>
    /// Updates the node's count of fencings, and returns whether the node is unsteady. A new fencing marks it as lost.
    /// </summary>
    private bool UpdateAndCheckUnsteady(NodeId node)
    {
        ref var knownFencings = ref _fencings[node.Index];

        // Waiting for a watchdog is also a fencing attempt, although no device sees it. So with a watchdog, each
        // restart of the node (its incarnation minus one) may have been one.
        var possibleWatchdogResets = ClusterHasWatchdog() ? truth.LifeOf(node) - 1 : 0;
        var count = Math.Max(truth.FenceAttempts(node), possibleWatchdogResets);
        if (count > knownFencings.Count)
        {
            _lost.RecordCauseEnded(NodeSet.Of(node));
            knownFencings = (count, truth.Now);
        }
        return count >= FencingChanged.UnsteadyAfter && truth.Now - knownFencings.At <= UnsteadyWindow.Ticks;
    }

    private bool ClusterHasWatchdog()
    {
        for (var i = 0; i < truth.Cluster.Fencing.Count; i++)
            if (truth.Cluster.Fencing[i].IsWatchdog)
                return true;
        return false;
    }
}
