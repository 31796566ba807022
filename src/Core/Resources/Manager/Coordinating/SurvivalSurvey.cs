using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Predicts on the coordinator, for each member, whether the services would survive its failure (paper 4.6). A survey
/// begins on request. It computes one plan per step, with a pause after each, and is valid until an input changes.
/// </summary>
internal sealed class SurvivalSurvey(
    ManagerView view, Coordinator coordinator, OperatorDecisions decisions, Readiness readiness)
{
    /// <summary>
    /// The pause for each pair of a node and a resource: about three times what planning takes for one.
    /// </summary>
    private const long PauseTicks = 2 * TimeSpan.TicksPerMicrosecond;

    private readonly List<NodeSurvival> _results = [];

    // The running survey; null if none runs. Each step makes one plan, and yields a node's result or null.
    private IEnumerator<NodeSurvival?>? _work;

    // The inputs from which the results are computed; null before a survey has begun.
    private Inputs? _inputs;
    private long _number;
    private bool _isArmed;

    /// <summary>The survey's current inputs; null unless the cluster is stable.</summary>
    private Inputs? Present => coordinator is { IsStable: true, Plan.Scheduled: { } plan }
        ? new Inputs(
            view.Id, view.Quorum, plan.Schedule, decisions.State, coordinator.Confined.Nodes, readiness.Version,
            coordinator.Scores.Electable, Doubtful)
        : null;

    private DoubtfulNodes Doubtful =>
        DoubtfulNodes.Of(view.Configuration, coordinator.Reports.Table, coordinator.Disks.Full);

    public static TimeSpan PauseIn(ClusterConfiguration cluster) =>
        new(PauseTicks * cluster.AllNodes.Count * (cluster.Resources.Count + 1));

    /// <summary>Answers a member's query with at most one result, and starts a survey if there is none.</summary>
    public void OnWanted(Instant now, NodeId from, SurvivalWanted wanted, Effects effects)
    {
        DropOutdated();
        var why = "";
        if (!view.IsReportFor(from, wanted.View)) why = "the membership is changing";
        else if (Present is null) why = WhyNotAtRest();

        if (why == "" && _inputs is null && readiness.TryGather(now, effects))
        {
            _inputs = Present;
            _work = Survey(coordinator.Observe(coordinator.Reports)).GetEnumerator();
            Arm(effects);
        }

        // Send the first result that the asker lacks. If its copy is of another survey, it lacks all.
        var firstMissing = wanted.Survey == _number ? wanted.Known : 0;
        var next = why == "" ? _results.ElementAtOrDefault(firstMissing) : null;
        effects.Send(from, new SurvivalReport(wanted.View, wanted.Number, _number, why, next));
    }

    public void OnDue(Effects effects)
    {
        _isArmed = false;
        DropOutdated();
        if (_work?.MoveNext() != true) _work = null;
        else if (_work.Current is { } result) _results.Add(result);
        if (_work is not null) Arm(effects);
    }

    private IEnumerable<NodeSurvival?> Survey(Situation now) =>
        now.Members.Select(node => new NodeLoss(now, node, view.Self, readiness, Doubtful))
            .SelectMany(loss => loss.Foresee());

    /// <summary>
    /// Discards the survey if its inputs have changed. It reads the coordinator's live tables, so it must not continue
    /// after that.
    /// </summary>
    private void DropOutdated()
    {
        if (_inputs is null || _inputs == Present) return;
        _inputs = null;
        _work = null;
        _results.Clear();
        _number++;
    }

    private void Arm(Effects effects)
    {
        if (!_isArmed) effects.After(PauseIn(view.Configuration), new SurveyDue());
        _isArmed = true;
    }

    private string WhyNotAtRest()
    {
        var cluster = view.Configuration;
        var plan = coordinator.Plan;
        var lost = plan.Fence | (plan.NotKnownOff - plan.Spared);
        if (!lost.IsEmpty)
            return $"the cluster has yet to recover from the loss of {string.Join(", ", lost.Select(cluster.NameOf))}";
        var group = Array.FindIndex(plan.Obstacles, each => each.IsPassing);
        return group >= 0
            ? $"{cluster.Groups[group].Id} is not at rest: {plan.Obstacles[group].Describe(cluster)}"
            : "the cluster is changing";
    }

    /// <summary>The inputs on which a survey depends. They are only compared, to detect a change.</summary>
    /// <param name="Schedule">Represents the scheduler input from which it was computed.</param>
    private sealed record Inputs(
        ViewId View, QuorumForecast Quorum, ClusterSchedule Schedule, OperatorState Decisions,
        NodeSet Confined, long Readiness, object Electable, DoubtfulNodes Doubtful);
}
