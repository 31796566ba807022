using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Runs a scenario's steps on one cluster stack, and records what happens so that Ocf and Pacemaker can be compared.
/// Claims are not judged, so the run continues even if one is violated. The steps begin once the cluster has started
/// its resources, because the stacks boot at different speeds.
/// </summary>
/// <remarks>
/// The stack is the cluster software under test: Ocf, or Pacemaker with Corosync. A "rest" is a period in which the
/// cluster has nothing left to do. The placement and the views are recorded only at rest: before a step, and at the
/// end. A step consists of verbs, each of which is one action, such as injecting a fault.
/// </remarks>
internal sealed class RecordedRun
{
    /// <summary>
    /// The minimum idle time that counts as rest. A shorter one may be only a gap between two actions.
    /// </summary>
    private static readonly TimeSpan MinRestDuration = TimeSpan.FromSeconds(2);

    private readonly Scenario _scenario;
    private readonly LabCluster _lab;
    private readonly StepDriver _steps;
    private readonly List<RecordedEvent> _fencings = [];
    private readonly List<RecordedEvent> _refusals = [];
    private readonly List<RecordedOutage> _outages = [];
    private readonly List<RecordedRest> _rests = [];

    /// <summary>For the id of each resource that is down, when its outage began. See <see cref="Now"/>.</summary>
    private readonly Dictionary<string, double> _downSince = [];

    /// <summary>For the line of each step, how many verbs that step has carried out.</summary>
    private readonly Dictionary<int, int> _verbCounts = [];

    /// <summary>Why the run cannot reach its end. Null as long as nothing has gone wrong.</summary>
    private string? _unfinishedReason;

    /// <summary>Whether a step of the scenario has ended the run.</summary>
    private bool _isStopped;

    private RecordedRun(Scenario scenario, ulong seed, string folder, LabStack stack)
    {
        _scenario = scenario;
        _lab = new LabCluster(
            scenario, folder, seed, step => _steps?.IsDone(step) ?? false, OnLabEvent, stack, isRecording: true);
        var stage = new LabStage(_lab, OnVerbAboutToRun, reason => _unfinishedReason = reason, () => _isStopped = true);
        _steps = new StepDriver(scenario.Steps, stage, new ClaimJudge(scenario));
    }

    /// <summary>The time of the recording, in seconds since the lab was created.</summary>
    private double Now => _lab.Loop.Age.TotalSeconds;

    /// <summary>
    /// Runs and records a scenario. Call this only inside the namespaces that <see cref="LabLauncher"/> creates.
    /// </summary>
    public static Recording Run(Scenario scenario, ulong seed, string folder, LabStack stack)
    {
        var run = new RecordedRun(scenario, seed, folder, stack);
        using (run._lab) run.Play();
        return new Recording(
            scenario.Text, seed, run._lab.Calls.Calls, run._fencings, run._refusals, run._outages, run._rests,
            run._unfinishedReason);
    }

    private void Play()
    {
        _lab.Boot();
        // Wait until the cluster has started its resources. The scenario's times count from then.
        if (!RunUntil(() => _lab.Rest.Duration > MinRestDuration)) return;
        _lab.Loop.RestartClock();
        _steps.Start();
        // "Settled" means at rest for so long that every monitor has run, and would have found a remaining fault.
        var hasFinished = RunUntil(() => _isStopped || (_steps.AllDone && _lab.Rest.IsSettled));
        // Line 0 marks the rest at the end of the run, which no step follows.
        if (hasFinished) RecordRest(line: 0, verbNumber: 0, verb: "");
    }

    /// <summary>Runs the lab until the condition holds. Returns false if the run failed or reached its limit.</summary>
    private bool RunUntil(Func<bool> isDone)
    {
        _lab.Loop.Run(
            () => isDone() || _unfinishedReason is not null || _lab.Loop.Now > _scenario.Limit, _lab.Check,
            RecordOutages);
        if (!isDone())
            _unfinishedReason ??= "the run reached its 'limit' before the cluster was at rest after the last step";
        return _unfinishedReason is null;
    }

    /// <summary>
    /// Notes the beginning or end of each resource's outage. A promotable resource is down while it has no primary.
    /// </summary>
    private void RecordOutages()
    {
        _unfinishedReason ??= _lab.Changes.Failure;
        foreach (var resource in _lab.Cluster.Resources)
        {
            var truth =
            // For a promotable resource, ActiveOn holds only the nodes on which it is promoted.
                resource.IsPromotable ? _lab.Truth.Promotion(resource.Index) : _lab.Truth.Resource(resource.Index);
            if (truth.ActiveOn.IsEmpty) _downSince.TryAdd(resource.Id, Now);
            else if (_downSince.Remove(resource.Id, out var since)) _outages.Add(new(resource.Id, since, Now));
        }

        // Clear the oracle's lists of new events, which no checker reads in a recorded run.
        _lab.Truth.Observed();
    }

    /// <summary>Records the state of the cluster just before a step acts, if the cluster is at rest.</summary>
    private void OnVerbAboutToRun(ResolvedVerb resolvedVerb)
    {
        // A verb that only controls the flow of the scenario, such as a wait, does not act on the cluster.
        if (resolvedVerb.Verb.Kind.Role == VerbRole.Course) return;
        var line = resolvedVerb.Step.Line;
        _verbCounts[line] = _verbCounts.GetValueOrDefault(line) + 1;
        if (_lab.Rest.Duration >= MinRestDuration) RecordRest(line, _verbCounts[line], resolvedVerb.Verb.Kind.Name);
    }

    /// <summary>Records the configuration, the placement and the views of the cluster at rest.</summary>
    /// <param name="line">The line of the step that is about to act.</param>
    /// <param name="verbNumber">How many verbs that step has carried out, including the next one.</param>
    /// <param name="verb">The name of the next verb.</param>
    private void RecordRest(int line, int verbNumber, string verb)
    {
        var at = Now;
        var clusterFile = LabClusterFile.Write(_lab.Deployed);
        var placement =
            from resource in _lab.Cluster.Resources
            from node in _lab.Nodes
            where _lab.Truth.ActiveOn(resource.Index).Contains(node.Id)
            select new RecordedInstance(
                resource.Id, node.Name, _lab.Truth.PromotedOn(resource.Index).Contains(node.Id));
        // Each partition is recorded once, as its coordinator sees it.
        var views =
            from node in _lab.Nodes
            let view = _lab.Truth.ViewOf(node.Id)
            where view is not null && view.Coordinator == node.Id
            select new RecordedView(
                [.. view.Nodes.Select(_lab.Cluster.NameOf)], _lab.Truth.Quorate(node.Id),
                // Whether Pacemaker has abandoned its last plan of actions.
                _lab.Pacemaker?.HasGivenUp(node.Id) == true);
        _rests.Add(new RecordedRest(at, line, verbNumber, verb, clusterFile, [.. placement], [.. views]));
    }

    private void OnLabEvent(NodeId? node, Happening labEvent)
    {
        // Read the newly logged calls of resource agents.
        _lab.Calls.Refresh();
        if (labEvent is FenceAnswered(var target, PowerOutcome.Off)) _fencings.Add(new(Now, _lab[target].Name));
        // An event of this kind says that an operator's command had no effect.
        if (labEvent.Kind == "no-effect") _refusals.Add(new(Now, labEvent.Describe(_lab.Cluster)));
    }
}
