using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// The distributed lock manager (paper 4.5), with the semantics of the VAXcluster's. Each name has a master among the
/// members of the view, chosen by hashing the name. No lock is written to disk.
/// </summary>
/// <remarks>
/// Each node remembers the locks granted to its own clients. So a new master rebuilds its table by collecting the locks
/// of all members. Clients on a node outside the view may still hold locks until that node's lease
/// (<see cref="Tenure"/>) is over, so the master grants nothing before then. This one procedure recovers from the loss
/// of a member, of a master and of the network.
/// <para>
/// In each view, a master starts closed. When a member first needs it, it collects the locks of all members, and then
/// <i>opens</i>: it starts granting. Between nodes, a request is called an <i>order</i>, and the master's answer a
/// <i>decision</i>. A master may <i>delegate</i> a name to the only node that uses it. That node then grants the name
/// itself, until the master recalls it. Each name also has a <i>value</i>, a piece of data that its holders share.
/// </para>
/// <para>
/// This folder holds the lock component, <c>LockManager</c>, and its state for one view, <c>LockViewState</c>. The
/// subfolders have the side of the clients (<c>LockClients</c>), the side of the masters (<c>LockMaster</c>), and the
/// protocol between them (<c>LockOutbox</c>).
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LockManager : IComponent, IDescribed, IFindingSource, IBacklog
{
    internal static readonly Gauge LocksGauge = new("locks", "locks of programs here");
    internal static readonly Gauge GrantsGauge = new("locks", "grants to programs here");
    internal static readonly Gauge DeadlocksGauge = new("locks", "deadlocks ended here");
    internal static readonly Gauge MasteredGauge = new("locks", "names mastered here");

    private static readonly FindingKind AwaitsFencingFinding = new(
        "locks-await-fencing", "grants no locks before these nodes are known to be off: {nodes}",
        "start them, or switch them off and run 'ocf fence confirm'");

    private static readonly FindingKind AwaitsLeaseFinding = new(
        "locks-await-lease", "grants no locks before a majority has renewed the lease of this node",
        "start or reconnect the absent nodes");

    private readonly NodeId _self;
    private readonly LockOutbox _outbox;
    private readonly DelegatedNames _delegatedNames = new();
    private readonly OpenMasterTracker _openMasters;
    private readonly OwnLockTable _locks = new();
    private readonly PendingLockRequests _pendingRequests;
    private readonly LockClients _clients;
    private readonly PendingReleases _pendingReleases;
    private readonly LockPurges _purges;
    private readonly LocalLockLister _localLister;
    private readonly LockListQueries _listQueries = new();

    // Messages of a view that this node has not installed yet, or that must wait until its lease is confirmed.
    private readonly List<(NodeId From, LockMessage Message)> _deferredMessages = [];
    private readonly ComponentContext _context;
    private readonly Tenure _lease;

    // The state for the current view; null until there is a view whose protocol level has locks.
    private LockViewState? _viewState;
    private bool _isQuorate;

    // Whether the current view's protocol level is too low to support locks.
    private bool _isProtocolLevelTooLow;

    public LockManager(NodeId self, ClusterConfiguration configuration)
    {
        _self = self;
        _context = new ComponentContext(self, configuration);
        _lease = new Tenure(_context);
        _outbox = new LockOutbox(self);
        _openMasters = new OpenMasterTracker();
        _pendingRequests = new PendingLockRequests(
            _locks, _outbox, _openMasters, _delegatedNames, _lease, configuration.Timing.Token);
        _pendingReleases = new PendingReleases(_outbox);
        _clients = new LockClients(_locks, _pendingRequests, _pendingReleases, _context);
        _purges = new LockPurges(_locks, _pendingRequests, _pendingReleases, _context);
        _localLister = new LocalLockLister(self, _locks, _delegatedNames, _context);
    }

    public static ComponentKind Kind { get; } = new("locks", "mastered", Family: 13)
    {
        Create = node => new LockManager(node.Self, node.Configuration),
        Messages =
        [
            MasterWanted.Wire, MasterOpen.Wire, LocksWanted.Wire, LocksBrought.Wire, LocksOrdered.Wire,
            LocksDecided.Wire, LockListWanted.Wire, LockListTold.Wire, DeadlockSuspected.Wire, WaitsWanted.Wire,
            WaitsTold.Wire, DeadlockFound.Wire, TakeLock.Wire, ConvertLock.Wire, LockTold.Wire, ListLocks.Wire,
            LocksListed.Wire, NameRecalled.Wire, NameReturned.Wire, LockReceiptWanted.Wire, LockReceipt.Wire,
            CancelLock.Wire, ReleaseLock.Wire, OpenLockspace.Wire, PurgeLocks.Wire, LocksPurged.Wire, PurgeWanted.Wire,
            PurgeDone.Wire,
        ],
        Hears = [.. Tenure.SubscribedEvents, typeof(LeaveBegun), typeof(CallEnded), typeof(Reconfigured)],
        Raises = [typeof(LockMasterOpened), typeof(LockspaceUsed), typeof(DeadlockEnded)],
        Commands =
        [
            typeof(TakeLock), typeof(ConvertLock), typeof(CancelLock), typeof(ReleaseLock), typeof(OpenLockspace),
            typeof(PurgeLocks), typeof(ListLocks), typeof(CallEnded),
        ],
    };

    /// <summary>How many locks clients on this node have or want.</summary>
    public int Locks => _locks.Count;

    internal IEnumerable<LockspaceCounters> Lockspaces => _locks.Lockspaces;

    public IEnumerable<StatusValue> Status =>
    [
        LocksGauge.CreateValue(Locks),
        GrantsGauge.CreateValue(_pendingRequests.Grants),
        DeadlocksGauge.CreateValue(_localLister.Deadlocks),
        MasteredGauge.CreateValue(_viewState?.NameCount ?? 0),
        new("names delegated to this node", _delegatedNames.Count),
    ];

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings
    {
        get
        {
            // Explain why locks are not granted, but only if a client is waiting for one.
            if (WaitingCount == 0) return [];
            if (!AbsentLockHolders.IsEmpty)
                return [AwaitsFencingFinding.Of(string.Join(' ', NamesOf(AbsentLockHolders)))];
            return _lease.MayClientsHold ? [] : [AwaitsLeaseFinding.Of()];
        }
    }

    private int WaitingCount => _locks.All.Count(each => each.Pending is not null);

    /// <summary>
    /// The nodes outside the view whose clients may still hold locks, because their leases may not have ended. No lock
    /// is granted while there is such a node. A node that never was in a view has no locks.
    /// </summary>
    private NodeSet AbsentLockHolders
    {
        get
        {
            var absentHolders = NodeSet.Empty;
            if (_viewState is not { View: var view }) return absentHolders;
            foreach (var node in _context.Configuration.MemberNodes - view.Nodes)
            {
                var wasEverInView = view.LastLifeOf(node) > 0;
                if (wasEverInView && !_lease.HasOwnershipEnded(node)) absentHolders += node;
            }

            return absentHolders;
        }
    }

    public bool IsCongested => _outbox.IsCongested;

    public bool IsStale(Alarm alarm) => alarm is LockPatienceOver over && _pendingRequests.IsStale(over);

    public void Step(in Input input, Effects effects)
    {
        OnLeaseChange(_lease.Handle(input), input.Now, effects);
        switch (input.Event)
        {
            case LockMessage message:
                OnMessage(input.Now, input.From, message, effects);
                break;
            case ClientRequest or CallEnded or LockPatienceOver or LongWaitDue:
                OnClientEvent(input.Now, input.Event, effects);
                break;
            case Reconfigured changed:
                OnReconfigured(changed);
                break;
            case LockPostDue:
                _viewState?.FlushOutbox(effects);
                break;
            case MastersDue due when due.View == _viewState?.View.Id:
                _openMasters.OnRetryTimer(due, effects);
                break;
            case IntakeDue due when due.View == _viewState?.View.Id:
                _viewState.OnTimer(due, effects);
                break;
            case MasterAlarm due when due.View == _viewState?.View.Id:
                _viewState.OnTimer(due, effects);
                break;
            case LeaveBegun:
                _clients.ReleaseAllForLeave(effects);
                break;
            case QuorumDecided { View.Level: >= FeatureLevel.Locks } decided:
                OnQuorumDecided(input.Now, decided, effects);
                break;
            case QuorumDecided:
                _isProtocolLevelTooLow = true;
                break;
            case IntakeDue or MastersDue or MasterAlarm:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case ClientLeaseEnded or ClientLeaseRenewed or ClientLeaseWaived or NodesKnownOff:
            case PeerLeasesExpired:
                // The lease tracker has handled these above.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        // At a protocol level without locks, the other members cannot be asked for their locks. So a query that lists
        // locks is answered with this node's locks alone.
        if (_isProtocolLevelTooLow) _listQueries.AnswerWithLocalLocks(_localLister, input.Now, effects);

        // This node opens as a master once it has every member's locks, and no other node can hold any.
        if (_viewState is { IsReadyToOpen: true } && _isQuorate && AbsentLockHolders.IsEmpty) _viewState.Open(effects);
        HandleOwnMessages(effects);
        _pendingReleases.SendConfirmedReplies(effects);
    }

    private void OnReconfigured(Reconfigured changed)
    {
        _context.Configuration = changed.Next;
        _pendingRequests.SetTryLockTimeout(changed.Next.Timing.Token);
    }

    public void Describe(StateText state)
    {
        state.Add("locks of programs here", Locks);
        state.Add("programs that wait", WaitingCount);
        state.Add("names mastered here", _viewState?.NameCount ?? 0);
        state.Add("names delegated to this node", _delegatedNames.Count);
        state.Add("grants locks", _viewState?.IsOpen == true);
        state.Add("nodes that must be off before that", AbsentLockHolders);
        foreach (var ownLock in _locks.All)
            state.Add(
                $"lock {ownLock.Number}{(ownLock.AcquireRequest.Owner == "" ? "" : " of ")}"
                + $"{ownLock.AcquireRequest.Owner}",
                $"{ownLock.AcquireRequest.Name}: has {ownLock.Mode}, wants {ownLock.Pending?.Mode}, token "
                + $"{ownLock.Token}");
    }

    /// <summary>Handles the quorum decision for a view whose protocol level supports locks.</summary>
    private void OnQuorumDecided(Instant now, QuorumDecided decided, Effects effects)
    {
        _isQuorate = decided.Quorate;
        _isProtocolLevelTooLow = false;
        if (decided.View.Id != _viewState?.View.Id) StartView(now, decided.View, effects);
    }

    private void OnLeaseChange(ClientLeaseChange change, Instant now, Effects effects)
    {
        switch (change)
        {
            case ClientLeaseChange.Ended:
                _pendingRequests.RevokeAll(effects);
                _viewState?.ForgetInheritedValues();
                break;
            case ClientLeaseChange.Confirmed:
                _pendingRequests.SendUnsentRequests(_locks.All, now, effects);
                HandleDeferredMessages(now, effects);
                break;
        }

        HandleOwnMessages(effects);
    }

    /// <summary>
    /// Handles the requests and decisions that this node has addressed to itself, until none is left.
    /// </summary>
    private void HandleOwnMessages(Effects effects)
    {
        while (_viewState is { } viewState && _outbox.TryDequeueLocal(out var orders, out var decisions))
        {
            Invariant.That(orders.Length + decisions.Length > 0);
            foreach (var order in orders) viewState.OnLocalRequest(order, effects);
            foreach (var decision in decisions) _pendingRequests.ApplyDecision(decision, effects);
        }
    }

    private void StartView(Instant now, View view, Effects effects)
    {
        Invariant.That(view.Contains(_self));
        _outbox.Clear();
        _pendingReleases.OnNewView(effects);
        _openMasters.StartView(view.Id, _context.Configuration.Timing.Join);

        // A node that leaves, or whose lease has ended, passes no lock values on to the new masters. The other nodes
        // may have granted these locks without it, so its values may be outdated.
        var mustForgetValues = _clients.IsLeaving || !_lease.MayClientsHold;
        var inheritedValues = mustForgetValues ? [] : _viewState?.ValuesForNextView ?? [];
        _delegatedNames.Clear();
        _viewState =
            new LockViewState(view, inheritedValues, _outbox, _delegatedNames, _context.Configuration.Timing.Join);
        _pendingRequests.StartView(view, now, effects);
        _purges.AbortAll(effects);
        _listQueries.Begin(view, effects);
        HandleDeferredMessages(now, effects);
        Invariant.That(!_viewState.IsOpen && _delegatedNames.Count == 0);
    }

    private void HandleDeferredMessages(Instant now, Effects effects)
    {
        var deferred = _deferredMessages.ToArray();
        _deferredMessages.Clear();
        foreach (var (from, message) in deferred) OnMessage(now, from, message, effects);
    }

    private void DeferMessage(NodeId from, LockMessage message)
    {
        if (!_deferredMessages.Contains((from, message))) _deferredMessages.Add((from, message));
    }

    /// <summary>
    /// Handles a member's message if it belongs to the current view, is in sequence and is valid. A message of an
    /// earlier view is dropped.
    /// </summary>
    private void OnMessage(Instant now, NodeId from, LockMessage message, Effects effects)
    {
        // If the sender has installed a newer view before this node, keep the message until this node installs it too.
        var isFromLaterView = message.View.CompareTo(_viewState?.View.Id ?? ViewId.None) > 0;
        if (isFromLaterView) DeferMessage(from, message);
        if (_viewState is null || message.View != _viewState.View.Id) return;
        // A PostedMessage has a sequence number. If an earlier one is missing, drop this one without validating it: it
        // may depend on the missing message, and so look invalid although its sender is correct.
        if (message is PostedMessage next && !_outbox.IsNextInSequence(from, next)) return;
        if (!ValidateMessage(from, message, _viewState, effects)) return;
        if (message is PostedMessage posted)
        {
            // Advance the sequence only now that the message has proved valid.
            var isAccepted = _outbox.TryAccept(from, posted);
            if (!isAccepted) return;
        }
        switch (message)
        {
            case LocksWanted when !_lease.IsOwnershipConfirmed:
                // Report no locks to a new master while it is unknown whether this node's clients still hold them.
                DeferMessage(from, message);
                break;
            case MasterOpen:
                _openMasters.OnMasterOpened(from);
                _pendingRequests.OnMasterOpen(from, now, effects);
                break;
            case LocksDecided decided:
                OnDecisions(from, decided, _viewState, now, effects);
                break;
            // The master recalls a name. Delegation is the fencing token of the grant that delegated the name.
            case NameRecalled recalled when _delegatedNames.IsDelegatedBy(recalled.Name, recalled.Delegation):
                Invariant.That(from == LockMasterSelector.MasterOf(recalled.Name, _viewState.View));
                _viewState.ReturnDelegatedName(recalled.Name, effects);
                break;
            case NameRecalled:
                break; // This node has already returned the name unasked, because it had too many delegated names.
            case LockListWanted request:
                effects.Send(from, new LockListTold(request.View, request.Number, _localLister.List(request, now)));
                break;
            case LockListTold response:
                _listQueries.OnAnswer(from, response, NamesOf(AbsentLockHolders), effects);
                break;
            case DeadlockFound found:
                // The coordinator has chosen a request of this node as the victim. Ignore that if it no longer waits.
                if (_pendingRequests.FindWaiting(found.Number, requestNumber: found.Turn) is not { } victim) break;
                Invariant.That(from == _viewState.View.Coordinator);
                _localLister.AddVictim(victim, found.Cycle, now);
                effects.Raise(new DeadlockEnded(found.Cycle));
                _pendingRequests.Withdraw(victim, LockOutcome.Deadlock, effects);
                break;
            case PurgeWanted request:
                _purges.OnPurgeRequest(from, request, effects);
                break;
            case PurgeDone done:
                _purges.OnPurgeDone(from, done, effects);
                break;
            default:
                _viewState.OnMessage(now, from, message, _locks, effects);
                break;
        }
    }

    /// <summary>
    /// Checks a message of the current view before its handler runs, and returns whether it may be handled. A message
    /// that no correct node would send is reported as invalid. A message that only contradicts this node's state is
    /// reported as inconsistent, because a third node may be the cause.
    /// </summary>
    private bool ValidateMessage(NodeId from, LockMessage message, LockViewState viewState, Effects effects)
    {
        var view = viewState.View;

        // Anything about a name must come from that name's master, or be addressed to it. An answer must have been
        // asked for, and only the coordinator searches for deadlocks.
        var isWellFormed = view.Contains(from) && message switch
        {
            LocksOrdered ordered => ordered.Orders.All(order => LockMasterSelector.MasterOf(order.Name, view) == _self),
            LocksBrought brought => brought.Locks.All(each => LockMasterSelector.MasterOf(each.Name, view) == _self)
                && brought.Values.All(each => LockMasterSelector.MasterOf(each.Name, view) == _self),
            LocksDecided decided => decided.News.All(
                decision => decision.Delegated == "" || LockMasterSelector.MasterOf(decision.Delegated, view) == from),
            NameRecalled recalled =>
                LockKey.IsValidKey(recalled.Name) && LockMasterSelector.MasterOf(recalled.Name, view) == from,
            MasterOpen => _openMasters.HasAsked(from),
            LockReceipt receipt => _outbox.IsExpectedReceipt(from, receipt),
            LockListTold response => _listQueries.IsExpectedAnswer(from, response),
            PurgeDone done => _purges.IsExpectedAnswer(from, done),
            DeadlockSuspected => _self == view.Coordinator,
            DeadlockFound => from == view.Coordinator,
            _ => true,
        };
        if (!isWellFormed)
        {
            effects.ReportInvalid(from, message);
            return false;
        }

        // A deadlock's victim must be a request that this node has made. Turn is the number of that request.
        var isConsistent = viewState.IsConsistent(from, message)
            && (message is not DeadlockFound found || _pendingRequests.HasIssuedRequestNumber(found.Turn));
        if (!isConsistent) effects.ReportInconsistent(from, message);
        return isConsistent;
    }

    /// <summary>
    /// Validates and applies a master's decisions one at a time, because each changes what is valid for the next.
    /// </summary>
    private void OnDecisions(NodeId from, LocksDecided decided, LockViewState viewState, Instant now, Effects effects)
    {
        // News is the list of the decisions.
        foreach (var decision in decided.News)
        {
            var isValid = _pendingRequests.IsValidDecision(from, decision)
                && (decision.Outcome != LockOutcome.Granted || viewState.IsConsistent(decision));
            if (!isValid)
            {
                _outbox.ReportInconsistentMessage(from, decided, effects);
                return;
            }

            ApplyDecision(decision, viewState, now, effects);
        }
    }

    private void ApplyDecision(in LockNews decision, LockViewState viewState, Instant now, Effects effects)
    {
        Invariant.That(decision.Delegated == "" || decision.Outcome == LockOutcome.Granted);
        _pendingRequests.ApplyDecision(decision, effects);
        if (decision.Outcome == LockOutcome.Granted) viewState.OnGranted(decision, _locks, effects);

        // Delegated is the name that a grant delegates to this node, or empty.
        if (decision.Delegated != "") _pendingRequests.OnDelegated(decision.Delegated, now, effects);
    }

    private void OnClientEvent(Instant now, Event @event, Effects effects)
    {
        switch (@event)
        {
            case PurgeLocks purge:
                _purges.Begin(purge, _viewState?.View, effects);
                break;
            case LockRequest request:
                _clients.OnRequest(request, now, effects);
                break;
            case ListLocks list:
                _listQueries.Begin(list, effects);
                break;
            case LockPatienceOver over:
                _pendingRequests.OnTimeout(over, effects);
                break;
            case LongWaitDue due:
                _pendingRequests.OnLongWaitTimer(due, now, effects);
                break;
            case CallEnded ended:
                _clients.OnCallEnded(ended, effects);
                _listQueries.OnCallEnded(ended.Call);
                break;
        }
    }

    private string[] NamesOf(NodeSet nodes) => nodes.Select(_context.Configuration.NameOf);
}
