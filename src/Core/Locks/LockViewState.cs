using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// This node's lock state for one view. It acts as the master of the names that hash to this node, hands this node's
/// locks and values to the other masters, and, on the coordinator, searches for deadlocks.
/// </summary>
/// <remarks>
/// The master of a name is the member that grants its locks. It recovers on demand:
/// <list type="number">
/// <item>A member that has a request sends <c>MasterWanted</c>.</item>
/// <item>The master's <c>LockCollector</c> asks all members for their locks with <c>LocksWanted</c>. Each member's
/// <c>LockHandover</c> answers with <c>LocksBrought</c>, which also has the values (the data stored with each name)
/// that the member knows as an earlier master.</item>
/// <item>When all have answered, <c>LockManager</c> opens the master, which announces that with <c>MasterOpen</c>. From
/// then on its <c>LockMaster</c> grants the requests that arrive in <c>LocksOrdered</c>.</item>
/// </list>
/// </remarks>
/// <param name="inheritedValues">The lock values that this node knows as the master of names in earlier views.</param>
internal sealed class LockViewState(
    View view, IReadOnlyList<BroughtValue> inheritedValues, LockOutbox outbox, DelegatedNames delegatedNames,
    TimeSpan retryInterval)
{
    // Created on first use, because most views of most clusters never see a lock.
    private LockMaster? _master;
    private LockCollector? _collector;
    private LockHandover? _handover;

    // The members that have asked this master to open.
    private NodeSet _requesters;

    public View View => view;

    /// <summary>How many names this node knows as their master.</summary>
    public int NameCount => _master?.NameCount ?? 0;

    public bool IsOpen => _master is { IsOpen: true };

    /// <summary>
    /// Whether this master has been asked to open and has collected the locks of all members, but is not open yet.
    /// </summary>
    public bool IsReadyToOpen => _collector is { HasStarted: true, AwaitedMembers.IsEmpty: true } && !IsOpen;

    /// <summary>
    /// The lock values to pass on to the masters of the next view: the inherited values that no master of this view has
    /// fetched, and the values of the names that this node masters now.
    /// </summary>
    public IReadOnlyList<BroughtValue> ValuesForNextView
    {
        get
        {
            if (_master is not null) return [.. Handover.UnfetchedValues, .. _master.ValuesForNextView];

            // Without a handover, no master has fetched anything.
            return _handover?.UnfetchedValues ?? inheritedValues;
        }
    }

    private LockMaster Master => _master ??= new LockMaster(view, outbox, delegatedNames);

    private LockCollector Collector => _collector ??= new LockCollector(view, retryInterval);

    private LockHandover Handover => _handover ??= new LockHandover(view, inheritedValues);

    private DeadlockDetector DeadlockSearch =>
        field ??= new DeadlockDetector(view, PendingLockRequests.DeadlockSuspicionDelay);

    /// <summary>
    /// Discards the values from earlier views, because other masters may have granted these names since.
    /// </summary>
    public void ForgetInheritedValues() => inheritedValues = [];

    /// <summary>Starts granting, once every possible holder of a lock is known.</summary>
    public void Open(Effects effects)
    {
        Invariant.That(IsReadyToOpen);
        var (staleValueCount, witnessedValueCount) = Master.Open(effects);
        Invariant.That(!_requesters.IsEmpty && (_requesters - view.Nodes).IsEmpty);
        effects.Send(_requesters, new MasterOpen(view.Id));
        effects.Raise(new LockMasterOpened(view.Id, NameCount, staleValueCount, witnessedValueCount));
    }

    /// <summary>Handles a local client's request for a name that this node decides.</summary>
    public void OnLocalRequest(LockOrder order, Effects effects) => Master.OnOrder(outbox.Self, order, effects);

    /// <summary>
    /// Handles another master's grant to this node. The grant may also delegate the name, which means that this node
    /// grants it from now on, until that master recalls it.
    /// </summary>
    public void OnGranted(LockNews grant, OwnLockTable locks, Effects effects)
    {
        Invariant.That(grant.Outcome == LockOutcome.Granted);
        Master.AdvanceTokenCounter(grant.Token);
        // Delegated holds the delegated name, or is empty for an ordinary grant.
        if (grant.Delegated != "") Master.AcceptDelegation(grant, locks.Find(grant.Number), effects);
    }

    public void FlushOutbox(Effects effects) => outbox.Flush(view.Id, Master.LastToken, effects);

    public void ReturnDelegatedName(string name, Effects effects) => Master.ReturnDelegatedName(name, effects);

    public void OnTimer(IntakeDue timer, Effects effects) => Collector.OnRetryTimer(timer, effects);

    public void OnTimer(MasterAlarm timer, Effects effects) => Master.OnTimer(timer, effects);

    /// <summary>Whether a message is consistent with this master's state.</summary>
    public bool IsConsistent(NodeId from, LockMessage message) => message switch
    {
        // A member reports its locks only on request, in several parts. An unexpected part is ignored later, so only
        // the expected part needs a check.
        LocksBrought report =>
            Collector.HasStarted && (!Collector.IsExpectedPart(from, report) || Master.CanRestore(from, report)),

        // The field Last is the highest fencing token that the sender may know. A member may release a lock at any
        // time, but may ask for a lock (Ask) only once this master is open.
        LocksOrdered ordered => Master.IsValidToken(ordered.Last)
            && (IsOpen || ordered.Orders.All(order => order.Kind != LockOrderKind.Ask)),
        NameReturned returned => Master.IsCurrentDelegation(from, returned) && Master.IsValidToken(returned.Last),
        _ => true,
    };

    /// <summary>
    /// Whether a grant has a fencing token of this view, and does not delegate a name that is already delegated to this
    /// node.
    /// </summary>
    public bool IsConsistent(LockNews grant) =>
        Master.IsValidToken(grant.Token) && !delegatedNames.Contains(grant.Delegated);

    /// <summary>
    /// Handles a member's message to this node as a master, or its request for this node's locks. Also handles the
    /// deadlock search, in which the coordinator asks each member which locks wait for which (<c>WaitsWanted</c>).
    /// </summary>
    /// <param name="locks">The locks of clients on this node.</param>
    public void OnMessage(Instant now, NodeId from, LockMessage message, OwnLockTable locks, Effects effects)
    {
        Invariant.That(message.View == view.Id && view.Contains(from));
        switch (message)
        {
            case MasterWanted:
                _requesters += from;
                if (IsOpen) effects.Send(from, new MasterOpen(view.Id));
                else Collector.Start(effects);
                break;
            case LocksWanted request:
                effects.Send(from, Handover.CreatePart(from, startIndex: request.From, locks));
                break;
            case LocksBrought report:
                var isNewPart = Collector.TryAccept(from, report, effects);
                if (isNewPart) Master.Restore(from, report, effects);
                break;
            case LocksOrdered ordered:
                Master.AdvanceTokenCounter(ordered.Last);
                foreach (var order in ordered.Orders) Master.OnOrder(from, order, effects);
                break;
            case NameReturned returned:
                Master.OnReturned(from, returned, effects);
                break;
            case LockReceiptWanted request:
                effects.Send(from, new LockReceipt(view.Id, request.Count));
                break;
            case LockReceipt receipt:
                outbox.OnReceipt(from, receipt, effects);
                break;
            case DeadlockSuspected:
                Invariant.That(view.Coordinator == outbox.Self);
                DeadlockSearch.OnSuspected(now, effects);
                break;
            case WaitsWanted request:
                effects.Send(from,
                    new WaitsTold(view.Id, request.Round, DescribeForDeadlockSearch(locks.All, now), ListWaits()));
                break;
            case WaitsTold response:
                DeadlockSearch.OnWaitsReported(now, from, response, effects);
                break;
        }
    }

    private IReadOnlyList<LockWait> ListWaits() => [.. Master.Waits.Take(WaitsTold.MaxWaits)];

    /// <summary>
    /// Describes this node's locks for the deadlock search. In case not all fit into the message, the waiting locks
    /// come first, and then those that are known to block another request. A lock that does not wait has request number
    /// zero.
    /// </summary>
    private static IReadOnlyList<OwnedLock> DescribeForDeadlockSearch(IEnumerable<OwnLock> locks, Instant now) =>
    [
        .. locks.Where(ownLock => ownLock.Pending is not null || CanBlockInDeadlock(ownLock))
            .OrderBy(ownLock => (ownLock.Pending is null, ownLock.BlockedMode is null)) // False sorts before true.
            .Take(WaitsTold.MaxWaits)
            .Select(ownLock => new OwnedLock(
                ownLock.Number,
                ownLock.Pending is { WithdrawalReason: null } pending ? pending.RequestNumber : 0,
                ownLock.AcquireRequest.Owner,
                ownLock.AcquireRequest.Priority,
                now - ownLock.RequestedAt)),
    ];

    /// <summary>
    /// Whether a lock can be the blocking side of a deadlock: it belongs to a transaction (its owner), a client still
    /// holds it, and that client has not promised to give way.
    /// </summary>
    private static bool CanBlockInDeadlock(OwnLock ownLock) =>
        ownLock.AcquireRequest.Owner != "" && !ownLock.IsOrphan && !ownLock.Flags.HasAny(LockFlags.NoDeadlockBlock);
}
