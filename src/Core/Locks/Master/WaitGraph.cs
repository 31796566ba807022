using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The wait-for graph of locks, for deadlock detection (paper 4.5). A transaction continues only when all its locks are
/// granted, so a request that waits for a granted lock also waits for every pending request of that lock's transaction.
/// </summary>
/// <remarks>
/// A lock is identified by the client call that requested it (<c>ProgramCall</c>). The caller adds all locks and waits,
/// and then calls <see cref="FindCycles"/>. For example, transaction A holds x and requests y, while B holds y and
/// requests x. The two requests form a cycle, and one of them is refused.
/// </remarks>
internal sealed class WaitGraph
{
    // What the clients' nodes have reported about each lock. Owner names the lock's transaction, and is empty if there
    // is none. Turn is the number of the lock's pending request, or zero if its client does not wait.
    private readonly SortedDictionary<ProgramCall, OwnedLock> _locks = [];

    // For each waiting lock, the locks that it waits for, as reported by the members that grant them (the masters).
    private readonly SortedDictionary<ProgramCall, List<ProgramCall>> _waits = [];

    public void Add(ProgramCall id, OwnedLock reported) => _locks[id] = reported;

    public void Add(LockWait wait)
    {
        Invariant.That(wait.Waiting != wait.For);
        if (!_waits.TryGetValue(wait.Waiting, out var blockers))
        {
            blockers = [];
            _waits.Add(wait.Waiting, blockers);
        }
        blockers.Add(wait.For);
    }

    /// <summary>
    /// Finds the cycles, and chooses in each a victim whose request is refused so that the others can continue. The
    /// victim has the lowest priority, and among equals belongs to the youngest transaction, which has least to lose.
    /// </summary>
    public IReadOnlyList<WaitCycle> FindCycles()
    {
        // A withdrawn request still waits briefly at its master. Ignore it, so that its cycle gets no second victim.
        foreach (var (id, reported) in _locks)
        {
            var isClientWaiting = reported.Turn != 0;
            if (!isClientWaiting) _waits.Remove(id);
        }

        var cycles = new List<WaitCycle>();
        var successors = new SortedDictionary<ProgramCall, SortedSet<ProgramCall>>();
        foreach (var waiting in _waits.Keys) successors.Add(waiting, FindSuccessors(waiting));
        while (PruneDeadEnds(successors))
        {
            var cycle = FindCycle(successors);

            // Only a lock of a transaction can be the victim. Sorting in descending order puts the lowest priority
            // last, and among equals the youngest transaction.
            var candidates = cycle.Where(id => _locks.TryGetValue(id, out var reported) && reported.Owner != "");
            var victim = candidates.OrderByDescending(id => (_locks[id].Priority, GetTransactionAge(_locks[id].Owner)))
                .LastOrDefault();
            var hasVictim = victim != default;

            // A cycle without a transaction has no victim, and is not reported. It is only broken in the graph, so that
            // the search can go on.
            var removed = hasVictim ? victim : cycle[^1];
            if (hasVictim) cycles.Add(new WaitCycle(victim, [.. cycle.Select(id => (id, GetRequestNumber(id)))]));
            var wasRemoved = successors.Remove(removed);
            Invariant.That(wasRemoved);
        }

        return cycles;
    }

    /// <summary>Returns the names of the transactions in a cycle, separated by commas.</summary>
    public string FormatTransactions(WaitCycle cycle) => string.Join(
        ", ",
        cycle.Locks.Select(each => _locks.GetValueOrDefault(each.Id).Owner).Where(owner => owner?.Length > 0));

    /// <summary>Returns the waiting locks that must be granted before the given one.</summary>
    private SortedSet<ProgramCall> FindSuccessors(ProgramCall waiting)
    {
        var successors = new SortedSet<ProgramCall>();
        foreach (var blocker in _waits[waiting])
        {
            // The blocker is waiting itself. Assume that this lock needs only the blocker's grant, as when one reader
            // is queued behind another. If their modes conflict, a later search sees that once the blocker is granted.
            if (_waits.ContainsKey(blocker))
            {
                successors.Add(blocker);
                continue;
            }

            // A granted lock without a transaction depends on no other request, so the chain of waits ends here.
            if (!_locks.TryGetValue(blocker, out var reported) || reported.Owner == "") continue;

            // The blocker is granted, so the wait ends only after all pending requests of its transaction.
            foreach (var (id, candidate) in _locks)
                if (candidate.Owner == reported.Owner && _waits.ContainsKey(id))
                    successors.Add(id);
        }

        Invariant.That(successors.All(_waits.ContainsKey));
        return successors;
    }

    /// <summary>
    /// Repeatedly removes locks that wait for no remaining lock, which leaves only those that lead to a cycle.
    /// </summary>
    /// <returns>False if none is left.</returns>
    private static bool PruneDeadEnds(SortedDictionary<ProgramCall, SortedSet<ProgramCall>> successors)
    {
        for (var hasDeadEnds = true; hasDeadEnds;)
        {
            var deadEnds =
                successors.Where(each => !each.Value.Any(successors.ContainsKey)).Select(each => each.Key).ToArray();
            foreach (var deadEnd in deadEnds) successors.Remove(deadEnd);
            hasDeadEnds = deadEnds.Length > 0;
        }

        return successors.Count > 0;
    }

    /// <summary>Finds a cycle by following the waits from the first lock until one repeats.</summary>
    private static List<ProgramCall> FindCycle(SortedDictionary<ProgramCall, SortedSet<ProgramCall>> successors)
    {
        var path = new List<ProgramCall>();
        for (var current = successors.First().Key; ; current = successors[current].First(successors.ContainsKey))
        {
            var firstVisit = path.IndexOf(current);
            if (firstVisit >= 0)
            {
                var cycle = path[firstVisit..];
                cycle.Sort();
                return cycle;
            }

            path.Add(current);
            Invariant.That(path.Count <= successors.Count);
        }
    }

    private TimeSpan GetTransactionAge(string owner) =>
        _locks.Values.Where(each => each.Owner == owner).Max(each => each.Age);

    private ulong GetRequestNumber(ProgramCall id) => _locks.TryGetValue(id, out var reported) ? reported.Turn : 0;
}

/// <summary>A deadlock: locks that wait for each other.</summary>
/// <param name="Victim">The lock whose request is to be refused.</param>
/// <param name="Locks">
/// Each lock with the number of its request, sorted so that the same cycle always has the same list.
/// </param>
internal sealed record WaitCycle(ProgramCall Victim, IReadOnlyList<(ProgramCall Id, ulong Turn)> Locks)
{
    public ulong VictimRequestNumber => Locks.First(each => each.Id == Victim).Turn;

    public bool IsSameAs(WaitCycle other) => Locks.SequenceEqual(other.Locks);
}
