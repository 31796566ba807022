using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Monitoring;

/// <summary>
/// Records views, the nodes that join and leave with them, and quorum in the cluster and in each zone.
/// </summary>
internal sealed class ViewRecorder(ChangeHistory history)
{
    /// <summary>
    /// How long a starting node may lack quorum before that is reported. Every node starts without it.
    /// </summary>
    private static readonly TimeSpan FirstQuorumTimeout = TimeSpan.FromMinutes(1);

    // The most recent views, oldest first. The last one is the current view.
    private readonly List<ViewSummary> _recent = [];

    // The paths of the zones that have quorum. The empty path stands for the whole cluster.
    private readonly SortedSet<string> _quorateScopes = new(StringComparer.Ordinal);

    // By node index: the last incarnation that has announced its departure.
    private readonly ulong[] _departedIncarnations = new ulong[NodeSet.Capacity];

    // The last recorded view, with its remote nodes counted as members; null before the first.
    private View? _view;

    // Whether the cluster's quorum, or its lack, has been recorded in this incarnation.
    private bool _hasReportedQuorum;

    public Instant StartedAt { get; set; }

    public IReadOnlyList<ViewSummary> Recent => _recent;

    public void OnGoodbye(NodeId node, ulong incarnation) =>
        _departedIncarnations[node.Index] = Math.Max(_departedIncarnations[node.Index], incarnation);

    public void OnQuorumDecided(QuorumDecided decided)
    {
        var view = decided.View;
        if (view.Id.Epoch == 0) return; // This node is a remote node that has not attached to a member yet.

        // While the decision is pending, the previous quorum state stays in force.
        var isQuorate = decided.IsPending ? history.Standing.IsQuorate : decided.Quorate;

        // The history stamps each change with this view number and quorum state, so set them before recording any.
        history.Standing = new Standing(view.Id.Packed, isQuorate);
        if (view.Id != _view?.Id) OnViewInstalled(view.WithRemotes());
        _recent[^1] = _recent[^1] with { IsQuorate = decided.Quorate };
        if (decided.IsPending) return;

        // Record each scope whose quorum has changed: first the whole cluster (the empty path), and then each zone.
        var zones = ZoneQuorum.GetOrCreate(history.Configuration);
        foreach (var scope in ZoneTree.GetZonePaths(history.Configuration.Nodes).Prepend(""))
        {
            var hasQuorum = zones.IsQuorate(scope, view.Nodes & history.Configuration.AllNodes, isQuorate);
            var hasChanged = hasQuorum ? _quorateScopes.Add(scope) : _quorateScopes.Remove(scope);
            if (hasChanged) RecordQuorumChange(scope, hasQuorum);
        }
    }

    /// <summary>Records the lack of quorum if this incarnation has not had any within the timeout.</summary>
    public void CheckFirstQuorum(Instant now)
    {
        if (!_hasReportedQuorum && now - StartedAt >= FirstQuorumTimeout)
            RecordQuorumChange(scope: "", hasQuorum: false);
    }

    private void RecordQuorumChange(string scope, bool hasQuorum)
    {
        var isWholeCluster = scope == "";
        if (isWholeCluster) _hasReportedQuorum = true;
        history.Add(new(
            hasQuorum ? ChangeKind.QuorumGained : ChangeKind.QuorumLost, history.SelfName, scope,
            hasQuorum ? "quorate" : "inquorate",
            $"{history.SelfName} has "
            + $"{(hasQuorum ? "quorum" : "no quorum")}{(scope == "" ? "" : $" in zone {scope}")}"));
    }

    /// <summary>Records a new view, and then the members that it has lost and gained.</summary>
    private void OnViewInstalled(View view)
    {
        string[] names = [.. view.Members.Select(member => history.Configuration.NameOf(member.Node))];
        history.Add(new(
            ChangeKind.ViewInstalled, names[0], Subject: "", "installed", $"view {view.Id}: {string.Join(", ", names)}",
            Count: names.Length));

        // _view and the last entry of _recent still describe the previous view, and list its members in the same order.
        foreach (var (index, member) in (_view?.Members ?? []).Index())
        {
            var isStillMember = view.IncarnationOf(member.Node) == member.Incarnation;
            if (isStillMember) continue;

            // Use the recorded name, because the node may have been removed from the configuration.
            var name = _recent[^1].Members[index];
            var hasLeftCleanly = _departedIncarnations[member.Node.Index] == member.Incarnation;
            history.Add(new(
                ChangeKind.NodeLeft,
                name,
                Subject: "",
                hasLeftCleanly ? "left" : "lost",
                name + (hasLeftCleanly ? " has left" : " is lost")));
        }

        // A node that has restarted is recorded twice: its old incarnation above, and its new one here.
        foreach (var (member, name) in view.Members.Zip(names))
        {
            var wasMember = _view?.IncarnationOf(member.Node) == member.Incarnation;
            if (!wasMember) history.Add(new(ChangeKind.NodeJoined, name, Subject: "", "member", $"{name} is a member"));
        }

        if (_recent.Count == Inventory.MaxViews) _recent.RemoveAt(0);

        // The caller fills in IsQuorate.
        _recent.Add(new ViewSummary(view.Id.Packed, history.WallClockMilliseconds, IsQuorate: false, names));
        _view = view;
    }
}
