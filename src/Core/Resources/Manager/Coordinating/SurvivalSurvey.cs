using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Predicts on the coordinator, for each member, whether the services would survive that member's failure.
/// </summary>
/// <remarks>
/// A member's query starts a survey. The survey computes one plan per step, and pauses after each step. The member
/// repeats its query and gets one more result each time. When an input changes, the results are discarded, and the next
/// query starts a new survey with a new number.
/// </remarks>
internal sealed class SurvivalSurvey(
    ManagerView view, Coordinator coordinator, OperatorDecisions decisions, RecoveryReadiness readiness)
{
    /// <summary>
    /// The pause between two steps is this time for each combination of a node and a resource. It is about three times
    /// what planning needs, so a survey leaves the coordinator idle most of the time.
    /// </summary>
    private const long PauseTicksPerPair = 2 * TimeSpan.TicksPerMicrosecond;

    private readonly List<NodeSurvival> _results = [];

    // The running survey; null if none runs. Each step makes one plan, and yields a node's result or null.
    private IEnumerator<NodeSurvival?>? _remainingSteps;

    // The inputs from which the results are computed; null before a survey has begun.
    private SurveyInputs? _inputs;
    private long _surveyNumber;
    private bool _isTimerSet;

    /// <summary>The survey's current inputs; null unless the cluster is stable.</summary>
    private SurveyInputs? CurrentInputs => coordinator is { IsStable: true, Plan.Executor: { } plan }
        ? new SurveyInputs(
            view.Id, view.QuorumForecast, plan.Schedule, decisions.State, coordinator.Confinement.Nodes,
            readiness.Version,
            coordinator.PromotionScores.Electable, DoubtfulMembers)
        : null;

    /// <summary>The members with a known fault, such as a full disk, that may make a start fail.</summary>
    private DoubtfulNodes DoubtfulMembers =>
        DoubtfulNodes.Find(view.Configuration, coordinator.Reports.Table, coordinator.Disks.Full);

    public static TimeSpan GetPauseBetweenSteps(ClusterConfiguration cluster) =>
        new(PauseTicksPerPair * cluster.AllNodes.Count * (cluster.Resources.Count + 1));

    /// <summary>Answers a member's query with at most one result, and starts a survey if there is none.</summary>
    public void OnQuery(Instant now, NodeId from, SurvivalWanted query, Effects effects)
    {
        DiscardIfOutdated();

        // The reason why no forecast is possible now; empty if one is possible.
        var whyUnknown = "";
        var isQueryOfCurrentView = view.IsReportToThisHead(from, query.View);
        if (!isQueryOfCurrentView) whyUnknown = "the membership is changing";
        else if (CurrentInputs is null) whyUnknown = DescribeInstability();

        // Start a survey if none has begun, once every member has reported its readiness.
        var canForecast = whyUnknown == "";
        if (canForecast && _inputs is null && readiness.TryCollectReports(now, effects))
        {
            _inputs = CurrentInputs;
            _remainingSteps = EnumerateSteps(coordinator.BuildSituation(coordinator.Reports)).GetEnumerator();
            ScheduleNextStep(effects);
        }

        // Send the first result that the asking member lacks. Known is the number of results that it has copied. If it
        // copied them from another survey, it lacks all results of this one.
        var firstMissing = query.Survey == _surveyNumber ? query.Known : 0;
        var next = canForecast ? _results.ElementAtOrDefault(firstMissing) : null;
        effects.Send(from, new SurvivalReport(query.View, query.Number, _surveyNumber, whyUnknown, next));
    }

    public void RunNextStep(Effects effects)
    {
        _isTimerSet = false;
        DiscardIfOutdated();
        if (_remainingSteps is null || !_remainingSteps.MoveNext())
        {
            _remainingSteps = null;
            return;
        }

        if (_remainingSteps.Current is { } result) _results.Add(result);
        ScheduleNextStep(effects);
    }

    private IEnumerable<NodeSurvival?> EnumerateSteps(Situation situation) =>
        situation.Members
            .Select(node => new NodeFailureForecast(situation, node, view.Self, readiness, DoubtfulMembers))
            .SelectMany(forecast => forecast.Predict());

    /// <summary>
    /// Discards the survey if its inputs have changed. The survey reads the coordinator's live tables, so further steps
    /// would mix old and new inputs.
    /// </summary>
    private void DiscardIfOutdated()
    {
        if (_inputs is null || _inputs == CurrentInputs) return;
        _inputs = null;
        _remainingSteps = null;
        _results.Clear();
        _surveyNumber++;
    }

    private void ScheduleNextStep(Effects effects)
    {
        if (!_isTimerSet) effects.After(GetPauseBetweenSteps(view.Configuration), new SurveyDue());
        _isTimerSet = true;
    }

    private string DescribeInstability()
    {
        var cluster = view.Configuration;
        var plan = coordinator.Plan;
        // The nodes that are to be fenced or are not known off, except detached ones whose resources are left alone.
        var lost = plan.Fence | (plan.NotKnownOff - plan.SparedNodes);
        if (!lost.IsEmpty)
            return $"the cluster has yet to recover from the loss of {string.Join(", ", lost.Select(cluster.NameOf))}";
        // A passing obstacle is a temporary one.
        var groupIndex = Array.FindIndex(plan.Obstacles, obstacle => obstacle.IsPassing);
        return groupIndex >= 0
            ? $"{cluster.Groups[groupIndex].Id} is not at rest: {plan.Obstacles[groupIndex].Describe(cluster)}"
            : "the cluster is changing";
    }

    /// <summary>The inputs on which a survey depends. They are only compared, to detect a change.</summary>
    /// <param name="Schedule">Stands for the scheduler's input, from which the schedule was computed.</param>
    private sealed record SurveyInputs(
        ViewId View, QuorumForecast Quorum, ClusterSchedule Schedule, OperatorState Decisions,
        NodeSet Confined, long Readiness, object Electable, DoubtfulNodes DoubtfulMembers);
}
