using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Drives one run of a scenario. It builds the simulated world, executes events one at a time, and lets the checkers
/// and meters observe each change. The run ends at its time limit, after a failure, or once the steps are done and the
/// cluster has settled.
/// </summary>
/// <remarks>
/// <para>
/// Three judges see each change: the claims of the scenario, the invariants, and the meters, which measure times such
/// as the downtime. A caller may set <c>RunOptions.Observer</c>, a callback that replaces the meters.
/// </para>
/// <para>
/// A liveness failure is a claim or invariant that waited in vain for something. At each such failure the run records a
/// <see cref="Standstill"/>, a snapshot of what every node says it is waiting for. A run that has passed may continue
/// with an <see cref="Epilogue"/>, in which the nodes' answers are checked and a simulated operator steps in.
/// </para>
/// <para>Times of type <c>long</c> are ticks of simulated time.</para>
/// </remarks>
internal sealed class ScenarioRun
{
    /// <summary>How long the cluster must have been quiet before a run may end early.</summary>
    private static readonly long QuietPeriod = TimeSpan.FromSeconds(5).Ticks;

    /// <summary>
    /// A simulated application may keep the cluster busy for ever, so that it never gets quiet. A run with applications
    /// therefore waits for quiet only this long after its work is complete.
    /// </summary>
    private static readonly long MaxTimeAfterWork = TimeSpan.FromSeconds(15).Ticks;

    /// <summary>
    /// The interval between checks for the end of the run. Checking after every event would add to the cost of each.
    /// </summary>
    private static readonly long EndCheckInterval = TimeSpan.FromSeconds(1).Ticks;

    private readonly Scenario _scenario;
    private readonly RunOptions _options;
    private readonly World _world;
    private readonly WorldFacts _facts;
    private readonly ClaimJudge _claims;
    private readonly ActionScheduler _scheduler;
    private readonly SimStage _stage;
    private readonly StepDriver _steps;
    private readonly PromiseJudge _invariants;
    private readonly MeterPanel _meters;
    private readonly ComponentStatusWatcher _statusWatcher;
    private readonly WorkloadDriver _workloads;
    private readonly CommandWorkloadRunner _commands;
    private readonly ActionLog _actions = new();
    private readonly Recorder? _recorder;
    private readonly List<Standstill> _standstills = [];

    // A settled run does not end before this time. Zero unless the scenario expects lasting service.
    private readonly long _earliestEnd;

    // Lets the simulated applications run after each event; null if the run has none.
    private readonly Action? _advanceApplications;

    // The numbers of liveness failures for which a Standstill has been recorded.
    private (int Claims, int Invariants) _recordedLivenessFailures;

    // Null until the epilogue begins.
    private Epilogue? _epilogue;

    // Null until the claims and meters are finished, which happens just before the epilogue.
    private ScenarioResults? _scenarioResults;

    // The scenario's time limit, extended when an epilogue begins.
    private TimeSpan _limit;

    // The time of the last change of any kind.
    private long _lastChangeAt;

    // The time of the last change that counts as activity, which a lease renewal does not.
    private long _lastActivityAt;

    // For a run with applications: the last end check at which steps or invariants were still incomplete.
    private long _lastIncompleteAt;
    private long _nextEndCheck;

    // The claim deadline for which ScheduleDeadlineObservation last scheduled an observation; -1 for none.
    private long _scheduledClaimDeadline = -1;

    // The time at which a failed run ends; -1 while nothing has failed.
    private long _endAfterFailure = -1;
    private bool _isInitialBootOver;

    // Whether a step has stopped the run.
    private bool _isStopped;

    public ScenarioRun(Scenario scenario, ulong seed, RunOptions options)
    {
        _scenario = scenario;
        _options = options;
        _limit = scenario.Limit;
        _earliestEnd = ExpectsLastingService(scenario) ? scenario.Limit.Ticks - QuietPeriod : 0;
        _world = CreateWorld(scenario, seed, options);
        _world.Exemptions.DisabledExemption = options.DeniedExemption;
        _world.CoverageCounter.Coverage.CountFeatures(scenario.FeatureIndexes);
        _workloads = new WorkloadDriver(_world, scenario);
        _claims = new ClaimJudge(scenario) { Histories = _workloads.Histories };
        _scheduler = new ActionScheduler(_world.Simulation);

        // A slice is the part of the testbed for one feature. Some slices bring simulated applications.
        foreach (var slice in scenario.Testbed.Slices)
            if (slice.Programs is IProgramSource programs)
                _advanceApplications += programs.Begin(_world, _scheduler, seed);
        _facts = new WorldFacts(_world, IsStepDone)
        {
            Clients = _workloads.ClientTimes,
            HasWorkloads = scenario.Workloads.Count > 0,
        };
        _invariants = new PromiseJudge(
            _facts,
            scenario.Testbed,
            scenario.Expect,
            offence => _world.Report(node: null, new PromiseBroken(offence)));
        _meters = new MeterPanel(_facts, scenario.Testbed);
        _statusWatcher = new ComponentStatusWatcher(_facts, scenario.Testbed.Story, _world.Report);
        _stage = new SimStage(
            _world, _facts, _scheduler, _actions, _invariants.Excuse, _invariants.Fail, () => _isStopped = true)
        {
            HasUnmetDemands = _invariants.IsUnsatisfied,
            HasInvariantFailed = _invariants.HasViolation,
        };
        _steps = new StepDriver(scenario.Steps, _stage, _claims);
        _commands = new CommandWorkloadRunner(_stage, scenario.Workloads);
        if (options.Record)
        {
            _recorder = new Recorder(_world);
            _world.Simulation.Recorder = _recorder;
        }
        if (options.OnKeyEvent is { } listener) _world.Chronicle.EventAdded += change => listener(change, _facts);
    }

    public World World => _world;

    /// <summary>The run up to now; null unless <see cref="RunOptions.Record"/>.</summary>
    public Recording? Recording => _recorder?.BuildRecording(_world.Truth);

    private bool AreStepsOver => _steps.AllDone && _workloads.AreAllFinished && _commands.IsFinished;

    public RunResult Run(ulong seed)
    {
        var bug = "";
        try
        {
            Begin();
            while (TryStep())
            {
            }
        }
        catch (InvariantViolation violation)
        {
            // An internal bug in a node or in the simulator. The rest of the run would be meaningless.
            bug = $"{violation.Message}\n{violation.StackTrace}";
        }
        catch (Exception fault) when (MayComeFromPlugin(fault))
        {
            bug = $"{fault.GetType().Name}: {fault.Message}\n{fault.StackTrace}";
        }

        var now = new TimeSpan(_world.Simulation.Now);
        if (now >= _limit && _steps.BlockingStep is { } step) _invariants.RecordUnfinishedStep(step);
        // Cut short: the scenario had nothing left to do, but the time limit came before the cluster had settled.
        var isCutShort = now >= _limit && !_steps.HasActiveSteps && _workloads.AreAllFinished && _commands.IsFinished;
        var invariants = _invariants.Results(isCutShort);
        var scenarioResults = _scenarioResults ?? FinishClaimsAndMeters(now);
        var result = new RunResult(
            seed, [.. scenarioResults.Claims.Where(each => IsClaimApplicable(each, invariants))], invariants, now,
            _world.Simulation.EventCount, _world.StepCount, _world.Trace.Hash, _world.Trace.Checkpoints,
            scenarioResults.Meters,
            scenarioResults.Fencing, _world.Chronicle.Events, bug, Recording)
        {
            ValuesForLimits = scenarioResults.ValuesForLimits,
            Remarks = scenarioResults.Remarks,
            CrashStates = _world.CrashStateCount,
            Coverage = _world.CoverageCounter.Coverage,
            Histories = _workloads.Histories,
            Deeds = _actions.Actions,
            DeedsAreCut = _actions.IsTruncated,
            Standstills = _standstills,
            Files = _world.Files,
        };

        // Record what the nodes wait for if the verdict is undecided or the caller wants the last status. Otherwise
        // check for new liveness failures once more, because a claim may fail only when the run ends.
        if (result.Verdict == Verdict.Undecided || (_options.KeepsLastStatus && bug == ""))
            _standstills.Add(Standstill.Capture(_world));
        else if (bug == "") RecordStandstillIfNewFailure(_claims.LivenessFailures);
        return result;
    }

    /// <summary>
    /// Whether a claim counts for this run. Every claim counts, except that a claim about the clients' history is
    /// dropped in two cases if the cluster was generated from the seed.
    /// </summary>
    private bool IsClaimApplicable(ClaimResult result, IReadOnlyList<PromiseResult> invariants)
    {
        var isClusterGenerated = _scenario.FeatureIndexes.Count != 0;
        if (!isClusterGenerated || result.Claim.Kind != ClaimKind.History) return true;
        var workload = _scenario.Workloads[result.Claim.Workload];
        var stateLoss = invariants.FirstOrDefault(each => each.Promise == StateTestbed.StateAgreement)?.Violation;

        // First case: the replicated state that held the clients' registers was lost, through more faults than any
        // cluster can survive.
        if (workload.Kind == WorkloadKind.StateRegister && stateLoss is { IsBeyondBudget: true }
            && stateLoss.At <= result.At)
            return false;

        // Second case: no operation succeeded. A generated cluster may rightly never serve its clients, who then have
        // no history to check.
        return _workloads.Histories.Any(
            seen => seen.Workload == workload.Id && seen.History.Operations.Any(operation => operation.IsOk));
    }

    /// <summary>
    /// Whether the exception may come from a user's component, in which case it fails the run. The excluded types are
    /// the ones with which a search strategy aborts a run, so they must propagate.
    /// </summary>
    private bool MayComeFromPlugin(Exception fault) => _scenario.Testbed.Components.Count > 0
        && fault is not (DivergedException or RedundantRunException or ThreadInterruptedException);

    /// <summary>Powers everything on. Afterwards the first event is due.</summary>
    public void Begin()
    {
        _world.Start();
        if (_options.RecordChanges && _recorder is not null) _recorder.Changes = new ChangeLog(_world, _recorder);
        _steps.Start();
        _workloads.Begin();
        _commands.Start();
        ObserveChanges();
    }

    /// <summary>Executes the next event. Returns false when the run is over.</summary>
    public bool TryStep()
    {
        if (CheckForEnd()) return false;
        Advance();
        return true;
    }

    private void Advance()
    {
        _world.Simulation.Step(_limit.Ticks);
        _advanceApplications?.Invoke();
        _recorder?.Changes?.RecordLastEvent();
        if (_world.Truth.ChangedAspects != Aspect.None) ObserveChanges();
    }

    private void ObserveChanges()
    {
        var changed = _world.Truth.ChangedAspects;
        _world.Truth.ChangedAspects = Aspect.None;
        _lastChangeAt = _world.Simulation.Now;

        // Every change counts as activity, except the renewal of a ticket's lease. Renewals come every few seconds, and
        // would keep the run going until its limit. Aspect.Raised means that a node has raised an observed event.
        var isOnlyLeaseRenewal =
            changed == Aspect.Raised && !_facts.NewlyRaised.Any(each => each.Raised is not TicketLeasesChanged);
        if (!isOnlyLeaseRenewal) _lastActivityAt = _lastChangeAt;
        var now = new TimeSpan(_lastChangeAt);

        // Let the checkers see the change.
        _statusWatcher.Check();
        _invariants.Look(changed);
        _workloads.OnWorldChanged(changed);
        // Claims and meters stop observing once their results are final. An observer takes the place of the meters.
        if (_scenarioResults is null && IsInitialBootOver()) _claims.Observe(now, _facts);
        if (_options.Observer is { } observer) observer(_world, changed);
        else if (_scenarioResults is null) _meters.Look();
        _options.Listener?.Invoke(_world, changed);

        // Run the steps whose conditions have come true, and forget the events that all checkers have now seen.
        _world.Truth.ClearNewEvents();
        _scheduler.RunReadyActions();
        _world.Transitions.Clear();
        ScheduleDeadlineObservation();
    }

    /// <summary>
    /// Whether the claims may begin to observe. They ignore the initial boot, so that <c>always: up(n1)</c> can hold.
    /// The initial boot is over once every node has finished it or was powered off during it. It is also over as soon
    /// as the cluster starts a resource or fences a node.
    /// </summary>
    private bool IsInitialBootOver()
    {
        if (_isInitialBootOver) return true;
        // Both counters are 1 while a machine boots for the first time.
        var isAnyNodeInFirstBoot =
            _world.Nodes.Any(node => node is { IsBooting: true, PowerGeneration: 1, SimulatedIncarnation: 1 });
        _isInitialBootOver = !isAnyNodeInFirstBoot
            || _world.Truth.ChangedResources.Count > 0 || _world.Nodes.Any(node => _facts.FenceAttempts(node.Id) > 0);
        return _isInitialBootOver;
    }

    // Some claims are decided by time alone, so schedule an observation at their deadline even if nothing else happens.
    private void ScheduleDeadlineObservation()
    {
        if (_claims.NextDeadline is not { } deadline || deadline.Ticks == _scheduledClaimDeadline) return;
        _scheduledClaimDeadline = deadline.Ticks;
        var wait = Math.Max(0, _scheduledClaimDeadline - _world.Simulation.Now);
        _scheduler.After(wait, () => _world.Truth.ChangedAspects |= Aspect.Scenario);
    }

    /// <summary>
    /// Decides whether the run ends now. It also records standstills, and begins the epilogue when that is due.
    /// </summary>
    private bool CheckForEnd()
    {
        var now = _world.Simulation.Now;
        // The claims' failures change only when a change is observed, so they are counted only then.
        var hasJustChanged = now == _lastChangeAt;
        var claimFailures = hasJustChanged ? _claims.LivenessFailures : _recordedLivenessFailures.Claims;
        RecordStandstillIfNewFailure(claimFailures);
        if (_isStopped) return true;
        if (now >= _limit.Ticks) return IsOverAtLimit(now);

        // A failed run continues for a short time, so that the consequences of the failure show.
        if (_endAfterFailure < 0 && _options.StopAtFailure && HasFailed(now))
            _endAfterFailure = now + _options.Aftermath.Ticks;
        if (_endAfterFailure >= 0 && now >= _endAfterFailure) return true;

        if (now < _nextEndCheck || _epilogue is { IsPolling: true }) return false;
        _nextEndCheck = now + EndCheckInterval;
        return CheckForEarlyEnd(now);
    }

    /// <summary>
    /// Decides whether a run that has reached its time limit ends, or continues with the epilogue. The epilogue is
    /// tried even here, because a cluster that retries a broken fence device needs an operator, and never settles.
    /// </summary>
    private bool IsOverAtLimit(long now)
    {
        if (_epilogue is not null || _options.Observer is not null) return true;
        if (!AreStepsOver || !AreInvariantsComplete(now)) return true;
        var hasEpilogueBegun = TryBeginEpilogue(now);
        return !hasEpilogueBegun;
    }

    /// <summary>Makes the periodic check of whether the run can end before its limit. Returns true if so.</summary>
    private bool CheckForEarlyEnd(long now)
    {
        if (_options.IsGivenUp()) return true;
        // A run with RunOptions.Observer never ends because it has settled. Only the callback IsGivenUp ends it early.
        if (_options.Observer is not null) return false;
        _invariants.Poll();
        // Advance returns true when the epilogue has ended.
        if (_epilogue is not null) return _epilogue.Advance(new TimeSpan(now), now - _lastActivityAt >= QuietPeriod);
        var hasApplications = _advanceApplications is not null;
        if (hasApplications && !(AreStepsOver && AreInvariantsComplete(now))) _lastIncompleteAt = now;
        if (!AreStepsOver || !IsSettled(now)) return false;
        var hasEpilogueBegun = TryBeginEpilogue(now);
        return !hasEpilogueBegun;
    }

    private bool HasFailed(long now) =>
        _invariants.AnyFailed || (_options.StopAtBrokenClaim && now == _lastChangeAt && _claims.AnyFailed);

    /// <summary>
    /// Starts the epilogue if the run needs one, and returns whether it is now running.
    /// </summary>
    private bool TryBeginEpilogue(long now)
    {
        // Three kinds of run have no epilogue. A rehearsal (KeepsLastStatus) must show the status as the scenario left
        // it. A search over the order of inputs (Reordering) would waste its choices on the epilogue. And in a run with
        // a faulty peer, that node deliberately sends wrong messages.
        if (_options is { KeepsLastStatus: true } or { Reordering: not null } or { HasFaultyPeer: true }) return false;
        if (_invariants.AnyFailed || _invariants.MayHaveFalseStatus) return false;
        _scenarioResults = FinishClaimsAndMeters(new TimeSpan(now));
        if (_scenarioResults.Claims.Any(each => each.Verdict != Verdict.Held)) return false;
        var administrator = _options.HasOperator ? new SimAdministrator(_world, _stage, _invariants.Excuse) : null;
        _epilogue =
            new Epilogue(_world, _facts, _invariants, administrator, isAtRest: now - _lastActivityAt >= QuietPeriod);
        var hasEndedAtOnce = _epilogue.Advance(new TimeSpan(now), isCalm: true);
        if (hasEndedAtOnce) return false;
        _limit = new TimeSpan(now) + Epilogue.Limit;
        _nextEndCheck = now;
        return true;
    }

    private ScenarioResults FinishClaimsAndMeters(TimeSpan now)
    {
        var claims = _claims.Finish(now);
        var measured = _meters.Finish();
        var forLimits = _scenario.Expect.Limits.Count == 0 ? measured : _meters.GetValuesForLimits(measured);
        var remarks = _claims.ListRemarks(forLimits, _facts);
        return new ScenarioResults(claims, measured, forLimits, remarks, [.. _world.Truth.Fencing.Entries]);
    }

    private void RecordStandstillIfNewFailure(int claimFailures)
    {
        if (_recordedLivenessFailures == (claimFailures, _invariants.LivenessFailures)) return;
        _recordedLivenessFailures = (claimFailures, _invariants.LivenessFailures);
        _standstills.Add(Standstill.Capture(_world));
    }

    /// <summary>
    /// Whether the scenario makes claims about lasting service, so that the run must continue until its limit. A quiet
    /// cluster proves nothing while a timer is pending, such as that of a monitor, a lifetime or a slow fence device.
    /// </summary>
    private static bool ExpectsLastingService(Scenario scenario) =>
        scenario.Expect.Claims.Any(claim => claim is { Kind: ClaimKind.Recovers, Window.Until: null })
        || scenario.Expect.Limits.Any(limit => limit.Metric == "downtime_seconds");

    private bool AreInvariantsComplete(long now) => _invariants.IsComplete(new TimeSpan(now) - _steps.LastActivity);

    private bool HasBeenQuiet(long now) =>
        now - _lastActivityAt >= QuietPeriod
            || (_advanceApplications is not null && now - _lastIncompleteAt >= MaxTimeAfterWork);

    private bool IsSettled(long now)
    {
        if (!AreInvariantsComplete(now) || !HasBeenQuiet(now) || !_claims.AllDecided) return false;
        var detachingRemoteNodes = _world.Configuration.RemoteNodes.Where(IsAboutToDetach);
        return detachingRemoteNodes.IsEmpty && !HasLatentFault() && now >= _earliestEnd;
    }

    /// <summary>
    /// Whether a resource has a fault that no monitor has detected yet. A run that ended now would pass only because
    /// the fault has had no effect. Nodes in maintenance are ignored.
    /// </summary>
    private bool HasLatentFault() =>
        !((IExactTruth)_facts).IsClusterInMaintenance && _world.Nodes.Any(node =>
            node is { IsHealthy: true, Agents.HasLatentFault: true } && !_facts.IsInMaintenance(node.Id));

    /// <summary>
    /// Whether a remote node is still attached to a previous view. It waits silently for a new coordinator for longer
    /// than <see cref="QuietPeriod"/>. The run must not end meanwhile, because the invariant L10
    /// (<c>true-conditions</c>) would see that node's outdated answers to <c>ocf query</c> in the epilogue.
    /// </summary>
    private bool IsAboutToDetach(NodeId remote) =>
        !_world.Nodes[remote.Index].IsFrozen && _world.Truth.Beliefs.IsAttachedToPreviousView(remote);

    private bool IsStepDone(int step) => _steps.IsDone(step);

    private World CreateWorld(Scenario scenario, ulong seed, RunOptions options)
    {
        var (levelBeforeUpgrade, levelAfterUpgrade) = Upgrade.GetProtocolLevels(scenario);
        var worldOptions = new WorldOptions
        {
            InitialLevels = LevelRange.Ours with { Newest = levelBeforeUpgrade },
            UpgradedLevels = LevelRange.Ours with { Newest = levelAfterUpgrade },
            Network = scenario.Network,
            Devices = scenario.Devices,
            Clocks = scenario.Clocks,
            Agents = scenario.Agents,
            DisksAcknowledgeEarly = options.DisksLie,
            CopyRules = options.CopyRules,
            HasFaultyPeer = options.HasFaultyPeer,
            CrashAt = options.CrashAt,
            Reordering = options.Reordering,
            Testbed = scenario.Testbed,
            CreateOtherCluster = scenario.OtherCluster is { } other
                ? home => new RivalCluster(home, other, options.BuildStack, _actions)
                : null,
        };
        return new World(
            scenario.Cluster, options.BuildStack, new CodecFormat(Composition.CodecOf(scenario.Cluster)),
            options.Choices(seed), worldOptions, options.Window);
    }

    /// <summary>The part of the result that covers the scenario alone, without its <see cref="Epilogue"/>.</summary>
    private sealed record ScenarioResults(
        IReadOnlyList<ClaimResult> Claims, IReadOnlyDictionary<string, IReadOnlyList<long>> Meters,
        IReadOnlyDictionary<string, IReadOnlyList<long>> ValuesForLimits, IReadOnlyList<Remark> Remarks,
        IReadOnlyList<FencingEntry> Fencing);
}
