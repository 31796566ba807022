using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// Produces this node's part of a list of locks (paper 4.5): the locks of its own clients, or its recent deadlock
/// victims.
/// </summary>
internal sealed class LockReport(NodeId self, OwnLocks locks, DelegatedNames delegated, ComponentContext context)
{
    private const int MaxVictims = 16;

    private readonly Queue<(LockSeen Seen, Instant At)> _victims = [];

    /// <summary>How many requests were refused in this incarnation to end a deadlock of transactions.</summary>
    public long Deadlocks { get; private set; }

    /// <summary>Remembers a lock whose request is refused to end a deadlock. Only the last few are kept.</summary>
    /// <param name="own">The lock whose pending request is refused.</param>
    /// <param name="cycle">The names of the transactions that wait for each other.</param>
    /// <param name="now">The time of the refusal.</param>
    public void AddVictim(OwnLock own, string cycle, Instant now)
    {
        Invariant.That(own.Pending is not null && _victims.Count <= MaxVictims);
        Deadlocks++;
        if (_victims.Count == MaxVictims) _victims.Dequeue();
        _victims.Enqueue((Describe(own, now) with { Cycle = cycle }, now));
    }

    /// <summary>Returns one page of the locks or victims that match the request's filter.</summary>
    public IReadOnlyList<LockSeen> Select(LockListWanted wanted, Instant now)
    {
        Invariant.That(_victims.Count == Math.Min(Deadlocks, MaxVictims));
        var filter = wanted.Filter;
        if (filter.Selection == LockSelection.Victims)
            return
            [
                .. _victims.Where(each => string.CompareOrdinal(each.Seen.Key, wanted.After) > 0)
                    .Where(each => filter.Space is null || filter.Space == each.Seen.Locate().Space)
                    .Select(each => each.Seen with { Waits = now - each.At }),
            ];
        var meant = locks.After(wanted.After).Where(own => IsMeant(own, filter));
        return [.. meant.Take(ListLocks.MaxLocks).Select(own => Describe(own, now))];
    }

    private static bool IsMeant(OwnLock own, LockFilter filter)
    {
        if (own.IsSpace != (filter.Selection == LockSelection.Spaces)) return false;
        var isContended = own.Pending is not null || own.Blocked is not null;
        if (filter.Selection == LockSelection.Contended && !isContended) return false;
        if (filter.Name != "" && filter.Name != own.Taken.Name) return false;
        if (filter.Space is not null && filter.Space != LockKey.Split(own.Key).Space) return false;
        return LockRange.Compete(filter.Range, own.Taken.Range);
    }

    private LockSeen Describe(OwnLock own, Instant now)
    {
        var waitTime = own.Pending is { } request ? now - request.Since : TimeSpan.Zero;
        var decidingNode = delegated.Contains(own.Key) ? self : own.Master ?? self;

        // The list shows neither a lockspace's encoded rules nor the values in a restricted lockspace.
        var visibleValue = own.IsSpace || own.Terms.IsRestricted ? LockValue.None : own.Value;
        return new LockSeen(
            own.Key, context.Configuration.NameOf(self), own.Number, own.Mode, own.Pending?.Mode, own.Token, waitTime,
            own.Taken.Text, own.Taken.Owner, own.IsOrphan, context.Configuration.NameOf(decidingNode), visibleValue,
            own.Taken.Range);
    }
}
