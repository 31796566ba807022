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
internal sealed class SimAgents : IAgentRunner, IWorldPart
{
    // The codes of this part's occurrences.
    private const int Ended = 0;
    private const int TimedOut = 1;
    private const int Answered = 2; // The keeper has answered a promotion.
    private const int Starting = 3; // A start polls its keeper again.
    private const int WritesOverdue = 4; // An action has timed out while it waits for its attribute writes.

    /// <summary>
    /// How long after its timeout an unkillable agent is abandoned. The real runner first asks it to terminate.
    /// </summary>
    private static readonly long GivesUp = TimeSpan.FromSeconds(4).Ticks;

    private static readonly long RetryPause = TimeSpan.FromSeconds(1).Ticks;

    private static readonly long StartPoll = TimeSpan.FromMilliseconds(20).Ticks;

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
    private readonly Dictionary<AttributeName, string?> _sent = [];
    private readonly List<AgentRun> _leftovers = [];
    private readonly HashSet<int> _failed = [];
    private SimService?[]? _services;

    public SimAgents(World world, SimNode node)
    {
        _world = world;
        _node = node;
        _random = new RandomSource(world.Choices, "agents", world.Configuration.NameOf(node.Id));
    }

    public NodeId? Owner => _node.Id;

    /// <summary>Whether any action other than a monitor is under way.</summary>
    public bool IsMoving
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
        _running.Exists(run => run.Fault is { Action: AgentAction.Monitor, HasShown: false })
        || Faults.Latent.Any(resource => _world.Truth.IsActive(resource, _node.Id)
            && _world.Configuration.Resources[resource].Monitor > TimeSpan.Zero);

    /// <summary>Null for a resource without data.</summary>
    public DatabaseAgent? DatabaseAgentOf(int resource) =>
        _world.Truth.Database(resource) is { } data ? new DatabaseAgent(_world, _node, resource, data) : null;

    public void Ask(int component, AgentCall call)
    {
        // The node's file may number the resources differently than the world does.
        var index = _world.IndexOf(call.Definition);
        if (index != call.Resource) call = call with { Definition = call.Definition with { Index = index } };
        // Former is the definition before a reload. An agent cannot reload parameters that identify its copy.
        if (call.Former is { } previous && !RunningCopies.AreSameCopy(previous, call.Definition))
        {
            var reply = new AgentReply(call.Id, AgentOutcome.Exited, Unimplemented, Reason: "");
            _world.Simulation.Schedule(
                delay: 0, new Occurrence(_node, NodeInput.Reply, _node.IncarnationCount, component, reply));
            return;
        }

        var fault = ConsumeFault(call);
        if (fault?.How == ResourceFaultKind.CannotRun)
        {
            fault.HasShown = true;
            _world.Truth.Resource(call.Resource).IsDisturbed = true;
            End(new AgentRun(component, call, fault), AgentOutcome.CouldNotRun, exitCode: 0, "cannot allocate memory");
            return;
        }

        var run = new AgentRun(component, call, fault)
        {
            Journey = call is { Action: AgentAction.MigrateTo, Peer: { } peer }
                ? new Journey(_world, call.Resource, _node.Id, peer)
                : null,
            Deadline = _world.Simulation.Now + call.Timeout.Ticks,
            Unprepared = call.Action == AgentAction.Promote ? DatabaseAgentOf(call.Resource) : null,
            Keeper = call.Action == AgentAction.Promote ? _world.Truth.Keeper(call.Resource, _node.Id) : null,
        };
        _running.Add(run);
        if (run.Fault is { How: not ResourceFaultKind.Slow }) _world.Truth.Resource(call.Resource).IsDisturbed = true;
        _world.Truth.ActionBegins(call, _node.Id);
        if (call.Action == AgentAction.Start) _world.Operators.Confirmed.OnStart(_node.Id, call.Resource);
        run.Journey?.Begin();
        // The keeper simulates the duration of a promotion, so the agent adds only that of a monitor.
        var defaultValue = ModelOf(call.Resource).Of(run.Keeper is null ? call.Action : AgentAction.Monitor);
        var duration = _random.Draw(run.Fault is { How: ResourceFaultKind.Slow } slow ? slow.Takes : defaultValue);
        var neverEnds = run.Fault?.How == ResourceFaultKind.NeverEnds;
        var hangs = neverEnds || run.Fault?.How == ResourceFaultKind.Hang || duration > call.Timeout.Ticks;
        var timeout = call.Timeout.Ticks + (neverEnds ? GivesUp : 0);
        _world.Simulation.Schedule(
            hangs ? timeout : duration,
            new Occurrence(this, hangs ? TimedOut : Ended, _node.IncarnationCount, Number: 0, run));
    }

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Content is not AgentRun run) return;
        if (occurrence.Code == WritesOverdue)
        {
            if (occurrence.Incarnation == _node.IncarnationCount && !run.HasEnded) OnWritesOverdue(run);
            return;
        }

        if (occurrence.Incarnation != _node.IncarnationCount)
        {
            // The agent has outlived its daemon. It takes effect unless it has been killed since.
            var wasOrphaned = _leftovers.Remove(run);
            if (wasOrphaned && !_node.IsSuspended) ApplyEffect(run);
            return;
        }

        var wasRunning = _running.Remove(run);
        if (!wasRunning) return;
        if (run.Fault is { } fault) fault.HasShown = true;
        if (occurrence.Code == TimedOut) OnTimedOut(run);
        else if (occurrence.Code == Starting) Succeed(run);
        else if (occurrence.Code == Answered) OnAnswered(run, (int)occurrence.Number);
        else if (run is { Keeper: { } keeper, Works: true }) AwaitElection(run, keeper);
        else if (run is { Unprepared: { } agent, Works: true }) Prepare(run, agent);
        else OnEnded(run);
    }

    /// <summary>Crashes the resource itself, without its agent knowing.</summary>
    public void Die(int resource)
    {
        _world.Truth.Died(resource, _node.Id);
        _services?[resource]?.Ended();
    }

    /// <summary>
    /// Kills a random running agent, as the kernel does when it is out of memory. As at a timeout, the action may have
    /// taken effect, and the resource itself is not killed. Does nothing if no agent runs.
    /// </summary>
    public void KillOne()
    {
        if (_running.Count == 0 || _node.IsSuspended) return;
        var run = _running[(int)_random.Below(_running.Count)];
        _running.Remove(run);
        DrawEffect(run);
        Reply(run, AgentOutcome.Broken, exitCode: 0, "ended by signal 9");
    }

    public void LoseDaemon()
    {
        if (_running.Count > 0) _world.Watcher.Coverage.Count(AgentProbes.AgentKilled);
        foreach (var run in _running) run.Keeper?.AbandonPromotion();
        if (_node.HasPower)
            foreach (var run in _running)
                if (run.HasEffect && !DrawEffect(run))
                    _leftovers.Add(run);
        _running.Clear();
        _services = null;
    }

    /// <summary>Kills the agents that have outlived the previous daemon.</summary>
    public void KillLeftovers() => _leftovers.Clear();

    public void LosePower()
    {
        foreach (var run in _running)
            if (run.Journey is not null)
                DrawEffect(run);
        _running.Clear();
        _leftovers.Clear();
        Faults.LosePower();
        _services = null;
        _world.Truth.LostWithPower(_node.Id);
    }

    /// <summary>The agent repeats its writes until they are committed, or until its timeout.</summary>
    private void Prepare(AgentRun run, DatabaseAgent agent)
    {
        _running.Add(run);
        LimitWrites(run);
        agent.PreparePromotion(() => run.HasEnded, isDone =>
        {
            if (isDone) run.Unprepared = null;
            var code = _world.Simulation.Now < run.Deadline ? Ended : TimedOut;
            _world.Simulation.Schedule(
                isDone ? 0 : RetryPause, new Occurrence(this, code, _node.IncarnationCount, Number: 0, run));
        });
    }

    /// <summary>
    /// Schedules the timeout of an action that writes attributes. A stalled disk delays the answer to such a write, and
    /// only this timeout ends the wait (a-daemon-that-restarts-on-a-stalled-disk-gives-its-ticket-up).
    /// </summary>
    private void LimitWrites(AgentRun run) => _world.Simulation.Schedule(
        Math.Max(0, run.Deadline - _world.Simulation.Now),
        new Occurrence(this, WritesOverdue, _node.IncarnationCount, Number: 0, run));

    private void OnWritesOverdue(AgentRun run)
    {
        _running.Remove(run);
        _world.Truth.Resource(run.Call.Resource).IsDisturbed = true;
        End(run, AgentOutcome.TimedOut, exitCode: 0, "timed out");
    }

    private void AwaitElection(AgentRun run, SimKeeper keeper)
    {
        var timeout = new Occurrence(this, TimedOut, _node.IncarnationCount, Number: 0, run);
        _running.Add(run);
        _world.Simulation.Schedule(Math.Max(0, run.Deadline - _world.Simulation.Now), timeout);
        keeper.BeginPromotion(
            code => _world.Simulation.Schedule(delay: 0, timeout with { Code = Answered, Number = code }));
    }

    private void OnAnswered(AgentRun run, int exitCode)
    {
        if (exitCode == DatabaseSettings.Declined) _world.Truth.SeenUnpromoted(run.Call.Resource, _node.Id);
        if (exitCode == Success) OnEnded(run);
        else Reply(run, AgentOutcome.Exited, exitCode, reason: "");
    }

    private void OnTimedOut(AgentRun run)
    {
        // A hanging agent has done nothing; one that was merely slow may have done its work.
        DrawEffect(run);
        Reply(run, AgentOutcome.TimedOut, exitCode: 0, "timed out");
    }

    private void OnEnded(AgentRun run)
    {
        if (run.Fault is { How: not ResourceFaultKind.Slow } fault)
        {
            var reason = fault.How == ResourceFaultKind.Lie ? "" : "injected failure";
            if (fault.How == ResourceFaultKind.Partial) ApplyEffect(run);
            Reply(run, AgentOutcome.Exited, fault.ExitCode, reason);
            return;
        }

        var active = _world.Truth.Copies.Has(run.Call.Definition, _node.Id);
        if (run.Call.Action == AgentAction.Monitor)
        {
            var isPromoted = active && ReportsPromoted(run.Call.Resource);
            var servesOn = _world.Truth.Promotion(run.Call.Resource).DemotedOnRecord.Contains(_node.Id);
            if (!_world.Truth.IsActive(run.Call.Resource, _node.Id))
                _world.Truth.SeenStopped(run.Call.Resource, _node.Id);
            else if (active && !isPromoted && !servesOn) _world.Truth.SeenUnpromoted(run.Call.Resource, _node.Id);
            var unpromotedCode = active ? Success : NotRunning;
            var code = isPromoted ? RunningPromoted : unpromotedCode;
            Reply(run, AgentOutcome.Exited, code, active ? "" : "not running");
            return;
        }

        if (active && BusyStorage.FindUser(_world, run.Call, _node.Id) is { } user)
        {
            Reply(run, AgentOutcome.Exited, GeneralError, $"busy: {user.Id} uses it");
            return;
        }

        var needsIt = run.Call.Action is AgentAction.Promote or AgentAction.Demote or AgentAction.MigrateFrom
            or AgentAction.Reload;
        if (needsIt && !active)
        {
            Reply(run, AgentOutcome.Exited, NotRunning, "not running");
            return;
        }

        if (run.Journey is { CanArrive: false })
        {
            Reply(run, AgentOutcome.Exited, GeneralError, "the other node does not take it");
            return;
        }

        ApplyEffect(run);
        Succeed(run);
    }

    private void Succeed(AgentRun run)
    {
        var keeper = run.Call.Action == AgentAction.Start ? _world.Truth.Keeper(run.Call.Resource, _node.Id) : null;
        if (keeper is not { HoldsStart: true })
        {
            Reply(run, AgentOutcome.Exited, Success, reason: "");
            return;
        }

        _running.Add(run);
        _world.Simulation.Schedule(StartPoll, new Occurrence(this, Starting, _node.IncarnationCount, Number: 0, run));
    }

    /// <summary>
    /// Decides at random whether an interrupted action has taken effect, and if so applies the effect.
    /// </summary>
    private bool DrawEffect(AgentRun run)
    {
        var hasOccurred = run.HasEffect && _random.CoinFlip();
        if (hasOccurred) ApplyEffect(run);
        return hasOccurred;
    }

    private void ApplyEffect(AgentRun run)
    {
        switch (run.Call.Action)
        {
            case AgentAction.Start:
                _world.Truth.Replication(run.Call.Resource)?.OnStarting(_node.Id, run.Call.Definition);
                _world.Truth.Copies.Start(run.Call.Definition, _node.Id);
                break;
            case AgentAction.Promote:
                _world.Truth.Promoted(run.Call.Resource, _node.Id);
                break;
            case AgentAction.Reload:
                _world.Truth.Copies.Reload(run.Call.Definition, _node.Id);
                break;
            case AgentAction.MigrateTo or AgentAction.MigrateFrom or AgentAction.Notify:
                run.Journey?.End();
                break;
            case AgentAction.Demote when ModelOf(run.Call.Resource).IsPrimaryUntilStopped
                && _world.Truth.Promotion(run.Call.Resource).PresentOn.Contains(_node.Id):
                _world.Truth.Demotions.Demote(run.Call.Resource, _node.Id);
                break;
            case AgentAction.Demote:
                _world.Truth.Demoted(run.Call.Resource, _node.Id);
                break;
            default:
                _world.Truth.Copies.Stop(run.Call.Definition, _node.Id);
                break;
        }
    }

    /// <summary>Returns the resource's promotion score on this node; null if it does not run.</summary>
    private int? ScoreOf(int resource)
    {
        if (!_world.Truth.IsActive(resource, _node.Id)) return null;
        return ReportsPromoted(resource) ? ScorePromoted : ScoreUnpromoted;
    }

    private bool ReportsPromoted(int resource)
    {
        var role = _world.Truth.Promotion(resource);
        return (role.ActiveOn - role.DemotedOnRecord).Contains(_node.Id);
    }

    /// <summary>
    /// Finishes an action. An agent that was not killed first sets its promotion score (<c>crm_master</c>), and exits
    /// when that write is answered.
    /// </summary>
    private void Reply(AgentRun run, AgentOutcome outcome, int exitCode, string reason)
    {
        var resource = _world.Configuration.Resources[run.Call.Resource];
        run.Keeper?.AbandonPromotion();
        if (outcome == AgentOutcome.Exited) SetAttributes(resource.Index);
        if (outcome == AgentOutcome.Exited && DatabaseAgentOf(resource.Index) is { } agent)
        {
            agent.Finish(run.Call, () => run.HasEnded, () => End(run, outcome, exitCode, reason));
            if (!run.HasEnded) LimitWrites(run);
            return;
        }

        if (outcome == AgentOutcome.Exited && resource is { IsPromotable: true, IsDatabase: false })
        {
            var name = AttributeName.PromotionScore(_world.Configuration.NameOf(_node.Id), run.Call.Definition.Id);
            // PAF's scores outlast a boot.
            if (resource.Agent.EndsWith(":pgsqlms", StringComparison.Ordinal))
                name = name with { Scope = AttributeName.Permanent };
            var score = ModelOf(resource.Index).Attributes.FirstOrDefault(each => each.Name == name.Name) is { } own
                ? ValueOf(own, resource.Index)
                : ScoreOf(run.Call.Resource)?.ToString(CultureInfo.InvariantCulture);
            if (_node.Stack?.Of<IAttributes>().Find(name) != score)
            {
                var call = _node.Clients.Connect(new ScoreTold(() => End(run, outcome, exitCode, reason)));
                var attribute = new SetAttribute(name, score, TimeSpan.Zero) { Call = call };
                _node.Schedule(delay: 0, NodeInput.Command, number: 0, attribute);
                LimitWrites(run);
                return;
            }
        }

        End(run, outcome, exitCode, reason);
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
            var value = ValueOf(attribute, resource);
            if (_sent.GetValueOrDefault(name) == value && _node.Stack?.Of<IAttributes>().Find(name) == value) continue;
            _sent[name] = value;
            var call = _node.Clients.Connect(new ScoreTold(static () => { }));
            _node.Schedule(
                delay: 0,
                NodeInput.Command,
                number: 0,
                new SetAttribute(name, value, attribute.Dampen) { Call = call });
        }
    }

    private string? ValueOf(AgentAttribute attribute, int resource)
    {
        var cables = _world.Network.Cables;
        if (!_world.Truth.IsActive(resource, _node.Id)) return attribute.Stopped;
        var isPromoted = ReportsPromoted(resource);
        var isConnected = cables.HasRoute(_node.Id) && !cables.Unplugged.Contains(_node.Id);
        return attribute.GetActiveValue(isPromoted, isConnected);
    }

    private void End(AgentRun run, AgentOutcome outcome, int exitCode, string reason)
    {
        if (run.HasEnded) return;
        run.HasEnded = true;
        var resource = _world.Configuration.Resources[run.Call.Resource];
        var isPromotable = resource.IsPromotable;
        var isProbe = run.Call.Action == AgentAction.Monitor && run.Call.Interval == TimeSpan.Zero;
        var isActive = exitCode == Success
            || (exitCode == RunningPromoted && run.Call.Action == AgentAction.Monitor && isPromotable);
        // If a primary has already failed, a demotion that finds it not running is not another failure.
        var isKnown =
            run.Call.Action == AgentAction.Demote && exitCode == NotRunning && _failed.Contains(resource.Index);
        var isDeclined = run.Keeper is not null && exitCode == DatabaseSettings.Declined;
        var isExpectedCode = isActive || isDeclined || isKnown || (isProbe && exitCode == NotRunning);
        var expected = outcome == AgentOutcome.Exited && isExpectedCode;
        _world.Watcher.ActionEnded(_node.Id, run.Call, outcome, expected, isActive);
        if (!expected) _world.Truth.ActionFailed(run.Call, _node.Id, outcome, exitCode);
        if (!expected) _failed.Add(resource.Index);
        else if (run.Call.Action == AgentAction.Start) _failed.Remove(resource.Index);
        // Whatever the kind of fault, these exit codes mislead the node about the instance's state.
        var isMisleading = outcome == AgentOutcome.Exited && (expected || (isProbe && exitCode != GeneralError));
        if (run.Works && run.Call.Action != AgentAction.Notify) _world.Truth.Noticed(resource.Index, _node.Id, isProbe);
        else if (!run.Works && isMisleading) _world.Truth.Resource(resource.Index).Unnoticed += _node.Id;
        var reply = new AgentReply(run.Call.Id, outcome, exitCode, reason);
        var digest = (ulong)outcome << 32 | (uint)exitCode;
        _world.Simulation.Schedule(
            delay: 0, new Occurrence(_node, NodeInput.Reply, _node.IncarnationCount, run.Component, reply, digest));
        if (!SimService.IsNeeded(resource)) return;
        _services ??= new SimService?[_world.Configuration.Resources.Count];
        var service = _services[resource.Index] ?? new SimService(_world, _node, resource);
        _services[resource.Index] = service;
        service.AgentEnded(run.Call, reply);
    }

    private AgentModel ModelOf(int resource) =>
        _world.Options.Agents.Of(_world.Configuration.Resources[resource].Agent);

    private AgentFault? ConsumeFault(AgentCall call)
    {
        if (Faults.ConsumeFault(call) is { } fault) return fault;
        var fails = ModelOf(call.Resource).Fails;
        if (fails == Probability.Never || !_random.Happens(fails)) return null;
        return new AgentFault(call.Resource, call.Action, ResourceFaultKind.Fail, count: 1) { ExitCode = GeneralError };
    }

    private sealed record AgentRun(int Component, AgentCall Call, AgentFault? Fault)
    {
        /// <summary>The live migration that this action performs, if any.</summary>
        public Journey? Journey { get; init; }

        public long Deadline { get; init; }

        public bool HasEnded { get; set; }

        /// <summary>Set for a promotion that has yet to mark the other copies of the data as outdated.</summary>
        public DatabaseAgent? Unprepared { get; set; }

        /// <summary>Set for a promotion that takes effect only through this keeper's election.</summary>
        public SimKeeper? Keeper { get; init; }

        public bool Works => Fault is null or { How: ResourceFaultKind.Slow or ResourceFaultKind.Partial };

        public bool HasEffect => Works && Unprepared is null && Keeper is null && Call.Action != AgentAction.Monitor;
    }

    /// <summary>A client that runs a callback when its attribute write is answered.</summary>
    private sealed record ScoreTold(Action Then) : IClient
    {
        public void OnAnswer(ClientAnswer answer, bool isLast) => Then();

        public void Ended()
        {
        }
    }
}
