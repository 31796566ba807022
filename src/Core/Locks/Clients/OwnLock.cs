using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>A lock that a client on this node holds, waits for, or has left as an orphan.</summary>
/// <remarks>
/// The master is the member that grants the locks of a name. A conversion is a request to change the mode of a held
/// lock, and may name an alternative mode that it also accepts. A lock's value is a few bytes that a writing holder
/// passes on to later holders. A lockspace is a named set of locks with its own rules; a client keeps one open by
/// holding a lock that represents it, which is the ancestor of the client's locks in that lockspace.
/// </remarks>
/// <param name="number">Identifies the lock within this incarnation of the node.</param>
/// <param name="key">The lock's full name, with its lockspace and parents; see <see cref="LockKey"/>.</param>
internal sealed class OwnLock(ulong number, string key, TakeLock acquireRequest, Instant requestedAt)
{
    // The child locks by their numbers; null until the first is added.
    private SortedDictionary<ulong, OwnLock>? _children;

    public ulong Number => number;

    public string Key => key;

    /// <summary>When the lock was first requested.</summary>
    public Instant RequestedAt => requestedAt;

    /// <summary>The request that acquired or adopted the lock, and that lasts as long as the client holds it.</summary>
    public TakeLock AcquireRequest { get; set; } = acquireRequest;

    /// <summary>Whether the call that acquired the lock has ended, so that no client holds the lock any more.</summary>
    public bool IsOrphan { get; set; }

    /// <summary>Whether the lock stays as an orphan when its client dies.</summary>
    public bool IsPersistent => ((LockFlags)AcquireRequest.Flags).HasAny(LockFlags.Persistent);

    /// <summary>
    /// The flags of the acquiring request that the master must know for the whole lifetime of the lock.
    /// </summary>
    public LockFlags LifetimeFlags => (LockFlags)AcquireRequest.Flags & LockFlags.NotifyOfEach;

    /// <summary>Whether the lock represents a lockspace that the client has open.</summary>
    public bool IsLockspace => LockKey.IsLockspace(key);

    /// <summary>Whether the client may open a restricted lockspace.</summary>
    public bool IsPrivileged { get; set; }

    /// <summary>The rules of the lock's lockspace, which are stored as the value of the lockspace's own lock.</summary>
    public EncodedLockspaceRules Rules =>
        Lockspace is { } space ? new EncodedLockspaceRules(space.Value.Content) : EncodedLockspaceRules.Default;

    /// <summary>
    /// The prefix of the keys of this lock's children. A lockspace may list the nodes that can be its masters. That
    /// list is made part of each child's key, so that the key alone determines the child's master.
    /// </summary>
    public string ChildKeyPrefix => IsLockspace ? key + Rules.Masters : key;

    public OwnLock? Parent { get; private set; }

    public bool HasChildren => _children?.Count > 0;

    /// <summary>The master of the lock in this view; null without a view.</summary>
    public NodeId? Master { get; set; }

    /// <summary>The mode that was granted last; null until the first grant.</summary>
    public LockMode? Mode { get; private set => SetAndRecount(ref field, value); }

    /// <summary>The flags of the request that was granted last.</summary>
    public LockFlags Flags { get; private set; }

    /// <summary>The fencing token of the last grant.</summary>
    public ulong Token { get; private set; }

    /// <summary>The value that the lock was granted with, or has written since.</summary>
    public LockValue Value { get; private set; } = LockValue.None;

    /// <summary>
    /// A copy of the newest value, which this lock keeps for the master (see <see cref="ValueWitnesses"/>); null unless
    /// the master has chosen this lock for that.
    /// </summary>
    public LockValue? WitnessedValue { get; set; }

    /// <summary>
    /// The name's newest value; null if this lock cannot know it. A mode stronger than <c>ConcurrentRead</c> keeps
    /// other clients from writing, so <see cref="Value"/> is then current. In a weaker mode, only a
    /// <see cref="WitnessedValue"/> is.
    /// </summary>
    public LockValue? NewestValue => Mode > LockMode.ConcurrentRead ? Value : WitnessedValue;

    /// <summary>The pending request to acquire or convert the lock; null if there is none.</summary>
    public PendingLockRequest? Pending { get; set => SetAndRecount(ref field, value); }

    /// <summary>The counters of the lock's lockspace, which include this lock until it is removed.</summary>
    public LockspaceCounters? Counters { get; set => SetAndRecount(ref field, value); }

    /// <summary>The mode of the last request that this lock has blocked since it was granted.</summary>
    public LockMode? BlockedMode { get; set; }

    /// <summary>Whether the lock has been removed, after which nothing more is reported about it.</summary>
    public bool IsRemoved { get; set; }

    /// <summary>The lock that represents this lock's lockspace; null in the default lockspace.</summary>
    private OwnLock? Lockspace => IsLockspace ? this : Parent?.Lockspace;

    public OwnLock[] CopyChildren() => _children is null ? [] : [.. _children.Values];

    public void SetParent(OwnLock? parent)
    {
        Invariant.That(parent is null or { Mode: not null, IsOrphan: false });
        Parent?._children?.Remove(number);
        Parent = parent;
        if (parent is null) return;
        parent._children ??= [];
        parent._children.Add(number, this);
    }

    public LockTold ToAnswer(LockOutcome outcome) => new(outcome, Mode ?? LockMode.Null, Token, Value);

    /// <summary>Applies the master's grant of the pending request.</summary>
    public void Grant(LockNews grant)
    {
        Invariant.That(grant.Token > Token && Pending is not null);
        Mode = grant.Mode;
        Token = grant.Token;
        Value = grant.Value;
        Flags = Pending.Flags;
        BlockedMode = null;
        Invariant.That(grant.Mode == Pending.Mode || grant.Mode == Pending.Flags.GetAlternativeMode(Pending.Mode));
        WitnessedValue = grant.IsWitness ? grant.Value : null;

        // A version is the token of the holder that wrote the value, or zero if none has. A value that was written
        // before the lockspace's rules is stale, because the lockspace may have had other masters in between.
        var predatesLockspace = Value.Version > 0 && Value.Version < Lockspace?.Value.Version;
        if (predatesLockspace) Value = Value with { IsStale = true };
    }

    /// <summary>Lowers the held mode while a conversion waits.</summary>
    public void Demote(LockMode mode)
    {
        Invariant.That(Pending is not null && Mode is { } heldMode && mode.IsNoStrongerThan(heldMode));

        // Dropping to the requested mode is what the client asked for, so it does not count as a demotion.
        Pending.WasDemoted |= mode != Mode && mode != Pending.Mode;
        Mode = mode;
    }

    /// <summary>
    /// Adjusts a lock whose conversion was sent but not answered when the view changed. The previous master may or may
    /// not have acted on the conversion, so the lock keeps only a mode that is safe in both cases. The value that the
    /// conversion was to write is applied here, so that the next master gets it.
    /// </summary>
    public void DemoteForViewChange()
    {
        if (Mode is not { } mode || Pending is not { IsSent: true } request) return;
        Invariant.That(mode.IsSoleWriter() || !request.ChangesValue || request.IsIrrevocable);
        if (mode.IsSoleWriter()) Value = Value.AfterConversion(request.Value, request.Flags, Token);

        // A conversion to a weaker mode may have been granted already.
        if (request.Mode.IsNoStrongerThan(mode)) Demote(request.Mode);
        // The master may have demoted the lock to end a deadlock.
        else if (request.Flags.HasAny(LockFlags.DemoteOnDeadlock)) Demote(LockMode.Null);
        // The master may have kept the held mode unchanged, or granted the requested or the alternative one.
        else Demote(GetModeCommonToAllOutcomes(mode, request));
    }

    /// <summary>The strongest mode within the held mode, the requested mode and the request's alternative.</summary>
    private static LockMode GetModeCommonToAllOutcomes(LockMode heldMode, PendingLockRequest request) =>
        LockModes.StrongestCommon(
            LockModes.StrongestCommon(heldMode, request.Mode), request.Flags.GetAlternativeMode(request.Mode));

    /// <summary>
    /// Sets a field that the lockspace's counters depend on: the lock is subtracted before the change, and added after.
    /// </summary>
    private void SetAndRecount<T>(ref T storage, T value)
    {
        Counters?.Adjust(this, sign: -1);
        storage = value;
        Counters?.Adjust(this, sign: 1);
    }
}
