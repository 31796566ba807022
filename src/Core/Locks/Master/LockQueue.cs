using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The locks of one name, by the rules of the VAXcluster (paper 4.5): those that are granted, those of them that wait
/// for another mode, and new ones that wait behind these. It knows nothing of nodes, messages and time.
/// </summary>
internal sealed class LockQueue
{
    private readonly List<LockClaim> _granted = new(1);
    private readonly List<LockClaim> _converting = [];
    private readonly List<LockClaim> _waiting = [];

    public bool IsEmpty => _granted.Count + _waiting.Count == 0;

    /// <summary>One client has the lock, and no other wants it.</summary>
    public bool HasOnlyOne => _granted.Count == 1 && _waiting.Count == 0;

    public bool HasWaiter => Next is not null;

    /// <summary>A claim has or wants a mode in which it can change the value.</summary>
    public bool HasWriter => _granted.Exists(IsWriter) || _waiting.Exists(IsWriter);

    public IEnumerable<LockClaim> Waiters => _converting.Concat(_waiting);

    /// <summary>Also those that wait for another mode: they keep the one that they have.</summary>
    public IReadOnlyList<LockClaim> Granted => _granted;

    /// <summary>All claims, those that wait in their order.</summary>
    public IEnumerable<LockClaim> All => [.. _granted.Where(each => each.Wanted is null), .. _converting, .. _waiting];

    /// <summary>Each claim that waits, with those that it waits for: holders, and those before it.</summary>
    public IEnumerable<LockWait> Waits
    {
        get
        {
            var before = new List<LockClaim>();
            foreach (var claim in Waiters)
            {
                if (claim.Wanted is { } wanted && !claim.Flags.HasAny(LockFlags.NoDeadlockWait))
                {
                    foreach (var holder in _granted)
                        if (holder.Blocks(claim, wanted) && holder.Blocks(claim, claim.Flags.AlternativeTo(wanted)))
                            yield return new LockWait(claim.Id, holder.Id);
                    if (!claim.IsUnordered)
                    {
                        foreach (var earlier in before) yield return new LockWait(claim.Id, earlier.Id);
                        before.Clear(); // Later claims wait for them through this one.
                    }
                }

                before.Add(claim);
            }
        }
    }

    /// <summary>The one that is granted next; null if nothing waits.</summary>
    private LockClaim? Next => _converting.Count > 0 ? _converting[0] : _waiting.Count > 0 ? _waiting[0] : null;

    public LockClaim? Find(ProgramCall id) => Find(_granted, id) ?? Find(_waiting, id);

    /// <summary>
    /// A claim wants a mode. If it has one already this is a conversion, which passes whatever waits if the other
    /// granted locks allow it. A new claim waits for its turn. The flags of the claim make exceptions.
    /// </summary>
    /// <param name="isTry">It does not want to wait.</param>
    /// <param name="token">That of the grant, if it is granted at once.</param>
    public LockVerdict Ask(LockClaim claim, LockMode mode, bool isTry, ulong token)
    {
        Invariant.That(claim.Wanted is null);
        var isNew = claim.Mode is null;
        var isTurn = isNew ? Next is null : _converting.Count == 0 || !claim.Flags.HasAny(LockFlags.QueueConversion);
        if ((isTurn || claim.IsUnordered) && Possible(claim, mode) is { } possible)
        {
            if (isNew) _granted.Add(claim);
            claim.Grant(possible, token);
            return LockVerdict.Granted;
        }

        return isTry ? LockVerdict.Busy : Enqueue(claim, mode);
    }

    /// <summary>
    /// Grants the next claim that waits, if that is possible by now. Conversions come first, each in its turn.
    /// </summary>
    /// <returns>The claim; null if there is none, or it has to wait on.</returns>
    public LockClaim? GrantNext(ulong token)
    {
        if (Next is null || (_converting.Find(IsDue) ?? _waiting.Find(IsDue)) is not { } next) return null;
        var mode = Possible(next, next.Wanted);
        Invariant.That(mode is not null);
        if (!_converting.Remove(next))
        {
            _waiting.Remove(next);
            _granted.Add(next);
        }

        next.Grant(mode.Value, token);
        return next;
    }

    /// <summary>The claim waits no more. If it was granted before, it keeps the mode that it has.</summary>
    /// <returns>False if it did not wait.</returns>
    public bool Cancel(LockClaim claim)
    {
        if (claim.Wanted is null) return false;
        var isKnown = _converting.Remove(claim) || _waiting.Remove(claim);
        Invariant.That(isKnown);
        claim.Wanted = null;
        return true;
    }

    public void Release(LockClaim claim)
    {
        Cancel(claim);
        _granted.Remove(claim);
        Invariant.That(!_granted.Contains(claim) && !_waiting.Contains(claim));
    }

    public bool CanRestore(LockClaim claim) => Find(claim.Id) is null && (claim.IsBystander || !claim.IsWitness)
        && (claim.Mode is not { } mode || IsAllowed(claim, mode));

    /// <summary>A claim of an earlier master. What it has, all others allow.</summary>
    public void Restore(LockClaim claim)
    {
        Invariant.That(claim.Mode is not { } mode || IsAllowed(claim, mode));
        Invariant.That((claim.Mode ?? claim.Wanted) is not null);
        if (claim.Mode is not null) _granted.Add(claim);
        if (claim.Wanted is not null) (claim.Mode is null ? _waiting : _converting).Add(claim);
    }

    /// <summary>Claims that wait, the strongest mode first. New claims for the same thing count as one.</summary>
    public IEnumerable<LockClaim> Blocked() =>
        _converting.Concat(_waiting.DistinctBy(each => (each.Wanted, each.Range is null ? default : each.Id)))
            .OrderByDescending(each => each.Wanted);

    /// <summary>A conversion that waits behind one that it blocks would wait for ever.</summary>
    private LockVerdict Enqueue(LockClaim claim, LockMode mode)
    {
        var queue = claim.Mode is null ? _waiting : _converting;
        Invariant.That(!queue.Contains(claim) && _granted.Count > 0);
        Invariant.That(claim.Mode is not { } held || !mode.IsWithin(held));
        var isFirst = claim.Flags.HasAny(LockFlags.HeadOfQueue) && !queue.Exists(each => each.Blocks(claim, mode));
        var isDeadlock = !isFirst && _converting.Exists(each => claim.Blocks(each, each.Wanted));
        if (isDeadlock && !claim.Flags.HasAny(LockFlags.DemoteOnDeadlock | LockFlags.NoDeadlockWait))
            return LockVerdict.Deadlock;
        claim.Wanted = mode;
        queue.Insert(isFirst ? 0 : queue.Count, claim);
        if (!isDeadlock || !claim.Flags.HasAny(LockFlags.DemoteOnDeadlock)) return LockVerdict.Waiting;
        claim.Demote();
        return LockVerdict.Demoted;
    }

    private static LockClaim? Find(List<LockClaim> claims, ProgramCall id)
    {
        foreach (var claim in claims)
            if (claim.Id == id)
                return claim;
        return null;
    }

    private static bool IsWriter(LockClaim claim) =>
        claim.Mode?.IsWriting() == true || claim.Wanted?.IsWriting() == true;

    private bool IsDue(LockClaim claim) =>
        (claim == Next || claim.IsUnordered) && Possible(claim, claim.Wanted) is not null;

    /// <summary>The mode, or else its alternative, that the holders allow; null if they allow neither.</summary>
    private LockMode? Possible(LockClaim claim, LockMode? wanted)
    {
        if (wanted is not { } mode || IsAllowed(claim, mode)) return wanted;
        var other = claim.Flags.AlternativeTo(mode);
        return other != mode && IsAllowed(claim, other) ? other : null;
    }

    private bool IsAllowed(LockClaim claim, LockMode mode)
    {
        foreach (var holder in _granted)
            if (holder.Blocks(claim, mode))
                return false;
        return true;
    }
}

/// <summary>What becomes of a claim at first.</summary>
internal enum LockVerdict
{
    Granted,
    Waiting,

    /// <summary>It waits, and has given up its mode so that another conversion can go first.</summary>
    Demoted,

    /// <summary>It would have to wait, and does not want to.</summary>
    Busy,

    /// <summary>It would wait for a conversion that waits for it.</summary>
    Deadlock,
}
