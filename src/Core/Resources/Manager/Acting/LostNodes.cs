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
internal sealed class LostNodes(ManagerView view)
{
    private readonly NodeSet[] _mayRun =
        [.. Enumerable.Repeat(view.Configuration.AllNodes, view.Configuration.Resources.Count)];

    // By resource: the members that did not run it when the last view began.
    private readonly NodeSet[] _idle = new NodeSet[view.Configuration.Resources.Count];
    private View? _last = view.Current;

    /// <summary>By resource: the nodes that may run it, if they are neither members nor off.</summary>
    public IReadOnlyList<NodeSet> MayRun => _mayRun;

    /// <summary>Updates the sets for a new view from the previous view's reports, before those are discarded.</summary>
    /// <param name="mayBeHandled">An operator may have started the group by hand, which no report shows.</param>
    public void Begin(View begun, MemberReports reports, OrderedActions actions, Predicate<ResourceGroup> mayBeHandled)
    {
        // Whether this node coordinated the previous view, and no other quorate view can have come in between.
        var follows = _last is { } last && last.Coordinator == view.Self && begun.After == last.Id.Packed;
        Invariant.That(_last is null || begun.Id.CompareTo(_last.Id) > 0);
        Invariant.That(_last is null || _last.Nodes.Contains(reports.Reported));
        var reported = _last is null ? NodeSet.Empty : _last.Nodes & reports.Reported;
        // An orphan may be any resource under a previous id.
        var withOrphans = reported.Where(reports.Orphans.AreOn);
        var staying = NodeSet.Empty;
        foreach (var node in begun.Nodes)
            if (_last?.IncarnationOf(node) == begun.IncarnationOf(node))
                staying += node;
        for (var i = 0; i < _mayRun.Length; i++)
        {
            var isKnown = follows && !MayStartElsewhere(view.Configuration.Resources[i], begun)
                && !mayBeHandled(SchedulerModel.Of(view.Configuration).GroupOf(i));
            if (!isKnown)
            {
                _mayRun[i] = view.Configuration.AllNodes;
                _idle[i] = NodeSet.Empty;
            }
            _mayRun[i] |= begun.Nodes;
            if (!isKnown) continue;
            // A member that has not reported got no action, so it is still idle
            // (lost-large-packets-are-found-before-a-failover). But the first part of its report may show that a probe
            // found the resource.
            var idle = (reports.Table.In(i, ResourceState.Stopped) & reported) | (_idle[i] - reported);
            foreach (var node in idle)
                if (actions.HasOn(i, node) || withOrphans.Contains(node)
                    || reports.Table[node, i].State is not (ResourceState.Stopped or ResourceState.Unknown))
                    idle -= node;
            // An idle member that is now lost cannot be running the resource.
            _mayRun[i] -= idle - begun.Nodes;
            _idle[i] = idle & staying;
            Invariant.That(_mayRun[i].Contains(begun.Nodes)); // Any member may start the resource from now on.
        }

        _last = begun;
    }

    /// <summary>
    /// Whether the missing members may have started the resource, which is possible in a pair or where quorum is
    /// ignored. They count each node of this view as one copy, which may leave them room for a clone instance
    /// (a-split-pair-keeps-to-clone-max). They can also attach a lost remote node, and fencing them does not stop what
    /// they have started there (a-remote-node-that-changes-sides-is-fenced-before-a-takeover).
    /// </summary>
    private bool MayStartElsewhere(Resource resource, View begun) =>
        (resource.MaxActive > 1 || !view.Configuration.RemoteNodes.IsEmpty)
        && Authority.MayHaveRival(view.Configuration)
        && !begun.Nodes.Contains(view.Configuration.MemberNodes);
}
