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
/// Each node remembers the locks granted to its own clients. So a new master that has collected the locks of all
/// members knows every lock, provided that the lease (<see cref="Tenure"/>) of every node outside the view is over, and
/// it grants nothing before then. This one procedure recovers from the loss of a member, of a master and of the
/// network.
/// <para>
/// This folder holds the lock component, <c>LockManager</c>, and its state for one view, <c>LockTerm</c>. The
/// subfolders have the side of the clients (<c>LockClients</c>), the side of the masters (<c>LockMaster</c>), and the
/// protocol between them (<c>LockPost</c>).
/// </para>
/// </remarks>
public sealed class LockManager : IComponent, IDescribed, IInspected, IBacklog
{
    internal static readonly Gauge LocksGauge = new("locks", "locks of programs here");
    internal static readonly Gauge GrantsGauge = new("locks", "grants to programs here");
    internal static readonly Gauge DeadlocksGauge = new("locks", "deadlocks ended here");
    internal static readonly Gauge MasteredGauge = new("locks", "names mastered here");

    private static readonly FindingKind AwaitsFencing = new(
        "locks-await-fencing", "grants no locks before these nodes are known to be off: {nodes}",
        "start them, or switch them off and run 'ocf fence confirm'");

    private static readonly FindingKind AwaitsLease = new(
        "locks-await-lease", "grants no locks before a majority has renewed the lease of this node",
        "start or reconnect the absent nodes");

    private readonly NodeId _self;
    private readonly LockPost _post;
    private readonly DelegatedNames _delegated = new();
    private readonly MasterSearch _search;
    private readonly OwnLocks _locks = new();
    private readonly PendingLockRequests _pendingRequests;
    private readonly LockClients _clients;
    private readonly PendingReleases _releases;
    private readonly LockPurges _purges;
    private readonly LockReport _report;
    private readonly LockLists _lists = new();

    // Messages of a view that this node has not installed yet, or that must wait until its lease is confirmed.
    private readonly List<(NodeId From, LockMessage Message)> _early = [];
    private readonly ComponentContext _node;
    private readonly Tenure _tenure;

    // The state for the current view; null until there is a view whose protocol level has locks.
    private LockTerm? _term;
    private bool _isQuorate;

    // Whether the current view's protocol level is too low to support locks.
    private bool _isTooEarly;

    public LockManager(NodeId self, ClusterConfiguration configuration)
    {
        _self = self;
        _node = new ComponentContext(self, configuration);
        _tenure = new Tenure(_node);
        _post = new LockPost(self);
        _search = new MasterSearch();
        _pendingRequests = new PendingLockRequests(
            _locks, _post, _search, _delegated, _tenure, configuration.Timing.Token);
        _releases = new PendingReleases(_post);
        _clients = new LockClients(_locks, _pendingRequests, _releases, _node);
        _purges = new LockPurges(_locks, _pendingRequests, _releases, _node);
        _report = new LockReport(self, _locks, _delegated, _node);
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
        Hears = [.. Tenure.Events, typeof(LeaveBegun), typeof(CallEnded), typeof(Reconfigured)],
        Raises = [typeof(LockMasterOpened), typeof(LockspaceUsed), typeof(DeadlockEnded)],
        Commands =
        [
            typeof(TakeLock), typeof(ConvertLock), typeof(CancelLock), typeof(ReleaseLock), typeof(OpenLockspace),
            typeof(PurgeLocks), typeof(ListLocks), typeof(CallEnded),
        ],
    };

    /// <summary>How many locks clients on this node have or want.</summary>
    public int Locks => _locks.Count;

    internal IEnumerable<LockspaceTally> Lockspaces => _locks.Spaces;

    public IEnumerable<StatusValue> Status =>
    [
        LocksGauge.Of(Locks),
        GrantsGauge.Of(_pendingRequests.Grants),
        DeadlocksGauge.Of(_report.Deadlocks),
        MasteredGauge.Of(_term?.Names ?? 0),
        new("names delegated to this node", _delegated.Count),
    ];

    public IEnumerable<string> Warnings => this.Texts();

    IEnumerable<Finding> IInspected.Findings
    {
        get
        {
            if (Waiting == 0) return [];
            if (!Awaited.IsEmpty) return [AwaitsFencing.Of(string.Join(' ', NamesOf(Awaited)))];
            return _tenure.IsValid ? [] : [AwaitsLease.Of()];
        }
    }

    private int Waiting => _locks.All.Count(each => each.Pending is not null);

    /// <summary>
    /// The nodes outside the view whose clients may still hold locks, because their leases may not have ended. No lock
    /// is granted while there is such a node. A node that never was in a view has no locks.
    /// </summary>
    private NodeSet Awaited
    {
        get
        {
            var awaited = NodeSet.Empty;
            if (_term is not { View: var view }) return awaited;
            foreach (var node in _node.Configuration.MemberNodes - view.Nodes)
                if (view.LastLifeOf(node) > 0 && !_tenure.IsOverFor(node))
                    awaited += node;
            return awaited;
        }
    }

    public bool IsCongested => _post.IsCongested;

    public bool IsStale(Alarm alarm) => alarm is LockPatienceOver over && _pendingRequests.IsStale(over);

    public void Step(in Input input, Effects effects)
    {
        OnTenure(_tenure.Handle(input), input.Now, effects);
        switch (input.Event)
        {
            case LockMessage message:
                OnMessage(input.Now, input.From, message, effects);
                break;
            case ClientRequest or CallEnded or LockPatienceOver or LongWaitDue:
                OnClient(input.Now, input.Event, effects);
                break;
            case Reconfigured changed:
                OnReconfigured(changed);
                break;
            case LockPostDue:
                _term?.Send(effects);
                break;
            case MastersDue due when due.View == _term?.View.Id:
                _search.OnDue(due, effects);
                break;
            case IntakeDue due when due.View == _term?.View.Id:
                _term.OnDue(due, effects);
                break;
            case MasterAlarm due when due.View == _term?.View.Id:
                _term.OnDue(due, effects);
                break;
            case LeaveBegun:
                _clients.Leave(effects);
                break;
            case QuorumDecided { View.Level: >= FeatureLevel.Locks } decided:
                OnQuorumDecided(input.Now, decided, effects);
                break;
            case QuorumDecided:
                _isTooEarly = true;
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

        if (_isTooEarly) _lists.AnswerTooEarly(_report, input.Now, effects);

        // This node opens as a master once it has every member's locks, and no other node can hold any.
        if (_term is { IsReady: true } && _isQuorate && Awaited.IsEmpty) _term.Open(effects);
        HandleOwnMessages(effects);
        _releases.Advance(effects);
    }

    private void OnReconfigured(Reconfigured changed)
    {
        _node.Configuration = changed.Next;
        _pendingRequests.SetTimeout(changed.Next.Timing.Token);
    }

    public void Describe(StateText state)
    {
        state.Add("locks of programs here", Locks);
        state.Add("programs that wait", Waiting);
        state.Add("names mastered here", _term?.Names ?? 0);
        state.Add("names delegated to this node", _delegated.Count);
        state.Add("grants locks", _term?.IsOpen == true);
        state.Add("nodes that must be off before that", Awaited);
        foreach (var own in _locks.All)
            state.Add(
                $"lock {own.Number}{(own.Taken.Owner == "" ? "" : " of ")}{own.Taken.Owner}",
                $"{own.Taken.Name}: has {own.Mode}, wants {own.Pending?.Mode}, token {own.Token}");
    }

    private void OnQuorumDecided(Instant now, QuorumDecided decided, Effects effects)
    {
        _isQuorate = decided.Quorate;
        _isTooEarly = false;
        if (decided.View.Id != _term?.View.Id) Begin(now, decided.View, effects);
    }

    private void OnTenure(TenureChange change, Instant now, Effects effects)
    {
        switch (change)
        {
            case TenureChange.Ended:
                _pendingRequests.Revoke(effects);
                _term?.ForgetEarlierValues();
                break;
            case TenureChange.Confirmed:
                _pendingRequests.SendWaiting(_locks.All, now, effects);
                HandleEarlyMessages(now, effects);
                break;
        }

        HandleOwnMessages(effects);
    }

    /// <summary>
    /// Handles the requests and decisions that this node has addressed to itself, until none is left.
    /// </summary>
    private void HandleOwnMessages(Effects effects)
    {
        while (_term is { } term && _post.TryTakeOwn(out var orders, out var update))
        {
            Invariant.That(orders.Length + update.Length > 0);
            foreach (var order in orders) term.OnOrder(order, effects);
            foreach (var each in update) _pendingRequests.OnUpdate(each, effects);
        }
    }

    private void Begin(Instant now, View view, Effects effects)
    {
        Invariant.That(view.Contains(_self));
        _post.Clear();
        _releases.OnNewView(effects);
        _search.Begin(view.Id, _node.Configuration.Timing.Join);

        // A node that leaves, or whose lease has ended, passes on no values: the others may have granted locks without
        // it.
        var mustForgetValues = _clients.IsLeaving || !_tenure.IsValid;
        var legacy = mustForgetValues ? [] : _term?.Legacy ?? [];
        _delegated.Clear();
        _term = new LockTerm(view, legacy, _post, _delegated, _node.Configuration.Timing.Join);
        _pendingRequests.Begin(view, now, effects);
        _purges.Abort(effects);
        _lists.Begin(view, effects);
        HandleEarlyMessages(now, effects);
        Invariant.That(!_term.IsOpen && _delegated.Count == 0);
    }

    private void HandleEarlyMessages(Instant now, Effects effects)
    {
        var early = _early.ToArray();
        _early.Clear();
        foreach (var (from, message) in early) OnMessage(now, from, message, effects);
    }

    private void OnMessage(Instant now, NodeId from, LockMessage message, Effects effects)
    {
        // If the sender has installed a newer view before this node, keep the message until this node installs it too.
        var isFromLaterView = message.View.CompareTo(_term?.View.Id ?? ViewId.None) > 0;
        if (isFromLaterView && !_early.Contains((from, message))) _early.Add((from, message));
        if (_term is null || message.View != _term.View.Id) return;
        // A message after a gap in the sequence is dropped unchecked, because it may well be inconsistent.
        if (message is PostedMessage next && !_post.IsNext(from, next)) return;
        if (!Admits(from, message, _term, effects)) return;
        if (message is PostedMessage posted)
        {
            var isAccepted = _post.TryAccept(from, posted);
            if (!isAccepted) return;
        }
        switch (message)
        {
            case LocksWanted when !_tenure.IsConfirmed:
                if (!_early.Contains((from, message))) _early.Add((from, message));
                break;
            case MasterOpen:
                _search.OnOpen(from);
                _pendingRequests.OnMasterOpen(from, now, effects);
                break;
            case LocksDecided decided:
                OnDecided(from, decided, _term, now, effects);
                break;
            case NameRecalled recalled when _delegated.IsInForce(recalled.Name, recalled.Delegation):
                Invariant.That(from == LockPlace.MasterOf(recalled.Name, _term.View));
                _term.GiveBack(recalled.Name, effects);
                break;
            case NameRecalled:
                break; // The name was already returned, because this node had too many.
            case LockListWanted wanted:
                effects.Send(from, new LockListTold(wanted.View, wanted.Number, _report.Select(wanted, now)));
                break;
            case LockListTold response:
                _lists.OnAnswer(from, response, NamesOf(Awaited), effects);
                break;
            case DeadlockFound found:
                if (_pendingRequests.Waiting(found.Number, found.Turn) is not { } victim) break;
                Invariant.That(from == _term.View.Coordinator);
                _report.AddVictim(victim, found.Cycle, now);
                effects.Raise(new DeadlockEnded(found.Cycle));
                _pendingRequests.Withdraw(victim, LockOutcome.Deadlock, effects);
                break;
            case PurgeWanted wanted:
                _purges.OnWanted(from, wanted, effects);
                break;
            case PurgeDone done:
                _purges.OnDone(from, done, effects);
                break;
            default:
                _term.OnMessage(now, from, message, _locks, effects);
                break;
        }
    }

    /// <summary>
    /// Checks a message of the current view before its handler runs, and returns whether it may be handled. A message
    /// that is wrong in itself is rejected. One that contradicts this node's state is only disputed, because a third
    /// node may be the cause. Both report the sender.
    /// </summary>
    private bool Admits(NodeId from, LockMessage message, LockTerm term, Effects effects)
    {
        var view = term.View;
        var isSound = view.Contains(from) && message switch
        {
            LocksOrdered ordered => ordered.Orders.All(order => LockPlace.MasterOf(order.Name, view) == _self),
            LocksBrought brought => brought.Locks.All(each => LockPlace.MasterOf(each.Name, view) == _self)
                && brought.Values.All(each => LockPlace.MasterOf(each.Name, view) == _self),
            LocksDecided decided => decided.News.All(
                update => update.Delegated == "" || LockPlace.MasterOf(update.Delegated, view) == from),
            NameRecalled recalled => LockKey.IsKey(recalled.Name) && LockPlace.MasterOf(recalled.Name, view) == from,
            MasterOpen => _search.HasAsked(from),
            LockReceipt receipt => _post.HasRequested(from, receipt),
            LockListTold response => _lists.Expects(from, response),
            PurgeDone done => _purges.Expects(from, done),
            DeadlockSuspected => _self == view.Coordinator,
            DeadlockFound => from == view.Coordinator,
            _ => true,
        };
        if (!isSound)
        {
            effects.Reject(from, message);
            return false;
        }

        var isConsistent = term.Fits(from, message)
            && (message is not DeadlockFound found || _pendingRequests.HasIssuedTurn(found.Turn));
        if (!isConsistent) effects.Dispute(from, message);
        return isConsistent;
    }

    /// <summary>
    /// Validates and applies a master's decisions one at a time, because each changes what is valid for the next.
    /// </summary>
    private void OnDecided(NodeId from, LocksDecided decided, LockTerm term, Instant now, Effects effects)
    {
        foreach (var update in decided.News)
        {
            if (!_pendingRequests.Fits(from, update) || (update.Outcome == LockOutcome.Granted && !term.Fits(update)))
            {
                _post.Dispute(from, decided, effects);
                return;
            }

            OnUpdate(update, term, now, effects);
        }
    }

    private void OnUpdate(in LockNews update, LockTerm term, Instant now, Effects effects)
    {
        Invariant.That(update.Delegated == "" || update.Outcome == LockOutcome.Granted);
        _pendingRequests.OnUpdate(update, effects);
        if (update.Outcome == LockOutcome.Granted) term.OnGranted(update, _locks, effects);
        if (update.Delegated != "") _pendingRequests.Follow(update.Delegated, now, effects);
    }

    private void OnClient(Instant now, Event @event, Effects effects)
    {
        switch (@event)
        {
            case PurgeLocks purge:
                _purges.Begin(purge, _term?.View, effects);
                break;
            case LockRequest request:
                _clients.OnRequest(request, now, effects);
                break;
            case ListLocks list:
                _lists.Begin(list, effects);
                break;
            case LockPatienceOver over:
                _pendingRequests.OnTimeout(over, effects);
                break;
            case LongWaitDue due:
                _pendingRequests.OnLongWait(due, now, effects);
                break;
            case CallEnded ended:
                _clients.End(ended, effects);
                _lists.End(ended.Call);
                break;
        }
    }

    private string[] NamesOf(NodeSet nodes) => nodes.Select(_node.Configuration.NameOf);
}
