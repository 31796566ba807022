using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Sends the pending lock requests of this node's clients to the masters, and delivers the masters'
/// decisions to the clients (paper 4.5). After a view change, unanswered requests are sent again to the new masters.
/// </summary>
/// <param name="timeout">How long a try-lock waits for its master.</param>
internal sealed class PendingLockRequests(
    OwnLocks locks, LockPost post, MasterSearch masters, DelegatedNames delegated, Tenure tenure, TimeSpan timeout)
{
    /// <summary>The wait after which a transaction is suspected of being deadlocked.</summary>
    public static readonly TimeSpan LongWait = TimeSpan.FromSeconds(1);

    private View? _view;
    private ulong _turn;
    private Instant _quietUntil;

    /// <summary>The number of grants to clients on this node in this incarnation.</summary>
    public long Grants { get; private set; }

    public void SetTimeout(TimeSpan nextTimeout) => timeout = nextTimeout;

    /// <summary>Numbers a lock's new request, and sends it to the lock's master as soon as that is possible.</summary>
    public void Want(OwnLock own, LockWish request, Effects effects)
    {
        Invariant.That(own is { Pending: null, IsOrphan: false });
        _turn++;
        own.Pending = request;
        request.Turn = _turn;
        request.TriesFor = timeout;
        if (_view is not null) own.Master ??= LockPlace.MasterOf(own.Key, _view);

        // A lock with an owner belongs to a transaction, which may deadlock.
        if (own.Taken.Owner != "") effects.After(LongWait, new LongWaitDue(own.Number, _turn));
        SendToMaster(own, request.Since, effects);
    }

    /// <summary>
    /// Withdraws a pending request. If the master has it, the master must confirm, because it may be granting it just
    /// now.
    /// </summary>
    public void Withdraw(OwnLock own, LockOutcome why, Effects effects)
    {
        if (own.Pending is not { Withdrawn: null, IsBinding: false } request) return;
        Invariant.That(why != LockOutcome.Granted && !own.IsOver);
        request.Withdrawn = why;
        if (request.IsSent) Order(own, new LockOrder(LockOrderKind.Cancel, own.Number, own.Key), effects);
        else Answer(own, why, effects);
    }

    /// <summary>Ends the client calls that acquired or are converting a lock, which makes the lock an orphan.</summary>
    /// <param name="outcome">The final answer to the call that acquired the lock; null if that call has ended.</param>
    public void Detach(OwnLock own, LockOutcome? outcome, Effects effects)
    {
        if (own.IsOrphan) return;
        Invariant.That(!own.IsOver && locks.Find(own.Taken.Call) == own);
        own.IsOrphan = true;
        locks.Unbind(own.Taken.Call);
        if (outcome is { } last) effects.Answer(own.Taken.Call, own.ToAnswer(last));

        // A pending conversion is a call of its own, which needs its own final answer.
        if (own.Pending is not { Call: { } call } request) return;
        request.Call = null;
        if (call == own.Taken.Call) return;
        locks.Unbind(call);
        effects.Answer(call, own.ToAnswer(outcome ?? LockOutcome.Lost));
    }

    /// <summary>Releases a lock and its descendants, including their pending requests.</summary>
    /// <param name="isClean">Whether the client wants the release, and leaves no half-finished change.</param>
    public void Drop(OwnLock own, bool isClean, Effects effects)
    {
        foreach (var child in own.CopyChildren()) Drop(child, isClean && !child.IsOrphan, effects);
        if (own.IsOver) return; // It was kept only for its children.
        Invariant.That(!own.HasChildren);
        var unclean = own.Mode is null ? LockOutcome.Unavailable : LockOutcome.Lost;
        Detach(own, isClean ? LockOutcome.Released : unclean, effects);
        if (own is { IsSpace: true, Mode: not null }) effects.Raise(new LockspaceUsed(own.Taken.Name, IsOpen: false));
        var parent = own.Parent;
        locks.Remove(own);
        SendRelease(own, isClean, effects);
        DropIfUnneeded(parent, effects);
    }

    /// <summary>
    /// Releases an orphaned parent that was kept only for its persistent children, once it has none left.
    /// </summary>
    public void DropIfUnneeded(OwnLock? parent, Effects effects)
    {
        Invariant.That(parent is null or { Mode: not null });
        if (parent is { IsOrphan: true, IsPersistent: false, HasChildren: false })
            Drop(parent, isClean: false, effects);
    }

    /// <summary>
    /// Withdraws a request whose deadline has passed. If the master does not confirm the withdrawal of a new lock
    /// within the grace period, the timer fires again and the lock is released without confirmation.
    /// </summary>
    public void OnTimeout(LockPatienceOver over, Effects effects)
    {
        if (Unanswered(over) is not { Pending: { } request } own) return;
        Invariant.That(request.Deadline() is not null);
        if (request.Deadline() != over.Deadline) return; // A recovery has moved the deadline.
        if (over.IsAfterGrace)
        {
            // The master may be dead, which takes a token timeout to detect. The release undoes any grant in flight.
            Detach(own, LockOutcome.TimedOut, effects);
            Drop(own, isClean: true, effects);
        }
        else if (request.Withdrawn is null)
        {
            // A conversion must wait for the master's answer, because its client must know which mode it holds.
            if (request.IsSent && own.Mode is null) effects.After(LockWish.Grace, over with { IsAfterGrace = true });
            Withdraw(own, request.IsSent ? LockOutcome.TimedOut : LockOutcome.Unavailable, effects);
        }
    }

    /// <summary>Whether the timer belongs to a request that is no longer pending.</summary>
    public bool IsStale(LockPatienceOver over) => Unanswered(over) is null;

    /// <summary>
    /// Asks the coordinator to search for a deadlock, and repeats that for as long as the request waits.
    /// </summary>
    public void OnLongWait(LongWaitDue due, Instant now, Effects effects)
    {
        if (Waiting(due.Number, due.Turn) is not { } own) return;
        Invariant.That(own.Taken.Owner != "");
        effects.After(LongWait, due);
        if (_view is null || now < _quietUntil) return;
        _quietUntil = now + LongWait / 10; // One search serves all locks, of which thousands may wait.
        effects.Send(_view.Coordinator, new DeadlockSuspected(_view.Id));
    }

    /// <summary>Returns the lock if its client still waits for the request with that number; otherwise null.</summary>
    public OwnLock? Waiting(ulong number, ulong turn)
    {
        Invariant.That(turn <= _turn);
        return locks.Find(number) is { Pending.Withdrawn: null } own && own.Pending.Turn == turn ? own : null;
    }

    /// <summary>
    /// Starts a new view: assigns each lock its new master, and resends the pending requests. Only masters for which
    /// there are requests are contacted.
    /// </summary>
    public void Begin(View view, Instant now, Effects effects)
    {
        Invariant.That(delegated.Count == 0 && view.Id != _view?.Id);
        _view = view;
        foreach (var own in locks.All.ToArray())
        {
            own.Master = LockPlace.MasterOf(own.Key, view);
            own.DemoteForViewChange();
            Resend(own, now, effects);
        }
    }

    /// <summary>
    /// Resubmits a key's pending requests locally, because the key has been delegated to this node. The master ignores
    /// those in flight to it.
    /// </summary>
    public void Follow(string key, Instant now, Effects effects)
    {
        Invariant.That(delegated.Contains(key));
        foreach (var own in locks.Of(key)) Resend(own, now, effects);
    }

    /// <summary>Sends the waiting requests to a master that has just opened.</summary>
    public void OnMasterOpen(NodeId master, Instant now, Effects effects)
    {
        Invariant.That(masters.IsOpen(master));
        SendWaiting(locks.All.Where(own => own.Master == master), now, effects);
    }

    /// <summary>Sends those pending requests of the given locks that no master has yet.</summary>
    public void SendWaiting(IEnumerable<OwnLock> some, Instant now, Effects effects)
    {
        var waiting = some.Where(own => own.Pending is { IsSent: false });

        // Conversions go first, and then new locks, each in the order of their requests.
        foreach (var own in waiting.OrderBy(own => (own.Mode is null, own.Pending?.Turn)))
            SendToMaster(own, now, effects);
    }

    /// <summary>
    /// Revokes each lock that is granted or whose grant may be in flight, because this node's lease has ended.
    /// </summary>
    public void Revoke(Effects effects)
    {
        Invariant.That(!tenure.IsValid);
        foreach (var own in locks.All.ToArray())
            if (own is not { Mode: null, Pending.IsSent: false })
                Drop(own, isClean: false, effects);
    }

    public bool HasIssuedTurn(ulong turn) => turn <= _turn;

    /// <summary>Whether a decision from another node is a valid answer to what this node has asked of it.</summary>
    public bool Fits(NodeId master, LockNews update)
    {
        if (locks.Find(update.Number) is not { } own) return true;
        if (own.Master != master || delegated.Contains(own.Key)) return false;
        return (update.Outcome, own.Pending) switch
        {
            // Wanted: the lock blocks another request. Appointed, Dismissed: it starts or stops keeping a copy of the
            // value.
            (LockOutcome.Wanted, _) => own.Mode is not null,
            (LockOutcome.Appointed, _) => own.Mode <= LockMode.ConcurrentRead,
            (LockOutcome.Dismissed or LockOutcome.Lost, _) => true,

            // All other outcomes answer a request, so the master must have been sent one.
            (_, null or { IsSent: false }) => false,
            (LockOutcome.Granted, var request) => IsValidGrant(own, request, update),
            (LockOutcome.Demoted, var request) => request.Flags.HasAny(LockFlags.DemoteOnDeadlock),
            (LockOutcome.Cancelled, var request) => request.Withdrawn is not null,
            (LockOutcome.Busy, var request) => request is { IsTry: true, IsBinding: false },
            (_, var request) => !request.IsBinding,
        };
    }

    private static bool IsValidGrant(OwnLock ownLock, LockWish request, LockNews grant)
    {
        if (grant.Token <= ownLock.Token) return false;
        if (grant.Delegated != "" && grant.Delegated != ownLock.Key) return false;
        if (grant.Mode != request.Mode && grant.Mode != request.Flags.AlternativeTo(request.Mode)) return false;
        var canWitness = ownLock.Taken.Range is null && grant.Mode <= LockMode.ConcurrentRead;
        if (grant.IsWitness && !canWitness) return false;
        return !ownLock.IsSpace || new SpaceTerms(grant.Value.Content).IsPlausible;
    }

    /// <summary>Applies a master's decision about a lock, and informs the client.</summary>
    public void OnUpdate(LockNews update, Effects effects)
    {
        if (locks.Find(update.Number) is not { } own) return;
        switch (update.Outcome)
        {
            case LockOutcome.Granted when own is { IsSpace: true, IsPrivileged: false }
                && new SpaceTerms(update.Value.Content).IsRestricted:
                Detach(own, LockOutcome.Forbidden, effects);
                Drop(own, isClean: true, effects);
                break;
            case LockOutcome.Granted:
                if (own is { IsSpace: true, Mode: null })
                    effects.Raise(new LockspaceUsed(own.Taken.Name, IsOpen: true));
                own.Grant(update);
                Grants++;
                Answer(own, LockOutcome.Granted, effects);
                break;
            case LockOutcome.Wanted:
                own.Blocked = update.Mode;
                Notify(own, effects, update.Signal);
                break;
            case LockOutcome.Appointed:
                Invariant.That(own.Mode <= LockMode.ConcurrentRead);
                own.Witnessed = update.Value;
                break;
            case LockOutcome.Dismissed:
                own.Witnessed = null;
                Order(own, new LockOrder(LockOrderKind.Resign, own.Number, own.Key), effects);
                break;
            case LockOutcome.Demoted:
                Invariant.That(own.Pending?.Flags.HasAny(LockFlags.DemoteOnDeadlock) == true);
                own.Demote(LockMode.Null);
                break;
            case LockOutcome.Lost:
                Drop(own, isClean: false, effects);
                break;
            default:
                Invariant.That(update.Outcome != LockOutcome.Cancelled || own.Pending?.Withdrawn is not null);
                Invariant.That(update.Outcome != LockOutcome.Busy || own.Pending?.IsTry == true);
                Answer(own, own.Pending?.Withdrawn ?? update.Outcome, effects);
                break;
        }
    }

    /// <summary>Notifies the client if its lock blocks another request.</summary>
    public static void Notify(OwnLock own, Effects effects, ulong signal = 0)
    {
        Invariant.That(own.Mode is not null);
        if (own is not { IsOrphan: false, Blocked: { } mode }) return;
        var response = own.ToAnswer(LockOutcome.Wanted) with { Mode = mode, Signal = signal };
        effects.Answer(own.Taken.Call, response, isLast: false);
    }

    /// <summary>
    /// Sends the release of a lock to its master. If the master is not open yet, the release carries the newest value,
    /// because the master might otherwise never learn of the lock and would mark the value stale.
    /// </summary>
    private void SendRelease(OwnLock own, bool isClean, Effects effects)
    {
        Invariant.That(own.IsOver);
        var leavesValue = own is { IsSpace: false, Pending.ChangesValue: true };
        if (leavesValue && own.Pending is { IsSent: false }) isClean = false;

        // An unclean end of a writer may leave a half-finished change, which makes the value stale.
        var isSpoilt = !isClean && own.Mode?.IsWriting() == true;
        if (isSpoilt || leavesValue) locks.Spoil(own);
        var newest = own.Master is { } master && !masters.IsOpen(master) && tenure.IsValid ? own.Newest : null;
        if (isSpoilt && newest is { } value) newest = value with { IsStale = true };
        var kind = isClean ? LockOrderKind.Release : LockOrderKind.Abandon;
        Order(own, new LockOrder(kind, own.Number, own.Key, Newest: newest), effects);
    }

    private OwnLock? Unanswered(LockPatienceOver over) =>
        locks.Find(over.Number) is { } own && own.Pending?.Turn == over.Turn ? own : null;

    private void Resend(OwnLock own, Instant now, Effects effects)
    {
        if (own.Pending is not { } request) return;
        Invariant.That(!request.IsBinding || request.Withdrawn is null);
        request.Pause(now);
        if (request.Withdrawn is { } why) Answer(own, why, effects);
        else SendToMaster(own, now, effects);
    }

    /// <summary>
    /// Sends a request to its master, or first asks the master to open, and sets the request's timer.
    /// </summary>
    private void SendToMaster(OwnLock own, Instant now, Effects effects)
    {
        var request = own.Pending;
        Invariant.That(request is { IsSent: false });
        if (own.Master is { } master && !masters.IsOpen(master) && !delegated.Contains(own.Key))
        {
            masters.Want(master, effects);
        }
        else if (own.Master is not null && tenure.IsValid)
        {
            request.Resume(now);
            request.IsBinding = !own.IsSpace && request.ChangesValue;
            var order = new LockOrder(
                LockOrderKind.Ask, own.Number, own.Key, request.Mode, request.IsTry, request.Value,
                (uint)(request.Flags | own.Lasting), own.Taken.Range, own.Taken.Signal);
            Order(own, order, effects);
        }

        if (request.Deadline() is { } end)
            effects.After(end > now ? end - now : TimeSpan.Zero, new LockPatienceOver(own.Number, request.Turn, end));
    }

    private void Order(OwnLock own, in LockOrder order, Effects effects)
    {
        Invariant.That((own.Master is null) == (_view is null));
        if (own.Master is { } master) post.Add(delegated.Contains(own.Key) ? post.Self : master, order, effects);
    }

    /// <summary>
    /// Completes a pending request and answers its client. After a failed conversion the client keeps the mode that it
    /// has.
    /// </summary>
    private void Answer(OwnLock own, LockOutcome outcome, Effects effects)
    {
        var request = own.Pending;
        Invariant.That(request is not null);
        Invariant.That(outcome == LockOutcome.Granted || !request.IsBinding);
        own.Pending = null;
        if (own.Mode is null)
        {
            Detach(own, outcome, effects);
            locks.Remove(own);
        }
        else if (request.Call == own.Taken.Call)
        {
            effects.Answer(own.Taken.Call, own.ToAnswer(outcome), isLast: false);
        }
        else if (request.Call is { } conversion)
        {
            locks.Unbind(conversion);
            effects.Answer(conversion, own.ToAnswer(outcome) with { WasDemoted = request.WasDemoted });
        }
    }
}
