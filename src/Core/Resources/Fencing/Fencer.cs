using Ocf.Configuration;
using Ocf.Events;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The fencing component (paper 4.4.3). For each node that the resource manager wants fenced, the coordinator of a
/// quorate view asks a member to cut its power, and tries other members and devices in turn until one confirms it. A
/// confirmation is persisted and sent to every member. This class routes events to <c>FenceAttempts</c> (the
/// coordinator's side), <c>FenceExecution</c> (the executing member's side), <c>OffKnowledge</c> (the view, and which
/// nodes are off) and smaller helpers.
/// </summary>
/// <remarks>
/// The attempt against a target first waits for the delay that decides a race between two halves, and then executes. It
/// is either confirmed, or backs off and executes again.
/// <para>
/// This folder fences nodes, and records which are off. <c>Fencer</c> is the component; <c>FenceAttempts</c> directs
/// the tries on the coordinator, and <c>FenceExecution</c> runs each on a member. <c>OffKnowledge</c> stores and
/// spreads the results in a <c>FenceLedger</c>. <c>FenceCommands</c> serves operators, and <c>FenceRate</c> and
/// <c>RebootLimit</c> limit fence loops.
/// </para>
/// </remarks>
public sealed class Fencer : IFencing, IDescribed, IInspected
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
            typeof(ContactsChanged), typeof(RemovedNodesLost),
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
    private readonly OffKnowledge _off;
    private readonly FenceAttempts _attempts;
    private readonly FenceRate _rate;
    private readonly Absences _absences;
    private readonly FenceExecution _execution;
    private readonly FenceCommands _orders;
    private readonly OwnAccess _access;
    private readonly FenceBacklog _backlog = new();
    private readonly RebootLimit _reboots;
    private readonly NodeAdmission _admission;
    private ClusterConfiguration _configuration;

    // The configuration with the device settings of a change that is still waiting; null if there is none.
    private ClusterConfiguration? _corrected;

    private NodeSet _reachable;
    private ulong _incarnation;

    public Fencer(NodeId self, ClusterConfiguration configuration)
    {
        _self = self;
        _configuration = configuration;
        _off = new OffKnowledge(self, configuration);
        _rate = new FenceRate(configuration.Nodes.Count);
        _attempts = new FenceAttempts(_off, _rate, configuration);
        _absences = new Absences(self, configuration);
        _reboots = new RebootLimit(_off);
        _execution = new FenceExecution(_absences, _off.Detachments, _reboots, configuration);
        _orders = new FenceCommands(_off, configuration);
        _access = new OwnAccess(self);
        _admission = new NodeAdmission(_off, _execution);
    }

    public NodeSet KnownOff => _attempts.LastReported.KnownOff;

    internal DetachedNodes Detached => _attempts.LastReported.Detached;

    /// <summary>The nodes of the view that may get resources.</summary>
    internal NodeSet Admitted => _admission.Admitted;

    public NodeSet Pending => _attempts.LastReported.Pending;

    public IReadOnlyList<FenceEntry> Backlog => _backlog.Entries;

    public string Reason => _attempts.Reason;

    IEnumerable<Finding> IInspected.Findings => _off.Watchdogs.Findings
        .Concat(_orders.Findings)
        .Concat(_reboots.Findings)
        .Concat(_admission.Findings(Pending))
        .Concat(_attempts.Impaired.Findings(Pending))
        .Concat(FencingGaps.Of(_self, _configuration));

    /// <summary>The nodes in <see cref="KnownOff"/> that were fenced, as opposed to having left cleanly.</summary>
    internal NodeSet Fenced => _off.Fenced;

    /// <summary>The configuration whose devices are called.</summary>
    private ClusterConfiguration Devices => _corrected ?? _configuration;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case QuorumDecided decided:
                OnQuorumDecided(input.Now, decided.WithRemotes(), effects);
                break;
            case FenceWanted wanted:
                _attempts.OnWanted(input.Now, wanted, effects);
                break;
            case RemovedNodesLost lost:
                OnRemovedNodesLost(input.Now, lost, effects);
                break;
            case NodeDeparted departed:
                OnNodeDeparted(departed, effects);
                break;
            case PeerLeft left:
                OnPeerLeft(left, effects);
                break;
            case PeerCheckDue:
                _off.Stale.OnDue(effects);
                break;
            case PowerReply reply when _off.Stale.IsAnsweredBy(reply):
                OnPeerChecked(input.Now, reply, effects);
                break;
            case SelfFencingChanged or AdmissionReport or AdmissionStored or AdmissionOverdue:
                _admission.Handle(input);
                break;
            case PowerReply reply:
                OnPowerReply(input.Now, reply, effects);
                break;
            case DeviceDoubted doubted:
                _attempts.OnDeviceDoubted(doubted);
                break;
            case ImpairmentChanged changed:
                _attempts.Impaired.OnChanged(input.Now, changed.Impairment);
                break;
            case ContactsChanged contacts:
                OnContactsChanged(contacts, effects);
                break;
            case DevicesCorrected corrected:
                OnCorrected(input.Now, corrected.Cluster, effects);
                break;
            case StorageChanged storage:
                OnStorageChanged(input, storage);
                break;
            case NodesKeptOut keptOut:
                _attempts.OnNodesKeptOut(keptOut);
                break;
            case LastingEventKept:
                _backlog.OnEntered(effects);
                break;
            case NodeLeaving:
                _off.IsLeaving = true;
                break;
            case Reconfigured changed:
                OnReconfigured(changed.Next, effects);
                break;
            case Started started:
                OnStarted(started, effects);
                break;
            case FenceExecute execute:
                if (!_access.TryHold((input.From, execute), execute.Target, Devices, effects))
                    OnFenceExecute(input.Now, input.From, execute, effects);
                break;
            case FenceExecuted executed:
                _attempts.OnExecuted(input.Now, input.From, executed, effects);
                break;
            case OffNotice notice:
                OnOffNotice(input.Now, input.From, notice, effects);
                break;
            case DetachAnnounced or DetachStored or ResourcesLeftRunning or LeaseChanged:
                _off.Detachments.Step(input, effects);
                break;
            case WatchdogNotice notice:
                _off.Watchdogs.OnNotice(input.From, notice, effects);
                break;
            case WatchdogOpened opened:
                _off.Watchdogs.OnOwnOpened(opened, effects);
                break;
            case PeerDiffers peer:
                _off.OnPeerDiffers(peer, effects);
                break;
            case ReturnNotice notice:
                _reboots.OnNotice(input.Now, notice, _incarnation, effects);
                break;
            case AbsenceReport absence:
                _absences.OnReport(input.From, absence);
                break;
            case FenceReport report:
                OnFenceReport(input.Now, report.Entry, effects);
                break;
            case FenceOrdered ordered:
                _attempts.OnOrdered(input.Now, input.From, ordered, effects);
                break;
            case FenceNode { IsOff: true } request when _access.IsFull:
                effects.Answer(request.Call, new NodeFenced(FenceOutcome.Failed, "too many confirmations wait here"));
                break;
            case FenceNode request:
                OnFenceCommand(input.Now, request, effects);
                break;
            case TerminateNode request:
                _orders.OnTerminate(request, effects);
                break;
            case AskDlmRecovery request:
                effects.Answer(request.Call, DlmRecovery.Decide(request, _off, effects));
                break;
            case FenceDue due:
                _attempts.OnDue(input.Now, due, effects);
                break;
            case FenceOverdue due:
                _attempts.OnOverdue(input.Now, due, effects);
                break;
            case ResetDue due:
                Conclude(input.Now, _execution.OnResetDue(input.Now, due, _off, effects), effects);
                break;
            case AbsenceDue due:
                _absences.OnDue(due, _off.KnownOff, _off.IsQuorate, effects);
                break;
            case SteadyDue due when _rate.HasPassed(input.Now, due.Node):
                OnSteadyDue(due, effects);
                break;
            case OrdersDue:
                _orders.OnDue(effects);
                break;
            case OrderOverdue overdue:
                _orders.OnOverdue(overdue, effects);
                break;
            case NoticesDue due when _off.OnNoticesDue(due):
                _attempts.Reconcile(input.Now, effects);
                break;
            case HeldTooLong { Held: FenceExecute order }:
                _attempts.OnOrderHeld(order, effects);
                break;
            case HeldTooLong { Held: PowerCall call }:
                Report(input.Now, _execution.OnHeld(input.Now, call), effects);
                break;
            case NoticesDue or SteadyDue:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        _reboots.Check(input.Now, effects);
        _admission.Check(effects);
        _orders.Settle(effects);
        _attempts.ReportBarred(effects);
        _backlog.Offer(_configuration, effects);
        Invariant.That(!KnownOff.Contains(_self));
        // The resource manager recovers nothing until it has the fencing state for its own view.
        Invariant.That(_off.View is null || _attempts.LastReported.View == _off.View.Id);
    }

    private void OnRemovedNodesLost(Instant now, RemovedNodesLost lost, Effects effects)
    {
        _attempts.Removed = lost.Nodes;
        _attempts.Reconcile(now, effects);
    }

    private void OnNodeDeparted(NodeDeparted departed, Effects effects)
    {
        _rate.Forgive(departed.Node);
        _off.OnNodeDeparted(departed, effects);
    }

    private void OnPeerLeft(PeerLeft left, Effects effects)
    {
        _rate.Forgive(left.Node);
        _off.OnPeerLeft(left, effects);
    }

    private void OnPeerChecked(Instant now, PowerReply reply, Effects effects)
    {
        _off.OnPeerChecked(reply, effects);
        _attempts.Reconcile(now, effects);
    }

    private void OnStorageChanged(in Input input, StorageChanged storage)
    {
        if (storage.CutBy is [var device, ..]) _access.FencedBy = device.Id;
        _admission.Handle(input);
    }

    private void OnSteadyDue(SteadyDue due, Effects effects)
    {
        _rate.Forgive(due.Node);
        _attempts.Report(effects);
    }

    public void Describe(StateText state)
    {
        state.Add("wanted", _attempts.Wanted);
        state.Add("known off", KnownOff);
        if (_off.View?.Nodes - Admitted is { IsEmpty: false } barred) state.Add("not admitted", barred);
        foreach (var attempt in _attempts.All)
            state.Add(
                $"attempt on {state.NameOf(attempt.Target)}",
                $"number {attempt.Number}, id {attempt.Id}, life {attempt.Incarnation}, "
                + (attempt.IsExecuting ? $"executing on {state.NameOf(attempt.Executor)}" : "waiting"));
        foreach (var fact in _off.Facts)
            state.Add($"off: {state.NameOf(fact.Node)}", $"every life up to {fact.Life} ({fact.Reason})");
    }

    private void OnOffNotice(Instant now, NodeId from, OffNotice notice, Effects effects)
    {
        if (IsAboutThisIncarnation(notice)) effects.Raise(new DeclaredOff());
        NoteRates(now, notice, effects);
        var wasApplied = _off.OnOffNotice(from, notice, effects);
        if (wasApplied) _attempts.Reconcile(now, effects);
        if (_off.IsQuorate) _absences.OnQuorate(_off.HaveAllNoticed, effects);
    }

    private void OnFenceReport(Instant now, FenceEntry entry, Effects effects)
    {
        _backlog.Add(entry, effects);
        NoteRate(now, entry.Target, effects);
        effects.Raise(new FenceEnded(entry));
    }

    /// <summary>
    /// Handles an operator's command. A manual confirmation may first be held, until the devices have shown that this
    /// node is not fenced itself.
    /// </summary>
    private void OnFenceCommand(Instant now, FenceNode request, Effects effects)
    {
        var isHeld = request is { IsOff: true, Life: not null }
            && _configuration.FindNode(request.Node) is { } target
            && _access.TryHold(request, target, Devices, effects);
        if (!isHeld) OnFenceNode(now, request, effects);
    }

    private void OnQuorumDecided(Instant now, QuorumDecided decided, Effects effects)
    {
        _off.OnQuorumDecided(decided, effects);
        _off.Detachments.OnQuorumDecided(decided.View, effects);
        // The absence of a detached node proves nothing, also to a member that has yet to learn of the detach.
        _absences.OnView(decided.View, _off.KnownOff | _off.Detachments.Away.Nodes, effects);
        if (_off.IsQuorate) _absences.OnQuorate(_off.HaveAllNoticed, effects);
        _attempts.Reconcile(now, effects);
    }

    /// <summary>
    /// Resends all facts of this view to peers that have become reachable again. The link retransmits a message until
    /// it is acknowledged, but drops it while the peer is out of contact. No new view need follow such a gap,
    /// especially for a remote node (a-remote-node-that-reaches-a-member-late-gets-its-resource).
    /// </summary>
    private void OnContactsChanged(ContactsChanged contacts, Effects effects)
    {
        var returned = (contacts.Reachable - _reachable - _self) & (_off.View?.Nodes ?? NodeSet.Empty);
        _reachable = contacts.Reachable;
        _off.Watchdogs.OnContacts(contacts, effects);
        _attempts.Impaired.OnContacts(contacts);
        returned = returned.Where(node => contacts.LifeOf(node) == _off.View?.IncarnationOf(node));
        if (returned.IsEmpty) return;
        _off.Watchdogs.Notify(returned, effects);
        _off.Notify(returned, effects);
        _admission.Repeat(returned, effects);
    }

    private void OnStarted(Started started, Effects effects)
    {
        _incarnation = started.Incarnation;
        Invariant.That(_off.View is null);
        _attempts.Begin(_incarnation);
        _off.Restore(started, effects);
        foreach (var record in started.Records)
            if (record is FenceHistoryRecord past)
                _backlog.Restore(past);
        // After 'ocf cluster recover', the lowest founder adds the nodes that were declared lost to the history.
        if (started.Recovering() is not { } generation || generation.Founders.Lowest != _self) return;
        foreach (var lost in generation.Lost)
            _backlog.Add(
                new FenceEntry(
                    lost,
                    _self,
                    _self,
                    Device: "",
                    Attempt: 0,
                    FenceOutcome.Confirmed,
                    TimeSpan.Zero,
                    "an operator says that it is off",
                    "declared lost by 'ocf cluster recover'",
                    At: started.Date * 1000,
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
        _corrected = null;
        _off.ApplyConfiguration(next, effects);
        _rate.ApplyConfiguration(next.AllNodes);
        _attempts.ApplyConfiguration(next);
        _absences.ApplyConfiguration(next);
        _execution.ApplyConfiguration(next);
        _orders.ApplyConfiguration(next);
        _attempts.Report(effects);
    }

    private void OnCorrected(Instant now, ClusterConfiguration? corrected, Effects effects)
    {
        _corrected = corrected;
        _attempts.ApplyConfiguration(Devices);
        _execution.ApplyConfiguration(Devices);
        if (corrected is not null) _attempts.SkipBackoff(now, effects);
    }

    private void NoteRate(Instant now, NodeId node, Effects effects)
    {
        if (!_configuration.AllNodes.Contains(node)) return;
        if (_off.View is not { } view) return;
        var isUnsteady = _rate.Note(now, node, view.LastLifeOf(node));
        if (!isUnsteady) return;
        Invariant.That(_rate.Unsteady.Contains(node));
        effects.After(FenceRate.Window, new SteadyDue(node));
        _attempts.Report(effects);
    }

    /// <summary>
    /// Counts the new fencings in a notice. Every member counts them, because it may be the next coordinator.
    /// </summary>
    private void NoteRates(Instant now, OffNotice notice, Effects effects)
    {
        if (_off.View is not { } view) return;
        Invariant.That(view.Contains(_self));
        for (var i = 0; i < notice.Facts.Count; i++)
        {
            var (node, incarnation, reason) = notice.Facts[i];
            if (reason != OffReason.Fenced || !_configuration.AllNodes.Contains(node)) continue;
            var isNew = incarnation >= view.LastLifeOf(node) && !_off.IsOver(node);
            if (isNew) NoteRate(now, node, effects);
        }
    }

    /// <summary>Whether the notice says that the running incarnation of this node was fenced.</summary>
    private bool IsAboutThisIncarnation(OffNotice notice) =>
        notice.Facts.Any(fact =>
            fact is (var of, var incarnation, OffReason.Fenced) && of == _self && incarnation >= _incarnation);

    private void OnFenceExecute(Instant now, NodeId from, FenceExecute execute, Effects effects)
    {
        var view = _off.View;
        // Fencing needs quorum, unless the target was removed. Only the current view's coordinator may request it: a
        // request from an older view is void.
        var mayFence = _off.IsQuorate || _attempts.Removed.Contains(execute.Target);
        if (!mayFence || view?.Id != execute.View || from != view.Coordinator || execute.Target == _self)
        {
            effects.Send(
                from, new FenceExecuted(execute.Id, FenceOutcome.Failed, Life: 0, "not a member of that view"));
            return;
        }

        Invariant.That(view.Contains(_self));
        Report(now, _execution.Begin(now, execute, from, effects), effects);
    }

    private void OnFenceNode(Instant now, FenceNode request, Effects effects)
    {
        if (_orders.OnFenceNode(request, effects) is not { } entry) return;
        Announce(entry, effects);
        _attempts.Reconcile(now, effects);
    }

    /// <summary>
    /// Handles a device's reply. If it ends the check that this node is not fenced itself, it releases the request,
    /// result or command that was held, along with a reason if that must be refused. Any other reply belongs to a try.
    /// </summary>
    private void OnPowerReply(Instant now, PowerReply reply, Effects effects)
    {
        switch (_access.OnReply(reply))
        {
            case (ValueTuple<NodeId, FenceExecute>(var from, var execute), var why):
                if (why is null) OnFenceExecute(now, from, execute, effects);
                else effects.Send(from, new FenceExecuted(execute.Id, FenceOutcome.Failed, Life: 0, why));
                break;
            case (FenceResult result, var why):
                Report(now, why is null ? result : result with { Outcome = FenceOutcome.Failed, Text = why }, effects);
                break;
            case (FenceNode request, { } why):
                effects.Answer(request.Call, new NodeFenced(FenceOutcome.Failed, why));
                break;
            case (FenceNode request, null):
                OnFenceNode(now, request, effects);
                break;
            default:
                Conclude(now, _execution.OnReply(now, reply, _off, effects), effects);
                break;
        }
    }

    /// <summary>
    /// Reports the result of a try, if there is one. A confirmation may first be held, until the devices have shown
    /// that this node is not fenced itself.
    /// </summary>
    private void Conclude(Instant now, FenceResult? result, Effects effects)
    {
        var isHeld = result is { Outcome: FenceOutcome.Confirmed }
            && _access.TryHold(result, result.Order.Target, Devices, effects);
        if (!isHeld) Report(now, result, effects);
    }

    /// <summary>
    /// Reports the result of a try. The executing node persists a confirmation and notifies all members itself, because
    /// the coordinator may not survive to do so, especially if it was the target.
    /// </summary>
    private void Report(Instant now, FenceResult? result, Effects effects)
    {
        if (result is not { Order: var order }) return;
        Invariant.That(order.Target != _self && _incarnation > 0);
        if (result.Outcome == FenceOutcome.Confirmed)
        {
            _off.Learn(new OffFact(order.Target, order.Life, OffReason.Fenced), effects);
            NoteRate(now, order.Target, effects);
        }

        effects.Send(
            result.Coordinator, new FenceExecuted(order.Id, result.Outcome, order.Life, result.Text, result.At));
        if (order.Target == result.Coordinator)
            Announce(
                new FenceEntry(
                    order.Target, order.Target, _self, order.Device, order.Attempt, result.Outcome, result.Took,
                    result.Text, order.Why, result.At, order.Id),
                effects);
        _attempts.Report(effects);
    }

    private void Announce(FenceEntry entry, Effects effects)
    {
        Invariant.That(_off.View is not null);
        FenceAnnouncements.Report(entry, _off.View, _self, effects);
    }
}
