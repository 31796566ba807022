using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// A snapshot of the whole cluster's resources, which any member can show to its clients. The coordinator already has
/// this state. Any other member requests fresh reports from all members, and computes the same plan that the
/// coordinator computes from them.
/// </summary>
internal sealed class ClusterOverview(ManagerView view, Coordinator coordinator)
{
    // These three fields are used only when this node is not the head of the view, which is the member that
    // coordinates if the view is quorate. They hold the reports requested here, and what was computed from them.
    private readonly MemberReports _own = new(view);
    private Plan? _plan;
    private ActionLimits? _limits;

    /// <summary>Whether the members' reports were requested, and not all have arrived yet.</summary>
    public bool IsGathering { get; private set; }

    /// <summary>The number of times that this node has begun to request reports from all members.</summary>
    public long Rounds { get; private set; }

    /// <summary>Whether every member of the view has reported.</summary>
    public bool IsWhole => Reports.AreComplete;

    /// <summary>The members' reports that this node has received so far.</summary>
    public MemberReports Reports => view.IsHead ? coordinator.Reports : _own;

    /// <summary>
    /// The coordinator's plan or, on another member that has all reports, the same plan computed locally.
    /// </summary>
    public Plan Plan => view.IsHead ? coordinator.Plan : _plan ??= Planner.Make(coordinator.Observe(_own));

    /// <summary>The planner's input from whatever this node knows, even if that is incomplete.</summary>
    public Situation Known => coordinator.Observe(Reports);

    /// <summary>
    /// The current situation; null without quorum, or while a member has not reported. A dry run does not wait for the
    /// replicated state.
    /// </summary>
    public Situation? Now
    {
        get
        {
            if (!view.IsQuorate || !IsWhole) return null;
            var situation = coordinator.Observe(Reports);
            return situation.IsStale ? situation : situation with { Currency = StateCurrency.Current };
        }
    }

    /// <summary>Discards the reports of the previous view, which are out of date.</summary>
    public void Forget()
    {
        Invariant.That(view.Current is not null);
        _own.Begin(view.Current);
        IsGathering = false;
        _plan = null;
        _limits = null;
    }

    public void OnReconfigured(Effects effects)
    {
        _own.OnReconfigured();
        _plan = null;
        _limits = null;
        Invariant.That(!IsWhole);
        if (IsGathering && !view.IsOutdated) OnWanted(effects);
    }

    /// <summary>
    /// Requests fresh reports from the members. <c>ClusterPictureTaken</c> is raised once all have arrived, or at once
    /// if there is nothing to request.
    /// </summary>
    public void OnWanted(Effects effects)
    {
        if (view.Current is null || view.IsHead)
        {
            effects.Raise(new ClusterPictureTaken());
            return;
        }

        if (!IsGathering)
        {
            _own.Begin(view.Current);
            Rounds++;
        }

        Invariant.That(view.Members.Contains(_own.Reported));
        IsGathering = true;
        _plan = null;
        _limits = null;
        _own.AskMissing(view.Current, effects);
    }

    public void OnNodeReport(NodeId from, NodeReport report, Effects effects)
    {
        Invariant.That(!view.IsHead);
        if (!IsGathering || !view.IsFromMember(from, report.View) || !_own.IsNextPart(from, report)) return;
        for (var i = 0; i < report.Statuses.Count; i++)
            if (_own.ResourceAt(report, i) is >= 0 and var resource)
                _own.Table.Set(from, resource, report.Statuses[i].Status);
        if (_own.RecordPart(from, report)) ReportOnceWhole(effects);
    }

    public void OnMemberReport(NodeId from, MemberReport report, Effects effects)
    {
        Invariant.That(!view.IsHead);
        if (!IsGathering || !view.IsFromMember(from, report.View)) return;
        _own.ApplyMemberReport(from, report);
        ReportOnceWhole(effects);
    }

    /// <summary>Returns what keeps the group from running, or why this node cannot know that.</summary>
    public Obstacle ObstacleOf(ResourceGroup group)
    {
        Invariant.That(view.Configuration.Groups[group.Index] == group);
        if (view.IsCoordinator) return coordinator.Plan.Obstacles[group.Index];
        if (view.IsHead || !view.IsQuorate) return Obstacle.Of(ObstacleKind.NoQuorum);
        return IsWhole ? Plan.Obstacles[group.Index] : Obstacle.Of(ObstacleKind.NotCoordinator);
    }

    /// <summary>A sentence for an operator: what keeps the group from running in full. Empty if it runs.</summary>
    public string WhyNotRunning(ResourceGroup group)
    {
        var obstacle = ObstacleOf(group);
        if (obstacle.Kind == ObstacleKind.WaitsForAction && WhyThrottled(group) is { } why) return why;
        return obstacle.Kind == ObstacleKind.NoNodeMayRunIt
            ? Plan.Why.WhyNowhere(group)
            : obstacle.Describe(view.Configuration);
    }

    /// <summary>
    /// Like <see cref="WhyNotRunning"/>, but empty for a group that should be stopped, and not empty for one that does
    /// not run where it was moved.
    /// </summary>
    public string WhyNotAsWanted(ResourceGroup group)
    {
        if (ObstacleOf(group).Kind == ObstacleKind.Disabled) return "";
        var why = WhyNotRunning(group);
        if (why != "") return why;
        var situation = coordinator.Observe(Reports);
        if (situation.Preferred[group.Index] is not { } wanted) return "";
        var places = situation.HomesOf(group);
        return places.IsEmpty || places.Contains(wanted) ? "" : Plan.Why.WhyNotMoved(group, places.Lowest, wanted);
    }

    /// <summary>
    /// Returns the reasons for and against running the group on each node; empty if the situation is unknown.
    /// </summary>
    public IReadOnlyList<PlaceVerdict> WeighPlaces(ResourceGroup group) =>
        Now is { } now ? [.. Explanations.Of(now).Places(group).Select(NameRemoval)] : [];

    /// <summary>
    /// Corrects the reason for a node that is being removed, which the planner treats as being in standby.
    /// </summary>
    private PlaceVerdict NameRemoval(PlaceVerdict place) => (coordinator.Draining & view.Members).Contains(place.Node)
        ? place with { Text = "is being removed from the cluster" }
        : place;

    /// <summary>Describes the limit that holds back a due action of the group; null if none does.</summary>
    private string? WhyThrottled(ResourceGroup group)
    {
        var cluster = view.Configuration;
        var situation = coordinator.Observe(Reports);
        var limits = view.IsCoordinator ? coordinator.Actions.Limits : _limits ??= ActionLimits.In(situation);
        foreach (var due in Plan.Scheduled?.DueFor(group) ?? [])
            if (situation.UnderWay(due.Resource, due.Node) is null && limits.Reached(due, update: null) is { } limit)
                return $"the {(due.Action == AgentAction.Expect ? "migration" : due.Action.Word())} of "
                    + $"{cluster.Resources[due.Resource].Id} on {cluster.NameOf(due.Node)} waits for other actions: "
                    + $"{limit} is reached";
        return null;
    }

    private void ReportOnceWhole(Effects effects)
    {
        Invariant.That(IsGathering);
        if (!_own.AreComplete) return;
        IsGathering = false;
        effects.Raise(new ClusterPictureTaken());
    }
}
