using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates one fence device, such as a power switch. It serves its queue of sessions one at a time, subject to
/// injected faults (see <see cref="DeviceFaultKind"/>).
/// </summary>
/// <remarks>
/// A session is one request of a node's fence agent. When it reaches the head of the queue, its fault and duration are
/// drawn. When that time is over, the device acts and replies. A timeout answers the session at once, but the device
/// may still act later. To "cut" a node is to take away its power or, for a device that <see cref="LeavesPower"/>, its
/// storage. A heuristic is a device that only runs a test, and fences nothing.
/// </remarks>
internal sealed class SimFenceDevice : IWorldPart
{
    // The codes of the events that this class schedules.
    private const int CompletedCode = 0;
    private const int TimeoutCode = 1;

    private static readonly SpanDistribution ReplyLatency =
        SpanDistribution.Uniform(TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(20));

    /// <summary>The duration of a health check. It is fixed, so that the check consumes no random choices.</summary>
    private static readonly TimeSpan HealthCheckDuration = TimeSpan.FromMilliseconds(10);

    private readonly World _world;
    private readonly int _index;
    private readonly RandomSource _random;
    private readonly List<FenceSession> _queue = [];
    private readonly List<DeviceFault> _faults = [];
    private readonly PoisonPillDisk _pillDisk;

    // The nodes whose power or storage this device has cut, and the nodes for which it has reported a cut.
    private NodeSet _cutNodes;
    private NodeSet _nodesReportedCut;

    // A disk with SCSI reservations admits only registered nodes, so all its targets start as cut. But the reservation
    // exists only once the first node has registered, and until then all nodes can write. This field holds the targets
    // until that first registration, and is empty afterwards.
    private NodeSet _targetsAwaitingReservation;

    public SimFenceDevice(World world, int index)
    {
        _world = world;
        _index = index;
        _random = new RandomSource(world.Choices, "power", world.Configuration.Fencing[index].Id);
        _pillDisk = new PoisonPillDisk(world, index, _random);
        if (world.Configuration.Fencing[index] is { Agent: SimulatedCluster.UnfencingAgent } device)
        {
            _targetsAwaitingReservation = device.Targets;
            _cutNodes = device.Targets;
        }
    }

    /// <summary>
    /// Whether the device fences without cutting power. As on a disk with reservations, a node that it has fenced
    /// cannot fence another.
    /// </summary>
    public bool LeavesPower => _world.Configuration.Fencing[_index].LeavesPower;

    public string Id => _world.Configuration.Fencing[_index].Id;

    public bool IsHealthy => _faults.Count == 0;

    /// <summary>For a poison pill: the nodes that a fault has kept from registering on its disk.</summary>
    public NodeSet Unregistered => _pillDisk.UnregisteredNodes;

    /// <summary>For a poison pill: the nodes that have ever tried to read its disk.</summary>
    public NodeSet Readers => _pillDisk.Readers;

    /// <inheritdoc cref="PoisonPillDisk.HasPendingPill"/>
    public bool HasPendingPill(SimNode node) => _pillDisk.HasPendingPill(node);

    public bool IsBusy => _queue.Count > 0;

    /// <summary>The scenario's timing and failure rate for this device; null if it gives none.</summary>
    private DeviceModel? Model => _index < _world.Options.Devices.Count ? _world.Options.Devices[_index] : null;

    public void AddFault(DeviceFault fault) => _faults.Add(fault);

    public void RemoveFault(DeviceFault fault) => _faults.Remove(fault);

    /// <summary>Whether the node's watchdog driver has a lasting error, that is, one without a limited count.</summary>
    public bool HasBrokenDriver(NodeId node) =>
        _faults.Exists(fault => fault is { Kind: DeviceFaultKind.DriverError, Remaining: null } && fault.Affects(node));

    /// <summary>
    /// Whether a fault keeps the requester from fencing the target. The fault <c>BoardDead</c> is a management board
    /// that draws its power from the target, so that fault matters only while the target is off.
    /// </summary>
    public bool PreventsFencing(NodeId requester, NodeId target) => _faults.Exists(fault => fault.Affects(requester)
        && (fault.Kind != DeviceFaultKind.BoardDead || !_world.Nodes[target.Index].HasPower));

    /// <summary>Consumes one occurrence of a fault of that kind; returns null if none applies to the node.</summary>
    /// <remarks>Unlike <see cref="FindFault"/>, this prefers the oldest fault.</remarks>
    public DeviceFault? ConsumeFault(NodeId node, DeviceFaultKind kind)
    {
        foreach (var fault in _faults)
        {
            if (fault.Kind != kind || !fault.Affects(node)) continue;
            CountFaultUse(fault);
            return fault;
        }

        return null;
    }

    public void HandleRequest(FenceSession session)
    {
        Invariant.That(_world.Configuration.Fencing[_index].Targets.Contains(session.Call.Target));
        var call = session.Call;
        if (call.Action == PowerAction.Check)
        {
            AnswerHealthCheck(session);
            return;
        }

        // Condemn writes a poison pill to the shared disk, and ReadSentence reads it.
        if (call.Action is PowerAction.Condemn or PowerAction.ReadSentence)
        {
            _pillDisk.HandleRequest(session, FindFault(session.Requester.Id));
            return;
        }

        if (call.Action == PowerAction.Off && !call.Device.IsHeuristic)
        {
            _world.CoverageCounter.OnFenceRequested(session.Requester.Id, call.Target, _index);
            _world.Truth.OnFenceRequested(session.Requester.Id, call.Target);
        }

        _queue.Add(session);
        var timeout = new ScheduledEvent(this, TimeoutCode, Incarnation: 0, Number: 0, session);
        _world.Simulation.Schedule(session.Delay + session.Call.Timeout.Ticks, timeout);
        // An idle device starts at once. Otherwise RemoveSession starts this session when its turn comes.
        if (_queue.Count == 1) StartSession(session);
    }

    /// <summary>
    /// Abandons the node's sessions. The device may still carry out one that it has already received.
    /// </summary>
    public void OnRequesterLostPower(NodeId node)
    {
        for (var i = _queue.Count - 1; i >= 0; i--)
        {
            if (_queue[i].Requester.Id != node) continue;
            _queue[i].IsAnswered = true;
            if (!ContinuesWithoutAgent(_queue[i])) RemoveSession(_queue[i]);
        }
    }

    /// <summary>A node has power again, so whatever this device did to it is undone.</summary>
    public void OnPowerRestored(NodeId node)
    {
        if (LeavesPower) return;
        _cutNodes -= node;
        _nodesReportedCut -= node;
    }

    public bool HasCut(NodeId node) => _cutNodes.Contains(node);

    public bool HasReportedCut(NodeId node) => _nodesReportedCut.Contains(node);

    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Content is not FenceSession session || !_queue.Contains(session)) return;
        if (scheduledEvent.Code == CompletedCode) CompleteSession(session);
        else OnSessionTimeout(session);
    }

    /// <summary>
    /// Returns the newest fault that affects the node's requests, or null. Faults of the agent's meta-data and of a
    /// watchdog driver are not about requests.
    /// </summary>
    private DeviceFault? FindFault(NodeId requester) => _faults.FindLast(fault => fault.Affects(requester)
        && fault.Kind is not (DeviceFaultKind.NoMetaData or DeviceFaultKind.DriverError or DeviceFaultKind.DriverSlow));

    /// <summary>Counts one use of a fault with a limited count, and removes it after its last use.</summary>
    private void CountFaultUse(DeviceFault fault)
    {
        if (fault.Remaining is not { } remaining) return;
        fault.Remaining = remaining - 1;
        if (fault.Remaining == 0) _faults.Remove(fault);
    }

    /// <summary>
    /// Decides whether the device completes a session although the requester's agent is gone. Under the fault
    /// <c>Late</c> it always does. Otherwise a coin flip decides, provided that the request has been sent and does not
    /// hang. This is how two nodes can fence each other at the same time, unless a delay separates their requests.
    /// </summary>
    private bool ContinuesWithoutAgent(FenceSession session)
    {
        if (session.Fault == DeviceFaultKind.Late) return true;
        var hasReachedDevice = session.SentAt is { } sentAt && sentAt <= _world.Simulation.Now;
        return hasReachedDevice && session.Fault != DeviceFaultKind.Hang && !_random.CoinFlip();
    }

    /// <summary>
    /// Answers a health check. Nothing depends on the answer, so it neither waits for other sessions nor consumes a
    /// fault.
    /// </summary>
    private void AnswerHealthCheck(FenceSession session)
    {
        var target = session.Call.Target;
        var fault = FindFault(session.Requester.Id)?.Kind;
        var isSilent = fault == DeviceFaultKind.Hang
            || (fault == DeviceFaultKind.BoardDead && !_world.Nodes[target.Index].HasPower && !HasCut(target));
        var reply = CreateHealthReply(session, fault, isSilent);

        // MODEL: some fence agents exit with 2 when they fail, although for a status query that code also means "off".
        // The agents on nodes with an even index behave so. Their reply says "off", and IsBareExitCode says that the
        // exit code is the only evidence for that. A stateless agent has no status to query.
        var failsOnEvenNode = fault == DeviceFaultKind.Error && session.Requester.Id.Index % 2 == 0;
        var isPowerSwitch = !LeavesPower && session.Call.Device is { IsHeuristic: false, IsPoisonPill: false };
        if (failsOnEvenNode && isPowerSwitch && !session.Step.IsStateless)
            reply = new PowerReply(session.Call.Id, PowerOutcome.Off, Reason: "") { IsBareExitCode = true };
        // A heuristic has no power state to report.
        if (session.Call.Device.IsHeuristic && reply.Outcome == PowerOutcome.Off)
            reply = reply with { Outcome = PowerOutcome.On };
        if (session.Call.Device.IsPoisonPill)
            reply = reply with { Reader = _pillDisk.GetRegisteredReader(session, fault) };
        var answer = new ScheduledEvent(
            session.Requester, NodeInput.Reply, session.Incarnation, session.Component, reply, (ulong)reply.Outcome);
        _world.Simulation
            .Schedule(session.Delay + (isSilent ? session.Call.Timeout : HealthCheckDuration).Ticks, answer);
    }

    /// <summary>Returns an ordinary device's reply to a health check: an error, or the target's power state.</summary>
    private PowerReply CreateHealthReply(FenceSession session, DeviceFaultKind? fault, bool isSilent)
    {
        var id = session.Call.Id;
        if (isSilent) return new PowerReply(id, PowerOutcome.Unknown, "the device did not answer in time");
        if (fault == DeviceFaultKind.Error)
            return new PowerReply(id, PowerOutcome.Failed, "the device reports an error");
        // Step.Refusal is set if the node will not even run the agent for this request.
        if (session.Step.Refusal is { } refusal) return new PowerReply(id, PowerOutcome.Failed, refusal);

        // A miswired device reports the state of another node, and a lying device always reports "off".
        var target = session.Call.Target;
        var observedNode = fault == DeviceFaultKind.WrongOutlet ? GetMiswiredNode(target) : target;
        var reportsOn = fault != DeviceFaultKind.Lie && IsSwitchedOn(_world.Nodes[observedNode.Index]);
        return new PowerReply(id, reportsOn ? PowerOutcome.On : PowerOutcome.Off, Reason: "");
    }

    /// <summary>
    /// Decides the fault of the session at the head of the queue, and schedules its end unless it hangs.
    /// </summary>
    private void StartSession(FenceSession session)
    {
        session.Fault = ConsumeSessionFault(session.Requester.Id, session.Call.Target, out var faultDuration);

        // MODEL: fence_kdump waits for a message from the target's crash kernel, and so normally times out. A scenario
        // simulates a crash dump by giving the device the fault Slow while the target is off. The message then arrives
        // after that fault's duration. During a dump, a request other than Off is answered without a fault.
        var isDumping = session.Fault == DeviceFaultKind.Slow && !_world.Nodes[session.Call.Target.Index].HasPower;
        if (session.Call.Device.IsKdump && !isDumping) session.Fault = DeviceFaultKind.Hang;
        else if (session.Call is { Device.IsKdump: true, Action: not PowerAction.Off }) session.Fault = null;
        // Step.Refusal is set if the node will not even run the agent for this request.
        if (session.Step.Refusal is not null) session.Fault = DeviceFaultKind.Error;
        if (session.Fault == DeviceFaultKind.Hang) return;
        var duration = session.Fault switch
        {
            DeviceFaultKind.Slow or DeviceFaultKind.Late => _random.Draw(faultDuration),
            DeviceFaultKind.Error => _random.Draw(ReplyLatency),
            _ => _random.Draw(GetNormalDuration(session)),
        };
        var sendDelay = session.Delay
            + (session.Call.Action == PowerAction.Off ? session.Call.Device.AgentDelay.Ticks : 0);
        session.SentAt = _world.Simulation.Now + sendDelay;
        _world.Simulation.Schedule(
            sendDelay + duration, new ScheduledEvent(this, CompletedCode, Incarnation: 0, Number: 0, session));
    }

    private SpanDistribution GetNormalDuration(FenceSession session)
    {
        var modelledDuration = session.Call.Action == PowerAction.Off ? Model?.OffTakes : Model?.StatusTakes;
        return modelledDuration ?? ReplyLatency;
    }

    /// <summary>
    /// Returns the fault of a session: an injected one, or else an error drawn with the model's failure rate. Returns
    /// null for none.
    /// </summary>
    private DeviceFaultKind? ConsumeSessionFault(NodeId requester, NodeId target, out SpanDistribution faultDuration)
    {
        faultDuration = ReplyLatency;
        if (FindFault(requester) is not { } fault)
            return Model is { Fails: { PerMillion: > 0 } fails } && _random.Happens(fails)
                ? DeviceFaultKind.Error
                : null;
        faultDuration = fault.Duration;
        // BoardDead is a management board that draws its power from its machine. It stays powered if it has switched
        // that machine off itself.
        var isBoardPowered = _world.Nodes[target.Index].HasPower || _cutNodes.Contains(target);
        if (fault.Kind == DeviceFaultKind.BoardDead && isBoardPowered) return null;
        CountFaultUse(fault);
        // A board without power is as silent as one that hangs.
        return fault.Kind == DeviceFaultKind.BoardDead ? DeviceFaultKind.Hang : fault.Kind;
    }

    private void CompleteSession(FenceSession session)
    {
        if (session.Call.Device.IsHeuristic)
        {
            CompleteHeuristic(session);
            return;
        }

        var requestedTarget = session.Call.Target;
        var target = _world.Nodes[session.Fault == DeviceFaultKind.WrongOutlet
            ? GetMiswiredNode(requestedTarget).Index
            : requestedTarget.Index];
        // A node that is fenced from the storage cannot fence another.
        if (LeavesPower && session.Call.Action == PowerAction.Off && HasCut(session.Requester.Id))
            session.Fault = DeviceFaultKind.Error;
        if (session.Fault is not (DeviceFaultKind.Error or DeviceFaultKind.Lie)) ApplyAction(session, target);

        // The requester itself may have lost its power, and then there is no one to answer.
        if (!_queue.Contains(session)) return;
        var id = session.Call.Id;
        SendReply(session, session.Fault switch
        {
            DeviceFaultKind.Error =>
                new PowerReply(id, PowerOutcome.Failed, session.Step.Refusal ?? "the device reports an error"),
            DeviceFaultKind.Partial => new PowerReply(id, PowerOutcome.Failed, "the connection to the device broke"),
            DeviceFaultKind.Lie => new PowerReply(id, GetSuccessOutcome(session.Call.Action), Reason: ""),
            _ => new PowerReply(id, IsSwitchedOn(target) ? PowerOutcome.On : PowerOutcome.Off, Reason: ""),
        });
        RemoveSession(session);

        // An agent that fences by rebooting switches the target on again by itself.
        if (session.Step.Action == "reboot" && session.Fault != DeviceFaultKind.Error && HasCut(target.Id))
            target.PowerOn();
    }

    /// <summary>MODEL: a heuristic pings a router, which only a node with a pulled cable cannot reach.</summary>
    private void CompleteHeuristic(FenceSession session)
    {
        var fails = session.Fault == DeviceFaultKind.Error
            || _world.Network.Cables.Unplugged.Contains(session.Requester.Id);
        SendReply(session, fails
            ? new PowerReply(session.Call.Id, PowerOutcome.Failed, session.Step.Refusal ?? "the heuristic has failed")
            : new PowerReply(session.Call.Id, GetSuccessOutcome(session.Call.Action), Reason: ""));
        RemoveSession(session);
    }

    private void ApplyAction(FenceSession session, SimNode target)
    {
        if (LeavesPower)
        {
            ChangeStorageAccess(session, target.Id);
            return;
        }

        var requesterName = _world.Configuration.NameOf(session.Requester.Id);
        switch (session.Call.Action)
        {
            case PowerAction.Off:
                _cutNodes += target.Id;
                // A machine with several power supplies runs until all of them are cut.
                if (!_world.FenceDevices.AreSuppliesCut(target.Id)) break;
                var kind = target.Id == session.Call.Target ? FencingKind.Cut : FencingKind.CutInstead;
                RecordFencing(session, kind, target.Id, PowerOutcome.Off);
                target.PowerOff($"is fenced by {_world.Configuration.Fencing[_index].Id} for {requesterName}");
                break;
            case PowerAction.On:
                target.PowerOn();
                break;
        }
    }

    /// <summary>Revokes or restores the target's access to the storage.</summary>
    private void ChangeStorageAccess(FenceSession session, NodeId target)
    {
        var hadAccess = !HasCut(target);
        if (session.Call.Action == PowerAction.Off) _cutNodes += target;
        if (session.Call.Action == PowerAction.On) _cutNodes -= target;
        var hasAccess = !HasCut(target);
        if (hasAccess == hadAccess) return;
        _world.Truth.OnStorageAccessChanged(target, _index, !hadAccess);
        // The first change creates the reservation, which locks out all other nodes that have not registered.
        foreach (var other in _targetsAwaitingReservation - target) _world.Truth.RefreshStoragePaths(other);
        _targetsAwaitingReservation = NodeSet.Empty;
        var cutKind = target == session.Call.Target ? FencingKind.Cut : FencingKind.CutInstead;
        var kind = hadAccess ? cutKind : FencingKind.Restored;
        RecordFencing(session, kind, target, hadAccess ? PowerOutcome.Off : PowerOutcome.On);
    }

    private bool IsSwitchedOn(SimNode node) => (node.HasPower || LeavesPower) && !_cutNodes.Contains(node.Id);

    // Returns the node on the wrong outlet: the device's next target, wrapping around. It is always the same node, as
    // with a miswired cable.
    private NodeId GetMiswiredNode(NodeId requestedTarget)
    {
        var targets = _world.Configuration.Fencing[_index].Targets;
        NodeId? first = null;
        foreach (var node in targets)
        {
            if (node.Index > requestedTarget.Index) return node;
            first ??= node;
        }

        return first ?? requestedTarget;
    }

    private void OnSessionTimeout(FenceSession session)
    {
        SendReply(session, new PowerReply(session.Call.Id, PowerOutcome.Unknown, "the device did not answer in time"));
        if (!ContinuesWithoutAgent(session)) RemoveSession(session);
    }

    private void SendReply(FenceSession session, PowerReply reply)
    {
        if (session.IsAnswered) return;
        session.IsAnswered = true;
        reply = reply with { IsStateless = session.Step.IsStateless, ForbidsOn = session.Step.ForbidsOn };
        if (!session.Call.Device.IsHeuristic) RecordReportedOutcome(session, reply.Outcome);
        var answer = new ScheduledEvent(
            session.Requester, NodeInput.Reply, session.Incarnation, session.Component, reply, (ulong)reply.Outcome);
        _world.Simulation.Schedule(_random.Draw(ReplyLatency), answer);
    }

    /// <summary>Records in the ground truth what the device has told the requester.</summary>
    private void RecordReportedOutcome(FenceSession session, PowerOutcome outcome)
    {
        if (session.Call.Action == PowerAction.Off)
        {
            if (outcome == PowerOutcome.Off)
            {
                // With two power supplies, the node counts as off only once both are reported off.
                _nodesReportedCut += session.Call.Target;
                if (!LeavesPower && !_world.FenceDevices.AreSuppliesReportedCut(session.Call.Target)) return;
            }

            _world.Truth.OnFenceAnswered(session.Requester.Id, session.Call.Target, outcome);
            _world.CoverageCounter.OnFenceAnswered(outcome);
        }
        else
        {
            // A status or power-on request. It may still be the first confirmation of an earlier fencing.
            if (outcome == PowerOutcome.Off && ShowsUnconfirmedCut(session))
                _world.Truth.OnFenceAnswered(session.Requester.Id, session.Call.Target, outcome);
            RecordFencing(session, FencingKind.Told, session.Call.Target, outcome);
            _world.CoverageCounter.OnPowerStateReported(session.Call.Target, outcome);
            var name = _world.Configuration.NameOf(session.Call.Target);
            // Without this report, the log would show a node that is off being fenced again for no apparent reason.
            if (session.Call.Action == PowerAction.Status && outcome is PowerOutcome.Failed or PowerOutcome.Unknown)
                _world.Report(session.Requester.Id, new Told("in-doubt", $"cannot read the fence status of {name}"));
        }
    }

    /// <summary>
    /// Whether a status request reveals a fencing that was never confirmed. A storage device may act and still report
    /// an error, and the next attempt then only asks for its status.
    /// </summary>
    private bool ShowsUnconfirmedCut(FenceSession session) =>
        LeavesPower && session.Call is { Action: PowerAction.Status, Target: var target }
        && target != session.Requester.Id && HasCut(target) && !_world.Truth.Fencing.IsConfirmed(target);

    private void RecordFencing(FenceSession session, FencingKind kind, NodeId target, PowerOutcome outcome) =>
        _world.Truth.RecordFencing(
            new FencingEntry(_world.Simulation.Now, kind, session.Requester.Id, target, outcome)
            {
                ByLife = session.Incarnation,
            });

    private void RemoveSession(FenceSession session)
    {
        var wasFirst = _queue[0] == session;
        _queue.Remove(session);
        if (wasFirst && _queue.Count > 0) StartSession(_queue[0]);
    }

    private static PowerOutcome GetSuccessOutcome(PowerAction action) =>
        action == PowerAction.On ? PowerOutcome.On : PowerOutcome.Off;
}
