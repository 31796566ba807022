using Ocf.Kernel;
using Ocf.Locks;
using static Ocf.Native.DlmFlags;

namespace Ocf.Native;

/// <summary>
/// Holds the arguments of a libdlm call that locks, converts, unlocks or cancels. Validates them, and translates them
/// into a <see cref="LockOperation"/>.
/// </summary>
/// <remarks>
/// An AST is the client's completion callback. The status block (libdlm's <c>lksb</c>) is the client's structure that
/// receives the result, and points to the lock's value. An orphan is a persistent lock whose holder has ended. The
/// error messages use libdlm's names of the flags.
/// </remarks>
internal sealed unsafe class DlmRequest(LockMode mode, StatusBlock* block, DlmFlags flags)
{
    /// <summary>The longest timeout, because a .NET timer is limited to 49 days.</summary>
    private const ulong MaxCentiseconds = 49 * TimeSpan.SecondsPerDay * 100;

    /// <summary>Pairs each libdlm flag with the equivalent flag of Ocf's lock manager.</summary>
    private static readonly (DlmFlags Given, LockFlags Meant)[] FlagTranslations =
    [
        (QueueConversion, LockFlags.QueueConversion), (InvalidateValue, LockFlags.InvalidateValue),
        (ConversionDeadlock, LockFlags.DemoteOnDeadlock), (Persistent, LockFlags.Persistent),
        (NoDeadlockWait, LockFlags.NoDeadlockWait), (NoDeadlockBlock, LockFlags.NoDeadlockBlock),
        (Expedite, LockFlags.Expedite), (NoQueueBast, LockFlags.NotifyHolders), (HeadOfQueue, LockFlags.HeadOfQueue),
        (NoOrder, LockFlags.NoOrder), (Orphan, LockFlags.Adopt), (AlternativePr, LockFlags.OrProtectedRead),
        (AlternativeCw, LockFlags.OrConcurrentWrite),
    ];

    /// <summary>All the flags that a lock or convert request may have.</summary>
    private static readonly DlmFlags LockingFlags = FlagTranslations.Aggregate(
        NoQueue | DlmFlags.Convert | ValueBlock | DlmFlags.Timeout | Wait, (all, each) => all | each.Given);

    public LockMode Mode => mode;

    public StatusBlock* Block => block;

    /// <summary>The address of the client's completion callback, or zero.</summary>
    public nint Ast { get; init; }

    /// <summary>The address of the callback for when the lock blocks another request, or zero.</summary>
    public nint Bast { get; init; }

    /// <summary>The client's pointer that is passed to both callbacks.</summary>
    public nint Argument { get; init; }

    /// <summary>The transaction that owns the lock, for deadlock detection; empty for none.</summary>
    public string Owner { get; init; } = "";

    public ulong? TimeoutCentiseconds { get; init; }

    /// <summary>
    /// Whether the call returns the result instead of running an AST. Adopting an orphan is always synchronous.
    /// </summary>
    public bool IsSynchronous => HasAny(Wait | Orphan);

    /// <summary>Whether at least one of these flags is set.</summary>
    public bool HasAny(DlmFlags candidates) => (flags & candidates) != 0;

    /// <summary>
    /// Validates a lock request. The node checks most of this too, but an invalid call must fail at once, without an
    /// AST.
    /// </summary>
    public void CheckLock()
    {
        CheckBlockAndFlags(LockingFlags);
        RejectIf(!Enum.IsDefined(mode), "the mode is unknown");
        RejectIf(Ast == 0 && !IsSynchronous, "an asynchronous call needs an AST");
        RejectIf(HasAny(DlmFlags.Convert) && HasAny(Expedite | Orphan), "EXPEDITE and ORPHAN are for new locks");
        RejectIf(
            !HasAny(DlmFlags.Convert) && HasAny(QueueConversion | ConversionDeadlock | InvalidateValue),
            "QUECVT, CONVDEADLK and IVVALBLK need CONVERT");
        RejectIf(HasAny(NoQueue) && HasAny(ConversionDeadlock | Expedite), "NOQUEUE excludes CONVDEADLK and EXPEDITE");
        RejectIf(HasAny(Expedite) && mode != LockMode.Null, "EXPEDITE is for mode NL");
        RejectIf(HasAny(AlternativePr) && HasAny(AlternativeCw), "ALTPR excludes ALTCW");
        var hasValidTimeout = TimeoutCentiseconds is <= MaxCentiseconds;
        RejectIf(
            HasAny(DlmFlags.Timeout) && !hasValidTimeout,
            "TIMEOUT needs dlm_ls_lockx with a timeout of at most 49 days");
    }

    public void CheckUnlock()
    {
        // A cancellation allows neither of the flags of a real unlock.
        var operationFlags = HasAny(Cancel) ? Cancel : InvalidateValue | ForceUnlock;
        CheckBlockAndFlags(Wait | ValueBlock | operationFlags);
    }

    /// <summary>
    /// Translates the request. <paramref name="mayWrite"/> says whether the lock's mode allows writing its value.
    /// </summary>
    public LockOperation ToOperation(bool mayWrite, Action<ErrnoException?> completed) => new(completed)
    {
        Mode = mode,
        Flags = FlagTranslations.Aggregate(LockFlags.None, (all, each) => HasAny(each.Given) ? all | each.Meant : all),
        Value = mayWrite && HasAny(ValueBlock) ? new Payload(block->Value.ToArray()) : null,
        MaxWait = GetWaitLimit(),
    };

    /// <summary>Returns how long the request may wait in the queue. Zero means that it must not be queued.</summary>
    private TimeSpan GetWaitLimit()
    {
        if (HasAny(NoQueue | Orphan)) return TimeSpan.Zero;
        if (!HasAny(DlmFlags.Timeout)) return System.Threading.Timeout.InfiniteTimeSpan;

        // Wait at least a millisecond, because zero would mean that the request must not be queued.
        var milliseconds = 10 * (long)(TimeoutCentiseconds ?? 0);
        return TimeSpan.FromMilliseconds(Math.Max(1, milliseconds));
    }

    private void CheckBlockAndFlags(DlmFlags allowed)
    {
        Arguments.RequireNotNull(block, "lksb");
        RejectIf(HasAny(~allowed), "a flag does not apply to this call");
        RejectIf(HasAny(ValueBlock) && block->Value.IsEmpty, "VALBLK needs sb_lvbptr");
    }

    private static void RejectIf(bool isInvalid, string message)
    {
        if (isInvalid) throw new ErrnoException(Errno.EINVAL, message);
    }
}
