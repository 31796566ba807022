using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The wait-for graph of locks, for deadlock detection (paper 4.5). A transaction continues only when all its locks are
/// granted, so a request that waits for a granted lock also waits for every pending request of that lock's transaction.
/// </summary>
internal sealed class WaitGraph
{
    // What the clients' nodes have reported about each lock. Its Owner is its transaction, and its Turn the number of
    // its pending request, or zero.
    private readonly SortedDictionary<ProgramCall, OwnedLock> _locks = [];

    // What the masters have reported: for each waiting lock, the locks that it waits for.
    private readonly SortedDictionary<ProgramCall, List<ProgramCall>> _waits = [];

    public void Add(ProgramCall id, OwnedLock known) => _locks[id] = known;

    public void Add(LockWait wait)
    {
        Invariant.That(wait.Waiting != wait.For);
        if (!_waits.TryGetValue(wait.Waiting, out var others))
        {
            others = [];
            _waits.Add(wait.Waiting, others);
        }
        others.Add(wait.For);
    }

    /// <summary>
    /// Finds the cycles, and chooses in each a victim whose request is refused so that the others can continue. The
    /// victim has the lowest priority, and among equals belongs to the youngest transaction, which has least to lose.
    /// </summary>
    public IReadOnlyList<WaitCycle> FindCycles()
    {
        // A withdrawn request still waits briefly at its master. Ignore it, so that its cycle gets no second victim.
        foreach (var (id, known) in _locks)
            if (known.Turn == 0)
                _waits.Remove(id);
        var cycles = new List<WaitCycle>();
        var next = new SortedDictionary<ProgramCall, SortedSet<ProgramCall>>();
        foreach (var waiting in _waits.Keys) next.Add(waiting, NextOf(waiting));
        while (PruneDeadEnds(next))
        {
            var cycle = CycleIn(next);

            // The victim is the last in descending order; it is the default if no lock belongs to a transaction.
            var owned = cycle.Where(id => _locks.TryGetValue(id, out var known) && known.Owner != "")
                .OrderByDescending(id => (_locks[id].Priority, AgeOf(_locks[id].Owner))).LastOrDefault();

            // A cycle without a transaction is not reported. It is only broken in the graph, so the search can go on.
            var broken = owned == default ? cycle[^1] : owned;
            if (owned != default) cycles.Add(new WaitCycle(owned, [.. cycle.Select(id => (id, TurnOf(id)))]));
            var isBroken = next.Remove(broken);
            Invariant.That(isBroken);
        }

        return cycles;
    }

    /// <summary>Returns the names of the transactions in a cycle, separated by commas.</summary>
    public string OwnersOf(WaitCycle cycle) => string.Join(
        ", ",
        cycle.Locks.Select(each => _locks.GetValueOrDefault(each.Id).Owner).Where(owner => owner?.Length > 0));

    /// <summary>Returns the waiting locks that must be granted before the given one.</summary>
    private SortedSet<ProgramCall> NextOf(ProgramCall waiting)
    {
        var next = new SortedSet<ProgramCall>();
        foreach (var other in _waits[waiting])
        {
            // A reader behind another waiting reader needs only that one's grant, and not the end of its transaction.
            // If their modes do conflict, a search after that grant finds it.
            if (_waits.ContainsKey(other))
            {
                next.Add(other);
                continue;
            }

            if (!_locks.TryGetValue(other, out var known) || known.Owner == "") continue;

            // The blocker is granted, so the wait ends only after all pending requests of its transaction.
            foreach (var (id, same) in _locks)
                if (same.Owner == known.Owner && _waits.ContainsKey(id))
                    next.Add(id);
        }

        Invariant.That(next.All(_waits.ContainsKey));
        return next;
    }

    /// <summary>
    /// Repeatedly removes locks that wait for no remaining lock, which leaves only those that lead to a cycle.
    /// </summary>
    /// <returns>False if none is left.</returns>
    private static bool PruneDeadEnds(SortedDictionary<ProgramCall, SortedSet<ProgramCall>> next)
    {
        for (var hasEnds = true; hasEnds;)
        {
            var ends = next.Where(each => !each.Value.Any(next.ContainsKey)).Select(each => each.Key).ToArray();
            foreach (var end in ends) next.Remove(end);
            hasEnds = ends.Length > 0;
        }

        return next.Count > 0;
    }

    /// <summary>Finds a cycle by following the waits from the first lock until one repeats.</summary>
    private static List<ProgramCall> CycleIn(SortedDictionary<ProgramCall, SortedSet<ProgramCall>> next)
    {
        var way = new List<ProgramCall>();
        for (var at = next.First().Key; ; at = next[at].First(next.ContainsKey))
        {
            var before = way.IndexOf(at);
            if (before >= 0)
            {
                var cycle = way[before..];
                cycle.Sort();
                return cycle;
            }

            way.Add(at);
            Invariant.That(way.Count <= next.Count);
        }
    }

    private TimeSpan AgeOf(string owner) => _locks.Values.Where(each => each.Owner == owner).Max(each => each.Age);

    private ulong TurnOf(ProgramCall id) => _locks.TryGetValue(id, out var known) ? known.Turn : 0;
}

/// <summary>A deadlock: locks that wait for each other.</summary>
/// <param name="Victim">The lock whose request is to be refused.</param>
/// <param name="Locks">
/// Each lock with the number of its request, sorted so that the same cycle always has the same list.
/// </param>
internal sealed record WaitCycle(ProgramCall Victim, IReadOnlyList<(ProgramCall Id, ulong Turn)> Locks)
{
    public ulong Turn => Locks.First(each => each.Id == Victim).Turn;

    public bool IsSameAs(WaitCycle other) => Locks.SequenceEqual(other.Locks);
}
