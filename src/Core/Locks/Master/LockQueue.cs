using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The three lock queues of one name, by the rules of the VAXcluster (paper 4.5): granted locks, granted locks that
/// wait for a conversion, and new requests that wait behind the conversions. It knows nothing of nodes, messages or
/// time.
/// </summary>
internal sealed class LockQueue
{
    private readonly List<LockClaim> _granted = new(1);
    private readonly List<LockClaim> _converting = [];
    private readonly List<LockClaim> _waiting = [];

    public bool IsEmpty => _granted.Count + _waiting.Count == 0;

    /// <summary>Whether exactly one client holds the lock, and no other waits for it.</summary>
    public bool HasSingleClaim => _granted.Count == 1 && _waiting.Count == 0;

    public bool HasWaiter => NextWaiter is not null;

    /// <summary>Whether any claim holds or waits for a mode in which it can change the value.</summary>
    public bool HasWriter => _granted.Exists(IsWriter) || _waiting.Exists(IsWriter);

    public IEnumerable<LockClaim> Waiters => _converting.Concat(_waiting);

    /// <summary>The granted claims, including those that wait for a conversion and keep their mode meanwhile.</summary>
    public IReadOnlyList<LockClaim> Granted => _granted;

    /// <summary>All claims, with the waiting ones in queue order.</summary>
    public IEnumerable<LockClaim> All =>
        [.. _granted.Where(each => each.RequestedMode is null), .. _converting, .. _waiting];

    /// <summary>
    /// The wait-for edges: each waiting claim waits for the holders that block it, and for the claims ahead of it.
    /// </summary>
    public IEnumerable<LockWait> Waits
    {
        get
        {
            var claimsAhead = new List<LockClaim>();
            foreach (var claim in Waiters)
            {
                if (claim.RequestedMode is { } requestedMode && !claim.Flags.HasAny(LockFlags.NoDeadlockWait))
                {
                    foreach (var holder in _granted)
                        if (holder.Blocks(claim, requestedMode)
                            && holder.Blocks(claim, claim.Flags.GetAlternativeMode(requestedMode)))
                            yield return new LockWait(claim.Id, holder.Id);
                    if (!claim.MayBypassQueue)
                    {
                        foreach (var earlier in claimsAhead) yield return new LockWait(claim.Id, earlier.Id);
                        claimsAhead.Clear(); // Later claims wait for them through this one.
                    }
                }

                claimsAhead.Add(claim);
            }
        }
    }

    /// <summary>The claim that is next in line; null if none waits.</summary>
    private LockClaim? NextWaiter
    {
        get
        {
            if (_converting.Count > 0) return _converting[0];
            return _waiting.Count > 0 ? _waiting[0] : null;
        }
    }

    public LockClaim? Find(ProgramCall id) => Find(_granted, id) ?? Find(_waiting, id);

    /// <summary>
    /// Requests a mode for a claim. If the claim already holds one, this is a conversion, which bypasses the waiters if
    /// the other granted locks allow it. A new claim waits for its turn. The claim's flags can change these rules.
    /// </summary>
    /// <param name="isTry">The request must not wait.</param>
    /// <param name="token">The token to use if the request is granted at once.</param>
    public LockRequestResult Request(LockClaim claim, LockMode mode, bool isTry, ulong token)
    {
        Invariant.That(claim.RequestedMode is null);
        var isNew = claim.Mode is null;
        var conversionMayProceed = _converting.Count == 0 || !claim.Flags.HasAny(LockFlags.QueueConversion);
        var isFirstInLine = isNew ? NextWaiter is null : conversionMayProceed;
        if ((isFirstInLine || claim.MayBypassQueue) && FindGrantableMode(claim, mode) is { } grantableMode)
        {
            if (isNew) _granted.Add(claim);
            claim.Grant(grantableMode, token);
            return LockRequestResult.Granted;
        }

        return isTry ? LockRequestResult.Busy : Enqueue(claim, mode);
    }

    /// <summary>
    /// Grants the next waiting claim if that is now possible. Conversions come first, in their order.
    /// </summary>
    /// <returns>The granted claim; null if none can be granted.</returns>
    public LockClaim? GrantNext(ulong token)
    {
        if (NextWaiter is null) return null;
        var next = _converting.Find(CanGrantNow) ?? _waiting.Find(CanGrantNow);
        if (next is null) return null;
        var mode = FindGrantableMode(next, next.RequestedMode);
        Invariant.That(mode is not null);
        var wasConverting = _converting.Remove(next);
        if (!wasConverting)
        {
            _waiting.Remove(next);
            _granted.Add(next);
        }

        next.Grant(mode.Value, token);
        return next;
    }

    /// <summary>Cancels a claim's wait. A claim that was granted before keeps its mode.</summary>
    /// <returns>False if it did not wait.</returns>
    public bool Cancel(LockClaim claim)
    {
        if (claim.RequestedMode is null) return false;
        var wasQueued = _converting.Remove(claim) || _waiting.Remove(claim);
        Invariant.That(wasQueued);
        claim.RequestedMode = null;
        return true;
    }

    public void Release(LockClaim claim)
    {
        Cancel(claim);
        _granted.Remove(claim);
        Invariant.That(!_granted.Contains(claim) && !_waiting.Contains(claim));
    }

    /// <summary>
    /// Whether a claim from another node is new, is a witness only in a mode that allows that, and conflicts with no
    /// holder.
    /// </summary>
    public bool CanRestore(LockClaim claim) => Find(claim.Id) is null && (claim.CanBeWitness || !claim.IsWitness)
        && (claim.Mode is not { } mode || IsCompatibleWithHolders(claim, mode));

    /// <summary>Adds a claim from a previous master. Its mode must be compatible with all granted ones.</summary>
    public void Restore(LockClaim claim)
    {
        Invariant.That(claim.Mode is not { } mode || IsCompatibleWithHolders(claim, mode));
        Invariant.That((claim.Mode ?? claim.RequestedMode) is not null);
        if (claim.Mode is not null) _granted.Add(claim);
        if (claim.RequestedMode is null) return;
        var queue = claim.Mode is null ? _waiting : _converting;
        queue.Add(claim);
    }

    /// <summary>
    /// Returns the waiting claims, the strongest mode first. New claims for the whole name in the same mode count as
    /// one.
    /// </summary>
    public IEnumerable<LockClaim> GetDistinctWaiters() =>
        _converting.Concat(_waiting.DistinctBy(each => (each.RequestedMode, each.Range is null ? default : each.Id)))
            .OrderByDescending(each => each.RequestedMode);

    /// <summary>
    /// Queues a claim. A conversion that would wait behind one that it blocks is a deadlock, so it is refused or
    /// demoted unless its flags allow the wait.
    /// </summary>
    private LockRequestResult Enqueue(LockClaim claim, LockMode mode)
    {
        var queue = claim.Mode is null ? _waiting : _converting;
        Invariant.That(!queue.Contains(claim) && _granted.Count > 0);
        Invariant.That(claim.Mode is not { } heldMode || !mode.IsNoStrongerThan(heldMode));
        var goesToHead = claim.Flags.HasAny(LockFlags.HeadOfQueue) && !queue.Exists(each => each.Blocks(claim, mode));
        var isDeadlock = !goesToHead && _converting.Exists(each => claim.Blocks(each, each.RequestedMode));
        if (isDeadlock && !claim.Flags.HasAny(LockFlags.DemoteOnDeadlock | LockFlags.NoDeadlockWait))
            return LockRequestResult.Deadlock;
        claim.RequestedMode = mode;
        queue.Insert(goesToHead ? 0 : queue.Count, claim);
        if (!isDeadlock || !claim.Flags.HasAny(LockFlags.DemoteOnDeadlock)) return LockRequestResult.Waiting;
        claim.Demote();
        return LockRequestResult.Demoted;
    }

    private static LockClaim? Find(List<LockClaim> claims, ProgramCall id)
    {
        foreach (var claim in claims)
            if (claim.Id == id)
                return claim;
        return null;
    }

    private static bool IsWriter(LockClaim claim) =>
        claim.Mode?.IsSoleWriter() == true || claim.RequestedMode?.IsSoleWriter() == true;

    private bool CanGrantNow(LockClaim claim) =>
        (claim == NextWaiter || claim.MayBypassQueue) && FindGrantableMode(claim, claim.RequestedMode) is not null;

    /// <summary>The mode, or else its alternative, that the holders allow; null if they allow neither.</summary>
    private LockMode? FindGrantableMode(LockClaim claim, LockMode? requestedMode)
    {
        if (requestedMode is not { } mode || IsCompatibleWithHolders(claim, mode)) return requestedMode;
        var alternative = claim.Flags.GetAlternativeMode(mode);
        return alternative != mode && IsCompatibleWithHolders(claim, alternative) ? alternative : null;
    }

    private bool IsCompatibleWithHolders(LockClaim claim, LockMode mode)
    {
        foreach (var holder in _granted)
            if (holder.Blocks(claim, mode))
                return false;
        return true;
    }
}

/// <summary>The immediate result of a request for a mode.</summary>
internal enum LockRequestResult
{
    Granted,
    Waiting,

    /// <summary>The claim waits, and has given up its mode so that another conversion can go first.</summary>
    Demoted,

    /// <summary>The claim is a try-lock, and would have to wait.</summary>
    Busy,

    /// <summary>The claim would wait for a conversion that waits for it.</summary>
    Deadlock,
}
