namespace Ocf.Scenarios;

/// <summary>
/// Judges the claims of a scenario in one run. The world (the simulator or the lab) reports every change and every step
/// to it, in order, and asks for the results at the end. Time may be virtual or real, and never goes backwards.
/// </summary>
public sealed class ClaimJudge
{
    private readonly ClaimTracker[] _trackers;
    private readonly HashSet<int> _stepsThatRan = [];

    // By the index of each fault step that has chosen its targets: whether any of its faults has hit a node.
    private readonly Dictionary<int, bool> _hasHitNodeByStep = [];

    /// <summary>The concrete faults that each step has injected.</summary>
    private readonly Dictionary<int, Verb[]> _faultsByStep = [];

    public ClaimJudge(Scenario scenario)
    {
        Scenario = scenario;
        _trackers = [.. scenario.Expect.Claims.Select(CreateTracker)];
    }

    public Scenario Scenario { get; }

    /// <summary>
    /// What clients have observed so far: one history for each of the scenario's workloads, in order.
    /// </summary>
    public IReadOnlyList<WorkloadHistory> Histories { get; init; } = [];

    /// <summary>Whether any claim has failed. A failure is final, so the run may end.</summary>
    public bool AnyFailed
    {
        get
        {
            foreach (var tracker in _trackers)
                if (tracker.Failure is not null)
                    return true;
            return false;
        }
    }

    /// <summary>The number of claims that have failed because something expected did not happen.</summary>
    internal int LivenessFailures
    {
        get
        {
            var count = 0;
            foreach (var tracker in _trackers)
                if (tracker.Failure is { Kind: FailureKind.Liveness })
                    count++;
            return count;
        }
    }

    /// <summary>Whether no claim is waiting for anything. Running longer then only adds coverage.</summary>
    public bool AllDecided
    {
        get
        {
            foreach (var tracker in _trackers)
                if (!tracker.IsDecided)
                    return false;
            return true;
        }
    }

    /// <summary>
    /// The next moment in which time alone decides a claim (a deadline, the end of a hold, the edge of a window), or
    /// null. An observation is due then even if nothing changes.
    /// </summary>
    public TimeSpan? NextDeadline
    {
        get
        {
            TimeSpan? next = null;
            foreach (var tracker in _trackers)
                if (tracker.NextDeadline is { } deadline && (next is null || deadline < next))
                    next = deadline;
            return next;
        }
    }

    /// <summary>Evaluates the claims. Called when something has changed or a deadline is reached.</summary>
    public void Observe(TimeSpan virtualNow, IFacts facts)
    {
        foreach (var tracker in _trackers)
            if (tracker.Failure is null)
                tracker.Observe(virtualNow, facts);
    }

    /// <summary>
    /// Records that the step with that index in <see cref="Scenario.Steps"/> runs, for the first time or again. Called
    /// before the step's effects are observed.
    /// </summary>
    public void StepRan(int step, TimeSpan virtualNow)
    {
        _stepsThatRan.Add(step);
        foreach (var tracker in _trackers) tracker.OnStepStarted(step, virtualNow);
    }

    /// <summary>Records that a step has finished.</summary>
    public void StepDone(int step, TimeSpan virtualNow)
    {
        foreach (var tracker in _trackers) tracker.OnStepFinished(step, virtualNow);
    }

    /// <summary>Ends the run. Returns one result for each claim, in the order of the file.</summary>
    public IReadOnlyList<ClaimResult> Finish(TimeSpan virtualNow)
    {
        var results = new List<ClaimResult>();
        foreach (var tracker in _trackers) results.Add(tracker.Failure ?? tracker.Finish(virtualNow));
        return results;
    }

    /// <summary>Records the targets that a fault step has chosen.</summary>
    internal void RecordDecision(ResolvedVerb decision)
    {
        if (decision.Verb.Kind.Role != VerbRole.Fault) return;
        var step = decision.Step.Index;
        _hasHitNodeByStep[step] = _hasHitNodeByStep.GetValueOrDefault(step) || decision.HasEffect;
        _faultsByStep[step] = [.. _faultsByStep.GetValueOrDefault(step, []), .. decision.Actions];
    }

    /// <summary>Returns remarks on the evidence that the finished run lacks, such as steps that never ran.</summary>
    /// <param name="values">The metric values by which the scenario's limits are judged.</param>
    internal IReadOnlyList<Remark> ListRemarks(IReadOnlyDictionary<string, IReadOnlyList<long>> values, IFacts facts) =>
    [
        .. ListStepRemarks(facts),
        .. _trackers.Select(tracker => tracker.Remark).OfType<Remark>(),
        .. from limit in Scenario.Expect.Limits.DistinctBy(limit => limit.Metric)
           where values.GetValueOrDefault(limit.Metric, []).Count == 0
           select new Remark(
               RemarkKind.MetricWithoutValue, limit.Metric, limit.Line,
               $"{limit.Metric} has no value, so its limit was not judged"),
    ];

    private IEnumerable<Remark> ListStepRemarks(IFacts facts)
    {
        // A swarm generates its steps, and many of them wait for a condition that only some runs reach.
        var isGeneratedBySwarm = Scenario.FeatureIndexes.Count > 0;
        if (isGeneratedBySwarm) yield break;
        foreach (var step in Scenario.Steps)
        {
            if (DescribeMissingEffect(step.Index, facts) is not { } problem) continue;
            var name = step.Id == "" ? $"{step.Index + 1}" : $"'{step.Id}'";
            var subject = step.Id == "" ? $"step {name}" : step.Id;
            yield return new Remark(
                RemarkKind.StepNeverRan, subject, step.Line, $"step {name} ({step.Verb.Kind.Name}) {problem}");
        }
    }

    /// <summary>Says why the step had no effect; null if it had one.</summary>
    private string? DescribeMissingEffect(int step, IFacts facts)
    {
        if (!_stepsThatRan.Contains(step)) return "never ran";
        var hasHitNoNode = _hasHitNodeByStep.TryGetValue(step, out var hasHitNode) && !hasHitNode;
        if (hasHitNoNode) return "hit no node";
        // Some faults take effect only later, when a certain action of a resource runs on the node.
        var faults = _faultsByStep.GetValueOrDefault(step, []);
        var hasTakenEffect = faults is [] || faults.Any(each => each.HasTakenEffect(facts));
        return hasTakenEffect ? null : "had no effect, because that action did not run there afterwards";
    }

    private ClaimTracker CreateTracker(Claim claim) => claim.Kind switch
    {
        ClaimKind.Eventually => new EventuallyTracker(Scenario, claim),
        ClaimKind.Recovers => new RecoveryTracker(Scenario, claim),
        ClaimKind.History => new HistoryTracker(Scenario, claim, this),
        _ => new WindowTracker(Scenario, claim),
    };
}
