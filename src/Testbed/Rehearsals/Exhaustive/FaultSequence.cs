using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Drives one run of an exhaustive rehearsal. It waits until the cluster has settled (is "calm") and injects the first
/// fault. At each transition of the recovery, <c>choose</c> decides whether the next fault is injected now; at the
/// latest it is injected when the cluster is calm again. After the last fault and another calm period, the faults are
/// repaired, and then the operator commands are reverted. Every action is logged as a scenario step, so that the run
/// can be replayed.
/// </summary>
/// <param name="given">The leading faults, which are fixed instead of chosen; null ends the sequence.</param>
/// <param name="choose">The Coyote choice function: given n, it returns a number from 0 to n - 1.</param>
internal sealed class FaultSequence(SearchSpace space, SearchedFault?[] given, Func<int, int> choose)
{
    /// <summary>
    /// The maximum number of attempts to switch nodes on. One is not enough, because a machine can be fenced again.
    /// </summary>
    private const int MostRepairs = 4;

    /// <summary>
    /// The delay between an event and the action that it triggers. If both had the same time, the replay would run the
    /// step before the event.
    /// </summary>
    private static readonly TimeSpan Tick = new(1);

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly RunObserver _observer = new(space.Cluster.Services);
    private readonly TransitionDetector _moments = new(space.IsFull);
    private readonly List<(SearchedFault Fault, string When)> _struck = [];
    private readonly List<LoggedStep> _steps = [];
    private readonly HashSet<RehearsedService> _lost = [];
    private StepRun? _run;
    private World? _world;
    private Action _done = () => { };
    private SearchedFault? _next;
    private NodeSet _keptOff;
    private bool _isStriking;
    private bool _needsCommand;
    private int _repairs;
    private TimeSpan _lastChange;
    private TimeSpan _lastNewTransition;
    private TimeSpan _overAt;

    /// <summary>Called with the cluster's facts when the cluster is calm for the first time.</summary>
    public Action<IFacts>? OnRest { get; init; }

    /// <summary>
    /// The number of choice points that this run met for the first time: those after its last nonzero choice.
    /// </summary>
    public int NewChoicePoints { get; private set; }

    private IStage Stage => Run.Stage;

    private StepRun Run => _run ?? throw new InvariantViolation("the sequence has not begun");

    private World World => _world ?? throw new InvariantViolation("the run has not begun");

    /// <summary>
    /// Whether the only fault of the sequence is still in force. Each fault is tried once on its own, for longer than
    /// any timer runs.
    /// </summary>
    private bool IsLastingFaultAlone => _repairs == 0 && _next is null && _struck.Count == 1;

    /// <summary>
    /// The services that should be up: all except those that an operator has disabled, and those that depend on them.
    /// </summary>
    private IEnumerable<RehearsedService> Wanted => space.Cluster.Running.Where(service =>
        !_struck.Exists(each => each.Fault.Disables is { } disabled && service.DependsOn(disabled)));

    /// <returns>Null if a fault found no target, because the run then equals a shorter sequence.</returns>
    public SequenceOutcome? Play(ulong seed)
    {
        var scenario = space.Scenario;
        var step = new Step(
            scenario.Steps.Count,
            Id: "",
            new(SpanDistribution.Zero, SpanDistribution.Zero, When: null),
            Repeat: null,
            For: null,
            new Course(this), Line: 0);
        var run = ScenarioRunner.Run(
            scenario with { Steps = [.. scenario.Steps, step] }, seed,
            new RunOptions { StopAtFailure = false, Listener = Observe });
        if (_next is not null && run.Verdict != Verdict.Failed) return null;
        if (_repairs == 0) RecordUnrecoveredServices();
        var downtimes = Wanted.Except(_lost).Select(service => (service, Time: Downtime(service))).ToList();
        var (worst, downtime) = downtimes.DefaultIfEmpty().MaxBy(each => each.Time);
        var needsCommand = _needsCommand || run.Story.Any(each => each.What.Kind == "remedy");
        var needWithoutCommand = _lost.Count > 0 ? OperatorNeed.Repair : OperatorNeed.None;
        return new SequenceOutcome
        {
            Seed = seed,
            Faults = [.. _struck.Select(each => each.Fault.Title + each.When)],
            Steps = [.. _steps.Select(each => $"{each}"), .. run.Verdict == Verdict.Failed ? WaitUntilOver() : []],
            Broken = [.. Failure.AllOf(run).Select(Broken)],
            Undecided = run.Undecided.Select(each => each.Why).FirstOrDefault(),
            Exemptions = [.. run.Promises.SelectMany(each => each.Exemptions).Distinct()],
            Operator = needsCommand ? OperatorNeed.Command : needWithoutCommand,
            DownUntilRepaired = [.. space.Cluster.Running.Where(_lost.Contains).Select(each => each.Id)],
            DowntimeSeconds = JsonText.Seconds(downtime),
            LongestDown = downtime > TimeSpan.Zero ? worst.Id : null,
        };

        BrokenInvariant Broken(Failure failure) =>
            run.Promises.FirstOrDefault(each => each.Promise == failure.Promise) is { } result
                ? new(failure.Id, Hazards.IsUnsafe(result.Promise), failure.Explanation)
                {
                    Cause = Hazards.FindCause(result, space.Cluster.Given),
                }
                : new(failure.Id, failure.Kind == FailureKind.Safety, failure.Explanation);
    }

    /// <summary>
    /// Returns a step that makes the replay wait as long as this run did. A scenario ends when the cluster is calm, but
    /// the search may have waited longer for the failure.
    /// </summary>
    private string[] WaitUntilOver() => _steps is [.., var last] && _overAt > last.At
        ? [$"at: {TimeText.Write(_overAt)}, wait: {{until: \"true\"}}"]
        : [];

    private void RecordUnrecoveredServices() => _lost.UnionWith(Wanted.Where(service => !_observer.IsUp(service)));

    /// <summary>Returns the total downtime of a service since the first fault.</summary>
    private TimeSpan Downtime(RehearsedService service) => _steps is [var first, ..]
        ? new(_observer.OutagesSince(service, first.At).Sum(each => each.Until - each.From))
        : TimeSpan.Zero;

    private void Begin(StepRun run, Action done)
    {
        _run = run;
        _done = done;
        _next = given[0];
        AwaitCalm();
    }

    private void Observe(World world, Aspect changed)
    {
        _world = world;
        _observer.Observe(world, changed);
        if (_run is null) return;
        if ((changed & (Aspect.Machines | Aspect.Resources | Aspect.Views)) != 0) _lastChange = Stage.Now;
        if ((changed & Aspect.Machines) != 0 && !_keptOff.Where(Stage.Facts.HasPower).IsEmpty)
            Stage.After(Tick, KeepOff);
        if (_moments.Observe(world, Stage.Facts, changed) is not { } transition) return;
        _lastChange = _lastNewTransition = Stage.Now;
        if (_struck.Count > 0) Offer($", when {transition}");
    }

    /// <summary>Powers broken machines off again after a fence device has rebooted them.</summary>
    private void KeepOff()
    {
        if (_keptOff.Where(Stage.Facts.HasPower) is { IsEmpty: false } revived)
            Do(new PowerOff(NodeSelector.Of(revived)), $"power-off: {List(revived)}");
    }

    /// <summary>Lets the search choose whether the next fault is injected at this moment.</summary>
    /// <param name="when">Describes the moment, as a suffix for the fault's title in reports.</param>
    private void Offer(string when)
    {
        if (_isStriking || _next is not { } fault || !Applies(fault)) return;
        var injectsNow = Choose(2) != 0;
        if (!injectsNow) return;
        _isStriking = true;
        Stage.After(Tick, () => Strike(fault, when));
    }

    /// <summary>Returns whether the fault has a target now. A lasting fault is not injected twice.</summary>
    private bool Applies(SearchedFault fault) => fault.Applies(Stage.Facts)
        && (fault.Lasting.Count == 0 || !_struck.Exists(each => each.Fault == fault));

    private int Choose(int count)
    {
        var chosen = choose(count);
        NewChoicePoints = chosen == 0 ? NewChoicePoints + 1 : 0;
        return chosen;
    }

    private void Strike(SearchedFault fault, string when)
    {
        _struck.Add((fault, when));
        _moments.Forget();
        _isStriking = false;
        _keptOff |= fault.KeepsOff;
        _lastChange = _lastNewTransition = Stage.Now;
        foreach (var text in fault.Lasting)
        {
            var verb = (DirectVerb)space.StepOf(text).Verb;
            _steps.Add(new LoggedStep(Stage.Now, text) { Undo = Run.DoUntilUndone(verb), Kind = verb.Kind });
        }

        foreach (var text in fault.Passing) Do(space.StepOf(text).Verb, text, space.StepOf(text).For);
        _next = ChooseNextFault();
        Offer(", at the same time");
    }

    /// <summary>Returns the fault that follows the injected ones; null ends the sequence.</summary>
    private SearchedFault? ChooseNextFault()
    {
        if (_struck.Count < given.Length) return given[_struck.Count];
        if (_struck.Count >= space.Depth) return null;
        // Choice 0 gives the index -1, which stands for no further fault.
        var index = Choose(space.Faults.Count + 1) - 1;
        return space.Faults.ElementAtOrDefault(index);
    }

    private void Do(Verb verb, string text, SpanDistribution? lasts = null)
    {
        _steps.Add(new LoggedStep(Stage.Now, text));
        Run.Do(verb, lasts, () => _lastChange = Stage.Now);
    }

    /// <summary>Polls the cluster, and calls <see cref="OnCalm"/> whenever it has settled.</summary>
    private void AwaitCalm() => Stage.After(PollInterval, () =>
    {
        _overAt = Stage.Now;
        // Stop at a fence loop: it never ends, and the rest of the run would reveal nothing more about the
        // configuration.
        if (Stage is SimStage stage && stage.HasBroken(ServicesTestbed.NoFenceLoop)) Stage.Stop();
        else if (_isStriking || !IsCalm() || OnCalm()) AwaitCalm();
        else _done();
    });

    /// <summary>
    /// Returns whether the cluster has settled. A cluster that loops never stops changing, so it counts as calm once it
    /// has shown no new transition for a long time.
    /// </summary>
    private bool IsCalm()
    {
        var now = Stage.Now;
        var waits = space.Waits;
        if (_repairs == 0 && Lacks(ServicesTestbed.ServedDuringFaults)) return false;
        if (now - _lastNewTransition >= waits.Busy) return true;
        if (World.Nodes.Any(node => node.IsBooting || (node.IsHealthy && node.Agents.IsMoving))) return false;
        var expected = _repairs > 0 ? ExpectedAfterRepair() : Wanted;
        var isPending = !expected.All(_observer.IsUp) || HasUnnoticedFailure();
        // Use the longest wait before concluding that a command is needed: a hung device call may outlast the repair.
        if (isPending && IsFullyRepaired()) return false;
        var wait = RequiredQuietTime(isPending);
        if (_repairs == 0) wait += _struck.Select(each => each.Fault.Latency).DefaultIfEmpty().Max();
        var isQuiet = now - _lastChange >= wait;
        var isOnlyRepeating = now - _lastNewTransition >= wait + waits.Down;
        return now >= waits.Start && (isQuiet || isOnlyRepeating);
    }

    private bool HasUnnoticedFailure() =>
        space.Cluster.Cluster.Resources.Any(each => !World.Truth.Resource(each.Index).Unnoticed.IsEmpty);

    private bool IsFullyRepaired() => _repairs > 0 && _steps.TrueForAll(each => each.Undo is null) && AreAllNodesUp();

    private bool AreAllNodesUp() => Stage.Cluster.AllNodes.Where(Stage.Facts.IsUp) == Stage.Cluster.AllNodes;

    /// <summary>Returns how long nothing must change before the cluster counts as calm in its current state.</summary>
    /// <param name="isRecoveryPending">Whether a service is down, or a resource has died unnoticed.</param>
    private TimeSpan RequiredQuietTime(bool isRecoveryPending)
    {
        var waits = space.Waits;
        if (IsLastingFaultAlone) return waits.Busy;
        if (!_observer.Unconfirmed.IsEmpty) return waits.Unfenced;
        return isRecoveryPending || _observer.MayFenceLater ? waits.Down : waits.Up;
    }

    private bool Lacks(Promise invariant) => Stage is SimStage stage && stage.Lacks(invariant);

    private IEnumerable<RehearsedService> ExpectedAfterRepair() =>
        _steps.Exists(each => each.Undo is not null) ? Wanted : space.Cluster.Running;

    /// <summary>Takes the next action once the cluster is calm: injects the next fault, or repairs.</summary>
    /// <returns>False if nothing is left to do.</returns>
    private bool OnCalm()
    {
        _lastChange = _lastNewTransition = Stage.Now;
        if (_struck.Count == 0) OnRest?.Invoke(Stage.Facts);
        if (_next is { } fault)
        {
            if (Applies(fault)) Strike(fault, _struck.Count == 0 ? "" : ", when the cluster is calm");
            else Stage.Stop();
            return true;
        }

        // A repair would hide that the cluster could have recovered without it. So leave the faults, and let the
        // invariant 'converges' (L1) judge.
        if (_repairs == 0 && !Wanted.All(_observer.IsUp) && Lacks(ResourcesTestbed.Converges)) return false;
        if (_repairs == 0) RecordUnrecoveredServices();
        if (TryRepair()) return true;
        _needsCommand = !space.Cluster.Running.All(_observer.IsUp);
        if (_needsCommand) RecordUnrecoveredServices();
        return false;
    }

    /// <summary>
    /// Performs the next repair, and returns false if none is left. Commands are reverted last, because a node that is
    /// down cannot be taken out of standby.
    /// </summary>
    private bool TryRepair()
    {
        _keptOff = NodeSet.Empty;
        var mayStart = _repairs < MostRepairs && !AreAllNodesUp();
        _repairs++;
        var hasRepaired = TryUndo(commands: false);
        if (mayStart) Stage.After(Tick, StartNodes);
        return hasRepaired || mayStart || TryUndo(commands: true);
    }

    /// <summary>Reverts either the operator commands or the faults, and returns whether any was in force.</summary>
    private bool TryUndo(bool commands)
    {
        var due = _steps.FindAll(each => each.Undo is not null && each.IsCommand == commands);
        foreach (var step in due) step.End(Stage.Now);
        return due.Count > 0;
    }

    private void StartNodes()
    {
        var all = Stage.Cluster.AllNodes;
        var facts = Stage.Facts;
        if (all.Where(node => !facts.HasPower(node)) is { IsEmpty: false } dark)
            Do(new PowerOn(NodeSelector.Of(dark)), $"power-on: {List(dark)}");
        if (all.Where(node => Stage.Acts.HasBooted(node) && !facts.IsUp(node)) is { IsEmpty: false } dead)
            Do(
                new Restart(NodeSelector.Of(dead), SpanDistribution.Zero) { JoinTimeout = PollInterval },
                $"restart: {{node: {List(dead)}, down-for: 0s, join-timeout: {TimeText.Write(PollInterval)}}}");
    }

    private string List(NodeSet nodes) => $"[{string.Join(", ", nodes.Select(Stage.Cluster.NameOf))}]";

    /// <summary>An action of this run, logged as a step of the scenario that replays it.</summary>
    private sealed class LoggedStep(TimeSpan at, string text)
    {
        private string _lasts = "";

        public TimeSpan At => at;

        public VerbKind? Kind { get; init; }

        public bool IsCommand => Kind?.Family == VerbFamily.Operator;

        /// <summary>Reverts the step; null unless the step is still in force and waits for the repair.</summary>
        public Action? Undo { get; set; }

        public void End(TimeSpan now)
        {
            Undo?.Invoke();
            Undo = null;
            _lasts = $"for: {TimeText.Write(now - at)}, ";
        }

        public override string ToString()
        {
            // A hang that was never repaired still needs a duration, so give it one that outlasts the run.
            var lasts = Undo is not null && Kind?.For == UseOfFor.Needed ? "for: 24h, " : _lasts;
            return $"at: {TimeText.Write(at)}, {lasts}{text}";
        }
    }

    /// <summary>
    /// A verb that runs the sequence as the last step of its scenario. It never appears in a scenario file.
    /// </summary>
    private sealed record Course(FaultSequence Sequence) : Verb
    {
        public override VerbKind Kind => FaultBudget.Word;

        internal override IReadOnlyList<Act> Needs => [];

        internal override YamlNode Write(StepWriter steps) => throw new InvariantViolation("its steps are written");

        internal override void Run(StepRun run, Action done) => Sequence.Begin(run, done);
    }
}
