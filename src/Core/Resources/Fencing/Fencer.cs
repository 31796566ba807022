using Ocf.Configuration;
using Ocf.Events;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The fencing component (paper 4.4.3). For each node that the resource manager wants fenced, the coordinator of a
/// quorate view asks a member to cut its power, and tries other members and devices in turn until one confirms it. A
/// confirmation is persisted and sent to every member. This class mostly routes events to its helpers.
/// </summary>
/// <remarks>
/// A fencing proceeds as follows:
/// <list type="number">
/// <item>The coordinator begins an "attempt" against the target. It first waits for the configured delay, which decides
/// who wins if two partitions fence each other.</item>
/// <item>The attempt runs a "try": the coordinator sends <c>FenceExecute</c> to one member, which operates a set of
/// devices that fence the target together, and answers with <c>FenceExecuted</c>.</item>
/// <item>If the try is not confirmed, the attempt backs off and runs another try.</item>
/// </list>
/// <para>
/// An off fact (<c>OffFact</c>) says that an incarnation of a node has ended, and members exchange their facts in
/// notices (<c>OffNotice</c>). In all messages, <c>Life</c> is an incarnation number. A node is unsteady while it has
/// recently been fenced so often that resources prefer other nodes.
/// </para>
/// <para>
/// This folder fences nodes, and records which are off. <c>Fencer</c> is the component; <c>FenceAttempts</c> directs
/// the tries on the coordinator, and <c>FenceExecution</c> runs each on a member. <c>FencingState</c> stores and
/// spreads the results in a <c>FenceLedger</c>. <c>FenceCommands</c> serves operators, and <c>FenceLoopDetector</c> and
/// <c>RebootLimit</c> limit fence loops.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Fencer : IFencing, IDescribed, IFindingSource
{
    public static ComponentKind Kind { get; } = new("fencing", "power-off", Family: 5)
    {
        Interface = typeof(IFencing),
        RunsOnRemoteNodes = true,
        Create = node => new Fencer(node.Self, node.Configuration),
        Messages =
        [
            FenceExecute.Wire, FenceExecuted.Wire, OffNotice.Wire, FenceReport.Wire, FenceOrdered.Wire, FenceNode.Wire,
            NodeFenced.Wire, AbsenceReport.Wire, DetachAnnounced.Wire, DetachStored.Wire, WatchdogNotice.Wire,
            TerminateNode.Wire, ReturnNotice.Wire, AskDlmRecovery.Wire, DlmRecoveryTold.Wire, AdmissionReport.Wire,
            AdmissionStored.Wire,
        ],
        Records = [OffRecord.Wire, FenceHistoryRecord.Wire, DetachRecord.Wire, WatchdogRecord.Wire],
        Hears =
        [
            typeof(QuorumDecided), typeof(FenceWanted), typeof(NodeDeparted), typeof(NodeLeaving), typeof(PeerLeft),
            typeof(DeviceDoubted), typeof(NodesKeptOut), typeof(LastingEventKept), typeof(Reconfigured),
            typeof(StorageChanged), typeof(ResourcesLeftRunning), typeof(LeaseChanged), typeof(WatchdogOpened),
            typeof(PeerDiffers), typeof(DevicesCorrected), typeof(SelfFencingChanged), typeof(ImpairmentChanged),
            typeof(ContactsChanged), typeof(RemovedNodesLost), typeof(RestartsAwaited),
        ],
        Raises =
        [
            typeof(FencingChanged), typeof(NodesKnownOff), typeof(LastingEvent), typeof(DeclaredOff),
            typeof(NodesBarred), typeof(PeersFenced), typeof(DetachRecorded), typeof(TakeoverBegun),
            typeof(ReturnedFromReset), typeof(AdmissionChanged),
        ],
        Tells = [typeof(FenceBegun), typeof(FenceEnded), typeof(Reattached)],
        Commands = [typeof(FenceNode), typeof(TerminateNode), typeof(AskDlmRecovery)],
    };

    private readonly NodeId _self;
    private readonly FencingState _state;
    private readonly FenceAttempts _attempts;
    private readonly FenceLoopDetector _loopDetector;
    private readonly AbsenceTracker _absences;
    private readonly FenceExecution _execution;
    private readonly FenceCommands _commands;

    // In a two-node cluster, a node that is fenced without losing power, such as from its storage, keeps its quorum and
    // could fence its peer in turn. To prevent that, this check "holds" (delays) requests, results and manual
    // confirmations until the devices have shown that this node is not fenced itself.
    private readonly OwnFencingCheck _ownFencingCheck;

    // The entries that have yet to be committed to the fence history.
    private readonly FenceBacklog _backlog = new();
    private readonly RebootLimit _rebootLimit;
    private readonly NodeAdmission _admission;
    private ClusterConfiguration _configuration;

    // A configuration change can be waiting for a fencing, and also correct the settings of the fence devices. This is
    // the running configuration with those corrected settings; null if no such change is waiting.
    private ClusterConfiguration? _correctedConfiguration;

    // The nodes that were reachable at the last ContactsChanged.
    private NodeSet _reachable;
    private ulong _incarnation;

    public Fencer(NodeId self, ClusterConfiguration configuration)
    {
        _self = self;
        _configuration = configuration;
        _state = new FencingState(self, configuration);
        _loopDetector = new FenceLoopDetector(configuration.Nodes.Count);
        _attempts = new FenceAttempts(_state, _loopDetector, configuration);
        _absences = new AbsenceTracker(self, configuration);
        _rebootLimit = new RebootLimit(_state);
        _execution = new FenceExecution(_absences, _state.Detachments, _rebootLimit, configuration);
        _commands = new FenceCommands(_state, configuration);
        _ownFencingCheck = new OwnFencingCheck(self);
        _admission = new NodeAdmission(_state, _execution);
    }

    public NodeSet KnownOff => _attempts.LastReportedState.KnownOff;

    internal DetachedNodes Detached => _attempts.LastReportedState.Detached;

    /// <summary>The nodes of the view that may get resources.</summary>
    internal NodeSet Admitted => _admission.AdmittedNodes;

    public NodeSet Pending => _attempts.LastReportedState.Pending;

    public IReadOnlyList<FenceEntry> Backlog => _backlog.Entries;

    public string Reason => _attempts.Reason;

    IEnumerable<Finding> IFindingSource.Findings => _state.Watchdogs.Findings
        .Concat(_commands.Findings)
        .Concat(_rebootLimit.Findings)
        .Concat(_admission.GetFindings(Pending))
        .Concat(_attempts.ImpairedDelay.GetFindings(Pending))
        .Concat(FencingWarnings.Find(_self, _configuration));

    /// <summary>The nodes in <see cref="KnownOff"/> that were fenced, as opposed to having left cleanly.</summary>
    internal NodeSet Fenced => _state.Fenced;

    /// <summary>The configuration whose devices are called.</summary>
    private ClusterConfiguration DeviceConfiguration => _correctedConfiguration ?? _configuration;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case QuorumDecided decided:
                OnQuorumDecided(input.Now, decided.WithRemotes(), effects);
                break;
            case FenceWanted wanted:
                _attempts.OnFencingRequested(input.Now, wanted, effects);
                break;
            case RemovedNodesLost lost:
                OnRemovedNodesLost(input.Now, lost, effects);
                break;
            case RestartsAwaited awaited:
                OnRestartsAwaited(input.Now, awaited, effects);
                break;
            case NodeDeparted departed:
                OnNodeDeparted(departed, effects);
                break;
            case PeerLeft left:
                OnPeerLeft(left, effects);
                break;
            case PeerCheckDue:
                _state.PeerVerifier.OnCheckDue(effects);
                break;
            case PowerReply reply when _state.PeerVerifier.IsAwaitedReply(reply):
                OnPeerChecked(input.Now, reply, effects);
                break;
            case SelfFencingChanged or AdmissionReport or AdmissionStored or AdmissionOverdue:
                _admission.Handle(input);
                break;
            case PowerReply reply:
                OnPowerReply(input.Now, reply, effects);
                break;
            case DeviceDoubted doubted:
                _attempts.OnDeviceCheckFailuresChanged(doubted);
                break;
            case ImpairmentChanged changed:
                _attempts.ImpairedDelay.OnImpairmentChanged(input.Now, changed.Impairment);
                break;
            case ContactsChanged contacts:
                OnContactsChanged(contacts, effects);
                break;
            case DevicesCorrected corrected:
                OnDevicesCorrected(input.Now, corrected.Cluster, effects);
                break;
            case StorageChanged storage:
                OnStorageChanged(input, storage);
                break;
            case NodesKeptOut keptOut:
                _attempts.OnNodesKeptOut(keptOut);
                break;
            case LastingEventKept:
                _backlog.OnCommitted(effects);
                break;
            case NodeLeaving:
                _state.IsLeaving = true;
                break;
            case Reconfigured changed:
                OnReconfigured(changed.Next, effects);
                break;
            case Started started:
                OnStarted(started, effects);
                break;
            case FenceExecute request:
                if (!_ownFencingCheck.TryHold((input.From, request), request.Target, DeviceConfiguration, effects))
                    OnFenceExecute(input.Now, input.From, request, effects);
                break;
            case FenceExecuted executed:
                _attempts.OnExecuted(input.Now, input.From, executed, effects);
                break;
            case OffNotice notice:
                OnOffNotice(input.Now, input.From, notice, effects);
                break;
            case DetachAnnounced or DetachStored or ResourcesLeftRunning or LeaseChanged:
                _state.Detachments.Step(input, effects);
                break;
            case WatchdogNotice notice:
                _state.Watchdogs.OnNotice(input.From, notice, effects);
                break;
            case WatchdogOpened opened:
                _state.Watchdogs.OnOwnWatchdogOpened(opened, effects);
                break;
            case PeerDiffers peer:
                _state.OnPeerDiffers(peer, effects);
                break;
            case ReturnNotice notice:
                _rebootLimit.OnNotice(input.Now, notice, _incarnation, effects);
                break;
            case AbsenceReport absence:
                _absences.OnReport(input.From, absence);
                break;
            case FenceReport report:
                OnFenceReport(report.Entry, effects);
                break;
            case FenceOrdered ordered:
                _attempts.OnFenceCommand(input.Now, input.From, ordered, effects);
                break;
            case FenceNode { IsOff: true } request when _ownFencingCheck.IsFull:
                effects.Answer(request.Call, new NodeFenced(FenceOutcome.Failed, "too many confirmations wait here"));
                break;
            case FenceNode request:
                OnFenceCommand(input.Now, request, effects);
                break;
            case TerminateNode request:
                _commands.OnTerminate(request, effects);
                break;
            case AskDlmRecovery request:
                effects.Answer(request.Call, DlmRecovery.AnswerRequest(request, _state, effects));
                break;
            case FenceDue due:
                _attempts.OnTryDue(input.Now, due, effects);
                break;
            case FenceOverdue due:
                _attempts.OnTryTimedOut(input.Now, due, effects);
                break;
            case ResetDue due:
                ReportOrHoldResult(input.Now, _execution.OnResetDue(input.Now, due, _state, effects), effects);
                break;
            case AbsenceDue due:
                _absences.OnPeriodElapsed(due, _state.KnownOff, _state.IsQuorate, effects);
                break;
            case SteadyDue due when _loopDetector.HasWindowPassed(input.Now, due.Node):
                OnFenceLoopWindowPassed(due, effects);
                break;
            case OrdersDue:
                _commands.OnResendDue(effects);
                break;
            case OrderOverdue overdue:
                _commands.OnCommandTimedOut(overdue, effects);
                break;
            case NoticesDue due when _state.OnNoticesDue(due):
                _attempts.Reconcile(input.Now, effects);
                break;
            case HeldTooLong { Held: FenceExecute request }:
                _attempts.OnRequestHeldTooLong(request, effects);
                break;
            case HeldTooLong { Held: PowerCall call }:
                ReportResult(input.Now, _execution.OnCallHeldTooLong(input.Now, call), effects);
                break;
            case NoticesDue or SteadyDue:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        FinishStep(input.Now, effects);
        Invariant.That(!KnownOff.Contains(_self));
        // The resource manager recovers nothing until it has the fencing state for its own view.
        Invariant.That(_state.View is null || _attempts.LastReportedState.View == _state.View.Id);
    }

    /// <summary>Lets the helpers act on whatever the event has changed.</summary>
    private void FinishStep(Instant now, Effects effects)
    {
        _rebootLimit.Update(now, effects);
        _admission.Update(effects);
        _commands.AnswerCompletedCommands(effects);
        _attempts.ReportBarred(effects);
        _backlog.SubmitNext(_configuration, effects);
    }

    private void OnRestartsAwaited(Instant now, RestartsAwaited awaited, Effects effects)
    {
        _attempts.RestartingNodes = awaited.Nodes;
        _attempts.Reconcile(now, effects);
    }

    private void OnRemovedNodesLost(Instant now, RemovedNodesLost lost, Effects effects)
    {
        _attempts.RemovedLostNodes = lost.Nodes;
        _attempts.Reconcile(now, effects);
    }

    private void OnNodeDeparted(NodeDeparted departed, Effects effects)
    {
        _loopDetector.ClearHistory(departed.Node);
        _state.OnNodeDeparted(departed, effects);
    }

    private void OnPeerLeft(PeerLeft left, Effects effects)
    {
        _loopDetector.ClearHistory(left.Node);
        _state.OnPeerLeft(left, effects);
    }

    private void OnPeerChecked(Instant now, PowerReply reply, Effects effects)
    {
        _state.OnPeerCheckReply(reply, effects);
        _attempts.Reconcile(now, effects);
    }

    private void OnStorageChanged(in Input input, StorageChanged storage)
    {
        // CutBy lists the devices that have fenced this node from its storage.
        if (storage.CutBy is [var device, ..]) _ownFencingCheck.FencedBy = device.Id;
        _admission.Handle(input);
    }

    private void OnFenceLoopWindowPassed(SteadyDue due, Effects effects)
    {
        _loopDetector.ClearHistory(due.Node);
        _attempts.ReportState(effects);
    }

    public void Describe(StateText state)
    {
        state.Add("wanted", _attempts.RequestedTargets);
        state.Add("known off", KnownOff);
        var notAdmitted = _state.View?.Nodes - Admitted;
        if (notAdmitted is { IsEmpty: false } nodes) state.Add("not admitted", nodes);
        foreach (var attempt in _attempts.ActiveAttempts)
            state.Add(
                $"attempt on {state.NameOf(attempt.Target)}",
                $"number {attempt.TryNumber}, id {attempt.Id}, life {attempt.Incarnation}, "
                + (attempt.IsExecuting ? $"executing on {state.NameOf(attempt.Executor)}" : "waiting"));
        foreach (var fact in _state.OffFacts)
            state.Add($"off: {state.NameOf(fact.Node)}", $"every life up to {fact.Life} ({fact.Reason})");
    }

    private void OnOffNotice(Instant now, NodeId from, OffNotice notice, Effects effects)
    {
        if (DeclaresThisIncarnationFenced(notice)) effects.Raise(new DeclaredOff());
        CountNewFencings(now, notice, effects);
        var wasApplied = _state.OnOffNotice(from, notice, effects);
        if (wasApplied) _attempts.Reconcile(now, effects);
        if (_state.IsQuorate) _absences.OnQuorate(_state.HasAllNotices, effects);
    }

    private void OnFenceReport(FenceEntry entry, Effects effects)
    {
        _backlog.Add(entry, effects);
        effects.Raise(new FenceEnded(entry));
    }

    /// <summary>
    /// Handles an operator's command. A manual confirmation may first be held, until the devices have shown that this
    /// node is not fenced itself.
    /// </summary>
    private void OnFenceCommand(Instant now, FenceNode request, Effects effects)
    {
        // A command that names no incarnation changes nothing: it only asks for the target's newest incarnation.
        var isManualConfirmation = request is { IsOff: true, Life: not null };
        var isHeld = isManualConfirmation
            && _configuration.FindNode(request.Node) is { } target
            && _ownFencingCheck.TryHold(request, target, DeviceConfiguration, effects);
        if (!isHeld) ExecuteFenceCommand(now, request, effects);
    }

    private void OnQuorumDecided(Instant now, QuorumDecided decided, Effects effects)
    {
        _state.OnQuorumDecided(decided, effects);
        _state.Detachments.OnQuorumDecided(decided.View, effects);
        // Do not count the absence of a detached node: its resources keep running, so its absence does not show that
        // its watchdog has reset it. Excluding the node here also keeps its count from being sent to a member that has
        // yet to learn of the detach.
        var offOrDetached = _state.KnownOff | _state.Detachments.Detached.Nodes;
        _absences.OnView(decided.View, offOrDetached, effects);
        if (_state.IsQuorate) _absences.OnQuorate(_state.HasAllNotices, effects);
        _attempts.Reconcile(now, effects);
    }

    /// <summary>
    /// Resends all facts of this view to peers that have become reachable again. The link retransmits a message until
    /// it is acknowledged, but drops it while the peer is out of contact. No new view need follow such a gap,
    /// especially for a remote node (scenario <c>a-remote-node-that-reaches-a-member-late-gets-its-resource</c>).
    /// </summary>
    private void OnContactsChanged(ContactsChanged contacts, Effects effects)
    {
        var newlyReachable = contacts.Reachable - _reachable - _self;
        var reconnected = newlyReachable & (_state.View?.Nodes ?? NodeSet.Empty);
        _reachable = contacts.Reachable;
        _state.Watchdogs.OnContacts(contacts, effects);
        _attempts.ImpairedDelay.OnContacts(contacts);
        _commands.OnContacts(contacts);
        // Skip a peer that has restarted: its new incarnation is not in this view.
        reconnected = reconnected.Where(node => contacts.LifeOf(node) == _state.View?.IncarnationOf(node));
        if (reconnected.IsEmpty) return;
        _state.Watchdogs.SendNotice(reconnected, effects);
        _state.SendNotice(reconnected, effects);
        _admission.ResendReport(reconnected, effects);
    }

    private void OnStarted(Started started, Effects effects)
    {
        _incarnation = started.Incarnation;
        Invariant.That(_state.View is null);
        _attempts.Start(_incarnation);
        _state.Restore(started, effects);
        foreach (var record in started.Records)
            if (record is FenceHistoryRecord historyRecord)
                _backlog.Restore(historyRecord);
        if (started.GetPendingRecovery() is not { } generation || generation.Founders.Lowest != _self) return;

        // This start follows 'ocf cluster recover', which founds a new generation. One of its founders, the one with
        // the lowest id, adds a history entry for each node that the operator declared lost.
        const int millisecondsPerSecond = 1000;
        foreach (var lost in generation.Lost)
            _backlog.Add(
                new FenceEntry(
                    lost,
                    Coordinator: _self,
                    Executor: _self,
                    Device: "",
                    Attempt: 0,
                    FenceOutcome.Confirmed,
                    TimeSpan.Zero,
                    "an operator says that it is off",
                    "declared lost by 'ocf cluster recover'",
                    At: started.Date * millisecondsPerSecond,
                    Id: generation.Number),
                effects);
    }

    /// <summary>
    /// Applies a new configuration. A try that this node is executing finishes with the devices that it began with.
    /// </summary>
    private void OnReconfigured(ClusterConfiguration next, Effects effects)
    {
        Invariant.That(next.AllNodes.Contains(_self));
        _configuration = next;
        _correctedConfiguration = null;
        _state.ApplyConfiguration(next, effects);
        _loopDetector.ApplyConfiguration(next.AllNodes);
        _attempts.ApplyConfiguration(next);
        _absences.ApplyConfiguration(next);
        _execution.ApplyConfiguration(next);
        _commands.ApplyConfiguration(next);
        _attempts.ReportState(effects);
    }

    /// <summary>
    /// Switches to the corrected device settings and retries at once, or returns to the configured settings if
    /// <paramref name="corrected"/> is null.
    /// </summary>
    private void OnDevicesCorrected(Instant now, ClusterConfiguration? corrected, Effects effects)
    {
        _correctedConfiguration = corrected;
        _attempts.ApplyConfiguration(DeviceConfiguration);
        _execution.ApplyConfiguration(DeviceConfiguration);
        if (corrected is not null) _attempts.SkipBackoff(now, effects);
    }

    /// <summary>
    /// Counts the new fencings in a notice. Every member counts them, because it may be the next coordinator.
    /// </summary>
    private void CountNewFencings(Instant now, OffNotice notice, Effects effects)
    {
        if (_state.View is not { } view) return;
        Invariant.That(view.Contains(_self));
        for (var i = 0; i < notice.Facts.Count; i++)
        {
            var (node, incarnation, reason) = notice.Facts[i];
            if (reason != OffReason.Fenced || !_configuration.AllNodes.Contains(node)) continue;
            var coversNewestIncarnation = incarnation >= view.LastLifeOf(node);
            var isNew = coversNewestIncarnation && !_state.HasEnded(node);
            if (isNew) _attempts.CountFencing(now, node, incarnation, effects);
        }
    }

    /// <summary>Whether the notice says that the running incarnation of this node was fenced.</summary>
    private bool DeclaresThisIncarnationFenced(OffNotice notice) =>
        notice.Facts.Any(fact =>
            fact is (var node, var incarnation, OffReason.Fenced) && node == _self && incarnation >= _incarnation);

    /// <summary>Executes the coordinator's request to fence a node, or refuses it.</summary>
    private void OnFenceExecute(Instant now, NodeId from, FenceExecute request, Effects effects)
    {
        var view = _state.View;
        // Fencing needs quorum, unless the target was removed. Only the current view's coordinator may request it: a
        // request from an older view is void.
        var mayFence = _state.IsQuorate || _attempts.RemovedLostNodes.Contains(request.Target);
        if (!mayFence || view?.Id != request.View || from != view.Coordinator || request.Target == _self)
        {
            effects.Send(
                from, new FenceExecuted(request.Id, FenceOutcome.Failed, Life: 0, "not a member of that view"));
            return;
        }

        Invariant.That(view.Contains(_self));
        ReportResult(now, _execution.StartTry(now, request, from, effects), effects);
    }

    private void ExecuteFenceCommand(Instant now, FenceNode request, Effects effects)
    {
        if (_commands.OnFenceNode(request, effects) is not { } entry) return;
        AddToHistory(entry, effects);
        _attempts.CountFencing(now, entry.Target, _state.View?.LastLifeOf(entry.Target) ?? 0, effects);
        _attempts.Reconcile(now, effects);
    }

    /// <summary>
    /// Handles a device's reply. If the reply belongs to the check that this node is not fenced itself, that check
    /// releases the item that it held, together with an objection. The objection is null if the item may proceed, and
    /// otherwise the reason why the item fails.
    /// </summary>
    private void OnPowerReply(Instant now, PowerReply reply, Effects effects)
    {
        switch (_ownFencingCheck.OnReply(reply))
        {
            // A coordinator's request was held, as a tuple of the sender and the request.
            case (ValueTuple<NodeId, FenceExecute>(var from, var request), var objection):
                if (objection is null) OnFenceExecute(now, from, request, effects);
                else effects.Send(from, new FenceExecuted(request.Id, FenceOutcome.Failed, Life: 0, objection));
                break;
            // The confirmed result of a try was held.
            case (FenceResult result, var objection):
                ReportResult(
                    now, objection is null ? result : result with { Outcome = FenceOutcome.Failed, Text = objection },
                    effects);
                break;
            // An operator's manual confirmation was held.
            case (FenceNode request, { } objection):
                effects.Answer(request.Call, new NodeFenced(FenceOutcome.Failed, objection));
                break;
            case (FenceNode request, null):
                ExecuteFenceCommand(now, request, effects);
                break;
            // Nothing was released, so the reply may belong to a try that this node is executing.
            default:
                ReportOrHoldResult(now, _execution.OnReply(now, reply, _state, effects), effects);
                break;
        }
    }

    /// <summary>
    /// Reports the result of a try, if there is one. A confirmation may first be held, until the devices have shown
    /// that this node is not fenced itself.
    /// </summary>
    private void ReportOrHoldResult(Instant now, FenceResult? result, Effects effects)
    {
        var isHeld = result is { Outcome: FenceOutcome.Confirmed }
            && _ownFencingCheck.TryHold(result, result.Request.Target, DeviceConfiguration, effects);
        if (!isHeld) ReportResult(now, result, effects);
    }

    /// <summary>
    /// Reports the result of a try. The executing node persists a confirmation and notifies all members itself, because
    /// the coordinator may not survive to do so, especially if it was the target.
    /// </summary>
    private void ReportResult(Instant now, FenceResult? result, Effects effects)
    {
        if (result is not { Request: var request }) return;
        Invariant.That(request.Target != _self && _incarnation > 0);
        if (result.Outcome == FenceOutcome.Confirmed)
        {
            _state.RecordFact(new OffFact(request.Target, request.Life, OffReason.Fenced), effects);
            _attempts.CountFencing(now, request.Target, request.Life, effects);
        }

        effects.Send(
            result.Coordinator,
            new FenceExecuted(request.Id, result.Outcome, request.Life, result.Text, result.LastReplyAt));
        // The coordinator normally writes the history entry, but cannot be relied on to record its own fencing.
        if (request.Target == result.Coordinator)
            AddToHistory(
                new FenceEntry(
                    request.Target, Coordinator: request.Target, Executor: _self, request.Device, request.Attempt,
                    result.Outcome, result.Duration, result.Text, request.Why, result.LastReplyAt, request.Id),
                effects);
        _attempts.ReportState(effects);
    }

    private void AddToHistory(FenceEntry entry, Effects effects)
    {
        Invariant.That(_state.View is not null);
        FenceHistoryWriter.SendToBacklog(entry, _state.View, _self, effects);
    }
}
