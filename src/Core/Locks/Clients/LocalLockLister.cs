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
        if (filter.Selection == LockSelection.Victims)
            return
            [
                .. _recentVictims.Where(each => string.CompareOrdinal(each.Seen.Key, request.After) > 0)
                    .Where(each => filter.Space is null || filter.Space == each.Seen.Locate().Space)
                    .Select(each => each.Seen with { Waits = now - each.At }),
            ];
        var matching = locks.EnumerateAfter(request.After).Where(ownLock => MatchesFilter(ownLock, filter));
        return [.. matching.Take(ListLocks.MaxLocks).Select(ownLock => Describe(ownLock, now))];
    }

    private static bool MatchesFilter(OwnLock ownLock, LockFilter filter)
    {
        if (ownLock.IsLockspace != (filter.Selection == LockSelection.Spaces)) return false;
        var isContended = ownLock.Pending is not null || ownLock.BlockedMode is not null;
        if (filter.Selection == LockSelection.Contended && !isContended) return false;
        if (filter.Name != "" && filter.Name != ownLock.AcquireRequest.Name) return false;
        if (filter.Space is not null && filter.Space != LockKey.Split(ownLock.Key).Space) return false;
        return LockRange.Compete(filter.Range, ownLock.AcquireRequest.Range);
    }

    private LockSeen Describe(OwnLock ownLock, Instant now)
    {
        var waitTime = ownLock.Pending is { } pending ? now - pending.RequestedAt : TimeSpan.Zero;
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
