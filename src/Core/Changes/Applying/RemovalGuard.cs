using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Decides when this node may apply a revision that removes other nodes (paper 4.7). Once removed, a node can no longer
/// be fenced and no recovery waits for it. It must therefore be off first, even if it has rejoined since the commit
/// (scenario `a-node-that-joins-again-holds-up-its-removal`).
/// </summary>
/// <remarks>
/// A removal passes these steps on each node:
/// <list type="number">
/// <item>The node learns that the removed node is off, normally from fencing. A node that was away gets no fencing
/// results, because the others exclude it until it applies the revision. It asks them for a <see cref="RemovalProof"/>
/// instead: a statement that an incarnation of the removed node, and all earlier ones, have ended.</item>
/// <item>It dismisses the removed node, which means that it refuses all further views that include that node.</item>
/// <item>It stores the last ended incarnation, so that it can give proofs to others, and applies the revision.</item>
/// </list>
/// This is safe because any quorum of the new nodes shares a member with the last quorum that included the removed
/// node. That member knew the node to be off before it dismissed it, and has installed no view with it since.
/// </remarks>
internal sealed class RemovalGuard(ChangeContext context)
{
    /// <summary>
    /// A removed node that has been absent for longer is not fenced, because its machine may have been reused.
    /// </summary>
    private static readonly TimeSpan MaxAbsence = TimeSpan.FromMinutes(5);

    // By node index: when the node was last in this node's view, and when a peer last reported having removed it.
    private readonly Instant?[] _lastPresentAt = new Instant?[NodeSet.Capacity];
    private readonly Instant?[] _removalConfirmedAt = new Instant?[NodeSet.Capacity];

    // The removed nodes that were last reported as lost, so that fencing acts on them.
    private NodeSet _reportedLost;

    // By node index: the last incarnation that is known to have ended, or null if none is. The array grows on demand.
    private ulong?[] _lastEndedIncarnations = [];

    // The nodes that are barred from further views.
    private NodeSet _dismissed;

    // The removed nodes for which proofs were requested, and those among them for which a proof has arrived.
    private NodeSet _proofsRequestedFor;
    private NodeSet _proofsReceivedFor;

    // Whether a peer has reported that this node itself was removed.
    private bool _isSelfRemoved;

    // The last revision with which a majority is known to have formed a view, and the nodes that remain in it.
    private ChangeSettled? _lastSettledChange;

    // The last notification from the membership protocol, or null before the first. It has two parts: the nodes that
    // would join in views that this node has accepted but not installed yet, and the id of the installed view.
    private JoinersPromised? _lastJoinersNotification;

    /// <summary>Whether removal proofs are requested, stored and accepted.</summary>
    private bool UsesProofs =>
        context is { Level: >= FeatureLevel.RemovalProofs, Configuration.Properties.FencingEnabled: true };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                OnStarted(started);
                break;
            case RevisionSettled settled:
                _lastSettledChange = settled.Change;
                break;
            case JoinersPromised promised:
                _lastJoinersNotification = promised;
                break;
            case RemovalProofWanted request:
                OnProofRequest(input.From, request, effects);
                break;
            case RemovalProof proof:
                OnRemovalProof(input.Now, proof);
                break;
        }
    }

    private void OnRemovalProof(Instant now, RemovalProof proof)
    {
        RecordEndedIncarnation(proof.Node, proof.Incarnation);
        _removalConfirmedAt[proof.Node.Index] = now;
    }

    /// <summary>
    /// Bars the nodes that the next configuration removes from all further views, provided that they are off. Returns
    /// whether the configuration may now be applied.
    /// </summary>
    public bool TryDismiss(ClusterConfiguration next, Effects effects)
    {
        var removed = context.Configuration.AllNodes - next.AllNodes;
        if (MayBeInAcceptedView(removed - _dismissed)) return false;
        var off = FindOffNodes(removed);

        // AbsentSinceOff has the nodes that were once known off and have not joined since. They may be dismissed too.
        // Example: n3 is off, and a view with n3 is proposed, so fencing forgets that n3 is off. The proposal is then
        // withdrawn. n3 never joined, and a faster member may already have dismissed it.
        // This does not hold in a two-node cluster, where the peer may have had quorum alone, and may have formed a
        // view with the removed node meanwhile.
        var dismissible = PairRules.MayPeerHaveRunAlone(context.Configuration) ? off : off | context.AbsentSinceOff;
        var mayDismissAll = dismissible.Contains(removed) || IsRemovalSettled(removed);
        SetDismissedNodes(mayDismissAll ? removed : NodeSet.Empty, effects);
        var areAllDismissed = _dismissed == removed;
        if (!areAllDismissed || context.PresentNodes.Overlaps(removed)) return false;

        // The removal goes ahead. Store a proof for each node that is off, but none for those only in AbsentSinceOff.
        _proofsRequestedFor = NodeSet.Empty;
        _proofsReceivedFor = NodeSet.Empty;
        if (UsesProofs && context.View is { } view)
        {
            foreach (var node in off)
            {
                // LastLifeOf is the newest incarnation of the node that any member has accepted into a view.
                var lastEnded = RecordEndedIncarnation(node, view.LastLifeOf(node));
                effects.Write(new RemovalRecord(node, lastEnded));
            }
        }
        return true;
    }

    /// <summary>Records that the nodes of the ending view were present until now.</summary>
    public void OnViewEnding(Instant now)
    {
        foreach (var node in context.PresentNodes) _lastPresentAt[node.Index] = now;
    }

    /// <summary>
    /// Reports the removed nodes that this node must fence although it has no quorum.
    /// </summary>
    /// <remarks>
    /// The case: a removed node returns, forms a view with this node before this node has applied the removal, and is
    /// then lost. This node cannot apply the removal until the lost node is off. The other members have applied it, so
    /// they cannot fence the lost node, and they exclude this node until it has applied it too. Only this node can end
    /// that wait (scenario `a-removed-node-that-returns-and-dies-is-fenced`).
    /// </remarks>
    public void ReportLostNodes(Instant now, bool isAwaitingRemoval, Effects effects)
    {
        var isStuck = isAwaitingRemoval && UsesProofs && context is { IsQuorate: false, IsRemote: false };
        if (!isStuck && _reportedLost.IsEmpty) return;
        var lost = NodeSet.Empty;
        if (isStuck)
        {
            var absentRemovedNodes = _proofsRequestedFor - context.PresentNodes;
            lost = absentRemovedNodes.Where(node => MayFenceWithoutQuorum(now, node));
        }

        if (lost != _reportedLost) effects.Raise(new RemovedNodesLost(lost));
        _reportedLost = lost;
    }

    /// <summary>Lets the dismissed nodes join views again, because the revision could not be installed.</summary>
    public void ReadmitDismissedNodes(Effects effects) => SetDismissedNodes(NodeSet.Empty, effects);

    /// <summary>Asks the remaining members for proofs that the nodes being removed are off.</summary>
    public void RequestProofs(ClusterConfiguration next, Effects effects)
    {
        var nodes = context.Configuration.AllNodes;
        _proofsRequestedFor = nodes - next.AllNodes;
        if (UsesProofs)
            effects.Send((nodes & next.MemberNodes) - context.Self, new RemovalProofWanted(_proofsRequestedFor));
    }

    /// <summary>
    /// Requests removal proofs from a node that is not in this node's configuration, in case all of this node's
    /// previous peers are gone.
    /// </summary>
    public void RequestProofs(NodeId unknownNode, Effects effects)
    {
        if (UsesProofs && !_proofsRequestedFor.IsEmpty)
            effects.Send(unknownNode, new RemovalProofWanted(_proofsRequestedFor));
    }

    /// <summary>
    /// Notifies removed nodes that have rejoined this node's view, so that they leave. Without quorum no fencing would
    /// end the wait for them, and the members that have applied the removal would stay in a separate partition
    /// (scenario `a-removed-node-that-returns-leaves-by-itself`).
    /// </summary>
    public void NotifyRemovedNodes(ulong revision, Effects effects)
    {
        if (context is { IsQuorate: false, Level: >= FeatureLevel.RemovalProofs }
            && _proofsRequestedFor.Overlaps(context.PresentNodes))
            effects.Send(_proofsRequestedFor & context.PresentNodes, new NodeRemoved(revision));
    }

    /// <summary>
    /// Makes this node leave when a peer reports its removal. The report is ignored if this node knows a later
    /// revision, which may have added it again.
    /// </summary>
    public void OnOwnRemovalReported(NodeId from, NodeRemoved removed, ulong newestRevision, Effects effects)
    {
        // A member accepts the report only from a node of its view. A remote node accepts it from any sender, because
        // it has no view while it is not attached, although the sender's view may include it.
        var isPeer = context.IsRemote || context.PresentNodes.Contains(from);
        var isReportOutdated = removed.Revision < newestRevision;
        if (_isSelfRemoved || context.IsQuorate || !isPeer || isReportOutdated) return;
        _isSelfRemoved = true;
        effects.Raise(new RevisionProgress(
            $"change {removed.Revision} of the configuration has removed this node, so it leaves", IsError: true));
        effects.Raise(new LeaveRequired());
    }

    /// <summary>
    /// Whether a removed node may be fenced without quorum. Nodes fenced by watchdog are excluded, because waiting for
    /// a watchdog proves nothing without quorum.
    /// </summary>
    private bool MayFenceWithoutQuorum(Instant now, NodeId node)
    {
        var cluster = context.Configuration;
        // Timing.Patience is the grace period for which a lost node is expected back.
        var gracePeriod = cluster.Timing.Patience;
        // Each age is null if the event never occurred, and the comparisons below are then false.
        var absence = now - _lastPresentAt[node.Index];
        var confirmationAge = now - _removalConfirmedAt[node.Index];
        var isRecentlyLost = absence > gracePeriod && absence < MaxAbsence;
        var isRemovalConfirmed = confirmationAge < gracePeriod;
        if (!isRecentlyLost || !isRemovalConfirmed || !cluster.AllNodes.Contains(node)) return false;
        var fencingLevels = cluster.LevelsOf(node);
        if (fencingLevels.Count == 0) return false;
        return !fencingLevels.Any(level => level.Devices.Any(device => device.IsWatchdog));
    }

    private void OnStarted(Started started)
    {
        foreach (var (node, incarnation) in started.Records.OfType<RemovalRecord>())
            RecordEndedIncarnation(node, incarnation);
    }

    private void OnProofRequest(NodeId from, RemovalProofWanted request, Effects effects)
    {
        if (context.Level < FeatureLevel.RemovalProofs) return;
        // Give proofs only for the nodes that this node has already removed.
        foreach (var node in request.Nodes - context.Configuration.AllNodes)
            if (_lastEndedIncarnations.ElementAtOrDefault(node.Index) is { } incarnation)
                effects.Send(from, new RemovalProof(node, incarnation));
    }

    /// <summary>Records that the node's incarnation, and all earlier ones, have ended.</summary>
    /// <returns>The last incarnation that is known to have ended.</returns>
    private ulong RecordEndedIncarnation(NodeId node, ulong incarnation)
    {
        NodeSet.Of(node).MakeRoomIn(ref _lastEndedIncarnations);
        var last = Math.Max(incarnation, _lastEndedIncarnations[node.Index] ?? 0);
        _lastEndedIncarnations[node.Index] = last;
        if (_proofsRequestedFor.Contains(node)) _proofsReceivedFor += node;
        return last;
    }

    /// <summary>
    /// Whether a view that this node has already accepted may include any of the nodes. They must not be dismissed
    /// then, because a member that alone refused an accepted view would be left out and fenced.
    /// </summary>
    private bool MayBeInAcceptedView(NodeSet nodes)
    {
        if (nodes.IsEmpty || _lastJoinersNotification is not var (joiners, installedViewId)) return false;
        // If membership has installed a newer view than the context knows, that view may include any node.
        var isContextOutdated = installedViewId.CompareTo(context.View?.Id ?? ViewId.None) > 0;
        return joiners.Overlaps(nodes) || isContextOutdated;
    }

    /// <summary>
    /// Returns which of the nodes are off: known off to fencing, or absent with a proof that their last incarnation has
    /// ended. Without fencing, every absent node counts as off.
    /// </summary>
    private NodeSet FindOffNodes(NodeSet nodes)
    {
        if (!context.Configuration.Properties.FencingEnabled) return nodes - context.PresentNodes;
        var off = nodes & context.KnownOff;
        // In a two-node cluster, either node may have formed a view with the removed node that the other never saw. A
        // proof then counts only if it reflects the memory of both: the peer has sent one, and this node is not a
        // newcomer, that is, a node whose store was empty or rolled back.
        var provableNodes = nodes;
        if (PairRules.MayPeerHaveRunAlone(context.Configuration))
        {
            var remembersEarlierViews = context.View is { } view && !view.Newcomers.Contains(context.Self);
            provableNodes &= remembersEarlierViews ? _proofsReceivedFor : NodeSet.Empty;
        }

        var provenOff = (provableNodes - context.PresentNodes).Where(node => HasLastIncarnationEnded(node));
        return off | provenOff;
    }

    /// <summary>Whether a proof covers the newest incarnation of the node that was accepted into any view.</summary>
    private bool HasLastIncarnationEnded(NodeId node)
    {
        if (!UsesProofs || context.View is not { } view) return false;
        return _lastEndedIncarnations.ElementAtOrDefault(node.Index) is { } lastEnded
            && lastEnded >= view.LastLifeOf(node);
    }

    /// <summary>
    /// Whether a majority has formed a view without the nodes, so that no later incarnation of them can have quorum.
    /// </summary>
    private bool IsRemovalSettled(NodeSet nodes) =>
        _lastSettledChange is var (settledRevision, remainingNodes) && settledRevision > context.Revision
            && !remainingNodes.Overlaps(nodes);

    private void SetDismissedNodes(NodeSet nodes, Effects effects)
    {
        if (nodes != _dismissed) effects.Raise(new NodesDismissed(nodes));
        _dismissed = nodes;
    }
}
