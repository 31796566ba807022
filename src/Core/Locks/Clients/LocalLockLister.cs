using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// Produces this node's part of a list of locks (paper 4.5): the locks of its own clients, or its recent deadlock
/// victims.
/// </summary>
internal sealed class LocalLockLister(
    NodeId self, OwnLockTable locks, DelegatedNames delegated, ComponentContext context)
{
    private const int MaxVictims = 16;

    // The last requests that were refused to end a deadlock, each with the time of its refusal.
    private readonly Queue<(LockSeen Seen, Instant At)> _recentVictims = [];

    /// <summary>How many requests were refused in this incarnation to end a deadlock of transactions.</summary>
    public long Deadlocks { get; private set; }

    /// <summary>Remembers a lock whose request is refused to end a deadlock. Only the last few are kept.</summary>
    /// <param name="ownLock">The lock whose pending request is refused.</param>
    /// <param name="cycle">The names of the transactions that wait for each other.</param>
    /// <param name="now">The time of the refusal.</param>
    public void AddVictim(OwnLock ownLock, string cycle, Instant now)
    {
        Invariant.That(ownLock.Pending is not null && _recentVictims.Count <= MaxVictims);
        Deadlocks++;
        if (_recentVictims.Count == MaxVictims) _recentVictims.Dequeue();
        _recentVictims.Enqueue((Describe(ownLock, now) with { Cycle = cycle }, now));
    }

    /// <summary>Returns one page of the locks or victims that match the request's filter.</summary>
    public IReadOnlyList<LockSeen> List(LockListWanted request, Instant now)
    {
        Invariant.That(_recentVictims.Count == Math.Min(Deadlocks, MaxVictims));
        var filter = request.Filter;
        if (filter.Selection == LockSelection.Victims) return ListVictims(request.After, filter, now);
        var matching = locks.EnumerateAfter(request.After).Where(ownLock => MatchesFilter(ownLock, filter));
        return [.. matching.Take(ListLocks.MaxLocks).Select(ownLock => Describe(ownLock, now))];
    }

    /// <summary>
    /// Returns the recent victims whose keys sort after <paramref name="afterKey"/>, in the filter's lockspace if it
    /// names one. A victim no longer waits, so its waiting time is replaced by the time since its refusal.
    /// </summary>
    private IReadOnlyList<LockSeen> ListVictims(string afterKey, LockFilter filter, Instant now) =>
    [
        .. _recentVictims.Where(victim => string.CompareOrdinal(victim.Seen.Key, afterKey) > 0)
            .Where(victim => filter.Space is null || filter.Space == victim.Seen.Locate().Space)
            .Select(victim => victim.Seen with { Waits = now - victim.At }),
    ];

    private static bool MatchesFilter(OwnLock ownLock, LockFilter filter)
    {
        // An open lockspace is represented by a lock. Such locks are listed on request, and then no others are.
        var wantsLockspaces = filter.Selection == LockSelection.Spaces;
        if (ownLock.IsLockspace != wantsLockspaces) return false;

        // A lock is contended if it waits, or has blocked another request.
        var isContended = ownLock.Pending is not null || ownLock.BlockedMode is not null;
        if (filter.Selection == LockSelection.Contended && !isContended) return false;
        if (filter.Name != "" && filter.Name != ownLock.AcquireRequest.Name) return false;
        if (filter.Space is not null && filter.Space != LockKey.Split(ownLock.Key).Space) return false;

        // Ranges compete if locks on them need compatible modes. A null range covers the whole name.
        return LockRange.Compete(filter.Range, ownLock.AcquireRequest.Range);
    }

    private LockSeen Describe(OwnLock ownLock, Instant now)
    {
        var waitTime = ownLock.Pending is { } pending ? now - pending.RequestedAt : TimeSpan.Zero;

        // The master is the member that grants the locks of a name. It may have delegated that to this node. Without a
        // view there is no master, and this node is shown too.
        var decidingNode = delegated.Contains(ownLock.Key) ? self : ownLock.Master ?? self;

        // The list shows neither a lockspace's encoded rules nor the values in a restricted lockspace.
        var visibleValue = ownLock.IsLockspace || ownLock.Rules.IsRestricted ? LockValue.None : ownLock.Value;
        return new LockSeen(
            ownLock.Key, context.Configuration.NameOf(self), ownLock.Number, ownLock.Mode, ownLock.Pending?.Mode,
            ownLock.Token, waitTime,
            ownLock.AcquireRequest.Text, ownLock.AcquireRequest.Owner, ownLock.IsOrphan,
            context.Configuration.NameOf(decidingNode), visibleValue,
            ownLock.AcquireRequest.Range);
    }
}
