using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Sends the pending lock requests of this node's clients to the masters, and delivers the masters'
/// decisions to the clients (paper 4.5). After a view change, unanswered requests are sent again to the new masters.
/// </summary>
/// <remarks>
/// A request either acquires a new lock, whose <c>Mode</c> is still null, or <i>converts</i> a granted lock to another
/// mode. It passes through these steps:
/// <list type="number">
/// <item>It is submitted, and stays unsent until there is a view, this node has its lease, and the master is
/// <i>open</i>. The master is the member that grants the lock's name. It opens once it has collected the existing locks
/// of all members. If it has <i>delegated</i> the name to this node, this node acts as the master itself.</item>
/// <item>It is sent. From then on only the master can confirm a withdrawal. If the request writes the lock's value (the
/// data that is stored with the name), it is <i>irrevocable</i>, because other clients may read that value.</item>
/// <item>The master's decision completes it, and the client is answered.</item>
/// </list>
/// Other terms in this file:
/// <list type="bullet">
/// <item>An <i>order</i> is a message to a master, and a <i>decision</i> is a message from a master.</item>
/// <item>An <i>orphan</i> is a lock that no client holds any more. A persistent lock can outlive its client.</item>
/// <item>A <i>lockspace</i> is a namespace of locks, which a client opens by locking it.</item>
/// <item>A <i>witness</i> is a lock that keeps a copy of the value. It has nothing to do with quorum.</item>
/// </list>
/// </remarks>
/// <param name="tryLockTimeout">How long a try-lock waits for its master.</param>
internal sealed class PendingLockRequests(
    OwnLockTable locks, LockOutbox outbox, OpenMasterTracker masters, DelegatedNames delegatedNames, Tenure clientLease,
    TimeSpan tryLockTimeout)
{
    /// <summary>The wait after which a transaction is suspected of being deadlocked.</summary>
    public static readonly TimeSpan DeadlockSuspicionDelay = TimeSpan.FromSeconds(1);

    // The current view; null before the first.
    private View? _view;
    private ulong _lastRequestNumber;

    // The earliest time at which this node may next ask the coordinator to search for a deadlock.
    private Instant _nextDeadlockReportAt;

    /// <summary>The number of grants to clients on this node in this incarnation.</summary>
    public long Grants { get; private set; }

    public void SetTryLockTimeout(TimeSpan nextTimeout) => tryLockTimeout = nextTimeout;

    /// <summary>Numbers a lock's new request, and sends it to the lock's master as soon as that is possible.</summary>
    public void Submit(OwnLock ownLock, PendingLockRequest request, Effects effects)
    {
        Invariant.That(ownLock is { Pending: null, IsOrphan: false });
        _lastRequestNumber++;
        ownLock.Pending = request;
        request.RequestNumber = _lastRequestNumber;
        request.TryLockTimeout = tryLockTimeout;
        if (_view is not null) ownLock.Master ??= LockMasterSelector.MasterOf(ownLock.Key, _view);

        // A lock with an owner belongs to a transaction, which may deadlock.
        var belongsToTransaction = ownLock.AcquireRequest.Owner != "";
        if (belongsToTransaction)
            effects.After(DeadlockSuspicionDelay, new LongWaitDue(ownLock.Number, _lastRequestNumber));
        SendToMaster(ownLock, request.RequestedAt, effects);
    }

    /// <summary>
    /// Withdraws a pending request. If the master has it, the master must confirm, because it may be granting it just
    /// now.
    /// </summary>
    public void Withdraw(OwnLock ownLock, LockOutcome reason, Effects effects)
    {
        if (ownLock.Pending is not { WithdrawalReason: null, IsIrrevocable: false } request) return;
        Invariant.That(reason != LockOutcome.Granted && !ownLock.IsRemoved);
        request.WithdrawalReason = reason;
        if (request.IsSent)
            QueueOrder(ownLock, new LockOrder(LockOrderKind.Cancel, ownLock.Number, ownLock.Key), effects);
        else CompleteRequest(ownLock, reason, effects);
    }

    /// <summary>Ends the client calls that acquired or are converting a lock, which makes the lock an orphan.</summary>
    /// <param name="outcome">The final answer to the call that acquired the lock; null if that call has ended.</param>
    public void Detach(OwnLock ownLock, LockOutcome? outcome, Effects effects)
    {
        if (ownLock.IsOrphan) return;
        Invariant.That(!ownLock.IsRemoved && locks.Find(ownLock.AcquireRequest.Call) == ownLock);
        ownLock.IsOrphan = true;
        locks.UnbindCall(ownLock.AcquireRequest.Call);
        if (outcome is { } finalOutcome) effects.Answer(ownLock.AcquireRequest.Call, ownLock.ToAnswer(finalOutcome));

        // A pending conversion is a call of its own, which needs its own final answer. If the pending request is the
        // acquisition itself, its call has been dealt with above.
        if (ownLock.Pending is not { Call: { } call } request) return;
        request.Call = null;
        if (call == ownLock.AcquireRequest.Call) return;
        locks.UnbindCall(call);
        effects.Answer(call, ownLock.ToAnswer(outcome ?? LockOutcome.Lost));
    }

    /// <summary>Releases a lock and its descendants, including their pending requests.</summary>
    /// <param name="isClean">Whether the client wants the release, and leaves no half-finished change.</param>
    public void Release(OwnLock ownLock, bool isClean, Effects effects)
    {
        foreach (var child in ownLock.CopyChildren()) Release(child, isClean && !child.IsOrphan, effects);
        // If this lock is an orphan, releasing its last child above may have released this lock too.
        if (ownLock.IsRemoved) return;
        Invariant.That(!ownLock.HasChildren);

        // The client of an unclean release learns that it never got the lock, or else that it has lost it.
        var uncleanOutcome = ownLock.Mode is null ? LockOutcome.Unavailable : LockOutcome.Lost;
        Detach(ownLock, isClean ? LockOutcome.Released : uncleanOutcome, effects);
        // A client holds a special lock for as long as it has a lockspace open, so this release closes the lockspace.
        if (ownLock is { IsLockspace: true, Mode: not null })
            effects.Raise(new LockspaceUsed(ownLock.AcquireRequest.Name, IsOpen: false));
        var parent = ownLock.Parent;
        locks.Remove(ownLock);
        SendRelease(ownLock, isClean, effects);
        ReleaseOrphanIfChildless(parent, effects);
    }

    /// <summary>
    /// Releases an orphaned parent that was kept only for its persistent children, once it has none left.
    /// </summary>
    public void ReleaseOrphanIfChildless(OwnLock? parent, Effects effects)
    {
        Invariant.That(parent is null or { Mode: not null });
        if (parent is { IsOrphan: true, IsPersistent: false, HasChildren: false })
            Release(parent, isClean: false, effects);
    }

    /// <summary>
    /// Withdraws a request whose deadline has passed. If the master does not confirm the withdrawal of a new lock
    /// within the grace period, the timer fires again and the lock is released without confirmation.
    /// </summary>
    public void OnTimeout(LockPatienceOver timer, Effects effects)
    {
        if (FindLockOfTimer(timer) is not { Pending: { } request } ownLock) return;
        Invariant.That(request.ComputeDeadline() is not null);
        // The deadline moves by the time that a request spends without a master. A newer timer then replaces this one.
        if (request.ComputeDeadline() != timer.Deadline) return;
        if (timer.IsAfterGrace)
        {
            // Do not wait any longer: the master may be dead, which takes a token timeout to detect. If it is alive and
            // has just granted the lock, the release undoes that grant.
            Detach(ownLock, LockOutcome.TimedOut, effects);
            Release(ownLock, isClean: true, effects);
        }
        else if (request.WithdrawalReason is null)
        {
            // Only a new lock is given up after the grace period. A conversion must wait for the master's answer,
            // because its client must know which mode it holds.
            var isNewLock = ownLock.Mode is null;
            if (request.IsSent && isNewLock)
                effects.After(PendingLockRequest.Grace, timer with { IsAfterGrace = true });
            Withdraw(ownLock, request.IsSent ? LockOutcome.TimedOut : LockOutcome.Unavailable, effects);
        }
    }

    /// <summary>Whether the timer belongs to a request that is no longer pending.</summary>
    public bool IsStale(LockPatienceOver timer) => FindLockOfTimer(timer) is null;

    /// <summary>
    /// Asks the coordinator to search for a deadlock, and repeats that for as long as the request waits.
    /// </summary>
    public void OnLongWaitTimer(LongWaitDue timer, Instant now, Effects effects)
    {
        if (FindWaiting(timer.Number, requestNumber: timer.Turn) is not { } ownLock) return;
        Invariant.That(ownLock.AcquireRequest.Owner != "");
        effects.After(DeadlockSuspicionDelay, timer);
        if (_view is null || now < _nextDeadlockReportAt) return;
        // One search serves all locks, of which thousands may wait, so ask at most ten times per suspicion delay.
        _nextDeadlockReportAt = now + DeadlockSuspicionDelay / 10;
        effects.Send(_view.Coordinator, new DeadlockSuspected(_view.Id));
    }

    /// <summary>Returns the lock if its client still waits for the request with that number; otherwise null.</summary>
    public OwnLock? FindWaiting(ulong number, ulong requestNumber)
    {
        Invariant.That(requestNumber <= _lastRequestNumber);
        return locks.Find(number) is { Pending.WithdrawalReason: null } ownLock
            && ownLock.Pending.RequestNumber == requestNumber ? ownLock : null;
    }

    /// <summary>
    /// Starts a new view: assigns each lock its new master, and resends the pending requests. Only masters for which
    /// there are requests are contacted.
    /// </summary>
    public void StartView(View view, Instant now, Effects effects)
    {
        Invariant.That(delegatedNames.Count == 0 && view.Id != _view?.Id);
        _view = view;
        foreach (var ownLock in locks.All.ToArray())
        {
            ownLock.Master = LockMasterSelector.MasterOf(ownLock.Key, view);
            ownLock.DemoteForViewChange();
            Resend(ownLock, now, effects);
        }
    }

    /// <summary>
    /// Resubmits a key's pending requests locally, because the key has been delegated to this node. The master ignores
    /// those in flight to it.
    /// </summary>
    public void OnDelegated(string key, Instant now, Effects effects)
    {
        Invariant.That(delegatedNames.Contains(key));
        foreach (var ownLock in locks.FindAll(key)) Resend(ownLock, now, effects);
    }

    /// <summary>Sends the waiting requests to a master that has just opened.</summary>
    public void OnMasterOpen(NodeId master, Instant now, Effects effects)
    {
        Invariant.That(masters.IsOpen(master));
        SendUnsentRequests(locks.All.Where(ownLock => ownLock.Master == master), now, effects);
    }

    /// <summary>Sends those pending requests of the given locks that no master has yet.</summary>
    public void SendUnsentRequests(IEnumerable<OwnLock> candidates, Instant now, Effects effects)
    {
        var waiting = candidates.Where(ownLock => ownLock.Pending is { IsSent: false });

        // Conversions go first (they have a mode, and false sorts before true), and then new locks. Both are sent in
        // the order of their requests.
        foreach (var ownLock in waiting.OrderBy(ownLock => (ownLock.Mode is null, ownLock.Pending?.RequestNumber)))
            SendToMaster(ownLock, now, effects);
    }

    /// <summary>
    /// Revokes each lock that is granted or whose grant may be in flight, because this node's lease has ended.
    /// </summary>
    public void RevokeAll(Effects effects)
    {
        Invariant.That(!clientLease.MayClientsHold);
        foreach (var ownLock in locks.All.ToArray())
        {
            var isUnsentNewLock = ownLock is { Mode: null, Pending.IsSent: false };
            if (!isUnsentNewLock) Release(ownLock, isClean: false, effects);
        }
    }

    public bool HasIssuedRequestNumber(ulong requestNumber) => requestNumber <= _lastRequestNumber;

    /// <summary>Whether a decision from another node is a valid answer to what this node has asked of it.</summary>
    public bool IsValidDecision(NodeId master, LockNews decision)
    {
        // The lock may have been released while the decision was on its way. ApplyDecision then ignores the decision.
        if (locks.Find(decision.Number) is not { } ownLock) return true;
        if (ownLock.Master != master || delegatedNames.Contains(ownLock.Key)) return false;
        return (decision.Outcome, ownLock.Pending) switch
        {
            // The lock blocks another request, which only a granted lock can do.
            (LockOutcome.Wanted, _) => ownLock.Mode is not null,

            // The master makes the lock a witness, which keeps a copy of the value. It does so only to a lock that is
            // granted in one of the two weakest modes, Null and ConcurrentRead.
            (LockOutcome.Appointed, _) => ownLock.Mode <= LockMode.ConcurrentRead,

            // The master may dismiss a witness, or declare the lock lost, at any time.
            (LockOutcome.Dismissed or LockOutcome.Lost, _) => true,

            // All other outcomes answer a request, so the master must have been sent one.
            (_, null or { IsSent: false }) => false,
            (LockOutcome.Granted, var request) => IsValidGrant(ownLock, request, decision),
            (LockOutcome.Demoted, var request) => request.Flags.HasAny(LockFlags.DemoteOnDeadlock),
            (LockOutcome.Cancelled, var request) => request.WithdrawalReason is not null,
            (LockOutcome.Busy, var request) => request is { IsTry: true, IsIrrevocable: false },
            (_, var request) => !request.IsIrrevocable,
        };
    }

    /// <summary>
    /// Whether a grant has a newer fencing token than the lock, and matches the lock and its pending request.
    /// </summary>
    private static bool IsValidGrant(OwnLock ownLock, PendingLockRequest request, LockNews grant)
    {
        if (grant.Token <= ownLock.Token) return false;
        var delegatesAnotherName = grant.Delegated != "" && grant.Delegated != ownLock.Key;
        if (delegatesAnotherName) return false;
        var isAcceptableMode =
            grant.Mode == request.Mode || grant.Mode == request.Flags.GetAlternativeMode(request.Mode);
        if (!isAcceptableMode) return false;

        // A witness keeps a copy of the value. It must cover the whole name, in mode Null or ConcurrentRead.
        var canWitness = ownLock.AcquireRequest.Range is null && grant.Mode <= LockMode.ConcurrentRead;
        if (grant.IsWitness && !canWitness) return false;

        // The value of a lockspace's own lock holds the rules of that lockspace.
        return !ownLock.IsLockspace || new EncodedLockspaceRules(grant.Value.Content).IsPlausible;
    }

    /// <summary>Applies a master's decision about a lock, and informs the client.</summary>
    public void ApplyDecision(LockNews decision, Effects effects)
    {
        if (locks.Find(decision.Number) is not { } ownLock) return;
        switch (decision.Outcome)
        {
            case LockOutcome.Granted when ownLock is { IsLockspace: true, IsPrivileged: false }
                && new EncodedLockspaceRules(decision.Value.Content).IsRestricted:
                // Only the grant shows that the lockspace is restricted to privileged clients, so give the lock back.
                Detach(ownLock, LockOutcome.Forbidden, effects);
                Release(ownLock, isClean: true, effects);
                break;
            case LockOutcome.Granted:
                if (ownLock is { IsLockspace: true, Mode: null })
                    effects.Raise(new LockspaceUsed(ownLock.AcquireRequest.Name, IsOpen: true));
                ownLock.Grant(decision);
                Grants++;
                CompleteRequest(ownLock, LockOutcome.Granted, effects);
                break;
            case LockOutcome.Wanted:
                // Another client waits for a mode that this lock blocks.
                ownLock.BlockedMode = decision.Mode;
                NotifyIfBlocking(ownLock, effects, decision.Signal);
                break;
            case LockOutcome.Appointed:
                // The master has made this lock a witness: its copy of the value stays the newest until dismissal.
                Invariant.That(ownLock.Mode <= LockMode.ConcurrentRead);
                ownLock.WitnessedValue = decision.Value;
                break;
            case LockOutcome.Dismissed:
                ownLock.WitnessedValue = null;
                QueueOrder(ownLock, new LockOrder(LockOrderKind.Resign, ownLock.Number, ownLock.Key), effects);
                break;
            case LockOutcome.Demoted:
                // The conversion has given up its mode to avoid a deadlock, and goes on waiting.
                Invariant.That(ownLock.Pending?.Flags.HasAny(LockFlags.DemoteOnDeadlock) == true);
                ownLock.Demote(LockMode.Null);
                break;
            case LockOutcome.Lost:
                Release(ownLock, isClean: false, effects);
                break;
            default:
                // The request has failed. If it was withdrawn, the client gets the reason for that, such as a timeout.
                Invariant.That(
                    decision.Outcome != LockOutcome.Cancelled || ownLock.Pending?.WithdrawalReason is not null);
                Invariant.That(decision.Outcome != LockOutcome.Busy || ownLock.Pending?.IsTry == true);
                CompleteRequest(ownLock, ownLock.Pending?.WithdrawalReason ?? decision.Outcome, effects);
                break;
        }
    }

    /// <summary>Notifies the client if its lock blocks another request.</summary>
    public static void NotifyIfBlocking(OwnLock ownLock, Effects effects, ulong signal = 0)
    {
        Invariant.That(ownLock.Mode is not null);
        if (ownLock is not { IsOrphan: false, BlockedMode: { } mode }) return;
        var response = ownLock.ToAnswer(LockOutcome.Wanted) with { Mode = mode, Signal = signal };
        effects.Answer(ownLock.AcquireRequest.Call, response, isLast: false);
    }

    /// <summary>
    /// Sends the release of a lock to its master. A master that is not open yet is still collecting the members' locks,
    /// and may never hear of this lock. In that case the release carries the lock's newest value, because the master
    /// would otherwise treat the value as stale.
    /// </summary>
    private void SendRelease(OwnLock ownLock, bool isClean, Effects effects)
    {
        Invariant.That(ownLock.IsRemoved);
        var writesValue = ownLock is { IsLockspace: false, Pending.ChangesValue: true };

        // If the request that writes the value is still unsent, the master never gets that write.
        if (writesValue && ownLock.Pending is { IsSent: false }) isClean = false;

        // An unclean end of a writer may leave a half-finished change, which makes the value stale.
        var isUncleanWriter = !isClean && ownLock.Mode?.IsSoleWriter() == true;

        // Record the release if the master may miss a change. That includes a pending write, which may not arrive.
        if (isUncleanWriter || writesValue) locks.RecordUncleanRelease(ownLock);

        // Without a lease no value is sent, because others may have been granted the lock and have changed the value.
        var isMasterClosed = ownLock.Master is { } master && !masters.IsOpen(master);
        var newest = isMasterClosed && clientLease.MayClientsHold ? ownLock.NewestValue : null;
        if (isUncleanWriter && newest is { } value) newest = value with { IsStale = true };
        var kind = isClean ? LockOrderKind.Release : LockOrderKind.Abandon;
        QueueOrder(ownLock, new LockOrder(kind, ownLock.Number, ownLock.Key, Newest: newest), effects);
    }

    /// <summary>
    /// Returns the timer's lock if the request for which the timer was set (<c>Turn</c>) is still pending, even if it
    /// is being withdrawn; otherwise null.
    /// </summary>
    private OwnLock? FindLockOfTimer(LockPatienceOver timer) =>
        locks.Find(timer.Number) is { } ownLock && ownLock.Pending?.RequestNumber == timer.Turn ? ownLock : null;

    /// <summary>
    /// Sends a pending request again, because another node now decides it. A withdrawn request is completed instead:
    /// that node has never seen it, so there is nothing to confirm.
    /// </summary>
    private void Resend(OwnLock ownLock, Instant now, Effects effects)
    {
        if (ownLock.Pending is not { } request) return;
        Invariant.That(!request.IsIrrevocable || request.WithdrawalReason is null);
        request.MarkUnsent(now);
        if (request.WithdrawalReason is { } reason) CompleteRequest(ownLock, reason, effects);
        else SendToMaster(ownLock, now, effects);
    }

    /// <summary>
    /// Sends a request to its master, or first asks the master to open, and sets the request's timer. Without a view
    /// (the lock has no master then) or without a lease, the request stays unsent.
    /// </summary>
    private void SendToMaster(OwnLock ownLock, Instant now, Effects effects)
    {
        var request = ownLock.Pending;
        Invariant.That(request is { IsSent: false });
        if (ownLock.Master is { } master && !masters.IsOpen(master) && !delegatedNames.Contains(ownLock.Key))
        {
            masters.RequestOpen(master, effects);
        }
        else if (ownLock.Master is not null && clientLease.MayClientsHold)
        {
            request.MarkSent(now);
            request.IsIrrevocable = !ownLock.IsLockspace && request.ChangesValue;
            var order = new LockOrder(
                LockOrderKind.Ask, ownLock.Number, ownLock.Key, request.Mode, request.IsTry, request.Value,
                (uint)(request.Flags | ownLock.LifetimeFlags), ownLock.AcquireRequest.Range,
                ownLock.AcquireRequest.Signal);
            QueueOrder(ownLock, order, effects);
        }

        if (request.ComputeDeadline() is { } deadline)
            effects.After(deadline > now ? deadline - now : TimeSpan.Zero,
                new LockPatienceOver(ownLock.Number, request.RequestNumber, deadline));
    }

    private void QueueOrder(OwnLock ownLock, in LockOrder order, Effects effects)
    {
        Invariant.That((ownLock.Master is null) == (_view is null));
        if (ownLock.Master is { } master)
            outbox.Add(delegatedNames.Contains(ownLock.Key) ? outbox.Self : master, order, effects);
    }

    /// <summary>
    /// Completes a pending request and answers its client. After a failed conversion the client keeps the mode that it
    /// has.
    /// </summary>
    private void CompleteRequest(OwnLock ownLock, LockOutcome outcome, Effects effects)
    {
        var request = ownLock.Pending;
        Invariant.That(request is not null);
        Invariant.That(outcome == LockOutcome.Granted || !request.IsIrrevocable);
        ownLock.Pending = null;
        if (ownLock.Mode is null)
        {
            // A new lock was not granted, so nothing is left of it.
            Detach(ownLock, outcome, effects);
            locks.Remove(ownLock);
        }
        else if (request.Call == ownLock.AcquireRequest.Call)
        {
            // A new lock was granted. The acquiring call stays open for as long as the client holds the lock.
            effects.Answer(ownLock.AcquireRequest.Call, ownLock.ToAnswer(outcome), isLast: false);
        }
        else if (request.Call is { } conversion)
        {
            locks.UnbindCall(conversion);
            effects.Answer(conversion, ownLock.ToAnswer(outcome) with { WasDemoted = request.WasDemoted });
        }
    }
}
