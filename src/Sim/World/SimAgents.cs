using System.Globalization;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the resource agents of one node, and the resources that they run. An action takes effect when it ends. An
/// agent is killed at its timeout, and a random choice decides whether it had taken effect. An agent that outlives its
/// daemon may still take effect until the next daemon kills it. A started resource keeps running without the daemon,
/// and ends when the power is lost. Resources never fail by themselves.
/// </summary>
/// <remarks>
/// <para>
/// An action goes through these steps. <see cref="Ask"/> draws its duration and schedules its end.
/// <see cref="OnEnded"/> applies its effect and chooses the exit code. <see cref="FinishAction"/> writes the agent's
/// attributes, and <see cref="SendReply"/> answers the daemon.
/// </para>
/// <para>
/// The promotion of a database has one more step before its effect. With Ocf's own agent, it waits until the keeper has
/// won the database's election. With a <see cref="SimPgsqlAgent"/>, it first marks the other copies as outdated.
/// </para>
/// </remarks>
internal sealed class SimAgents : IAgentRunner, IWorldPart
{
    // The codes of the events that this class schedules.
    private const int EndedCode = 0;
    private const int TimedOutCode = 1;
    private const int KeeperAnsweredCode = 2; // The keeper has answered a promotion.
    private const int PollStartCode = 3; // A start polls its keeper again.
    private const int WritesOverdueCode = 4; // An action has timed out while it waits for its attribute writes.

    /// <summary>
    /// How long after its timeout an unkillable agent is abandoned. The real runner first asks it to terminate.
    /// </summary>
    private static readonly long AbandonDelayTicks = TimeSpan.FromSeconds(4).Ticks;

    private static readonly long RetryPauseTicks = TimeSpan.FromSeconds(1).Ticks;

    private static readonly long StartPollTicks = TimeSpan.FromMilliseconds(20).Ticks;

    // OCF exit codes.
    private const int Success = 0;
    private const int GeneralError = 1;
    private const int Unimplemented = 3;
    private const int NotRunning = 7;
    private const int RunningPromoted = 8;

    // The promotion scores that Pacemaker's sample promotable agent (ocf:pacemaker:Stateful) sets.
    private const int ScoreUnpromoted = 5;
    private const int ScorePromoted = 10;

    private readonly World _world;
    private readonly SimNode _node;
    private readonly RandomSource _random;
    private readonly List<AgentRun> _running = [];

    // The value that the agents have last sent for each attribute.
    private readonly Dictionary<AttributeName, string?> _sentAttributes = [];

    // The agents that have outlived their daemon, and may still take effect.
    private readonly List<AgentRun> _orphanedRuns = [];

    // The resources with a failed action since their last successful start.
    private readonly HashSet<int> _failedResources = [];

    // By resource: the process that the daemon watches directly, for a resource that has one. Created on first use.
    private SimResourceProcess?[]? _processes;

    public SimAgents(World world, SimNode node)
    {
        _world = world;
        _node = node;
        _random = new RandomSource(world.Choices, "agents", world.Configuration.NameOf(node.Id));
    }

    public NodeId? Owner => _node.Id;

    /// <summary>Whether any action other than a monitor is under way.</summary>
    public bool IsRunningNonMonitorAction
    {
        get
        {
            foreach (var run in _running)
                if (run.Call.Action != AgentAction.Monitor)
                    return true;
            return false;
        }
    }

    public bool IsAnyRunning => _running.Count > 0;

    public AgentFaultList Faults { get; } = new();

    /// <summary>
    /// Whether a fault has yet to show: at the next recurring monitor, or when a hanging monitor times out.
    /// </summary>
    public bool HasLatentFault =>
        _running.Exists(run => run.Fault is { Action: AgentAction.Monitor, HasTakenEffect: false })
        || Faults.ResourcesWithLatentFault.Any(resource => _world.Truth.IsPresent(resource, _node.Id)
            && _world.Configuration.Resources[resource].Monitor > TimeSpan.Zero);

    /// <summary>Returns the agent of an <c>ocf:heartbeat:pgsql</c> resource; null for any other resource.</summary>
    public SimPgsqlAgent? DatabaseAgentOf(int resource) =>
        _world.Truth.Database(resource) is { } data ? new SimPgsqlAgent(_world, _node, resource, data) : null;

    /// <summary>Begins an action. The reply goes to the daemon's <paramref name="component"/>.</summary>
    public void Ask(int component, AgentCall call)
    {
        // The node's file may number the resources differently than the world does.
        var index = _world.IndexOf(call.Definition);
        if (index != call.Resource) call = call with { Definition = call.Definition with { Index = index } };

        // For a reload, Former is the previous definition. The reload is refused if it changes a parameter by which the
        // agent identifies the running resource, such as an IP address.
        if (call.Former is { } previous && !RunningCopyTracker.AreSameCopy(previous, call.Definition))
        {
            var reply = new AgentReply(call.Id, AgentOutcome.Exited, Unimplemented, Reason: "");
            _world.Simulation.Schedule(
                delay: 0, new ScheduledEvent(_node, NodeInput.Reply, _node.SimulatedIncarnation, component, reply));
            return;
        }

        var fault = ConsumeFault(call);
        if (fault?.Kind == ResourceFaultKind.CannotRun)
        {
            fault.HasTakenEffect = true;
            _world.Truth.Resource(call.Resource).IsDisturbed = true;
            SendReply(
                new AgentRun(component, call, fault), AgentOutcome.CouldNotRun, exitCode: 0, "cannot allocate memory");
            return;
        }

        var run = new AgentRun(component, call, fault)
        {
            Migration = call is { Action: AgentAction.MigrateTo, Peer: { } peer }
                ? new SimLiveMigration(_world, call.Resource, _node.Id, peer)
                : null,
            Deadline = _world.Simulation.Now + call.Timeout.Ticks,
            AgentToPrepare = call.Action == AgentAction.Promote ? DatabaseAgentOf(call.Resource) : null,
            Keeper = call.Action == AgentAction.Promote ? _world.Truth.Keeper(call.Resource, _node.Id) : null,
        };
        _running.Add(run);
        if (run.Fault is { Kind: not ResourceFaultKind.Slow }) _world.Truth.Resource(call.Resource).IsDisturbed = true;
        _world.Truth.OnActionBegins(call, _node.Id);
        if (call.Action == AgentAction.Start) _world.Operators.ConfirmedCommands.OnStart(_node.Id, call.Resource);
        run.Migration?.Begin();
        // For a promotion through a keeper, the keeper simulates the duration. The agent adds only a monitor's time.
        var normalDuration = ModelOf(call.Resource).Of(run.Keeper is null ? call.Action : AgentAction.Monitor);
        var duration =
            _random.Draw(run.Fault is { Kind: ResourceFaultKind.Slow } slow ? slow.Duration : normalDuration);
        // An agent that hangs is killed at its timeout. One that never ends cannot be killed, and is abandoned later.
        var neverEnds = run.Fault?.Kind == ResourceFaultKind.NeverEnds;
        var hangs = neverEnds || run.Fault?.Kind == ResourceFaultKind.Hang || duration > call.Timeout.Ticks;
        var timeout = call.Timeout.Ticks + (neverEnds ? AbandonDelayTicks : 0);
        _world.Simulation.Schedule(
            hangs ? timeout : duration,
            new ScheduledEvent(this, hangs ? TimedOutCode : EndedCode, _node.SimulatedIncarnation, Number: 0, run));
    }

    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Content is not AgentRun run) return;
        if (scheduledEvent.Code == WritesOverdueCode)
        {
            if (scheduledEvent.Incarnation == _node.SimulatedIncarnation && !run.HasReplied) OnWritesOverdue(run);
            return;
        }

        if (scheduledEvent.Incarnation != _node.SimulatedIncarnation)
        {
            // The agent has outlived its daemon. It takes effect unless it has been killed since.
            var wasOrphaned = _orphanedRuns.Remove(run);
            if (wasOrphaned && !_node.IsSuspended) ApplyEffect(run);
            return;
        }

        // The action may already have ended in another way, for example by its timeout.
        var wasRunning = _running.Remove(run);
        if (!wasRunning) return;
        if (run.Fault is { } fault) fault.HasTakenEffect = true;
        if (scheduledEvent.Code == TimedOutCode) OnTimedOut(run);
        else if (scheduledEvent.Code == PollStartCode) ReplySuccessWhenReady(run);
        else if (scheduledEvent.Code == KeeperAnsweredCode) OnKeeperAnswered(run, (int)scheduledEvent.Number);
        // The rest is EndedCode. The promotion of a database first takes its extra step.
        else if (run is { Keeper: { } keeper, PerformsAction: true }) AwaitElection(run, keeper);
        else if (run is { AgentToPrepare: { } agent, PerformsAction: true }) PreparePromotion(run, agent);
        else OnEnded(run);
    }

    /// <summary>Crashes the resource itself, without its agent knowing.</summary>
    public void CrashResource(int resource)
    {
        _world.Truth.OnResourceCrashed(resource, _node.Id);
        _processes?[resource]?.OnProcessExited();
    }

    /// <summary>
    /// Kills a random running agent, as the kernel does when it is out of memory. As at a timeout, the action may have
    /// taken effect, and the resource itself is not killed. Does nothing if no agent runs.
    /// </summary>
    public void KillRandomAgent()
    {
        if (_running.Count == 0 || _node.IsSuspended) return;
        var run = _running[(int)_random.Below(_running.Count)];
        _running.Remove(run);
        MaybeApplyEffect(run);
        FinishAction(run, AgentOutcome.Broken, exitCode: 0, "ended by signal 9");
    }

    /// <summary>
    /// Handles the end of the daemon. While the machine has power, each running action that has an effect either takes
    /// effect now, by a coin flip, or continues as an orphan.
    /// </summary>
    public void OnDaemonEnded()
    {
        if (_running.Count > 0) _world.CoverageCounter.Coverage.Count(AgentProbes.AgentKilled);
        foreach (var run in _running) run.Keeper?.AbandonPromotion();
        if (_node.HasPower)
        {
            foreach (var run in _running)
            {
                if (!run.MayTakeEffectIfInterrupted) continue;
                var hasTakenEffect = MaybeApplyEffect(run);
                if (!hasTakenEffect) _orphanedRuns.Add(run);
            }
        }

        _running.Clear();
        _processes = null;
    }

    /// <summary>Kills the agents that have outlived the previous daemon.</summary>
    public void KillOrphans() => _orphanedRuns.Clear();

    public void OnPowerLost()
    {
        // Only a live migration can have an effect that outlasts this machine, on the target node.
        foreach (var run in _running)
            if (run.Migration is not null)
                MaybeApplyEffect(run);
        _running.Clear();
        _orphanedRuns.Clear();
        Faults.OnPowerLost();
        _processes = null;
        _world.Truth.OnPowerLost(_node.Id);
    }

    /// <summary>
    /// Lets the agent write the attributes that mark the other copies as outdated, and then schedules the action's end
    /// again. If the writes are committed, the action ends at once. Otherwise it returns here after a pause and repeats
    /// the writes, until it times out.
    /// </summary>
    private void PreparePromotion(AgentRun run, SimPgsqlAgent agent)
    {
        _running.Add(run);
        ScheduleWriteTimeout(run);
        agent.PreparePromotion(() => run.HasReplied, isDone =>
        {
            if (isDone) run.AgentToPrepare = null;
            var code = _world.Simulation.Now < run.Deadline ? EndedCode : TimedOutCode;
            _world.Simulation.Schedule(
                isDone ? 0 : RetryPauseTicks,
                new ScheduledEvent(this, code, _node.SimulatedIncarnation, Number: 0, run));
        });
    }

    /// <summary>
    /// Schedules the timeout of an action that writes attributes. A stalled disk delays the answer to such a write, and
    /// only this timeout ends the wait (see the scenario a-daemon-that-restarts-on-a-stalled-disk-gives-its-ticket-up).
    /// </summary>
    private void ScheduleWriteTimeout(AgentRun run) => _world.Simulation.Schedule(
        Math.Max(0, run.Deadline - _world.Simulation.Now),
        new ScheduledEvent(this, WritesOverdueCode, _node.SimulatedIncarnation, Number: 0, run));

    private void OnWritesOverdue(AgentRun run)
    {
        _running.Remove(run);
        _world.Truth.Resource(run.Call.Resource).IsDisturbed = true;
        SendReply(run, AgentOutcome.TimedOut, exitCode: 0, "timed out");
    }

    /// <summary>Asks the keeper for the promotion, and waits for its exit code or the action's timeout.</summary>
    private void AwaitElection(AgentRun run, SimKeeper keeper)
    {
        var timeout = new ScheduledEvent(this, TimedOutCode, _node.SimulatedIncarnation, Number: 0, run);
        _running.Add(run);
        _world.Simulation.Schedule(Math.Max(0, run.Deadline - _world.Simulation.Now), timeout);
        keeper.BeginPromotion(
            code => _world.Simulation.Schedule(delay: 0, timeout with { Code = KeeperAnsweredCode, Number = code }));
    }

    private void OnKeeperAnswered(AgentRun run, int exitCode)
    {
        if (exitCode == DatabaseSettings.DeclinedExitCode) _world.Truth.OnSeenUnpromoted(run.Call.Resource, _node.Id);
        if (exitCode == Success) OnEnded(run);
        else FinishAction(run, AgentOutcome.Exited, exitCode, reason: "");
    }

    private void OnTimedOut(AgentRun run)
    {
        // A hanging agent has done nothing; one that was merely slow may have done its work.
        MaybeApplyEffect(run);
        FinishAction(run, AgentOutcome.TimedOut, exitCode: 0, "timed out");
    }

    private void OnEnded(AgentRun run)
    {
        if (run.Fault is { Kind: not ResourceFaultKind.Slow } fault)
        {
            // The agent exits with the injected code. Only under the fault Partial has it done its work first. Under
            // the fault Lie, the code passes for a real result, so the agent gives no reason.
            var reason = fault.Kind == ResourceFaultKind.Lie ? "" : "injected failure";
            if (fault.Kind == ResourceFaultKind.Partial) ApplyEffect(run);
            FinishAction(run, AgentOutcome.Exited, fault.ExitCode, reason);
            return;
        }

        var isRunning = _world.Truth.RunningParameters.IsRunning(run.Call.Definition, _node.Id);
        if (run.Call.Action == AgentAction.Monitor)
        {
            FinishMonitor(run, isRunning);
            return;
        }

        // The action fails if another running resource still uses this resource's storage.
        if (isRunning && BusyStorage.FindUser(_world, run.Call, _node.Id) is { } user)
        {
            FinishAction(run, AgentOutcome.Exited, GeneralError, $"busy: {user.Id} uses it");
            return;
        }

        var needsRunningResource =
            run.Call.Action is AgentAction.Promote or AgentAction.Demote or AgentAction.MigrateFrom
                or AgentAction.Reload;
        if (needsRunningResource && !isRunning)
        {
            FinishAction(run, AgentOutcome.Exited, NotRunning, "not running");
            return;
        }

        if (run.Migration is { CanComplete: false })
        {
            FinishAction(run, AgentOutcome.Exited, GeneralError, "the other node does not take it");
            return;
        }

        ApplyEffect(run);
        ReplySuccessWhenReady(run);
    }

    /// <summary>
    /// Ends a monitor with the state that the agent finds. <paramref name="isRunning"/> says whether the resource runs
    /// with the parameters of this call; the agent does not see one that runs with other parameters.
    /// </summary>
    private void FinishMonitor(AgentRun run, bool isRunning)
    {
        var isPromoted = isRunning && ReportsPromoted(run.Call.Resource);
        // DemotedOnRecord has the nodes whose agent has reported a demotion, although the instance remains a primary.
        var stillServesAsPrimary = _world.Truth.Promotion(run.Call.Resource).DemotedOnRecord.Contains(_node.Id);
        if (!_world.Truth.IsPresent(run.Call.Resource, _node.Id))
            _world.Truth.OnSeenStopped(run.Call.Resource, _node.Id);
        else if (isRunning && !isPromoted && !stillServesAsPrimary)
            _world.Truth.OnSeenUnpromoted(run.Call.Resource, _node.Id);
        var unpromotedCode = isRunning ? Success : NotRunning;
        var code = isPromoted ? RunningPromoted : unpromotedCode;
        FinishAction(run, AgentOutcome.Exited, code, isRunning ? "" : "not running");
    }

    /// <summary>
    /// Finishes the action successfully. The start of a database first polls until its keeper is ready.
    /// </summary>
    private void ReplySuccessWhenReady(AgentRun run)
    {
        var keeper = run.Call.Action == AgentAction.Start ? _world.Truth.Keeper(run.Call.Resource, _node.Id) : null;
        if (keeper is not { IsStartPending: true })
        {
            FinishAction(run, AgentOutcome.Exited, Success, reason: "");
            return;
        }

        _running.Add(run);
        _world.Simulation
            .Schedule(
                StartPollTicks, new ScheduledEvent(this, PollStartCode, _node.SimulatedIncarnation, Number: 0, run));
    }

    /// <summary>
    /// Decides at random whether an interrupted action has taken effect. If so, applies the effect and returns true.
    /// </summary>
    private bool MaybeApplyEffect(AgentRun run)
    {
        var hasOccurred = run.MayTakeEffectIfInterrupted && _random.CoinFlip();
        if (hasOccurred) ApplyEffect(run);
        return hasOccurred;
    }

    private void ApplyEffect(AgentRun run)
    {
        switch (run.Call.Action)
        {
            case AgentAction.Start:
                _world.Truth.Replication(run.Call.Resource)?.OnStarting(_node.Id, run.Call.Definition);
                _world.Truth.RunningParameters.Start(run.Call.Definition, _node.Id);
                break;
            case AgentAction.Promote:
                _world.Truth.OnPromoted(run.Call.Resource, _node.Id);
                break;
            case AgentAction.Reload:
                _world.Truth.RunningParameters.Reload(run.Call.Definition, _node.Id);
                break;
            case AgentAction.MigrateTo or AgentAction.MigrateFrom or AgentAction.Notify:
                // Only MigrateTo has a Migration. The other two actions change nothing.
                run.Migration?.Complete();
                break;
            // Some databases cannot be demoted while they run. Their agent only records the demotion.
            case AgentAction.Demote when ModelOf(run.Call.Resource).IsPrimaryUntilStopped
                && _world.Truth.Promotion(run.Call.Resource).PresentOn.Contains(_node.Id):
                _world.Truth.Demotions.RecordDemotion(run.Call.Resource, _node.Id);
                break;
            case AgentAction.Demote:
                _world.Truth.OnDemoted(run.Call.Resource, _node.Id);
                break;
            // A stop. A monitor never gets here.
            default:
                _world.Truth.RunningParameters.Stop(run.Call.Definition, _node.Id);
                break;
        }
    }

    /// <summary>Returns the resource's promotion score on this node; null if it does not run.</summary>
    private int? GetPromotionScore(int resource)
    {
        if (!_world.Truth.IsPresent(resource, _node.Id)) return null;
        return ReportsPromoted(resource) ? ScorePromoted : ScoreUnpromoted;
    }

    /// <summary>
    /// Whether the agent reports the instance as promoted. After a demotion that was only recorded it does not,
    /// although the instance still serves as a primary.
    /// </summary>
    private bool ReportsPromoted(int resource)
    {
        var role = _world.Truth.Promotion(resource);
        return (role.ActiveOn - role.DemotedOnRecord).Contains(_node.Id);
    }

    /// <summary>
    /// Finishes an action. An agent that was not killed first sets its promotion score (<c>crm_master</c>), and exits
    /// when that write is answered.
    /// </summary>
    private void FinishAction(AgentRun run, AgentOutcome outcome, int exitCode, string reason)
    {
        var resource = _world.Configuration.Resources[run.Call.Resource];
        run.Keeper?.AbandonPromotion();

        if (outcome == AgentOutcome.Exited) SetAttributes(resource.Index);
        if (outcome == AgentOutcome.Exited && DatabaseAgentOf(resource.Index) is { } agent)
        {
            // The pgsql agent writes its own attributes, and replies when those writes are answered.
            agent.FinishAction(run.Call, () => run.HasReplied, () => SendReply(run, outcome, exitCode, reason));
            if (!run.HasReplied) ScheduleWriteTimeout(run);
            return;
        }

        if (outcome == AgentOutcome.Exited && resource is { IsPromotable: true, IsDatabase: false })
        {
            var name = AttributeName.PromotionScore(_world.Configuration.NameOf(_node.Id), run.Call.Definition.Id);
            // The scores of pgsqlms, the agent of PostgreSQL Automatic Failover (PAF), outlast a boot.
            if (resource.Agent.EndsWith(":pgsqlms", StringComparison.Ordinal))
                name = name with { Scope = AttributeName.Permanent };

            // Use the score from the agent's model if it defines one, and otherwise the sample agent's score.
            var score =
                ModelOf(resource.Index).Attributes.FirstOrDefault(each => each.Name == name.Name) is { } modelledScore
                    ? GetAttributeValue(modelledScore, resource.Index)
                    : GetPromotionScore(run.Call.Resource)?.ToString(CultureInfo.InvariantCulture);

            // If the score has changed, write it, and reply only when the write is answered.
            if (_node.Stack?.Of<IAttributes>().Find(name) != score)
            {
                var call =
                    _node.Clients.Connect(new AttributeWriteClient(() => SendReply(run, outcome, exitCode, reason)));
                var attribute = new SetAttribute(name, score, TimeSpan.Zero) { Call = call };
                _node.Schedule(delay: 0, NodeInput.Command, number: 0, attribute);
                ScheduleWriteTimeout(run);
                return;
            }
        }

        SendReply(run, outcome, exitCode, reason);
    }

    /// <summary>
    /// Sets the attributes of the agent's model. Like <c>attrd_updater</c>, it does not wait for the commit.
    /// </summary>
    private void SetAttributes(int resource)
    {
        var definition = _world.Configuration.Resources[resource];
        var owner = _world.Configuration.NameOf(_node.Id);
        foreach (var attribute in ModelOf(resource).Attributes)
        {
            var name = new AttributeName(AttributeName.Transient, owner, attribute.Name);
            // The agent waits for the write of its own promotion score, so that is set when the action finishes.
            if (definition.IsPromotable && name == AttributeName.PromotionScore(owner, definition.Id)) continue;
            var value = GetAttributeValue(attribute, resource);

            // Skip a value that was already sent and has taken effect.
            if (_sentAttributes.GetValueOrDefault(name) == value && _node.Stack?.Of<IAttributes>().Find(name) == value)
                continue;
            _sentAttributes[name] = value;
            var call = _node.Clients.Connect(new AttributeWriteClient(static () => { }));
            _node.Schedule(
                delay: 0,
                NodeInput.Command,
                number: 0,
                new SetAttribute(name, value, attribute.Dampen) { Call = call });
        }
    }

    private string? GetAttributeValue(AgentAttribute attribute, int resource)
    {
        var cables = _world.Network.Cables;
        if (!_world.Truth.IsPresent(resource, _node.Id)) return attribute.Stopped;
        var isPromoted = ReportsPromoted(resource);
        var isConnected = cables.HasRoute(_node.Id) && !cables.Unplugged.Contains(_node.Id);
        return attribute.GetActiveValue(isPromoted, isConnected);
    }

    private void SendReply(AgentRun run, AgentOutcome outcome, int exitCode, string reason)
    {
        if (run.HasReplied) return;
        run.HasReplied = true;

        // Decide whether the exit code is an expected result or a failure.
        var resource = _world.Configuration.Resources[run.Call.Resource];
        var isPromotable = resource.IsPromotable;
        var isProbe = run.Call.Action == AgentAction.Monitor && run.Call.Interval == TimeSpan.Zero;
        var reportsRunning = exitCode == Success
            || (exitCode == RunningPromoted && run.Call.Action == AgentAction.Monitor && isPromotable);
        // If a primary has already failed, a demotion that finds it not running is not another failure.
        var isKnownFailure =
            run.Call.Action == AgentAction.Demote && exitCode == NotRunning
                && _failedResources.Contains(resource.Index);
        var isDeclined = run.Keeper is not null && exitCode == DatabaseSettings.DeclinedExitCode;
        var isExpectedCode = reportsRunning || isDeclined || isKnownFailure || (isProbe && exitCode == NotRunning);
        var isExpectedResult = outcome == AgentOutcome.Exited && isExpectedCode;

        _world.CoverageCounter.OnActionEnded(_node.Id, run.Call, outcome, isExpectedResult, reportsRunning);
        if (!isExpectedResult) _world.Truth.OnActionFailed(run.Call, _node.Id, outcome, exitCode);
        if (!isExpectedResult) _failedResources.Add(resource.Index);
        else if (run.Call.Action == AgentAction.Start) _failedResources.Remove(resource.Index);

        // Tell the test oracle whether the node now knows the true state. An agent that has done its work reports that
        // state. A faulty agent misleads the node if its exit code looks like a real result: an expected code, or any
        // code of a probe other than a general error.
        var isMisleading =
            outcome == AgentOutcome.Exited && (isExpectedResult || (isProbe && exitCode != GeneralError));
        if (run.PerformsAction && run.Call.Action != AgentAction.Notify)
            _world.Truth.OnStateReported(resource.Index, _node.Id, isProbe);
        else if (!run.PerformsAction && isMisleading)
            _world.Truth.Resource(resource.Index).UnnoticedChangeOn += _node.Id;

        var reply = new AgentReply(run.Call.Id, outcome, exitCode, reason);
        // The digest stands for the reply in the hash of the run.
        var digest = (ulong)outcome << 32 | (uint)exitCode;
        _world.Simulation.Schedule(
            delay: 0,
            new ScheduledEvent(_node, NodeInput.Reply, _node.SimulatedIncarnation, run.Component, reply, digest));

        // If the daemon watches the resource's process directly, let that simulated process follow the action.
        if (!SimResourceProcess.IsNeeded(resource)) return;
        _processes ??= new SimResourceProcess?[_world.Configuration.Resources.Count];
        var process = _processes[resource.Index] ?? new SimResourceProcess(_world, _node, resource);
        _processes[resource.Index] = process;
        process.OnAgentEnded(run.Call, reply);
    }

    private AgentModel ModelOf(int resource) =>
        _world.Options.Agents.Of(_world.Configuration.Resources[resource].Agent);

    /// <summary>
    /// Returns the fault that affects this call: an injected one, or else a failure drawn with the probability in the
    /// agent's model. Returns null for none.
    /// </summary>
    private AgentFault? ConsumeFault(AgentCall call)
    {
        if (Faults.ConsumeFault(call) is { } fault) return fault;
        var fails = ModelOf(call.Resource).Fails;
        if (fails == Probability.Never || !_random.Happens(fails)) return null;
        return new AgentFault(call.Resource, call.Action, ResourceFaultKind.Fail, count: 1) { ExitCode = GeneralError };
    }

    /// <summary>One call of an agent, from its beginning to its reply.</summary>
    private sealed record AgentRun(int Component, AgentCall Call, AgentFault? Fault)
    {
        /// <summary>The live migration that this action performs, if any.</summary>
        public SimLiveMigration? Migration { get; init; }

        public long Deadline { get; init; }

        /// <summary>Whether the reply has been sent.</summary>
        public bool HasReplied { get; set; }

        /// <summary>Set for a promotion that has yet to mark the other copies of the data as outdated.</summary>
        public SimPgsqlAgent? AgentToPrepare { get; set; }

        /// <summary>Set for a promotion that takes effect only through this keeper's election.</summary>
        public SimKeeper? Keeper { get; init; }

        /// <summary>Whether the agent really performs its action, which most faults prevent.</summary>
        public bool PerformsAction => Fault is null or { Kind: ResourceFaultKind.Slow or ResourceFaultKind.Partial };

        /// <summary>Whether the action may change the resource if it is interrupted now.</summary>
        public bool MayTakeEffectIfInterrupted =>
            PerformsAction && AgentToPrepare is null && Keeper is null && Call.Action != AgentAction.Monitor;
    }

    /// <summary>A client that runs a callback when its attribute write is answered.</summary>
    private sealed record AttributeWriteClient(Action Callback) : IClient
    {
        public void OnAnswer(ClientAnswer answer, bool isLast) => Callback();

        public void OnEnded()
        {
        }
    }
}
