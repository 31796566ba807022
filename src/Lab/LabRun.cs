using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>One run of a scenario on real nodes, from its beginning to its end.</summary>
/// <remarks>
/// The run boots the lab, starts the scenario's steps and clients, and then runs the lab's event loop. After anything
/// has happened, it evaluates the invariants (<c>Promise</c> in the API), the scenario's claims, and the meters, which
/// measure values such as downtime. It ends at a failure, at the time limit, or once all steps and clients are done and
/// the cluster has stayed recovered for a while.
/// </remarks>
public sealed class LabRun
{
    /// <summary>How long the cluster must stay fully recovered after the last step before the run ends.</summary>
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromSeconds(5);

    private readonly Scenario _scenario;
    private readonly ulong _seed;
    private readonly LabCluster _lab;
    private readonly StepDriver _steps;

    // The workloads that send commands to a component, and those that use the client protocol.
    private readonly CommandWorkloadRunner _commandClients;
    private readonly IClientWorkload[] _clients;

    private readonly ClaimJudge _claims;
    private readonly PromiseJudge _invariants;
    private readonly MeterPanel _meters;
    private readonly ComponentStatusWatcher _components;
    private readonly List<KeyEvent> _timeline = [];
    private readonly Action<KeyEvent> _listener;

    // Since when the cluster has been fully recovered after the last step; null while it is not.
    private TimeSpan? _recoveredSince;

    // The deadline of a claim for which a timer was last set.
    private TimeSpan? _scheduledDeadline;

    // Set when a step ends the run early.
    private bool _isStopped;

    private LabRun(
        Scenario scenario, ulong seed, string folder, Action<KeyEvent> listener, LogFormat logFormat, LabStack stack)
    {
        _scenario = scenario;
        _seed = seed;
        _listener = listener;
        // The lab and the step driver need each other, so the lab gets a callback to a driver that is created later.
        StepDriver? steps = null;
        _lab = new LabCluster(scenario, folder, seed, step => steps?.IsDone(step) ?? false, Report, stack)
        {
            LogFormat = logFormat,
        };
        _clients =
        [
            .. from workload in scenario.Workloads
               where workload.Kind.Command is null
               select PortableWorkloads.Create(_lab.Clients, workload, keepsLatencies: true),
        ];
        _lab.Truth.Clients = [.. _clients.Select(workload => workload.RecordedHistory).OfType<IClientTimes>()];
        _claims = new ClaimJudge(scenario) { Histories = PortableWorkloads.CollectHistories(_clients) };
        _invariants = new PromiseJudge(
            _lab.Truth, scenario.Testbed, scenario.Expect, offence => Report(node: null, new PromiseBroken(offence)));
        _meters = new MeterPanel(_lab.Truth, scenario.Testbed);
        _components = new ComponentStatusWatcher(_lab.Truth, scenario.Testbed.Story, Report);
        // The stage carries out the steps. Before each fault it exempts the invariants that cannot hold under it.
        var stage = new LabStage(
            _lab, decision => _invariants.Excuse(decision.Verb), _invariants.Fail, () => _isStopped = true);
        _steps = new StepDriver(scenario.Steps, stage, _claims);
        steps = _steps;
        _commandClients = new CommandWorkloadRunner(stage, scenario.Workloads);
    }

    /// <summary>Runs a scenario. Call this only inside the namespaces that <see cref="LabLauncher"/> creates.</summary>
    /// <param name="listener">Receives each event as it happens, on the lab's thread.</param>
    public static LabResult Run(
        Scenario scenario, ulong seed, string folder, Action<KeyEvent> listener, LogFormat logs = LogFormat.Text) =>
        Run(scenario, seed, folder, listener, logs, LabStack.Ocf);

    internal static LabResult Run(
        Scenario scenario, ulong seed, string folder, Action<KeyEvent> listener, LogFormat logFormat, LabStack stack)
    {
        if (stack == LabStack.Pacemaker)
        {
            // Keep only the invariants that can be judged under Pacemaker.
            Promise[] judged = [.. scenario.Expect.Promises.Where(PacemakerLimits.IsJudged)];
            scenario = scenario with { Expect = scenario.Expect with { Promises = judged } };
        }

        var run = new LabRun(scenario, seed, folder, listener, logFormat, stack);
        using (run._lab) return run.Run();
    }

    private LabResult Run()
    {
        var loop = _lab.Loop;
        _lab.Boot();
        _steps.Start();
        _commandClients.Start();
        foreach (var workload in _clients) workload.Begin();
        loop.Run(IsOver, _lab.Check, Evaluate);
        var values = _meters.Finish();
        var valuesForLimits = _meters.GetValuesForLimits(values);
        // A step whose trigger never fired is no error in the simulator, where other seeds may fire it. The lab has
        // only this run, so report the step.
        if (loop.Now >= _scenario.Limit && (_steps.BlockingStep ?? _steps.FirstUnstartedStep) is { } step)
            _invariants.RecordUnfinishedStep(step);
        // Cut short means that the run reached its time limit after its last fault.
        var isCutShort = loop.Now >= _scenario.Limit && !_steps.HasActiveSteps && AreClientsDone;
        return new LabResult(
            _seed, _claims.Finish(loop.Now), LimitJudge.Judge(_scenario, _seed, valuesForLimits),
            _invariants.Results(isCutShort), _scenario.Expect.Named, values, _timeline, ListReplacedAgents(), loop.Now)
        {
            Remarks = _claims.ListRemarks(valuesForLimits, _lab.Truth),
        };
    }

    /// <summary>Evaluates the invariants, claims and meters after anything has happened.</summary>
    private void Evaluate()
    {
        var now = _lab.Loop.Now;
        _components.Check();
        _invariants.Look(Aspect.All);
        _claims.Observe(now, _lab.Truth);
        _meters.Look();
        // All observers have now seen the new events, so clear them.
        _lab.Truth.Observed();
        if (_claims.NextDeadline is not { } deadline || deadline == _scheduledDeadline) return;
        _scheduledDeadline = deadline;
        // The empty timer wakes the loop, so that the claims are evaluated again at their deadline.
        _lab.Loop.After(deadline > now ? deadline - now : TimeSpan.Zero, () => { });
    }

    private bool AreClientsDone => _commandClients.IsFinished && _clients.All(workload => workload.IsFinished);

    private bool IsOver()
    {
        var now = _lab.Loop.Now;
        if (_isStopped || now >= _scenario.Limit || _invariants.AnyFailed || _claims.AnyFailed) return true;
        if (!_steps.AllDone || !AreClientsDone) return false;
        // Under Pacemaker, recovery is not judged, so it is enough that the cluster has settled.
        if (_lab.Pacemaker is not null) return _lab.Rest.IsSettled && _claims.AllDecided;
        var isRecovered = _invariants.IsComplete(now - _steps.LastActivity);
        if (!isRecovered)
        {
            _recoveredSince = null;
            return false;
        }

        _recoveredSince ??= now;
        return now - _recoveredSince >= QuietPeriod && _claims.AllDecided;
    }

    private void Report(NodeId? node, Happening labEvent)
    {
        // The lab is null while its own constructor reports events.
        var ticks = _lab is null ? 0 : _lab.Loop.Now.Ticks;
        var keyEvent = KeyEvent.Create(ticks, number: 0, node, labEvent, _scenario.Cluster);
        _timeline.Add(keyEvent);
        _listener(keyEvent);
    }

    /// <summary>Lists the resources for which the lab runs its own agent instead of the scenario's.</summary>
    private List<string> ListReplacedAgents() =>
        [.. _scenario.Cluster.Resources.Where(each => each.Agent != LabAgents.GetAgentName(each))
            .Select(each => $"{each.Id} ({each.Agent})")];
}
