using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>One run of a scenario on real nodes, from its beginning to its end.</summary>
public sealed class LabRun
{
    /// <summary>How long the cluster must stay fully recovered after the last step before the run ends.</summary>
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(5);

    private readonly Scenario _scenario;
    private readonly ulong _seed;
    private readonly LabCluster _lab;
    private readonly StepDriver _steps;
    private readonly CommandClients _commands;
    private readonly IClientWorkload[] _clients;
    private readonly ClaimJudge _judge;
    private readonly PromiseJudge _invariants;
    private readonly MeterPanel _meters;
    private readonly ComponentStory _components;
    private readonly List<KeyEvent> _story = [];
    private readonly Action<KeyEvent> _listener;
    private TimeSpan? _wholeSince;
    private TimeSpan? _nextDeadline;
    private bool _isStopped;

    private LabRun(
        Scenario scenario, ulong seed, string folder, Action<KeyEvent> listener, LogFormat logs, LabStack stack)
    {
        _scenario = scenario;
        _seed = seed;
        _listener = listener;
        // The lab and the step driver need each other, so the lab gets a callback to a driver that is created later.
        StepDriver? steps = null;
        _lab = new LabCluster(scenario, folder, seed, step => steps?.IsDone(step) ?? false, Report, stack)
        {
            LogFormat = logs,
        };
        _clients =
        [
            .. from workload in scenario.Workloads
               where workload.Kind.Command is null
               select PortableWorkloads.Make(_lab.Clients, workload, keepsLatencies: true),
        ];
        _lab.Truth.Clients = [.. _clients.Select(workload => workload.Seen).OfType<IClientTimes>()];
        _judge = new ClaimJudge(scenario) { Histories = PortableWorkloads.HistoriesOf(_clients) };
        _invariants = new PromiseJudge(
            _lab.Truth, scenario.Testbed, scenario.Expect, offence => Report(node: null, new PromiseBroken(offence)));
        _meters = new MeterPanel(_lab.Truth, scenario.Testbed);
        _components = new ComponentStory(_lab.Truth, scenario.Testbed.Story, Report);
        var stage = new LabStage(
            _lab, decision => _invariants.Excuse(decision.Verb), _invariants.Fail, () => _isStopped = true);
        _steps = new StepDriver(scenario.Steps, stage, _judge);
        steps = _steps;
        _commands = new CommandClients(stage, scenario.Workloads);
    }

    /// <summary>Runs a scenario. Call this only inside the namespaces that <see cref="LabLauncher"/> creates.</summary>
    /// <param name="listener">Receives each event as it happens, on the lab's thread.</param>
    public static LabResult Run(
        Scenario scenario, ulong seed, string folder, Action<KeyEvent> listener, LogFormat logs = LogFormat.Text) =>
        Run(scenario, seed, folder, listener, logs, LabStack.Ocf);

    internal static LabResult Run(
        Scenario scenario, ulong seed, string folder, Action<KeyEvent> listener, LogFormat logs, LabStack stack)
    {
        if (stack == LabStack.Pacemaker)
        {
            Promise[] judged = [.. scenario.Expect.Promises.Where(PacemakerLimits.IsJudged)];
            scenario = scenario with { Expect = scenario.Expect with { Promises = judged } };
        }

        var run = new LabRun(scenario, seed, folder, listener, logs, stack);
        using (run._lab) return run.Run();
    }

    private LabResult Run()
    {
        var loop = _lab.Loop;
        _lab.Boot();
        _steps.Begin();
        _commands.Begin();
        foreach (var workload in _clients) workload.Begin();
        loop.Run(IsOver, _lab.Check, Judge);
        var values = _meters.Finish();
        var forLimits = _meters.ValuesForLimits(values);
        // The simulator leaves a trigger that never fires to other seeds. The lab has only this run, so report it.
        if (loop.Now >= _scenario.Limit && (_steps.Blocked ?? _steps.NotBegun) is { } step)
            _invariants.NoteUnfinished(step);
        var isCutShort = loop.Now >= _scenario.Limit && !_steps.AreUnderWay && AreClientsDone;
        return new LabResult(
            _seed, _judge.Finish(loop.Now), LimitJudge.Judge(_scenario, _seed, forLimits),
            _invariants.Results(isCutShort), _scenario.Expect.Named, values, _story, Replaced(), loop.Now)
        {
            Remarks = _judge.Remarks(forLimits, _lab.Truth),
        };
    }

    /// <summary>Evaluates the invariants, claims and meters after anything has happened.</summary>
    private void Judge()
    {
        var now = _lab.Loop.Now;
        _components.Check();
        _invariants.Look(Aspect.All);
        _judge.Observe(now, _lab.Truth);
        _meters.Look();
        _lab.Truth.Observed();
        if (_judge.NextDeadline is not { } deadline || deadline == _nextDeadline) return;
        _nextDeadline = deadline;
        // The empty timer wakes the loop, so that the claims are evaluated again at their deadline.
        _lab.Loop.After(deadline > now ? deadline - now : TimeSpan.Zero, () => { });
    }

    private bool AreClientsDone => _commands.AreOver && _clients.All(workload => workload.IsOver);

    private bool IsOver()
    {
        var now = _lab.Loop.Now;
        if (_isStopped || now >= _scenario.Limit || _invariants.AnyFailed || _judge.AnyFailed) return true;
        if (!_steps.AllDone || !AreClientsDone) return false;
        if (_lab.Pacemaker is not null) return _lab.Rest.IsSettled && _judge.AllDecided;
        if (!_invariants.IsComplete(now - _steps.LastActivity))
        {
            _wholeSince = null;
            return false;
        }

        _wholeSince ??= now;
        return now - _wholeSince >= Calm && _judge.AllDecided;
    }

    private void Report(NodeId? node, Happening what)
    {
        // The lab is null while its own constructor reports events.
        var ticks = _lab is null ? 0 : _lab.Loop.Now.Ticks;
        var change = KeyEvent.Of(ticks, number: 0, node, what, _scenario.Cluster);
        _story.Add(change);
        _listener(change);
    }

    private List<string> Replaced() =>
        [.. _scenario.Cluster.Resources.Where(each => each.Agent != LabAgents.RealOf(each))
            .Select(each => $"{each.Id} ({each.Agent})")];
}
