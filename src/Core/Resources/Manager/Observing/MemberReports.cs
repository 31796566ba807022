using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Collects, on the coordinator, what the members of the view have reported (paper 4.4.5). The link delivers in order
/// and exactly once while both sides run. But a report that arrives before the coordinator has installed the view is
/// lost, so the coordinator also requests missing reports.
/// </summary>
/// <remarks>
/// Each member sends two reports. Its resource report (<see cref="NodeReport"/>) has the state of every resource, and
/// may come in several parts. Its <see cref="MemberReport"/> has the rest, such as whether it is leaving.
/// </remarks>
internal sealed class MemberReports(ManagerView view)
{
    // By node: how many resources the parts of its report have covered so far.
    private int[] _reportedResourceCounts = new int[view.Configuration.Nodes.Count];
    private ResourceTable? _table;

    // The members whose resource report is complete, and those whose MemberReport has arrived, in this view.
    private NodeSet _nodesWithResourceReport;
    private NodeSet _nodesWithMemberReport;

    // The union of MemberReport.Remembered over all reports received, which backs the property Remembered.
    private NodeSet _remembered;

    // After a change of the configuration, the coordinator revokes the actions that it has sent. UpTo is the id of the
    // last revoked action, and Nodes holds the members that have yet to confirm the revocation. Such a member may still
    // begin a revoked action, which its report would not show.
    private (NodeSet Nodes, long UpTo) _pendingRevocation;

    /// <summary>
    /// The state of each resource on each node. Created lazily, because most incarnations never get a report.
    /// </summary>
    public ResourceTable Table => _table ??= new ResourceTable(view.Configuration);

    /// <summary>The reported orphans: resources that a node still has, but the configuration does not.</summary>
    public ReportedOrphans Orphans { get; } = new();

    /// <summary>The nodes that some member has seen in a view since it started, or has learned were seen.</summary>
    public NodeSet Seen { get; private set; }

    /// <summary>
    /// Nodes that earlier incarnations of some member have seen (<see cref="RememberedNodes"/>). At older protocol
    /// levels the members do not report them, so they are derived from the view.
    /// </summary>
    public NodeSet Remembered
    {
        get
        {
            var remembered = view.Current is { Level: < FeatureLevel.RememberedNodes } olderLevelView
                ? RememberedNodes.FromLastSeen(olderLevelView.LastSeen)
                : _remembered;
            return view.Configuration.AllNodes & remembered;
        }
    }

    /// <summary>Members of the view that have reported that they leave.</summary>
    public NodeSet Leaving { get; private set; }

    /// <inheritdoc cref="Situation.IsShuttingDown"/>
    public bool IsShuttingDown { get; private set; }

    /// <summary>The leaving members that report <see cref="MemberReport.IsDetaching"/>.</summary>
    public NodeSet Detaching { get; private set; }

    /// <summary>The leaving members that report <see cref="MemberReport.IsDetached"/>.</summary>
    public NodeSet Detached { get; private set; }

    /// <summary>Members that have sent both reports in this view: the resource report and the member report.</summary>
    public NodeSet Reported => _nodesWithResourceReport & _nodesWithMemberReport;

    /// <summary>Whether every member of the current view has reported in full.</summary>
    public bool AreComplete => view.Current is not null && Reported.Contains(view.Members);

    /// <summary>Discards the reports of the previous view, because only reports sent in the new view count.</summary>
    public void BeginView(View newView)
    {
        Seen |= newView.Nodes;
        _table?.Clear();
        IsShuttingDown = false;
        Orphans.Clear();
        Array.Clear(_reportedResourceCounts);
        _nodesWithResourceReport = NodeSet.Empty;
        _nodesWithMemberReport = NodeSet.Empty;
        Leaving = NodeSet.Empty;
        Detaching = NodeSet.Empty;
        Detached = NodeSet.Empty;
        _pendingRevocation = default;
        Invariant.That(!AreComplete);
    }

    /// <summary>Discards the resource reports, which describe the resources of the previous configuration.</summary>
    public void OnReconfigured()
    {
        _table = null;
        Seen &= view.Configuration.AllNodes;
        view.Configuration.AllNodes.MakeRoomIn(ref _reportedResourceCounts);
        Array.Clear(_reportedResourceCounts);
        _nodesWithResourceReport = NodeSet.Empty;
    }

    /// <summary>
    /// Begins to revoke the actions up to that id. Any member that has reported its resources may have been sent one,
    /// so its further reports are ignored until it has confirmed the revocation.
    /// </summary>
    public void BeginRevocation(long lastActionId) =>
        _pendingRevocation = (_pendingRevocation.Nodes | _nodesWithResourceReport, lastActionId);

    public void OnRevoked(NodeId from, ActionsRevoked revoked)
    {
        if (view.IsReportToThisHead(from, revoked.View) && revoked.UpTo >= _pendingRevocation.UpTo)
            _pendingRevocation.Nodes -= from;
    }

    /// <summary>Whether this part of a report follows the previous part, and may be accepted.</summary>
    public bool IsNextPart(NodeId from, NodeReport report)
    {
        // First is the index of the first resource in this part. A part with index 0 begins the report anew.
        var isInSequence = report.First == 0 || report.First == _reportedResourceCounts[from.Index];
        return isInSequence
            && view.IsCompatibleWith(report)
            && !_pendingRevocation.Nodes.Contains(from)
            // A member with orphans sends their list before its report, and that list must have arrived.
            && Orphans.HasListFor(from, report)
            && report.First + report.Statuses.Count <= view.Configuration.Resources.Count;
    }

    /// <summary>
    /// Returns this node's index of the resource at the given position in a report, or -1 if this node's configuration
    /// lacks it.
    /// </summary>
    public int FindResourceIndex(NodeReport report, int position) =>
        view.Configuration.FindResource(report.Statuses[position].Resource, report.First + position);

    /// <summary>
    /// Records that a part of a member's resource report has been applied. Returns true if it was the last part.
    /// </summary>
    public bool RecordPart(NodeId from, NodeReport report)
    {
        Invariant.That(view.Members.Contains(from) && IsNextPart(from, report));
        _reportedResourceCounts[from.Index] = report.First + report.Statuses.Count;
        Invariant.That(_reportedResourceCounts[from.Index] <= view.Configuration.Resources.Count);
        if (_reportedResourceCounts[from.Index] < view.Configuration.Resources.Count) return false;
        Orphans.ApplyListFor(from, report);
        _nodesWithResourceReport += from;
        return true;
    }

    public void ApplyMemberReport(NodeId from, MemberReport report)
    {
        Invariant.That(view.Members.Contains(from));
        Seen |= report.Seen & view.Configuration.AllNodes;
        // Seen must include every member. Otherwise a member that is lost later would be mistaken for a node that is
        // still booting.
        Invariant.That(Seen.Contains(view.Members));
        _remembered |= report.Remembered;
        if (report.Leaving) Leaving += from;
        IsShuttingDown |= report.StopsCluster;
        Detaching = report.IsDetaching ? Detaching + from : Detaching - from;
        Detached = report.IsDetached ? Detached + from : Detached - from;
        _nodesWithMemberReport += from;
    }

    /// <summary>
    /// Whether the member's full report has arrived. Until then, an update about a single resource is only a fragment.
    /// </summary>
    public bool HasAllResourcesOf(NodeId node) => _nodesWithResourceReport.Contains(node);

    /// <summary>
    /// Requests the reports that are missing. A member that installed the view first has reported before the
    /// coordinator was ready to receive it.
    /// </summary>
    public void RequestMissingReports(View currentView, Effects effects)
    {
        var unreported = currentView.Nodes - Reported;
        Invariant.That(unreported.Contains(_pendingRevocation.Nodes));

        // Repeat a pending revocation, because a member's resource report is ignored until it has confirmed.
        if (!_pendingRevocation.Nodes.IsEmpty && !view.IsOutdated)
            effects.Send(_pendingRevocation.Nodes, new RevokeActions(currentView.Id, _pendingRevocation.UpTo));
        effects.Send(unreported, new NodeReportWanted(currentView.Id));
        effects.Send(unreported, new MemberReportWanted(currentView.Id));
    }
}
