using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// A snapshot of the whole cluster's resources, which any member can show to its clients. The coordinator already has
/// this state. Any other member requests fresh reports from all members, and computes the same plan that the
/// coordinator computes from them. In this file, a <c>Situation</c> is the planner's input.
/// </summary>
internal sealed class ClusterOverview(ManagerView view, Coordinator coordinator)
{
    // All members report to the view's "head", which is also the coordinator if the view has quorum. A node that is not
    // the head uses these three fields for the reports that it has requested, and for what it has computed from them.
    private readonly MemberReports _requestedReports = new(view);
    private Plan? _plan;
    private ActionLimits? _limits;

    /// <summary>Whether the members' reports were requested, and not all have arrived yet.</summary>
    public bool IsGathering { get; private set; }

    /// <summary>The number of times that this node has begun to request reports from all members.</summary>
    public long RoundCount { get; private set; }

    /// <summary>Whether every member of the view has reported.</summary>
    public bool HasAllReports => Reports.AreComplete;

    /// <summary>The members' reports that this node has received so far.</summary>
    public MemberReports Reports => view.IsHead ? coordinator.Reports : _requestedReports;

    /// <summary>
    /// The coordinator's plan or, on another member that has all reports, the same plan computed locally.
    /// </summary>
    public Plan Plan
    {
        get
        {
            if (view.IsHead) return coordinator.Plan;
            _plan ??= Planner.Make(coordinator.BuildSituation(_requestedReports));
            return _plan;
        }
    }

    /// <summary>The planner's input from whatever this node knows, even if that is incomplete.</summary>
    public Situation PartialSituation => coordinator.BuildSituation(Reports);

    /// <summary>
    /// The planner's input for a dry run; null without quorum, or while a member has not reported. The planner normally
    /// waits until the replicated state has caught up. A dry run must not wait, so the state is marked as current
    /// unless it is known to be stale.
    /// </summary>
    public Situation? CurrentSituation
    {
        get
        {
            if (!view.MayAct || !HasAllReports) return null;
            var situation = coordinator.BuildSituation(Reports);
            return situation.IsStale ? situation : situation with { StateFreshness = StateFreshness.Current };
        }
    }

    /// <summary>Discards the reports of the previous view, which are out of date.</summary>
    public void Clear()
    {
        Invariant.That(view.Current is not null);
        _requestedReports.BeginView(view.Current);
        IsGathering = false;
        _plan = null;
        _limits = null;
    }

    public void OnReconfigured(Effects effects)
    {
        _requestedReports.OnReconfigured();
        _plan = null;
        _limits = null;
        Invariant.That(!HasAllReports);
        if (IsGathering && !view.IsOutdated) RequestReports(effects);
    }

    /// <summary>
    /// Requests fresh reports from the members. <c>ClusterPictureTaken</c> is raised once all have arrived, or at once
    /// if there is nothing to request.
    /// </summary>
    public void RequestReports(Effects effects)
    {
        if (view.Current is null || view.IsHead)
        {
            effects.Raise(new ClusterPictureTaken());
            return;
        }

        // If reports are being gathered already, keep those that have arrived, and ask only for the missing ones.
        if (!IsGathering)
        {
            _requestedReports.BeginView(view.Current);
            RoundCount++;
        }

        Invariant.That(view.Members.Contains(_requestedReports.Reported));
        IsGathering = true;
        _plan = null;
        _limits = null;
        _requestedReports.RequestMissingReports(view.Current, effects);
    }

    /// <summary>Records one part of a member's report of its resources.</summary>
    public void OnNodeReport(NodeId from, NodeReport report, Effects effects)
    {
        Invariant.That(!view.IsHead);
        if (!IsGathering || !view.IsFromMember(from, report.View) || !_requestedReports.IsNextPart(from, report))
            return;
        for (var i = 0; i < report.Statuses.Count; i++)
            // A negative index means that the entry matches no configured resource.
            if (_requestedReports.FindResourceIndex(report, i) is >= 0 and var resource)
                _requestedReports.Table.Set(from, resource, report.Statuses[i].Status);
        if (_requestedReports.RecordPart(from, report)) NotifyIfComplete(effects);
    }

    /// <summary>Records a member's report about itself, such as whether it is leaving.</summary>
    public void OnMemberReport(NodeId from, MemberReport report, Effects effects)
    {
        Invariant.That(!view.IsHead);
        if (!IsGathering || !view.IsFromMember(from, report.View)) return;
        _requestedReports.ApplyMemberReport(from, report);
        NotifyIfComplete(effects);
    }

    /// <summary>Returns what keeps the group from running, or why this node cannot know that.</summary>
    public Obstacle GetObstacle(ResourceGroup group)
    {
        Invariant.That(view.Configuration.Groups[group.Index] == group);
        if (view.IsCoordinator) return coordinator.Plan.Obstacles[group.Index];
        // A head that is not the coordinator has no quorum.
        if (view.IsHead || !view.MayAct) return Obstacle.Of(ObstacleKind.NoQuorum);
        return HasAllReports ? Plan.Obstacles[group.Index] : Obstacle.Of(ObstacleKind.NotCoordinator);
    }

    /// <summary>A sentence for an operator: what keeps the group from running in full. Empty if it runs.</summary>
    public string ExplainNotRunning(ResourceGroup group)
    {
        var obstacle = GetObstacle(group);
        if (obstacle.Kind == ObstacleKind.WaitsForAction && ExplainThrottling(group) is { } explanation)
            return explanation;
        return obstacle.Kind == ObstacleKind.NoNodeMayRunIt
            ? Plan.Explanations.ExplainNoNode(group)
            : obstacle.Describe(view.Configuration);
    }

    /// <summary>
    /// Explains why the group is not as the operator wants it: it does not run, or does not run on the node to which it
    /// was moved. Empty if it runs as wanted, or is disabled.
    /// </summary>
    public string ExplainDeviation(ResourceGroup group)
    {
        if (GetObstacle(group).Kind == ObstacleKind.Disabled) return "";
        var explanation = ExplainNotRunning(group);
        if (explanation != "") return explanation;
        var situation = coordinator.BuildSituation(Reports);
        if (situation.Preferred[group.Index] is not { } preferredNode) return "";
        // The nodes on which the group runs or, for a clone with roles, is promoted.
        var currentNodes = situation.HomesOf(group);
        return currentNodes.IsEmpty || currentNodes.Contains(preferredNode)
            ? ""
            : Plan.Explanations.ExplainFailedMove(group, currentNodes.Lowest, preferredNode);
    }

    /// <summary>
    /// Returns the reasons for and against running the group on each node; empty if the situation is unknown.
    /// </summary>
    public IReadOnlyList<PlaceVerdict> ExplainPlacement(ResourceGroup group) =>
        CurrentSituation is { } situation
            ? [.. ScheduleExplainer.Explain(situation).GetNodeVerdicts(group).Select(ExplainRemoval)]
            : [];

    /// <summary>
    /// Corrects the reason for a node that is being removed, which the planner treats as being in standby.
    /// </summary>
    private PlaceVerdict ExplainRemoval(PlaceVerdict verdict) =>
        (coordinator.DrainingNodes & view.Members).Contains(verdict.Node)
            ? verdict with { Text = "is being removed from the cluster" }
            : verdict;

    /// <summary>Describes the limit that holds back a due action of the group; null if none does.</summary>
    private string? ExplainThrottling(ResourceGroup group)
    {
        var cluster = view.Configuration;
        var situation = coordinator.BuildSituation(Reports);
        var limits =
            view.IsCoordinator ? coordinator.Actions.Limits : _limits ??= ActionLimits.FromSituation(situation);
        foreach (var action in Plan.Executor?.GetDueActions(group) ?? [])
        {
            var isInProgress = situation.UnderWay(action.Resource, action.Node) is not null;
            if (isInProgress || limits.FindReachedLimit(action, notification: null) is not { } limit) continue;
            // Expect is the first step of a live migration, so the text calls it "migration".
            var actionName = action.Action == AgentAction.Expect ? "migration" : action.Action.Word();
            return $"the {actionName} of "
                + $"{cluster.Resources[action.Resource].Id} on {cluster.NameOf(action.Node)} waits for "
                + $"other actions: "
                + $"{limit} is reached";
        }

        return null;
    }

    private void NotifyIfComplete(Effects effects)
    {
        Invariant.That(IsGathering);
        if (!_requestedReports.AreComplete) return;
        IsGathering = false;
        effects.Raise(new ClusterPictureTaken());
    }
}
