using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks which nodes outside the view may still run each resource (paper 4.4.5). A start waits only for the fencing of
/// those nodes, so a degraded node whose fencing takes long does not delay the recovery from another node's loss.
/// </summary>
/// <remarks>
/// For example, n3 has reported the resource db as stopped, and is then lost. Then db may start elsewhere before n3 is
/// fenced. This is safe only if nobody else can have told n3 to start db meanwhile: this node must have coordinated the
/// previous view, and no other quorate view can have come in between. Otherwise a lost node may run anything.
/// </remarks>
internal sealed class LostNodeTracker(ManagerView view)
{
    private readonly NodeSet[] _possibleHosts =
        [.. Enumerable.Repeat(view.Configuration.AllNodes, view.Configuration.Resources.Count)];

    // By resource: the members that were known not to run it ("idle") when the last view began.
    private readonly NodeSet[] _idleMembers = new NodeSet[view.Configuration.Resources.Count];
    private View? _previousView = view.Current;

    /// <summary>
    /// By resource: the nodes that may run it. An entry matters only for a node that is neither a member nor known off.
    /// </summary>
    public IReadOnlyList<NodeSet> PossibleHosts => _possibleHosts;

    /// <summary>Updates the sets for a new view from the previous view's reports, before those are discarded.</summary>
    /// <param name="mayBeStartedByHand">An operator may have started the group by hand, which no report shows.</param>
    public void OnViewBegun(
        View newView, MemberReports reports, PendingActionTracker actions, Predicate<ResourceGroup> mayBeStartedByHand)
    {
        // Whether this node coordinated the previous view, and no other quorate view can have come in between. Only in
        // the absence of such a view does View.After name the previous view.
        var followsOwnView =
            _previousView is { } last && last.Coordinator == view.Self && newView.After == last.Id.Packed;
        Invariant.That(_previousView is null || newView.Id.CompareTo(_previousView.Id) > 0);
        Invariant.That(_previousView is null || _previousView.Nodes.Contains(reports.Reported));

        // The members of the previous view whose reports arrived in full.
        var fullyReportedMembers = _previousView is null ? NodeSet.Empty : _previousView.Nodes & reports.Reported;
        // An orphan, which is a deleted resource that still runs, may be any resource under a previous id. So a member
        // with an orphan never counts as idle.
        var membersWithOrphans = fullyReportedMembers.Where(reports.Orphans.HasAnyOn);
        // The members that have not restarted since the previous view. Only these stay known as idle.
        var membersNotRestarted = NodeSet.Empty;
        foreach (var node in newView.Nodes)
            if (_previousView?.IncarnationOf(node) == newView.IncarnationOf(node))
                membersNotRestarted += node;

        for (var i = 0; i < _possibleHosts.Length; i++)
        {
            var areHostsKnown = followsOwnView && !MayStartElsewhere(view.Configuration.Resources[i], newView)
                && !mayBeStartedByHand(SchedulerModel.GetOrCreate(view.Configuration).GroupOf(i));
            if (!areHostsKnown)
            {
                _possibleHosts[i] = view.Configuration.AllNodes | newView.Nodes;
                _idleMembers[i] = NodeSet.Empty;
                continue;
            }

            _possibleHosts[i] |= newView.Nodes;
            // A member is idle if it has reported the resource as stopped. It is also idle if it was idle before and
            // has not reported since, because no action is sent to a member before its report
            // (scenario `lost-large-packets-are-found-before-a-failover`).
            var reportedAsStopped = reports.Table.In(i, ResourceState.Stopped) & fullyReportedMembers;
            var idle = reportedAsStopped | (_idleMembers[i] - fullyReportedMembers);

            // Exclude the members with a sign of activity. A report comes in parts, so even a member that has not
            // reported in full may have shown that a probe found the resource.
            foreach (var node in idle)
                if (actions.HasPendingAction(i, node) || membersWithOrphans.Contains(node)
                    || reports.Table[node, i].State is not (ResourceState.Stopped or ResourceState.Unknown))
                    idle -= node;

            // An idle member that is now lost cannot be running the resource.
            var lostIdleNodes = idle - newView.Nodes;
            _possibleHosts[i] -= lostIdleNodes;
            _idleMembers[i] = idle & membersNotRestarted;
            Invariant.That(_possibleHosts[i].Contains(newView.Nodes)); // Any member may start the resource from now on.
        }

        _previousView = newView;
    }

    /// <summary>
    /// Whether the nodes that are missing from the view may have started the resource in a partition of their own. Two
    /// partitions can act at once only in a two-node cluster, or where quorum is ignored (<c>MayHaveRival</c>). The
    /// other partition may then start the resource in two cases:
    /// 1. The resource is a clone. The other partition assumes one instance on each node of this view, and starts more
    /// if that total is below <c>clone-max</c> (scenario <c>a-split-pair-keeps-to-clone-max</c>).
    /// 2. There are remote nodes. The other partition can connect to a lost remote node and start the resource there.
    /// Fencing that partition's members does not stop the resource on the remote node
    /// (scenario <c>a-remote-node-that-changes-sides-is-fenced-before-a-takeover</c>).
    /// </summary>
    private bool MayStartElsewhere(Resource resource, View newView)
    {
        var isCloneOrHasRemoteNodes = resource.MaxActive > 1 || !view.Configuration.RemoteNodes.IsEmpty;
        if (!isCloneOrHasRemoteNodes || !Authority.MayHaveRival(view.Configuration)) return false;
        var hasAllConfiguredMembers = newView.Nodes.Contains(view.Configuration.MemberNodes);
        return !hasAllConfiguredMembers;
    }
}
