using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// Handles the lock requests of clients on this node (paper 4.5).
/// </summary>
/// <remarks>
/// This class validates a request, records the lock in <c>locks</c>, and passes the request to <c>requests</c>, which
/// obtains the grant and answers the client.
/// <list type="bullet">
/// <item>The <i>master</i> of a lock's name is the member that grants the lock.</item>
/// <item>The client's <i>call</i> that acquired a lock stays open while the client holds it. Ending the call closes the
/// lock.</item>
/// <item>A <i>persistent</i> lock outlives its client as an <i>orphan</i>, until it is adopted or purged. A lock may
/// also have a parent lock. Only this node knows these relations; to a master they are all ordinary locks.</item>
/// <item>A <i>lockspace</i> is a named set of locks with its own rules.</item>
/// <item>A <i>conversion</i> is a request to change the mode of a held lock. It has a call of its own.</item>
/// </list>
/// </remarks>
internal sealed class LockClients(
    OwnLockTable locks, PendingLockRequests requests, PendingReleases releases, ComponentContext context)
{
    // A negative timeout means that a request waits without a limit.
    private static readonly TimeSpan InfiniteTimeout = TimeSpan.FromTicks(-1);

    /// <summary>This node has begun to leave the cluster.</summary>
    public bool IsLeaving { get; private set; }

    public void OnRequest(LockRequest request, Instant now, Effects effects)
    {

        // Each handler returns the last answer to the request, or null if the call stays open for later answers.
        var response = request switch
        {
            TakeLock or OpenLockspace when IsLeaving => LockTold.ForOutcome(LockOutcome.Unavailable),
            TakeLock lockRequest => Acquire(lockRequest, now, effects),
            OpenLockspace open => OpenSpace(open, now, effects),
            ConvertLock convert => Convert(convert, now, effects),
            CancelLock cancel => Cancel(cancel, effects),
            ReleaseLock release => Release(release, effects),
            _ => throw new InvariantViolation("every request about a lock has a handler"),
        };
        if (response is null) return;

        // The answer to a release is held back until the masters have received the release.
        if (request is ReleaseLock) releases.QueueAnswer(request.Call, response);
        else effects.Answer(request.Call, response);
    }

    /// <summary>Handles the end of a call, which closes its lock or withdraws its pending conversion.</summary>
    public void OnCallEnded(CallEnded ended, Effects effects)
    {
        if (locks.Find(ended.Call) is not { } ownLock) return;
        if (ownLock.AcquireRequest.Call == ended.Call)
        {
            CloseLock(ownLock, ended, effects);
            return;
        }

        Invariant.That(ownLock.Pending is not null && ownLock.Pending.Call == ended.Call);

        // The ended call was a pending conversion, so withdraw only the conversion. The lock itself stays.
        ownLock.Pending.Call = null;
        locks.UnbindCall(ended.Call);
        requests.Withdraw(ownLock, LockOutcome.Cancelled, effects);
    }

    /// <summary>Releases all locks and refuses new ones, because this node is about to leave.</summary>
    public void ReleaseAllForLeave(Effects effects)
    {
        IsLeaving = true;
        foreach (var ownLock in locks.All.ToArray()) requests.Release(ownLock, isClean: false, effects);
        Invariant.That(locks.Count == 0);
    }

    private LockTold? Acquire(TakeLock lockRequest, Instant now, Effects effects)
    {
        Invariant.That(!IsLeaving);

        // A client may name a lock by bytes instead of text. Convert those to a text name.
        if (lockRequest.BinaryName != default)
        {
            if (lockRequest.Name != "")
                return LockTold.ForOutcome(LockOutcome.Invalid, "a lock has a name or a binary name");
            lockRequest = lockRequest with { Name = LockName.Of(lockRequest.BinaryName.Bytes.Span) };
        }

        // A request names its parent by the number of the call that acquired it. The parent must have been granted.
        var namesParent = lockRequest.Parent != 0;
        var parent = namesParent ? locks.FindAcquiredBy(lockRequest, lockRequest.Parent) : null;
        var isParentGranted = parent?.Mode is not null;
        if (namesParent && !isParentGranted) return LockTold.ForOutcome(LockOutcome.ParentNotGranted);
        var key = LockKey.Combine(parent?.ChildKeyPrefix, lockRequest.Name);
        var flags = (LockFlags)lockRequest.Flags;
        if (LockRequestValidator.Validate(lockRequest, key) is { } error)
            return LockTold.ForOutcome(LockOutcome.Invalid, error);
        if (flags.HasAny(LockFlags.Adopt)) return AdoptOrphan(lockRequest, key, parent, effects);
        if (!locks.HasRoomFor(key)) return LockTold.ForOutcome(LockOutcome.Full);
        var request = new PendingLockRequest(
            lockRequest.Mode, flags, lockRequest.Patience, null, now) { Call = lockRequest.Call };
        requests.Submit(locks.Add(key, lockRequest, parent, now), request, effects);
        return null;
    }

    /// <summary>Makes the client the holder of an orphan lock that has the requested range and mode.</summary>
    private LockTold? AdoptOrphan(TakeLock lockRequest, string key, OwnLock? parent, Effects effects)
    {
        var orphans = Array.FindAll(
            locks.FindAll(key), orphan => orphan.IsOrphan && orphan.AcquireRequest.Range == lockRequest.Range);
        var ownLock = Array.Find(orphans, orphan => orphan.Mode == lockRequest.Mode && orphan.Pending is null);
        if (ownLock is null) return LockTold.ForOutcome(orphans.Length == 0 ? LockOutcome.NotFound : LockOutcome.Busy);
        Invariant.That(ownLock.Token > 0 && !ownLock.IsLockspace);
        var previousParent = ownLock.Parent;
        ownLock.AcquireRequest = lockRequest;
        ownLock.IsOrphan = false;
        ownLock.SetParent(parent);
        locks.BindCall(lockRequest.Call, ownLock);
        requests.ReleaseOrphanIfChildless(previousParent, effects);
        effects.Answer(lockRequest.Call, ownLock.ToAnswer(LockOutcome.Granted), isLast: false);
        PendingLockRequests.NotifyIfBlocking(ownLock, effects);
        return null;
    }

    /// <summary>
    /// Opens a lockspace, by requesting a lock on the lockspace's key. The lock has the mode <c>Null</c>, which blocks
    /// nobody, and its value holds the lockspace's rules.
    /// </summary>
    private LockTold? OpenSpace(OpenLockspace open, Instant now, Effects effects)
    {
        var encodedRules = open.Rules is { } rules ? EncodedLockspaceRules.Encode(rules, context.Configuration) : null;
        if (LockRequestValidator.Validate(open, encodedRules) is { } error)
            return LockTold.ForOutcome(LockOutcome.Invalid, error);
        Invariant.That((encodedRules is null) == (open.Rules is null));
        var key = LockKey.ForLockspace(open.Name);
        if (!locks.HasRoomFor(key)) return LockTold.ForOutcome(LockOutcome.Full);
        var lockRequest =
            new TakeLock(open.Name, LockMode.Null, InfiniteTimeout, open.Text, Owner: "") { Call = open.Call };
        var ownLock = locks.Add(key, lockRequest, parent: null, now);
        ownLock.IsPrivileged = open.Needs == ClientAccess.Administer;

        // For a lockspace, IsTry does not mean a try-lock: it tells the master that the lockspace must not exist yet.
        var request =
            new PendingLockRequest(lockRequest.Mode, Flags: default, InfiniteTimeout, encodedRules?.Content, now)
            {
                Call = open.Call, IsTry = open.IsNew,
            };
        requests.Submit(ownLock, request, effects);
        return null;
    }

    private LockTold? Convert(ConvertLock convert, Instant now, Effects effects)
    {
        if (locks.FindAcquiredBy(convert, convert.Lock) is not { } ownLock)
            return LockTold.ForOutcome(LockOutcome.NotFound);

        // Only a granted lock without a pending request can be converted.
        if (ownLock is not { Mode: { } heldMode, Pending: null }) return ownLock.ToAnswer(LockOutcome.InProgress);
        if (LockRequestValidator.Validate(convert, ownLock, heldMode) is { } error)
            return ownLock.ToAnswer(LockOutcome.Invalid) with { Why = error };
        var flags = (LockFlags)convert.Flags;

        // In a fair lockspace, a conversion to a stronger mode queues behind the others.
        if (ownLock.Rules.IsFair && !convert.Mode.IsNoStrongerThan(heldMode)) flags |= LockFlags.QueueConversion;
        Invariant.That(!ownLock.IsLockspace && ownLock.Parent?.IsRemoved != true);
        locks.BindCall(convert.Call, ownLock);
        var request =
            new PendingLockRequest(convert.Mode, flags, convert.Patience, convert.Value, now) { Call = convert.Call };
        requests.Submit(ownLock, request, effects);
        return null;
    }

    private LockTold Cancel(CancelLock cancel, Effects effects)
    {
        if (locks.FindAcquiredBy(cancel, cancel.Lock) is not { } ownLock)
            return LockTold.ForOutcome(LockOutcome.NotFound);
        requests.Withdraw(ownLock, cancel.IsDeadlock ? LockOutcome.Deadlock : LockOutcome.Cancelled, effects);

        // The request has ended, or waits for the master to confirm its withdrawal, or can no longer be withdrawn.
        Invariant.That(ownLock.Pending is null or { WithdrawalReason: not null } or { IsIrrevocable: true });
        return LockTold.ForOutcome(LockOutcome.Done);
    }

    private LockTold Release(ReleaseLock release, Effects effects)
    {
        if (locks.FindAcquiredBy(release, release.Lock) is not { } ownLock)
            return LockTold.ForOutcome(LockOutcome.NotFound);

        // The scope Alone releases just this lock, All also its descendants, and Children only its descendants.
        if (release.Scope == ReleaseScope.Alone && (ownLock.HasChildren || ownLock.Pending is not null))
            return ownLock.ToAnswer(ownLock.HasChildren ? LockOutcome.HasChildren : LockOutcome.InProgress);
        Invariant.That(release.Scope <= ReleaseScope.Children && !ownLock.IsOrphan);
        var includesSelf = release.Scope is ReleaseScope.Alone or ReleaseScope.All;
        foreach (var target in includesSelf ? [ownLock] : ownLock.CopyChildren())
        {
            // A release is clean if the lock's client has asked for it. An orphan's client has died, and may have left
            // a half-finished change.
            requests.Release(target, isClean: !target.IsOrphan, effects);
        }

        return LockTold.ForOutcome(LockOutcome.Done);
    }

    /// <summary>
    /// Closes a lock because the call that acquired it, or acquired one of its ancestors, has ended. A granted
    /// persistent lock stays as an orphan, unless a living client has ended the lock's own call.
    /// </summary>
    private void CloseLock(OwnLock ownLock, CallEnded ended, Effects effects)
    {
        if (ownLock.IsOrphan) return;
        foreach (var child in ownLock.CopyChildren()) CloseLock(child, ended, effects);

        // If a living client has ended an ancestor's call, this lock's own call is still open and needs a final answer.
        // Detach sends that answer. It also marks every lock as an orphan, even one that is released below.
        var isOwnCall = ownLock.AcquireRequest.Call == ended.Call;
        LockOutcome? finalAnswer = isOwnCall || ended.HasDied ? null : LockOutcome.Released;
        requests.Detach(ownLock, finalAnswer, effects);
        var wasClosedByClient = isOwnCall && !ended.HasDied;
        var staysAsOrphan = ownLock is { IsPersistent: true, Mode: not null } && !wasClosedByClient;

        // A lock also stays if it still has children, because those are orphans that need their parent. A lock that
        // stays loses only its pending request.
        if (ownLock.HasChildren || staysAsOrphan)
            requests.Withdraw(ownLock, LockOutcome.Cancelled, effects);
        else
            requests.Release(ownLock, isClean: !ended.HasDied, effects);
        Invariant.That(ownLock.IsOrphan && locks.Find(ownLock.AcquireRequest.Call) is null);
    }
}
