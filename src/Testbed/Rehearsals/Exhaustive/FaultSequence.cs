using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Drives one run of an exhaustive rehearsal: it injects a sequence of faults, repairs them, and measures the outcome.
/// Every action is logged as a scenario step, so that the run can be replayed.
/// </summary>
/// <remarks>
/// The cluster is "calm" when nothing has changed for long enough (<see cref="IsCalm"/>). A "transition" is a moment of
/// the recovery, such as a new view or a fencing request (<see cref="TransitionDetector"/>). A run goes as follows:
/// <list type="number">
/// <item>When the cluster is calm for the first time, the first fault is injected.</item>
/// <item>
/// Right after a fault, and at each transition, <c>choose</c> decides whether the next fault is injected now. At the
/// latest it is injected when the cluster is calm again. Each such decision is a "choice point" of the search.
/// </item>
/// <item>When the cluster is calm after the last fault, the faults are undone and the nodes are switched on.</item>
/// <item>When it is calm again, the operator commands among the faults, such as a standby, are reverted.</item>
/// <item>A service that is still down after that counts as needing a command.</item>
/// </list>
/// </remarks>
/// <param name="leadingFaults">
/// The first faults of the sequence, which are fixed instead of chosen. A null entry ends the sequence.
/// </param>
/// <param name="choose">
/// The choice function of Coyote, the engine that enumerates the runs. Given n, it returns a number from 0 to n - 1.
/// </param>
internal sealed class FaultSequence(SearchSpace space, SearchedFault?[] leadingFaults, Func<int, int> choose)
{
    /// <summary>
    /// The maximum number of attempts to switch nodes on. One is not enough, because a machine can be fenced again.
    /// </summary>
    private const int MaxRepairAttempts = 4;

    /// <summary>
    /// The delay between an event and the action that it triggers. If both had the same time, the replay would run the
    /// step before the event.
    /// </summary>
    private static readonly TimeSpan OneTick = new(1);

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly RunObserver _observer = new(space.Cluster.Services);
    private readonly TransitionDetector _transitions = new(space.IsFull);

    /// <summary>The faults injected so far, each with the words that describe its moment in reports.</summary>
    private readonly List<(SearchedFault Fault, string When)> _injected = [];

    private readonly List<LoggedStep> _steps = [];

    /// <summary>The services that were found down when the repair began, or after it had ended.</summary>
    private readonly HashSet<RehearsedService> _unrecovered = [];

    /// <summary>The scenario step that runs this sequence; null until that step begins.</summary>
    private StepExecution? _run;

    private World? _world;
    private Action _onFinished = () => { };

    /// <summary>The fault that is waiting for its moment; null once all faults have been injected.</summary>
    private SearchedFault? _nextFault;

    /// <summary>The broken machines, which must stay off until the repair even if a device reboots them.</summary>
    private NodeSet _nodesKeptOff;

    private bool _isInjectionScheduled;

    /// <summary>Whether a service was still down after all repairs.</summary>
    private bool _needsCommand;

    private int _repairAttempts;

    /// <summary>When a machine, a resource or a view last changed, or this sequence last acted.</summary>
    private TimeSpan _lastChange;

    /// <summary>
    /// When a transition last occurred for the first time, or a phase began. Unlike <see cref="_lastChange"/>, it
    /// stands still while the cluster only repeats itself.
    /// </summary>
    private TimeSpan _lastNewTransition;

    private TimeSpan _lastPollTime;

    /// <summary>Called with the cluster's facts when the cluster is calm for the first time.</summary>
    public Action<IFacts>? OnFirstCalm { get; init; }

    /// <summary>
    /// The number of choice points that this run met for the first time. The search tries choice 0 first, so an earlier
    /// run has already passed every point up to this run's last nonzero choice. Only the points after that are new.
    /// </summary>
    public int NewChoicePoints { get; private set; }

    private IScenarioHost Stage => Run.Host;

    private StepExecution Run => _run ?? throw new InvariantViolation("the sequence has not begun");

    private World World => _world ?? throw new InvariantViolation("the run has not begun");

    private bool HasRepairBegun => _repairAttempts > 0;

    /// <summary>
    /// Whether the sequence has only one fault, and that fault is not repaired yet. Such a run waits for longer than
    /// any timer of the cluster, so that each fault's late effects are seen at least once.
    /// </summary>
    private bool IsSingleFaultInForce => !HasRepairBegun && _nextFault is null && _injected.Count == 1;

    /// <summary>
    /// The services that should be up: all except those that an operator has disabled, and those that depend on them.
    /// </summary>
    private IEnumerable<RehearsedService> ExpectedServices => space.Cluster.RunningServices.Where(service =>
        !_injected.Exists(each => each.Fault.DisabledService is { } disabled && service.DependsOn(disabled)));

    /// <summary>Runs the scenario with this sequence appended as its last step, and returns the outcome.</summary>
    /// <returns>Null if a fault found no target, because the run then equals a shorter sequence.</returns>
    public SequenceOutcome? Execute(ulong seed)
    {
        var scenario = space.Scenario;
        var step = new Step(
            scenario.Steps.Count,
            Id: "",
            new(SpanDistribution.Zero, SpanDistribution.Zero, When: null),
            Repeat: null,
            For: null,
            new SequenceVerb(this), Line: 0);
        var run = ScenarioRunner.Run(
            scenario with { Steps = [.. scenario.Steps, step] }, seed,
            new RunOptions { StopAtFailure = false, Listener = Observe });

        // A run that stopped before its next fault is discarded, unless it has already failed.
        var hasUninjectedFault = _nextFault is not null;
        if (hasUninjectedFault && run.Verdict != Verdict.Failed) return null;
        if (!HasRepairBegun) RecordUnrecoveredServices();

        // Find the longest outage among the services that recovered without help.
        var downtimes =
            ExpectedServices.Except(_unrecovered).Select(service => (service, Time: GetTotalDowntime(service)))
                .ToList();
        var (longestDown, downtime) = downtimes.DefaultIfEmpty().MaxBy(each => each.Time);

        // A "remedy" event means that the simulated operator has followed the advice of a node's status.
        var needsCommand = _needsCommand || run.Story.Any(each => each.What.Kind == "remedy");
        var needWithoutCommand = _unrecovered.Count > 0 ? OperatorNeed.Repair : OperatorNeed.None;
        return new SequenceOutcome
        {
            Seed = seed,
            Faults = [.. _injected.Select(each => each.Fault.Title + each.When)],
            Steps =
                [.. _steps.Select(each => $"{each}"), .. run.Verdict == Verdict.Failed ? CreateFinalWaitStep() : []],
            Broken = [.. Failure.FindAll(run).Select(ToBrokenInvariant)],
            Undecided = run.Undecided.Select(each => each.Why).FirstOrDefault(),
            Exemptions = [.. run.Promises.SelectMany(each => each.Exemptions).Distinct()],
            Operator = needsCommand ? OperatorNeed.Command : needWithoutCommand,
            DownUntilRepaired = [.. space.Cluster.RunningServices.Where(_unrecovered.Contains).Select(each => each.Id)],
            DowntimeSeconds = JsonText.ToSeconds(downtime),
            LongestDown = downtime > TimeSpan.Zero ? longestDown.Id : null,
        };

        // A failure belongs either to an invariant (Promise), whose result tells the cause, or to something else.
        BrokenInvariant ToBrokenInvariant(Failure failure) =>
            run.Promises.FirstOrDefault(each => each.Promise == failure.Promise) is { } result
                ? new(failure.Id, Hazards.IsUnsafe(result.Promise), failure.Explanation)
                {
                    Cause = Hazards.FindCause(result, space.Cluster.Original),
                }
                : new(failure.Id, failure.Kind == FailureKind.Safety, failure.Explanation);
    }

    /// <summary>
    /// Returns a step that makes the replay wait as long as this run did. A scenario ends when the cluster is calm, but
    /// the search may have waited longer for the failure.
    /// </summary>
    private string[] CreateFinalWaitStep() => _steps is [.., var last] && _lastPollTime > last.At
        ? [$"at: {TimeText.Write(_lastPollTime)}, wait: {{until: \"true\"}}"]
        : [];

    private void RecordUnrecoveredServices() =>
        _unrecovered.UnionWith(ExpectedServices.Where(service => !_observer.IsUp(service)));

    /// <summary>Returns the total downtime of a service since the first fault.</summary>
    private TimeSpan GetTotalDowntime(RehearsedService service) => _steps is [var first, ..]
        ? new(_observer.OutagesSince(service, first.At).Sum(each => each.Until - each.From))
        : TimeSpan.Zero;

    private void Begin(StepExecution run, Action done)
    {
        _run = run;
        _onFinished = done;
        _nextFault = leadingFaults[0];
        PollUntilFinished();
    }

    /// <summary>Notes each change of the simulated world, and offers the next fault at a new transition.</summary>
    private void Observe(World world, Aspect changed)
    {
        _world = world;
        _observer.Observe(world, changed);
        if (_run is null) return;
        if ((changed & (Aspect.Machines | Aspect.Resources | Aspect.Views)) != 0) _lastChange = Stage.Now;

        // A broken machine must stay off, even if a fence device has just switched it on.
        var hasRevivedNode = (changed & Aspect.Machines) != 0 && !_nodesKeptOff.Where(Stage.Facts.HasPower).IsEmpty;
        if (hasRevivedNode) Stage.Schedule(OneTick, PowerOffRevivedNodes);

        if (_transitions.Observe(world, Stage.Facts, changed) is not { } transition) return;
        _lastChange = _lastNewTransition = Stage.Now;
        if (_injected.Count > 0) OfferInjection($", when {transition}");
    }

    /// <summary>Powers broken machines off again after a fence device has rebooted them.</summary>
    private void PowerOffRevivedNodes()
    {
        if (_nodesKeptOff.Where(Stage.Facts.HasPower) is { IsEmpty: false } revived)
            ExecuteStep(new PowerOff(NodeSelector.Of(revived)), $"power-off: {FormatNodeList(revived)}");
    }

    /// <summary>Lets the search choose whether the next fault is injected at this moment.</summary>
    /// <param name="when">Describes the moment, as a suffix for the fault's title in reports.</param>
    private void OfferInjection(string when)
    {
        if (_isInjectionScheduled || _nextFault is not { } fault || !CanInject(fault)) return;
        var injectsNow = Choose(2) != 0;
        if (!injectsNow) return;
        _isInjectionScheduled = true;
        Stage.Schedule(OneTick, () => Inject(fault, when));
    }

    /// <summary>
    /// Returns whether the fault has a target now. A lasting fault, which stays in force until the repair, is not
    /// injected twice.
    /// </summary>
    private bool CanInject(SearchedFault fault) => fault.IsApplicable(Stage.Facts)
        && (fault.LastingSteps.Count == 0 || !_injected.Exists(each => each.Fault == fault));

    /// <summary>Lets the search pick a number below the count, and updates <see cref="NewChoicePoints"/>.</summary>
    private int Choose(int count)
    {
        var chosen = choose(count);
        NewChoicePoints = chosen == 0 ? NewChoicePoints + 1 : 0;
        return chosen;
    }

    private void Inject(SearchedFault fault, string when)
    {
        _injected.Add((fault, when));
        _transitions.Reset();
        _isInjectionScheduled = false;
        _nodesKeptOff |= fault.NodesKeptOff;
        _lastChange = _lastNewTransition = Stage.Now;

        // Lasting steps stay in force until the repair undoes them. Transient steps end by themselves.
        foreach (var text in fault.LastingSteps)
        {
            var verb = (DirectVerb)space.StepOf(text).Verb;
            _steps.Add(new LoggedStep(Stage.Now, text) { Undo = Run.ExecuteUntilUndone(verb), Kind = verb.Kind });
        }

        foreach (var text in fault.TransientSteps) ExecuteStep(space.StepOf(text).Verb, text, space.StepOf(text).For);
        _nextFault = ChooseNextFault();
        OfferInjection(", at the same time");
    }

    /// <summary>Returns the fault that follows the injected ones; null ends the sequence.</summary>
    private SearchedFault? ChooseNextFault()
    {
        if (_injected.Count < leadingFaults.Length) return leadingFaults[_injected.Count];
        if (_injected.Count >= space.Depth) return null;
        // Choice 0 gives the index -1, which stands for no further fault.
        var index = Choose(space.Faults.Count + 1) - 1;
        return space.Faults.ElementAtOrDefault(index);
    }

    private void ExecuteStep(Verb verb, string text, SpanDistribution? duration = null)
    {
        _steps.Add(new LoggedStep(Stage.Now, text));
        Run.Execute(verb, duration, () => _lastChange = Stage.Now);
    }

    /// <summary>Polls the cluster, and calls <see cref="TryStartNextPhase"/> whenever it has settled.</summary>
    private void PollUntilFinished() => Stage.Schedule(PollInterval, () =>
    {
        _lastPollTime = Stage.Now;
        // Stop at a fence loop: it never ends, and the rest of the run would reveal nothing more about the
        // configuration.
        if (Stage is SimStage stage && stage.HasInvariantFailed(ServicesTestbed.NoFenceLoop))
        {
            Stage.Stop();
            return;
        }

        var isReadyForNextPhase = !_isInjectionScheduled && IsCalm();
        var isFinished = isReadyForNextPhase && !TryStartNextPhase();
        if (isFinished) _onFinished();
        else PollUntilFinished();
    });

    /// <summary>
    /// Returns whether the cluster has settled. A cluster that loops never stops changing, so it counts as calm once it
    /// has shown no new transition for a long time.
    /// </summary>
    private bool IsCalm()
    {
        var now = Stage.Now;
        var calmWaits = space.Waits;

        // Before the repair, keep waiting while the cluster must still recover a service in spite of the faults.
        if (!HasRepairBegun && HasUnmetDemands(ServicesTestbed.ServedDuringFaults)) return false;

        // Busy is the longest wait. After it, the cluster counts as calm whatever the checks below would say.
        if (now - _lastNewTransition >= calmWaits.Busy) return true;
        var isAnyNodeBusy =
            World.Nodes.Any(node => node.IsBooting || (node.IsHealthy && node.Agents.IsRunningNonMonitorAction));
        if (isAnyNodeBusy) return false;

        // If everything is repaired and a service is still down, only the longest wait above ends the run. A hung call
        // to a fence device may outlast the repair, so it is too early to conclude that a command is needed.
        var expected = HasRepairBegun ? GetServicesExpectedAfterRepair() : ExpectedServices;
        var isRecoveryPending = !expected.All(_observer.IsUp) || HasUnnoticedFailure();
        if (isRecoveryPending && IsFullyRepaired()) return false;

        var wait = GetRequiredQuietTime(isRecoveryPending);
        // A fault may take some time to have any effect, so add the longest such latency.
        if (!HasRepairBegun) wait += _injected.Select(each => each.Fault.Latency).DefaultIfEmpty().Max();
        var isQuiet = now - _lastChange >= wait;

        // A looping cluster is never quiet. It gets the extra time of a service that is down to show something new.
        var isOnlyRepeating = now - _lastNewTransition >= wait + calmWaits.Down;
        var hasStartupEnded = now >= calmWaits.Start;
        return hasStartupEnded && (isQuiet || isOnlyRepeating);
    }

    /// <summary>Whether a resource has started or ended without any agent having reported that yet.</summary>
    private bool HasUnnoticedFailure() =>
        space.Cluster.Cluster.Resources.Any(each => !World.Truth.Resource(each.Index).UnnoticedChangeOn.IsEmpty);

    private bool IsFullyRepaired() =>
        HasRepairBegun && _steps.TrueForAll(each => each.Undo is null) && AreAllNodesUp();

    private bool AreAllNodesUp() => Stage.Cluster.AllNodes.Where(Stage.Facts.IsUp) == Stage.Cluster.AllNodes;

    /// <summary>Returns how long nothing must change before the cluster counts as calm in its current state.</summary>
    /// <param name="isRecoveryPending">Whether a service is down, or a resource has died unnoticed.</param>
    private TimeSpan GetRequiredQuietTime(bool isRecoveryPending)
    {
        var calmWaits = space.Waits;
        if (IsSingleFaultInForce) return calmWaits.Busy;
        if (!_observer.UncleanNodes.IsEmpty) return calmWaits.Unfenced;
        // Down is the wait while a recovery or a fencing may still come, and Up the wait while all is well.
        return isRecoveryPending || _observer.MayFenceLater ? calmWaits.Down : calmWaits.Up;
    }

    /// <summary>Returns whether the invariant would demand more of the cluster if the run ended now.</summary>
    private bool HasUnmetDemands(Promise invariant) => Stage is SimStage stage && stage.HasUnmetDemands(invariant);

    /// <summary>
    /// Returns the services that should be up during the repair. Those that an operator has disabled count only once
    /// all steps are reverted.
    /// </summary>
    private IEnumerable<RehearsedService> GetServicesExpectedAfterRepair() =>
        _steps.Exists(each => each.Undo is not null) ? ExpectedServices : space.Cluster.RunningServices;

    /// <summary>Takes the next action once the cluster is calm: injects the next fault, or repairs.</summary>
    /// <returns>False if nothing is left to do.</returns>
    private bool TryStartNextPhase()
    {
        _lastChange = _lastNewTransition = Stage.Now;
        if (_injected.Count == 0) OnFirstCalm?.Invoke(Stage.Facts);
        if (_nextFault is { } fault)
        {
            if (CanInject(fault)) Inject(fault, _injected.Count == 0 ? "" : ", when the cluster is calm");
            // The fault has no target even in the calm cluster, so this sequence cannot happen.
            else Stage.Stop();
            return true;
        }

        if (!HasRepairBegun)
        {
            // If a service is down although the cluster should have recovered it, a repair would hide that defect. So
            // end with the faults in force, and let the invariant 'converges' (L1) report it.
            var isServiceDown = !ExpectedServices.All(_observer.IsUp);
            if (isServiceDown && HasUnmetDemands(ResourcesTestbed.Converges)) return false;
            RecordUnrecoveredServices();
        }

        if (TryRepair()) return true;
        _needsCommand = !space.Cluster.RunningServices.All(_observer.IsUp);
        if (_needsCommand) RecordUnrecoveredServices();
        return false;
    }

    /// <summary>
    /// Performs the next repair, and returns false if none is left. Commands are reverted last, because a node that is
    /// down cannot be taken out of standby.
    /// </summary>
    private bool TryRepair()
    {
        _nodesKeptOff = NodeSet.Empty;
        var willStartNodes = _repairAttempts < MaxRepairAttempts && !AreAllNodesUp();
        _repairAttempts++;
        var hasUndoneFaults = TryUndo(commands: false);
        if (willStartNodes) Stage.Schedule(OneTick, StartNodes);
        return hasUndoneFaults || willStartNodes || TryUndo(commands: true);
    }

    /// <summary>Reverts either the operator commands or the faults, and returns whether any was in force.</summary>
    private bool TryUndo(bool commands)
    {
        var activeSteps = _steps.FindAll(each => each.Undo is not null && each.IsCommand == commands);
        foreach (var step in activeSteps) step.End(Stage.Now);
        return activeSteps.Count > 0;
    }

    private void StartNodes()
    {
        var all = Stage.Cluster.AllNodes;
        var facts = Stage.Facts;
        if (all.Where(node => !facts.HasPower(node)) is { IsEmpty: false } poweredOff)
            ExecuteStep(new PowerOn(NodeSelector.Of(poweredOff)), $"power-on: {FormatNodeList(poweredOff)}");
        if (all.Where(node => Stage.Injector.HasBooted(node) && !facts.IsUp(node)) is { IsEmpty: false } withoutDaemon)
            ExecuteStep(
                new Restart(NodeSelector.Of(withoutDaemon), SpanDistribution.Zero) { JoinTimeout = PollInterval },
                $"restart: {{node: {FormatNodeList(withoutDaemon)}, down-for: 0s, join-timeout: "
                + $"{TimeText.Write(PollInterval)}}}");
    }

    private string FormatNodeList(NodeSet nodes) => $"[{string.Join(", ", nodes.Select(Stage.Cluster.NameOf))}]";

    /// <summary>An action of this run, logged as a step of the scenario that replays it.</summary>
    private sealed class LoggedStep(TimeSpan at, string text)
    {
        private string _durationText = "";

        public TimeSpan At => at;

        public VerbKind? Kind { get; init; }

        public bool IsCommand => Kind?.Family == VerbFamily.Operator;

        /// <summary>Reverts the step; null unless the step is still in force and waits for the repair.</summary>
        public Action? Undo { get; set; }

        public void End(TimeSpan now)
        {
            Undo?.Invoke();
            Undo = null;
            _durationText = $"for: {TimeText.Write(now - at)}, ";
        }

        public override string ToString()
        {
            // Some verbs, such as a hang, need a duration. If such a step was never reverted, let it outlast the run.
            var duration = Undo is not null && Kind?.For == UseOfFor.Needed ? "for: 24h, " : _durationText;
            return $"at: {TimeText.Write(at)}, {duration}{text}";
        }
    }

    /// <summary>
    /// A verb that runs the sequence as the last step of its scenario. It never appears in a scenario file.
    /// </summary>
    private sealed record SequenceVerb(FaultSequence Sequence) : Verb
    {
        public override VerbKind Kind => FaultBudget.Definition;

        internal override IReadOnlyList<Act> RequiredOperations => [];

        internal override YamlNode Write(StepWriter steps) => throw new InvariantViolation("its steps are written");

        internal override void Run(StepExecution run, Action onDone) => Sequence.Begin(run, onDone);
    }
}
