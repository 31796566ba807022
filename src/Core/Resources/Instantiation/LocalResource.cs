using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// One resource on this node: its state, the definition with which it runs, its failures, and the agent call under way,
/// of which there is at most one.
/// </summary>
/// <remarks>
/// <see cref="Definition"/> is what the configuration asks for, and <see cref="AppliedDefinition"/> is what the
/// instance runs with. While they differ, the resource is outdated, until a reload or a stop. A resource that was
/// deleted from the configuration is an orphan until its instance is gone. If the resource was renamed or replaced,
/// the new resource is the orphan's successor, and the orphan is the new resource's predecessor.
/// <para>
/// The class has five groups of state: the definitions and reloads; the links between orphans and successors; the
/// <see cref="State"/> and its monitors; the call in progress, with the requests that wait for it; and the failures.
/// </para>
/// </remarks>
/// <param name="number">Identifies the resource in timers. It is unique within this incarnation.</param>
/// <param name="getUnixTime">Returns the wall-clock time of the current step.</param>
internal sealed class LocalResource(
    Resource definition, NodeId self, int number, bool isProbingDisabled, Func<long> getUnixTime)
{
    private long _lastCallId;

    // The monitor options have changed, and are applied once the agent is free.
    private bool _hasPendingMonitorChange;

    // The state may be wrong, so the resource is probed as soon as its agent is free.
    private bool _needsProbe;

    // Something may have run with the applied definition since the last stop.
    private bool _mayHaveRun;

    // The resource has been healthy at some time in this incarnation.
    private bool _hasBeenHealthy;

    // This is the first incarnation since the machine booted, and the agent has only failed to probe or stop the
    // resource. So nothing has started it, and no agent has reported it running.
    private bool _isUnstartedSinceBoot;

    // The last monitor or probe has found it in the promoted role, healthy or not.
    private bool _wasFoundPromoted;

    // The last call ended because the agent cannot work with the applied definition.
    private bool _isDefinitionRejected;

    // The last promotable definition, kept while the resource is no longer promotable but may still be promoted.
    private Resource? _lastPromotable;

    // An operator has requested a reload that has not begun yet.
    private bool _isReloadRequested;

    // The agent has answered that it has no reload action, so the configured definition needs a restart.
    private bool _cannotReload;

    // The definition that the reload in progress applies; null if there is no reload, or it changes no definition.
    private Resource? _reloadingTo;

    // A version that grows with every failure and every cleanup, and the last version sent to FailureMemory.
    private long _failureVersion;
    private long _storedFailureVersion;

    // The view and id of the coordinator's last request.
    private (ViewId View, long Id) _lastAction;

    // A request that waits for a monitor to end, and its sender; null if none waits.
    private (NodeId From, RunAction Order)? _deferredRequest;

    // The notification with which the agent was last called.
    private RunAction? _deliveredNotification;

    // The reason why the instance was degraded in the last report; null if it was not.
    private string? _reportedDegradedReason;

    /// <summary>
    /// The configured definition. For an orphan it is the last configured one, and its index is meaningless.
    /// </summary>
    public Resource Definition { get; private set; } = definition;

    /// <summary>
    /// What the agent is called with: the configured definition, but with the agent and parameters with which the
    /// instance was started or last reloaded. It is the same object as <see cref="Definition"/> if those are equal.
    /// </summary>
    public Resource AppliedDefinition { get; private set; } = definition;

    /// <summary>
    /// The same as <see cref="AppliedDefinition"/>, except after a change that makes a clone no longer promotable. The
    /// old clone options then stay until the instance is known not to be promoted, so that a primary is still found and
    /// demoted.
    /// </summary>
    public Resource InstanceDefinition => _lastPromotable is { } previous
        ? AppliedDefinition with { CloneOptions = previous.CloneOptions, Instance = previous.Instance }
        : AppliedDefinition;

    /// <summary>
    /// Whether a reload has begun and not succeeded, so that the instance may have either set of parameters.
    /// </summary>
    public bool HasUnconfirmedReload { get; private set; }

    public bool IsOutdated => !ReferenceEquals(AppliedDefinition, Definition) || HasUnconfirmedReload;

    /// <summary>The orphan's place in the stop order; null unless the resource has been deleted.</summary>
    public Dependencies? OrphanDependencies { get; private set; }

    public bool IsOrphan => OrphanDependencies is not null;

    /// <summary>
    /// Whether this is an orphan that is left running. It is tracked only until its agent call has ended.
    /// </summary>
    public bool IsLeftRunning { get; private set; }

    /// <summary>
    /// Whether this resource may be a second name for another instance. For example, after "db" is renamed to "db2", a
    /// probe of "db2" finds the process of "db", and that process ends when "db" is stopped. The flag is cleared once
    /// the resource is seen stopped with its own definition, or is known to own its instance.
    /// </summary>
    public bool MayBeAlias { get; private set; } = true;

    /// <summary>
    /// Whether this is an orphan or an outdated instance of which nothing runs any more. That includes one whose agent
    /// rejects the definition, provided that nothing can have been started with it.
    /// </summary>
    public bool IsOldInstanceGone => (IsOrphan || IsOutdated)
        && (State == ResourceState.Stopped || (IsStuckOnDefinition && !_mayHaveRun));

    public int Number => number;

    /// <summary>
    /// Whether the resource was added while orphans existed, and some orphans still exist. The resource may then be one
    /// of those orphans under a new id.
    /// </summary>
    public bool IsNewSinceOrphans { get; set; }

    /// <summary>
    /// For an orphan: the resource that replaces it. That is the same resource under a new id, or a new resource with
    /// the same dependents.
    /// </summary>
    public LocalResource? Successor { get; private set; }

    /// <summary>The orphan whose <see cref="Successor"/> this is, until a probe has looked for its instance.</summary>
    public LocalResource? Predecessor { get; private set; }

    /// <summary>
    /// The nodes on which the resource was unmanaged at the last check, so that an operator could start and stop it by
    /// hand there; null before the first check.
    /// </summary>
    public NodeSet? UnmanagedOnNodes { get; set; }

    /// <summary>Whether the instance has failed in the promoted role, and its demotion has not ended.</summary>
    public bool IsFailedPrimary { get; private set; }

    /// <summary>Whether the state is known, with no probe due or in progress.</summary>
    public bool IsStateKnown => State != ResourceState.Unknown && !_needsProbe;

    public bool MayBeDemoted => State == ResourceState.Promoted || (State == ResourceState.Failed && IsFailedPrimary);

    /// <summary>The node may repeat a failed stop by itself.</summary>
    public bool MayRetryStop { get; private set; }

    /// <summary>
    /// The notifications for a stop or demotion that no coordinator has announced; null for any other action.
    /// </summary>
    public AutonomousNotificationBuilder? AutonomousNotifications { get; set; }

    public ResourceState State { get; private set; } =
        isProbingDisabled ? ResourceState.Stopped : ResourceState.Unknown;

    /// <summary>Whether the resource was running until its state became unknown.</summary>
    public bool WasRunning { get; private set; }

    /// <summary>Counts the changes of state. A timer carries this count, and is stale if the count has grown.</summary>
    public long StateGeneration { get; private set; }

    /// <summary>This node never probes and never starts the resource (<c>resource-discovery</c>).</summary>
    public bool IsProbingDisabled { get; private set; } = isProbingDisabled;

    /// <summary>
    /// Whether the node started with an empty disk, and may have forgotten that the resource is migrating here.
    /// </summary>
    public bool MayHaveUnrecordedMigration { get; private set; }

    public int FailCount { get; private set; }

    public ResourceBan Ban { get; private set; }

    public string FailureReason { get; private set; } = "";

    /// <summary>The action that <see cref="FailureReason"/> is about, if there is one.</summary>
    public FailedAction? LastFailedAction { get; private set; }

    /// <summary>The time of the last failure, in seconds since 1970; zero if there is none.</summary>
    public long FailedAt { get => FailureReason == "" ? 0 : field; private set; }

    /// <summary>The id of the agent call in progress; zero if the agent is free.</summary>
    public long CallId { get; private set; }

    /// <summary>The action of the call under way, or else of the last call.</summary>
    public AgentAction CallAction { get; private set; }

    /// <summary>
    /// The id of the last call that may have replaced the resource's processes, which is any call but a monitor.
    /// </summary>
    public long LastChangingCallId { get; private set; }

    /// <summary>The view whose coordinator ordered the last action.</summary>
    public ViewId ActionView => _lastAction.View;

    /// <summary>The notification that is queued for the agent, or is being delivered.</summary>
    public RunAction? PendingNotification { get; private set; }

    /// <summary>
    /// The peer information that came with the request to stop, promote or demote. It is kept because the call may have
    /// to wait for another.
    /// </summary>
    public PeerNews? PeerUpdate { get; private set; }

    /// <summary>The fencing token that is passed to the agent (<see cref="AgentCall.Token"/>).</summary>
    public ulong FencingToken { get; private set; }

    /// <summary>
    /// The fencing token with which the instance was started. A smaller one belongs to an earlier instance.
    /// </summary>
    public ulong StartFencingToken { get; private set; }

    public MonitorSchedule Monitors { get; } = new(definition, self, number);

    /// <summary>Null unless an instance runs, or is being started, promoted or demoted.</summary>
    public InstanceHealth? Health { get; private set; }

    public bool IsDegraded => Health?.DegradedReason is not null;

    public bool HasUnreportedHealthChange => Health?.DegradedReason != _reportedDegradedReason;

    /// <summary>The reason to report: the current health problem, or else the reason of the last failure.</summary>
    public string StatusReason =>
        Health?.DegradedReason is { } degradedReason
            ? ResourceStatus.TruncateReason(ResourceStatus.Degraded + degradedReason)
            : FailureReason;

    /// <summary>Only a restart can apply the configured definition.</summary>
    public bool MustRestart => IsOutdated && _reloadingTo is null
        && (HasUnconfirmedReload || _cannotReload || !AppliedDefinition.HasSameAgent(Definition));

    /// <summary>
    /// The recovery that the resource's failures require, until it is done or an operator has cleaned up.
    /// <c>Ignore</c> means none, and <c>Restart</c> is a restart that an operator or a failed reload has requested.
    /// </summary>
    private OnFail RequiredRecovery { get; set; }

    /// <summary>The node at the other end of the last live migration.</summary>
    private NodeId? MigrationPeer { get; set; }

    /// <summary>
    /// Whether the resource can be neither stopped nor probed, because its agent rejects the applied definition.
    /// </summary>
    private bool IsStuckOnDefinition =>
        _isDefinitionRejected && CallId == 0 && State is ResourceState.StopFailed or ResourceState.Unknown;

    /// <summary>Whether a probe or an incoming live migration may yet produce a running instance.</summary>
    private bool MayBeFoundRunning => State is ResourceState.Unknown or ResourceState.Expected;

    /// <summary>
    /// Restores the stored definition, with which an earlier incarnation may have started the resource.
    /// </summary>
    public void Restore(DefinitionRecord record)
    {
        Invariant.That(StateGeneration == 0 && record.Resource == Definition.Id);
        var stored = record.ToResource();
        SetAppliedDefinition(stored);
        _lastPromotable = stored.IsPromotable && !Definition.IsPromotable ? stored : null;
        State = ResourceState.Unknown;
        HasUnconfirmedReload = record.IsInDoubt;
        _mayHaveRun = true;
        MayBeAlias = false;
    }

    /// <summary>
    /// Restores the state <c>Expected</c>, which means that a live migration to this node was under way when the
    /// previous incarnation ended.
    /// </summary>
    public void RestoreIncomingMigration()
    {
        Invariant.That(StateGeneration == 0);
        if (State == ResourceState.Unknown) State = ResourceState.Expected;
    }

    /// <summary>Notes at startup that a reboot has ended whatever earlier incarnations had started.</summary>
    public void OnMachineRebooted() => _isUnstartedSinceBoot = State == ResourceState.Unknown;

    /// <summary>Notes that the resource may be migrating here, because no record shows whether it is.</summary>
    public void SuspectMigration() => MayHaveUnrecordedMigration = Definition.AllowsMigration && !IsProbingDisabled;

    /// <summary>
    /// Makes <paramref name="next"/> the configured definition. Its options apply at once, but a running instance keeps
    /// the agent and parameters with which it was started. An orphan that is configured again ceases to be an orphan.
    /// </summary>
    public void Reconfigure(Resource next, bool disablesProbing, Effects effects)
    {
        var previous = Definition;
        Invariant.That(next.Id == previous.Id);

        // Note the probe and the monitor changes that are due once the agent is free.
        var isProbingNewlyEnabled = IsProbingDisabled && !disablesProbing;
        _needsProbe |= IsOrphan || isProbingNewlyEnabled || next.IsPromotable != previous.IsPromotable;
        var haveMonitorsChanged = (next.Monitor, next.MonitorTimeout) != (previous.Monitor, previous.MonitorTimeout)
            || !next.Watch.IsSameAs(previous.Watch);
        _hasPendingMonitorChange |= haveMonitorsChanged || IsProbingDisabled != disablesProbing;

        // If the resource loses its roles, keep the old definition, so that a promoted instance can still be demoted.
        var mayBePromoted = InstanceDefinition.IsPromotable && State != ResourceState.Stopped;
        _lastPromotable = mayBePromoted && !next.IsPromotable ? InstanceDefinition : null;

        // Install the new definition.
        if (IsOrphan || !next.HasSameDefinition(previous)) ResetForNewDefinition();
        SetSuccessor(successor: null);
        Definition = next;
        IsProbingDisabled = disablesProbing;
        OrphanDependencies = null;
        IsLeftRunning = false;
        // Combine the instance's agent and parameters with the new options.
        SetAppliedDefinition(AppliedDefinition);
        var mustRescheduleExpiry = next.FailureTimeout != previous.FailureTimeout && FailCount != 0;
        if (!mustRescheduleExpiry) return;
        _failureVersion++; // The timer of the old timeout becomes stale.
        ScheduleFailureExpiry(effects);
    }

    /// <summary>Marks the resource as an orphan, because the configuration no longer has it.</summary>
    public void MarkAsOrphan(Dependencies dependencies, bool isLeftRunning)
    {
        Invariant.That(!IsOrphan);
        OrphanDependencies = dependencies;
        IsLeftRunning = isLeftRunning;
        _deferredRequest = null;
        PendingNotification = null;
        ResetForNewDefinition();
    }

    /// <summary>
    /// Updates an orphan's dependencies when its neighbours are renamed, so that it keeps its place in the stop order.
    /// </summary>
    public void FollowRenames(IReadOnlyDictionary<string, string> renamed) =>
        OrphanDependencies = OrphanDependencies?.WithNewIds(renamed);

    /// <summary>Makes this resource the successor of a deleted one.</summary>
    /// <param name="effects">
    /// Non-null for a rename, and null for a replacement. A rename carries the failures over, because without them the
    /// resource might be placed on another node.
    /// </param>
    public void BecomeSuccessorOf(LocalResource previous, Effects? effects = null)
    {
        previous.SetSuccessor(successor: null);
        Predecessor = previous;
        previous.Successor = this;
        FencingToken = Math.Max(FencingToken, previous.FencingToken);
        StartFencingToken = previous.StartFencingToken;
        // Failures are carried over only for a rename (effects is not null), and only if there are any.
        if (effects is null || previous is { FailCount: 0, Ban: ResourceBan.None }) return;
        FailCount = previous.FailCount;
        Ban = previous.Ban;
        FailureReason = previous.FailureReason;
        RequiredRecovery = previous.RequiredRecovery;
        LastFailedAction = previous.LastFailedAction;
        FailedAt = previous.FailedAt;
        _failureVersion++;
        ScheduleFailureExpiry(effects);
    }

    /// <summary>Points this orphan at another successor, or none, and clears the old one's link back to it.</summary>
    public void SetSuccessor(LocalResource? successor)
    {
        if (Successor?.Predecessor == this) Successor.Predecessor = null;
        Successor = successor;
    }

    /// <summary>
    /// Adopts the predecessor's instance if the first probe has found it, and returns whether it did. The predecessor
    /// then counts as gone.
    /// </summary>
    public bool TryAdoptPredecessor()
    {
        var orphan = Predecessor;
        Predecessor = null;
        // Only an orphan whose agent is free, and which runs with its last configured definition, can be adopted.
        if (orphan is not { CallId: 0, IsOutdated: false }) return false;
        var runsInSameState = State.IsRunning() && orphan.State == State;
        if (!runsInSameState
            || !orphan.AppliedDefinition.HasSameDefinition(AppliedDefinition)
            || RenameDetector.RequiresRestart(orphan.AppliedDefinition)) return false;
        orphan.State = ResourceState.Stopped;
        MayBeAlias = false;
        return true;
    }

    /// <summary>
    /// Skips the demotion of a failed primary of Ocf's own database agent, which stops in any role. The demotion would
    /// wait for the failed server.
    /// </summary>
    public bool TrySkipDemotion()
    {
        if (!IsFailedPrimary || !AppliedDefinition.IsDatabase) return false;
        IsFailedPrimary = false;
        return true;
    }

    /// <summary>Notes that the resource has entered the configuration while orphans exist.</summary>
    public void SuspectAliasOfOrphans()
    {
        IsNewSinceOrphans = true;
        MayBeAlias = true;
    }

    public void AllowStopRetry() => MayRetryStop = true;

    /// <summary>
    /// Switches to the configured definition once the outdated instance is gone. Something may already run with the new
    /// definition, so a probe is due.
    /// </summary>
    public void SwitchToConfiguredDefinition()
    {
        Invariant.That(IsOldInstanceGone && !IsOrphan && CallId == 0);
        AppliedDefinition = Definition;
        HasUnconfirmedReload = false;
        _isDefinitionRejected = false;
        _needsProbe = true;
        MayBeAlias = true;
        ClearFailures();
    }

    /// <summary>Marks the state as possibly wrong, so that the resource is probed once its agent is free.</summary>
    public void RequestProbe() => _needsProbe = true;

    /// <summary>
    /// Clears a pending probe request once the agent is free. Returns true if the resource must be probed now.
    /// </summary>
    public bool TryClearProbeRequest()
    {
        if (!_needsProbe || CallId != 0) return false;
        Invariant.That(!State.IsChanging());
        _needsProbe = false;
        return true;
    }

    /// <summary>
    /// Applies changed monitor options once the agent is free, so that a monitor in progress is judged by the options
    /// with which it began.
    /// </summary>
    public void ApplyMonitorChange(Effects effects)
    {
        if (!_hasPendingMonitorChange || CallId != 0) return;
        Invariant.That(!State.IsChanging());
        _hasPendingMonitorChange = false;
        Monitors.Reconfigure(Definition);
        // A passive watch detects the end of the resource through the operating system (a pid file, cgroup, port or
        // file) instead of by polling. The watch may still be set on the old process or file, and is renewed only
        // during an agent call. So count the next call as one that replaces the processes, which renews the watch.
        // EnterState below makes that call, a monitor, due at once.
        LastChangingCallId = _lastCallId + 1;
        Health?.Reconfigure(Definition);
        // Entering the current state again restarts its monitors.
        if (State.IsRunning() || State == ResourceState.Stopped)
            EnterState(State, effects, isMonitorDue: State.IsRunning() && Definition.Watch.IsPassive);
    }

    /// <summary>Enters a state, and schedules the monitoring for that state.</summary>
    /// <param name="isMonitorDue">Runs the default monitor at once, even if it has no interval.</param>
    public void EnterState(ResourceState state, Effects effects, bool isMonitorDue = false)
    {
        _hasBeenHealthy |= state.IsRunning();
        _isUnstartedSinceBoot &= state
            is ResourceState.Unknown or ResourceState.Failed or ResourceState.Stopping or ResourceState.StopFailed;
        var previousState = State;
        State = state;
        MayRetryStop = false;
        StateGeneration++;
        UpdateInstanceFlags(previousState, state);
        BeginMonitors(previousState, state, isMonitorDue, effects);
        Invariant.That(state != ResourceState.Starting || Health is null);
        if (state == ResourceState.Starting) StartFencingToken = FencingToken;
        var hasLiveInstance = state.IsRunning()
            || state is ResourceState.Starting or ResourceState.Promoting or ResourceState.Demoting;
        if (hasLiveInstance) Health ??= new InstanceHealth(Definition, number);
        else Health = null;
        if (state.IsRunning()) Health?.Begin(StateGeneration, previousState == ResourceState.Starting, effects);
    }

    /// <summary>Updates what is known about the instance after a change of state.</summary>
    private void UpdateInstanceFlags(ResourceState previousState, ResourceState state)
    {
        if (state is ResourceState.Started or ResourceState.Stopped) _lastPromotable = null;
        // IsFailedPrimary keeps its value during a demotion. It becomes false when the demotion ends, even in failure.
        if (state != ResourceState.Demoting)
            IsFailedPrimary = state == ResourceState.Failed && previousState != ResourceState.Demoting
                && (previousState.MayBePromoted() || _wasFoundPromoted);
        WasRunning = state == ResourceState.Unknown && (previousState.IsRunning() || WasRunning);
        if (previousState == ResourceState.Expected || state.IsRunning()) MayHaveUnrecordedMigration = false;
        if (state == ResourceState.Stopped && previousState != state)
        {
            _mayHaveRun = false;
            MayBeAlias = false;
        }

        // A probe of a resource that was seen stopped may find that an operator has started it by hand. The agent
        // accepted this definition earlier, so such a start is possible even if the agent rejects the definition now
        // (scenario a-service-that-was-moved-by-hand-outlasts-a-failed-probe).
        var isReprobed = previousState == ResourceState.Stopped && state == ResourceState.Unknown && !MayBeAlias;
        _mayHaveRun |= state.IsRunning() || state == ResourceState.Expected || isReprobed;
    }

    private void BeginMonitors(ResourceState previousState, ResourceState state, bool isMonitorDue, Effects effects)
    {
        MonitorRole? role = state switch
        {
            ResourceState.Started => MonitorRole.Unpromoted,
            ResourceState.Promoted => MonitorRole.Promoted,
            ResourceState.Stopped when !IsProbingDisabled => MonitorRole.Stopped,
            _ => null,
        };
        // Monitor a clone with notifications soon after its start. RabbitMQ's agent publishes the node's name only in a
        // monitor that follows the join, and without that name the node could never rejoin.
        var monitorsPromptly = (previousState, state) is (ResourceState.Starting, ResourceState.Started)
            && Definition.CloneOptions is { Notifies: true };
        Monitors.Begin(
            role, StateGeneration, staggersFirstRuns: previousState == ResourceState.Unknown || previousState == state,
            isMonitorDue, monitorsPromptly, effects);
    }

    /// <summary>Marks the agent as busy, and returns the call to send to it.</summary>
    public AgentCall BeginCall(long id, AgentAction action, TimeSpan interval, TimeSpan timeout)
    {
        Invariant.That(CallId == 0 && id > _lastCallId);
        Invariant.That(action != AgentAction.Start || !(IsOutdated || IsOrphan));
        CallId = id;
        _lastCallId = id;
        CallAction = action;
        if (action != AgentAction.Monitor) LastChangingCallId = id;
        var isScheduledMonitor =
            interval > TimeSpan.Zero || (action == AgentAction.Monitor && State == ResourceState.Stopped);
        // A reload passes the new definition, and the one that it replaces as Former.
        return new AgentCall(id, _reloadingTo ?? InstanceDefinition, action, interval, timeout)
        {
            Token = FencingToken,
            Role = isScheduledMonitor ? Monitors[Monitors.CurrentMonitor].Role : MonitorRole.Started,
            Former = _reloadingTo is null ? null : AppliedDefinition,
            Peer = action is AgentAction.MigrateTo or AgentAction.MigrateFrom ? MigrationPeer : null,
        };
    }

    /// <summary>Marks the agent as free, and records what its reply reveals. The caller changes the state.</summary>
    public void EndCall(AgentReply reply, Effects effects)
    {
        Invariant.That(CallId == reply.Id);
        CallId = 0;
        _isDefinitionRejected = AgentVerdict.RejectsDefinition(reply);
        _mayHaveRun |= CallAction == AgentAction.Start && !_isDefinitionRejected;
        _wasFoundPromoted = CallAction == AgentAction.Monitor && InstanceDefinition.IsPromotable
            && (AgentVerdict.IsPromoted(reply) || AgentVerdict.Exited(reply, AgentVerdict.FailedPromoted));
        if (CallAction == AgentAction.Reload) EndReload(reply, effects);
        if (!AgentVerdict.Exited(reply, AgentVerdict.Success)) return;
        // A successful start clears an earlier error that was not counted as a failure.
        if (CallAction == AgentAction.Start && FailCount == 0)
        {
            FailureReason = "";
            LastFailedAction = null;
        }
        RequiredRecovery = AgentVerdict.GetRemainingRecovery(CallAction, RequiredRecovery);
    }

    /// <summary>Cancels a call that has not reached the agent.</summary>
    public void CancelCall(AgentCall call)
    {
        Invariant.That(CallId == call.Id);
        CallId = 0;
    }

    /// <summary>Returns the state in which a monitor has found the resource running: Promoted or Started.</summary>
    public ResourceState GetObservedState(AgentReply reply)
    {
        Invariant.That(AgentVerdict.IsRunning(reply));
        return InstanceDefinition.IsPromotable && AgentVerdict.IsPromoted(reply)
            ? ResourceState.Promoted
            : ResourceState.Started;
    }

    /// <summary>Returns the id of the last action from that view's coordinator; zero if there was none.</summary>
    public long GetLastActionId(ViewId view) => _lastAction.View == view ? _lastAction.Id : 0;

    /// <summary>
    /// Records the action's id, so that the next report answers it, whether it is carried out or refused.
    /// </summary>
    public void Acknowledge(RunAction request)
    {
        Invariant.That(ActionView.CompareTo(request.View) <= 0);
        _lastAction = (request.View, request.ActionId);
    }

    /// <summary>
    /// Keeps the parts of a request that are passed to the agent. The request is null if the node acts on its own.
    /// </summary>
    public void SetActionParameters(RunAction? request)
    {
        PeerUpdate = request?.News;
        MigrationPeer = request?.Peer;
        if (request is { Action: AgentAction.Start or AgentAction.Promote or AgentAction.MigrateFrom })
            FencingToken = request.Token;
    }

    /// <summary>
    /// Defers a request until the monitor of the stopped resource has ended. Returns false if there is nothing to wait
    /// for.
    /// </summary>
    public bool TryDefer(NodeId from, RunAction request)
    {
        if (State != ResourceState.Stopped || CallId == 0) return false;
        _deferredRequest = (from, request);
        return true;
    }

    public (NodeId From, RunAction Order)? DequeueDeferredRequest()
    {
        var deferred = _deferredRequest;
        _deferredRequest = null;
        return deferred;
    }

    /// <summary>
    /// Queues a notification. A new coordinator may send one while the agent is still handling the previous
    /// coordinator's.
    /// </summary>
    public void QueueNotification(RunAction request)
    {
        if (PendingNotification is not { } queued || queued.View != request.View || queued.ActionId < request.ActionId)
            PendingNotification = request;
    }

    /// <summary>
    /// Advances the pending notification, and is called each time that the agent is free. The first call returns the
    /// content to pass to the agent. The next call, after the delivery, removes the notification and returns null. A
    /// notification that cannot be delivered is removed at once.
    /// </summary>
    public PeerNews? AdvanceNotification()
    {
        Invariant.That(CallId == 0 && PendingNotification is not null);
        var precedesStop = State == ResourceState.Failed
            && PendingNotification.News is { IsBefore: true, Action: AgentAction.Stop or AgentAction.Demote };
        // A notification is delivered once, and only to a running instance, or to a failed one before its stop.
        var isDeliverable = _deliveredNotification != PendingNotification && (State.IsRunning() || precedesStop);
        var peerUpdate = isDeliverable ? PendingNotification.News : null;
        if (peerUpdate is null) PendingNotification = null;
        _deliveredNotification = PendingNotification;
        return peerUpdate;
    }

    public void RequestRestart()
    {
        if (RequiredRecovery == OnFail.Ignore && State.IsRunning()) RequiredRecovery = OnFail.Restart;
    }

    /// <summary>
    /// Handles a failed stop on a node that was just reset, and returns the state that follows. If the resource has not
    /// been healthy since, another reset would run into the same fault, and a watchdog cannot leave its node off.
    /// </summary>
    /// <remarks>
    /// An instance of a plain clone is blocked, because the other instances do not wait for it
    /// (scenario <c>a-hung-file-server-causes-no-loop-of-resets</c>). Any other resource would then run nowhere. So if
    /// nothing has started it since the boot, it counts as stopped and is banned from this node. The reset is the
    /// evidence, exactly as it is when the cluster recovers the resource while the node still boots
    /// (scenario <c>a-node-whose-agent-hangs-is-reset-only-once</c>).
    /// </remarks>
    public ResourceState OnStopFailedAfterReset()
    {
        if (!_hasBeenHealthy && Definition.CloneOptions is { IsPromotable: false, Max: not 1 })
            RequiredRecovery = OnFail.Block;
        if (!_isUnstartedSinceBoot || RequiredRecovery != OnFail.Fence) return ResourceState.StopFailed;
        RequiredRecovery = OnFail.Ignore;
        SetError(
            ResourceStatus.TruncateReason($"not started since its node was reset, but {FailureReason}"),
            LastFailedAction, ResourceBan.Here);
        return ResourceState.Stopped;
    }

    /// <summary>Requests a reload if an instance may be running. One that starts later needs none.</summary>
    public void RequestReload() => _isReloadRequested = Health is not null || MayBeFoundRunning;

    /// <summary>Returns true if a reload is to begin now, at an operator's request or for changed parameters.</summary>
    /// <param name="mayApplyChangedParameters">
    /// Whether changed parameters may be applied now without an operator's request.
    /// </param>
    /// <param name="isRequestDropped">Set if an operator has requested a reload that is not carried out now.</param>
    public bool TryBeginReload(bool mayApplyChangedParameters, out bool isRequestDropped)
    {
        Invariant.That(CallId == 0);
        var hasReason = _isReloadRequested || (IsOutdated && mayApplyChangedParameters);
        var shouldReload = State.IsRunning() && !IsOrphan && !MustRestart && hasReason;
        isRequestDropped = _isReloadRequested && !shouldReload;
        // Keep the request only while a probe or a migration may still produce a running instance.
        _isReloadRequested &= MayBeFoundRunning;
        if (shouldReload && IsOutdated)
        {
            _reloadingTo = Definition;
            HasUnconfirmedReload = true;
        }
        return shouldReload;
    }

    public void RecordError(AgentAction action, AgentReply reply, ResourceBan ban, Effects effects) =>
        RecordError(AgentVerdict.Describe(action, reply), FailedAction.FromReply(action, reply), ban, effects);

    /// <summary>
    /// Records what went wrong, without counting it as a failure. The counted failures then expire after this
    /// error, unless it bans the resource, which lasts until a cleanup.
    /// </summary>
    public void RecordError(string reason, FailedAction? failed, ResourceBan ban, Effects effects)
    {
        SetError(reason, failed, ban);
        if (ban == ResourceBan.None) ScheduleFailureExpiry(effects);
    }

    private void SetError(string reason, FailedAction? failed, ResourceBan ban)
    {
        Invariant.That(CallId == 0);
        _failureVersion++;
        FailureReason = reason;
        LastFailedAction = failed;
        FailedAt = getUnixTime();
        Invariant.That(FailureReason != ""); // An empty reason means no failure.
        if (ban > Ban) Ban = ban; // Bans are ordered by severity, and the most severe one stays.
    }

    /// <summary>Counts the failure of the call that has just ended.</summary>
    public void RecordFailure(AgentReply reply, ResourceBan ban, Effects effects) =>
        RecordFailure(
            AgentVerdict.Describe(CallAction, reply), FailedAction.FromReply(CallAction, reply), ban, effects);

    public void RecordFailure(string reason, FailedAction? failed, ResourceBan ban, Effects effects)
    {
        Invariant.That(State != ResourceState.Unknown); // What a probe finds is no failure of this incarnation.
        FailCount = Math.Min(FailCount + 1, Score.Infinity);
        SetError(reason, failed, ban);
        var onFail = AgentVerdict.After(failed?.Action ?? AgentAction.Monitor, Definition.OnFail);
        // Keep the most severe recovery; OnFail is ordered by severity. Every failure implies a restart, so Restart is
        // not recorded, and a restart that was requested earlier is dropped.
        if (RequiredRecovery == OnFail.Restart) RequiredRecovery = OnFail.Ignore;
        if (onFail > RequiredRecovery && onFail != OnFail.Restart) RequiredRecovery = onFail;
        ScheduleFailureExpiry(effects);
    }

    /// <summary>Restores the failures of an earlier incarnation, which still count.</summary>
    public void RestoreFailures(FailuresRecalled recalled, Effects effects)
    {
        Invariant.That(FailCount == 0 && Ban == ResourceBan.None);
        FailCount = recalled.FailCount;
        Ban = recalled.Ban;
        FailureReason = recalled.Reason;
        RequiredRecovery = recalled.Demands;
        LastFailedAction = recalled.Failed;
        FailedAt = recalled.At;
        _failureVersion++;
        _storedFailureVersion = _failureVersion;
        ScheduleFailureExpiry(effects);
    }

    /// <summary>
    /// Clears the failures after <c>failure-timeout</c>. Returns false if the timer is stale, or the resource is
    /// blocked until an operator acts.
    /// </summary>
    public bool TryExpireFailures(FailureExpired expired)
    {
        Invariant.That(expired.Failure <= _failureVersion);
        if (expired.Failure != _failureVersion || RequiredRecovery == OnFail.Block) return false;
        Invariant.That(FailCount > 0);
        ClearFailures();
        return true;
    }

    /// <summary>
    /// Clears the failures for an operator's cleanup. If the agent rejects an outdated definition, the cleanup also
    /// counts as confirmation that nothing runs with it.
    /// </summary>
    public void CleanUp()
    {
        if (IsOutdated && IsStuckOnDefinition) _mayHaveRun = false;
        ClearFailures();
    }

    /// <summary>
    /// Records that the status was reported. If the failures have changed, it sends them to <see cref="FailureMemory"/>
    /// for the next incarnation, with any recovery that lasts until a cleanup.
    /// </summary>
    public void OnStatusReported(Effects effects)
    {
        _reportedDegradedReason = Health?.DegradedReason;
        if (_storedFailureVersion == _failureVersion || IsOrphan) return;
        _storedFailureVersion = _failureVersion;
        var lastingRecovery =
            RequiredRecovery is OnFail.Block or OnFail.Stop or OnFail.Standby ? RequiredRecovery : OnFail.Ignore;
        effects.Raise(new FailuresChanged(
            Definition.Id, FailCount, Ban, lastingRecovery, FailureReason, LastFailedAction) { At = FailedAt });
    }

    /// <summary>Returns the status to report in that view.</summary>
    /// <param name="isManaged">
    /// If false, the instance keeps running with its old definition, and counts as healthy.
    /// </param>
    /// <param name="endsWithOrphan">
    /// The resource may be the same instance as an orphan that is to be stopped, and so would end with it.
    /// </param>
    public ResourceStatus BuildStatus(ViewId view, bool isManaged, bool endsWithOrphan)
    {
        // Nothing of the old instance is left, and the configured definition has not been probed yet.
        if (IsOldInstanceGone) return ResourceStatus.Unknown with { ActionId = GetLastActionId(view) };
        var needsRestart =
            isManaged && RequiredRecovery == OnFail.Ignore && (MustRestart || endsWithOrphan) && State.IsRunning();
        // An unmanaged resource is restarted only once it is managed again. Report it as outdated already, because the
        // dry run of the command that manages it again can predict the restart only from this report.
        var needsRestartLater = !isManaged && endsWithOrphan && State.IsRunning();
        var reportedState = _needsProbe ? ResourceState.Unknown : State;
        var recovery = needsRestart ? OnFail.Restart : RequiredRecovery;
        return new ResourceStatus(
            reportedState, FailCount, Ban, GetLastActionId(view), StatusReason, recovery, IsDegraded, LastFailedAction,
            IsOutdated || needsRestartLater, FailedAt: FailedAt, IsFailedPrimary: IsFailedPrimary);
    }

    /// <summary>
    /// Sets the applied definition to the configured one, but with the agent, parameters, process and watch settings of
    /// <paramref name="instance"/>, the definition with which the instance runs.
    /// </summary>
    private void SetAppliedDefinition(Resource instance) => AppliedDefinition = instance.HasSameDefinition(Definition)
        ? Definition
        : Definition with
        {
            Agent = instance.Agent,
            Parameters = instance.Parameters,
            Process = instance.Process,
            Watch = instance.Watch,
        };

    /// <summary>
    /// Clears the failures of a definition that is being replaced, as a cleanup does. A restart that an operator
    /// requested stays pending.
    /// </summary>
    private void ResetForNewDefinition()
    {
        var needsRestart = RequiredRecovery == OnFail.Restart;
        ClearFailures();
        if (needsRestart) RequiredRecovery = OnFail.Restart;
        _cannotReload = false;
        _needsProbe |= State == ResourceState.StopFailed;
    }

    private void EndReload(AgentReply reply, Effects effects)
    {
        var target = _reloadingTo;
        _reloadingTo = null;
        if (AgentVerdict.Exited(reply, AgentVerdict.Success))
        {
            HasUnconfirmedReload = false;
            SetAppliedDefinition(target ?? AppliedDefinition);
        }
        else if (target is not null && AgentVerdict.Exited(reply, AgentVerdict.Unimplemented))
        {
            // The agent has no reload action, so the instance is unchanged. A restart is needed, unless the
            // configuration has changed again during the call.
            HasUnconfirmedReload = false;
            _cannotReload = target.HasSameDefinition(Definition);
        }
        else if (State.IsRunning())
        {
            RecordError(AgentAction.Reload, reply, ResourceBan.None, effects);
            RequestRestart();
        }
    }

    private void ClearFailures()
    {
        FailCount = 0;
        Ban = ResourceBan.None;
        FailureReason = "";
        LastFailedAction = null;
        RequiredRecovery = OnFail.Ignore;
        _failureVersion++;
    }

    private void ScheduleFailureExpiry(Effects effects)
    {
        if (Definition.FailureTimeout > TimeSpan.Zero && FailCount > 0)
            effects.After(Definition.FailureTimeout, new FailureExpired(number, _failureVersion));
    }
}
