using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks which nodes outside the view may still run each resource (paper 4.4.5). A start waits only for the fencing of
/// those nodes, so a degraded node whose fencing takes long does not delay the recovery from another node's loss.
/// </summary>
/// <remarks>
/// The coordinator to which a lost node reported knows what that node runs, provided that no other quorate view can
/// have sent it an action since (<see cref="View.After"/>). In every other case the node may run anything.
/// </remarks>
internal sealed class LostNodeTracker(ManagerView view)
{
    private readonly NodeSet[] _possibleHosts =
        [.. Enumerable.Repeat(view.Configuration.AllNodes, view.Configuration.Resources.Count)];

    // By resource: the members that did not run it when the last view began.
    private readonly NodeSet[] _idleMembers = new NodeSet[view.Configuration.Resources.Count];
    private View? _previousView = view.Current;

    /// <summary>By resource: the nodes that may run it, if they are neither members nor off.</summary>
    public IReadOnlyList<NodeSet> PossibleHosts => _possibleHosts;

    /// <summary>Updates the sets for a new view from the previous view's reports, before those are discarded.</summary>
    /// <param name="mayBeStartedByHand">An operator may have started the group by hand, which no report shows.</param>
    public void OnViewBegun(
        View newView, MemberReports reports, PendingActionTracker actions, Predicate<ResourceGroup> mayBeStartedByHand)
    {
        // Whether this node coordinated the previous view, and no other quorate view can have come in between.
        var followsOwnView =
            _previousView is { } last && last.Coordinator == view.Self && newView.After == last.Id.Packed;
        Invariant.That(_previousView is null || newView.Id.CompareTo(_previousView.Id) > 0);
        Invariant.That(_previousView is null || _previousView.Nodes.Contains(reports.Reported));
        var reported = _previousView is null ? NodeSet.Empty : _previousView.Nodes & reports.Reported;
        // An orphan may be any resource under a previous id.
        var withOrphans = reported.Where(reports.Orphans.HasAnyOn);
        var unchangedIncarnations = NodeSet.Empty;
        foreach (var node in newView.Nodes)
            if (_previousView?.IncarnationOf(node) == newView.IncarnationOf(node))
                unchangedIncarnations += node;
        for (var i = 0; i < _possibleHosts.Length; i++)
        {
            var areHostsKnown = followsOwnView && !MayStartElsewhere(view.Configuration.Resources[i], newView)
                && !mayBeStartedByHand(SchedulerModel.GetOrCreate(view.Configuration).GroupOf(i));
            if (!areHostsKnown)
            {
                _possibleHosts[i] = view.Configuration.AllNodes;
                _idleMembers[i] = NodeSet.Empty;
            }
            _possibleHosts[i] |= newView.Nodes;
            if (!areHostsKnown) continue;
            // A member that has not reported got no action, so it is still idle
            // (lost-large-packets-are-found-before-a-failover). But the first part of its report may show that a probe
            // found the resource.
            var idle = (reports.Table.In(i, ResourceState.Stopped) & reported) | (_idleMembers[i] - reported);
            foreach (var node in idle)
                if (actions.HasPendingAction(i, node) || withOrphans.Contains(node)
                    || reports.Table[node, i].State is not (ResourceState.Stopped or ResourceState.Unknown))
                    idle -= node;
            // An idle member that is now lost cannot be running the resource.
            _possibleHosts[i] -= idle - newView.Nodes;
            _idleMembers[i] = idle & unchangedIncarnations;
            Invariant.That(_possibleHosts[i].Contains(newView.Nodes)); // Any member may start the resource from now on.
        }

        _previousView = newView;
    }

    /// <summary>
    /// Whether the missing members may have started the resource, which is possible in a pair or where quorum is
    /// ignored. They count each node of this view as one copy, which may leave them room for a clone instance
    /// (a-split-pair-keeps-to-clone-max). They can also attach a lost remote node, and fencing them does not stop what
    /// they have started there (a-remote-node-that-changes-sides-is-fenced-before-a-takeover).
    /// </summary>
    private bool MayStartElsewhere(Resource resource, View newView) =>
        (resource.MaxActive > 1 || !view.Configuration.RemoteNodes.IsEmpty)
        && Authority.MayHaveRival(view.Configuration)
        && !newView.Nodes.Contains(view.Configuration.MemberNodes);
}
