using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// Handles the lock requests of clients on this node (paper 4.5). Parent, child and orphan locks are known only to this
/// node; to a master they are ordinary locks.
/// </summary>
/// <remarks>
/// This folder holds the lock manager's work for the clients of this node. <c>LockClients</c> handles their requests,
/// <c>LockRules</c> validates them, and <c>OwnLocks</c> records their locks. <c>PendingLockRequests</c> sends pending
/// requests to the masters, unless <c>DelegatedNames</c> can grant them here. <c>LockHandover</c> gives the locks to
/// the masters of a new view.
/// </remarks>
internal sealed class LockClients(
    OwnLocks locks, PendingLockRequests requests, PendingReleases releases, ComponentContext context)
{
    // A negative timeout means that a request waits without a limit.
    private static readonly TimeSpan Forever = TimeSpan.FromTicks(-1);

    /// <summary>This node has begun to leave the cluster.</summary>
    public bool IsLeaving { get; private set; }

    public void OnRequest(LockRequest request, Instant now, Effects effects)
    {

        // Each handler returns the last answer to the request, or null if the request goes on.
        var response = request switch
        {
            TakeLock or OpenLockspace when IsLeaving => LockTold.Of(LockOutcome.Unavailable),
            TakeLock take => Acquire(take, now, effects),
            OpenLockspace open => Open(open, now, effects),
            ConvertLock convert => Convert(convert, now, effects),
            CancelLock cancel => Cancel(cancel, effects),
            ReleaseLock release => Release(release, effects),
            _ => throw new InvariantViolation("every request about a lock has a handler"),
        };
        if (response is null) return;
        if (request is ReleaseLock) releases.Answer(request.Call, response);
        else effects.Answer(request.Call, response);
    }

    /// <summary>Handles the end of a call, which closes its lock or withdraws its pending conversion.</summary>
    public void End(CallEnded ended, Effects effects)
    {
        if (locks.Find(ended.Call) is not { } own) return;
        if (own.Taken.Call == ended.Call)
        {
            Close(own, ended, effects);
            return;
        }

        Invariant.That(own.Pending is not null && own.Pending.Call == ended.Call);
        own.Pending.Call = null;
        locks.Unbind(ended.Call);
        requests.Withdraw(own, LockOutcome.Cancelled, effects);
    }

    /// <summary>Releases all locks and refuses new ones, because this node is about to leave.</summary>
    public void Leave(Effects effects)
    {
        IsLeaving = true;
        foreach (var own in locks.All.ToArray()) requests.Drop(own, isClean: false, effects);
        Invariant.That(locks.Count == 0);
    }

    private LockTold? Acquire(TakeLock take, Instant now, Effects effects)
    {
        Invariant.That(!IsLeaving);
        if (take.BinaryName != default)
        {
            if (take.Name != "") return LockTold.Of(LockOutcome.Invalid, "a lock has a name or a binary name");
            take = take with { Name = LockName.Of(take.BinaryName.Bytes.Span) };
        }

        var parent = take.Parent == 0 ? null : locks.TakenBy(take, take.Parent);
        if (take.Parent != 0 && parent?.Mode is null) return LockTold.Of(LockOutcome.ParentNotGranted);
        var key = LockKey.Below(parent?.Stem, take.Name);
        var flags = (LockFlags)take.Flags;
        if (LockRules.FaultOf(take, key) is { } fault) return LockTold.Of(LockOutcome.Invalid, fault);
        if (flags.HasAny(LockFlags.Adopt)) return Adopt(take, key, parent, effects);
        if (!locks.HasRoomFor(key)) return LockTold.Of(LockOutcome.Full);
        var request = new LockWish(take.Mode, flags, take.Patience, null, now) { Call = take.Call };
        requests.Want(locks.Add(key, take, parent, now), request, effects);
        return null;
    }

    /// <summary>Makes the client the holder of an orphan lock that has the requested range and mode.</summary>
    private LockTold? Adopt(TakeLock take, string key, OwnLock? parent, Effects effects)
    {
        var orphans = Array.FindAll(locks.Of(key), each => each.IsOrphan && each.Taken.Range == take.Range);
        if (Array.Find(orphans, each => each.Mode == take.Mode && each.Pending is null) is not { } own)
            return LockTold.Of(orphans.Length == 0 ? LockOutcome.NotFound : LockOutcome.Busy);
        Invariant.That(own.Token > 0 && !own.IsSpace);
        var previous = own.Parent;
        own.Taken = take;
        own.IsOrphan = false;
        own.MoveBelow(parent);
        locks.Bind(take.Call, own);
        requests.DropIfUnneeded(previous, effects);
        effects.Answer(take.Call, own.ToAnswer(LockOutcome.Granted), isLast: false);
        PendingLockRequests.Notify(own, effects);
        return null;
    }

    /// <summary>
    /// Opens a lockspace, by requesting a Null lock on its key whose value holds the lockspace's rules.
    /// </summary>
    private LockTold? Open(OpenLockspace open, Instant now, Effects effects)
    {
        var terms = open.Rules is { } rules ? SpaceTerms.Of(rules, context.Configuration) : null;
        if (LockRules.FaultOf(open, terms) is { } fault) return LockTold.Of(LockOutcome.Invalid, fault);
        Invariant.That((terms is null) == (open.Rules is null));
        var key = LockKey.OfSpace(open.Name);
        if (!locks.HasRoomFor(key)) return LockTold.Of(LockOutcome.Full);
        var take = new TakeLock(open.Name, LockMode.Null, Forever, open.Text, Owner: "") { Call = open.Call };
        var own = locks.Add(key, take, parent: null, now);
        own.IsPrivileged = open.Needs == ClientAccess.Administer;
        var request = new LockWish(take.Mode, Flags: default, Forever, terms?.Content, now)
        {
            Call = open.Call, IsTry = open.IsNew,
        };
        requests.Want(own, request, effects);
        return null;
    }

    private LockTold? Convert(ConvertLock convert, Instant now, Effects effects)
    {
        if (locks.TakenBy(convert, convert.Lock) is not { } own) return LockTold.Of(LockOutcome.NotFound);
        if (own is not { Mode: { } held, Pending: null }) return own.ToAnswer(LockOutcome.InProgress);
        if (LockRules.FaultOf(convert, own, held) is { } fault)
            return own.ToAnswer(LockOutcome.Invalid) with { Why = fault };
        var flags = (LockFlags)convert.Flags;

        // In a fair lockspace, a conversion to a stronger mode queues behind the others.
        if (own.Terms.IsFair && !convert.Mode.IsWithin(held)) flags |= LockFlags.QueueConversion;
        Invariant.That(!own.IsSpace && own.Parent?.IsOver != true);
        locks.Bind(convert.Call, own);
        var request = new LockWish(convert.Mode, flags, convert.Patience, convert.Value, now) { Call = convert.Call };
        requests.Want(own, request, effects);
        return null;
    }

    private LockTold Cancel(CancelLock cancel, Effects effects)
    {
        if (locks.TakenBy(cancel, cancel.Lock) is not { } own) return LockTold.Of(LockOutcome.NotFound);
        requests.Withdraw(own, cancel.IsDeadlock ? LockOutcome.Deadlock : LockOutcome.Cancelled, effects);
        Invariant.That(own.Pending is null or { Withdrawn: not null } or { IsBinding: true });
        return LockTold.Of(LockOutcome.Done);
    }

    private LockTold Release(ReleaseLock release, Effects effects)
    {
        if (locks.TakenBy(release, release.Lock) is not { } own) return LockTold.Of(LockOutcome.NotFound);
        if (release.Scope == ReleaseScope.Alone && (own.HasChildren || own.Pending is not null))
            return own.ToAnswer(own.HasChildren ? LockOutcome.HasChildren : LockOutcome.InProgress);
        Invariant.That(release.Scope <= ReleaseScope.Children && !own.IsOrphan);
        var includesSelf = release.Scope is ReleaseScope.Alone or ReleaseScope.All;
        foreach (var each in includesSelf ? [own] : own.CopyChildren())
            requests.Drop(each, isClean: !each.IsOrphan, effects);
        return LockTold.Of(LockOutcome.Done);
    }

    /// <summary>
    /// Closes a lock because its call, or that of an ancestor, has ended. A persistent lock stays as an orphan unless
    /// its client ended that very call.
    /// </summary>
    private void Close(OwnLock own, CallEnded ended, Effects effects)
    {
        if (own.IsOrphan) return;
        foreach (var child in own.CopyChildren()) Close(child, ended, effects);
        var isMeant = own.Taken.Call == ended.Call;
        requests.Detach(own, isMeant || ended.HasDied ? null : LockOutcome.Released, effects);
        var persists = own is { IsPersistent: true, Mode: not null } && (ended.HasDied || !isMeant);
        if (own.HasChildren || persists)
            requests.Withdraw(own, LockOutcome.Cancelled, effects);
        else
            requests.Drop(own, isClean: !ended.HasDied, effects);
        Invariant.That(own.IsOrphan && locks.Find(own.Taken.Call) is null);
    }
}
