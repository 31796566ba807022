using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// This node's lock state for one view. It acts as the master of the names that hash to this node, hands this node's
/// locks and values to the other masters, and, on the coordinator, searches for deadlocks.
/// </summary>
/// <param name="values">The lock values that this node knows as the master of names in earlier views.</param>
internal sealed class LockTerm(
    View view, IReadOnlyList<BroughtValue> values, LockPost post, DelegatedNames delegated, TimeSpan pause)
{
    // Created on first use, because most views of most clusters never see a lock.
    private LockMaster? _master;
    private LockIntake? _intake;
    private LockHandover? _handover;

    // The members that have asked this master to open.
    private NodeSet _askers;

    public View View => view;

    /// <summary>How many names this node knows as their master.</summary>
    public int Names => _master?.Names ?? 0;

    public bool IsOpen => _master is { IsOpen: true };

    /// <summary>
    /// Whether this master has been asked to open and has collected the locks of all members, but is not open yet.
    /// </summary>
    public bool IsReady => _intake is { IsBegun: true, Missing.IsEmpty: true } && !IsOpen;

    /// <summary>The lock values to pass on to the masters of the next view.</summary>
    public IReadOnlyList<BroughtValue> Legacy =>
        _master is null ? _handover?.Left ?? values : [.. Handover.Left, .. _master.Legacy];

    private LockMaster Master => _master ??= new LockMaster(view, post, delegated);

    private LockIntake Intake => _intake ??= new LockIntake(view, pause);

    private LockHandover Handover => _handover ??= new LockHandover(view, values);

    private DeadlockSearch Deadlocks => field ??= new DeadlockSearch(view, PendingLockRequests.LongWait);

    /// <summary>
    /// Discards the values from earlier views, because other masters may have granted these names since.
    /// </summary>
    public void ForgetEarlierValues() => values = [];

    /// <summary>Starts granting, once every possible holder of a lock is known.</summary>
    public void Open(Effects effects)
    {
        Invariant.That(IsReady);
        var (stale, witnessed) = Master.Open(effects);
        Invariant.That(!_askers.IsEmpty && (_askers - view.Nodes).IsEmpty);
        effects.Send(_askers, new MasterOpen(view.Id));
        effects.Raise(new LockMasterOpened(view.Id, Names, stale, witnessed));
    }

    /// <summary>Handles a local client's request for a name that this node decides.</summary>
    public void OnOrder(LockOrder order, Effects effects) => Master.OnOrder(post.Self, order, effects);

    /// <summary>Handles another master's grant to this node, which may also delegate the name to it.</summary>
    public void OnGranted(LockNews update, OwnLocks locks, Effects effects)
    {
        Invariant.That(update.Outcome == LockOutcome.Granted);
        Master.Follow(update.Token);
        if (update.Delegated != "") Master.AcceptDelegation(update, locks.Find(update.Number), effects);
    }

    public void Send(Effects effects) => post.Send(view.Id, Master.LastToken, effects);

    public void GiveBack(string name, Effects effects) => Master.GiveBack(name, effects);

    public void OnDue(IntakeDue due, Effects effects) => Intake.OnDue(due, effects);

    public void OnDue(MasterAlarm due, Effects effects) => Master.OnDue(due, effects);

    /// <summary>Whether a message is consistent with this master's state.</summary>
    public bool Fits(NodeId from, LockMessage message) => message switch
    {
        LocksBrought brought => Intake.IsBegun && (!Intake.Awaits(from, brought) || Master.CanRestore(from, brought)),
        LocksOrdered ordered => Master.IsToken(ordered.Last)
            && (IsOpen || ordered.Orders.All(order => order.Kind != LockOrderKind.Ask)),
        NameReturned returned => Master.HasDelegated(from, returned) && Master.IsToken(returned.Last),
        _ => true,
    };

    /// <summary>Whether a grant has a token of this view, and delegates no name that this node already has.</summary>
    public bool Fits(LockNews grant) => Master.IsToken(grant.Token) && !delegated.Contains(grant.Delegated);

    /// <summary>
    /// Handles a member's message to this node as a master, or its request for this node's locks and waits.
    /// </summary>
    /// <param name="locks">The locks of clients on this node.</param>
    public void OnMessage(Instant now, NodeId from, LockMessage message, OwnLocks locks, Effects effects)
    {
        Invariant.That(message.View == view.Id && view.Contains(from));
        switch (message)
        {
            case MasterWanted:
                _askers += from;
                if (IsOpen) effects.Send(from, new MasterOpen(view.Id));
                else Intake.Begin(effects);
                break;
            case LocksWanted wanted:
                effects.Send(from, Handover.Part(from, wanted.From, locks));
                break;
            case LocksBrought brought:
                var isNewPart = Intake.TryAccept(from, brought, effects);
                if (isNewPart) Master.Restore(from, brought, effects);
                break;
            case LocksOrdered ordered:
                Master.Follow(ordered.Last);
                foreach (var order in ordered.Orders) Master.OnOrder(from, order, effects);
                break;
            case NameReturned returned:
                Master.OnReturned(from, returned, effects);
                break;
            case LockReceiptWanted wanted:
                effects.Send(from, new LockReceipt(view.Id, wanted.Count));
                break;
            case LockReceipt receipt:
                post.OnReceipt(from, receipt, effects);
                break;
            case DeadlockSuspected:
                Invariant.That(view.Coordinator == post.Self);
                Deadlocks.OnSuspected(now, effects);
                break;
            case WaitsWanted wanted:
                effects.Send(from, new WaitsTold(view.Id, wanted.Round, Owned(locks.All, now), Waits()));
                break;
            case WaitsTold response:
                Deadlocks.OnWaitsReported(now, from, response, effects);
                break;
        }
    }

    private IReadOnlyList<LockWait> Waits() => [.. Master.Waits.Take(WaitsTold.MaxWaits)];

    /// <summary>
    /// Describes this node's locks for the deadlock search. If not all fit, those that wait or block come first.
    /// </summary>
    private static IReadOnlyList<OwnedLock> Owned(IEnumerable<OwnLock> locks, Instant now) =>
    [
        .. locks.Where(own => own.Pending is not null || IsOfTransaction(own))
            .OrderBy(own => (own.Pending is null, own.Blocked is null))
            .Take(WaitsTold.MaxWaits)
            .Select(own => new OwnedLock(
                own.Number,
                own.Pending is { Withdrawn: null } request ? request.Turn : 0,
                own.Taken.Owner,
                own.Taken.Priority,
                now - own.Since)),
    ];

    private static bool IsOfTransaction(OwnLock own) =>
        own.Taken.Owner != "" && !own.IsOrphan && !own.Flags.HasAny(LockFlags.NoDeadlockBlock);
}
