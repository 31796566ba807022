using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The three lock queues of one name, by the rules of the VAXcluster (paper 4.5): granted locks, granted locks that
/// wait for a conversion, and new requests that wait behind the conversions. It knows nothing of nodes, messages or
/// time.
/// </summary>
/// <remarks>
/// A claim is one client's lock. Its <c>Mode</c> is what it holds, and its <c>RequestedMode</c> what it waits for;
/// either can be null. A conversion is a request for another mode by a claim that already holds one. A request's flags
/// may name an alternative mode, which it accepts if the holders do not allow the requested one.
/// </remarks>
internal sealed class LockQueue
{
    // All claims that hold a mode, including the converting ones.
    private readonly List<LockClaim> _granted = new(1);

    // The claims of _granted that also wait for another mode, in queue order.
    private readonly List<LockClaim> _converting = [];

    // The new claims, which hold no mode yet, in queue order.
    private readonly List<LockClaim> _waiting = [];

    public bool IsEmpty => _granted.Count + _waiting.Count == 0;

    /// <summary>Whether exactly one client holds the lock, and no other waits for it.</summary>
    public bool HasSingleClaim => _granted.Count == 1 && _waiting.Count == 0;

    public bool HasWaiter => NextWaiter is not null;

    /// <summary>Whether any claim holds or waits for a mode that can change the value stored with the lock.</summary>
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
    public IEnumerable<LockWait> WaitForEdges
    {
        get
        {
            var claimsAhead = new List<LockClaim>();
            foreach (var claim in Waiters)
            {
                // With NoDeadlockWait, the client goes on while its request waits, so the claim gets no edges.
                if (claim.RequestedMode is { } requestedMode && !claim.Flags.HasAny(LockFlags.NoDeadlockWait))
                {
                    // A holder is waited for only if it blocks both the requested mode and its alternative.
                    foreach (var holder in _granted)
                        if (holder.Blocks(claim, requestedMode)
                            && holder.Blocks(claim, claim.Flags.GetAlternativeMode(requestedMode)))
                            yield return new LockWait(claim.Id, holder.Id);
                    if (!claim.MayBypassQueue)
                    {
                        foreach (var earlier in claimsAhead) yield return new LockWait(claim.Id, earlier.Id);
                        // Later claims need only an edge to this claim, which has edges to all those ahead of it.
                        claimsAhead.Clear();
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
    /// Whether a claim from a previous master may be added. The claim must not be here yet, and the mode that it holds
    /// must conflict with no holder.
    /// </summary>
    public bool CanRestore(LockClaim claim)
    {
        if (Find(claim.Id) is not null) return false;
        // A witness is a holder whose copy of the lock's value is known to be current (see ValueWitnesses).
        if (claim.IsWitness && !claim.CanBeWitness) return false;
        return claim.Mode is not { } mode || IsCompatibleWithHolders(claim, mode);
    }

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
    /// Returns the waiting claims, the strongest mode first. A claim locks either a range of the name or all of it. Of
    /// the new claims that want all of it in the same mode, only the first is returned, as the same holders block them.
    /// </summary>
    public IEnumerable<LockClaim> GetDistinctWaiters()
    {
        // A claim for a range has its own id in the key, so it is never dropped as a duplicate.
        var distinctNewClaims =
            _waiting.DistinctBy(each => (each.RequestedMode, each.Range is null ? default : each.Id));
        return _converting.Concat(distinctNewClaims).OrderByDescending(each => each.RequestedMode);
    }

    /// <summary>
    /// Queues a claim. If it holds a mode that blocks a conversion ahead of it, each would wait for the other. Such a
    /// deadlock is refused, unless the claim's flags let it give up its mode (<c>DemoteOnDeadlock</c>) or wait anyway
    /// (<c>NoDeadlockWait</c>).
    /// </summary>
    private LockRequestResult Enqueue(LockClaim claim, LockMode mode)
    {
        var queue = claim.Mode is null ? _waiting : _converting;
        Invariant.That(!queue.Contains(claim) && _granted.Count > 0);
        Invariant.That(claim.Mode is not { } heldMode || !mode.IsNoStrongerThan(heldMode));

        // HeadOfQueue asks for the first place in the queue. The claim does not get it if a queued claim holds a mode
        // that blocks this request, because the two would then wait for each other.
        var goesToHead = claim.Flags.HasAny(LockFlags.HeadOfQueue) && !queue.Exists(each => each.Blocks(claim, mode));
        var isDeadlock = !goesToHead && _converting.Exists(each => claim.Blocks(each, each.RequestedMode));
        if (isDeadlock && !claim.Flags.HasAny(LockFlags.DemoteOnDeadlock | LockFlags.NoDeadlockWait))
            return LockRequestResult.Deadlock;
        claim.RequestedMode = mode;
        queue.Insert(goesToHead ? 0 : queue.Count, claim);
        var mustDemote = isDeadlock && claim.Flags.HasAny(LockFlags.DemoteOnDeadlock);
        if (!mustDemote) return LockRequestResult.Waiting;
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
        if (requestedMode is not { } mode) return null;
        if (IsCompatibleWithHolders(claim, mode)) return mode;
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
