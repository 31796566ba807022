using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// Which locks wait for which (paper 4.5). A transaction goes on only when all of its locks are granted, so whatever
/// waits for a granted one waits for all that this transaction waits for.
/// </summary>
internal sealed class WaitGraph
{
    private readonly SortedDictionary<ProgramCall, OwnedLock> _locks = [];
    private readonly SortedDictionary<ProgramCall, List<ProgramCall>> _waits = [];

    public void Add(ProgramCall id, OwnedLock known) => _locks[id] = known;

    public void Add(LockWait wait)
    {
        Invariant.That(wait.Waiting != wait.For);
        if (!_waits.TryGetValue(wait.Waiting, out var others)) _waits.Add(wait.Waiting, others = []);
        others.Add(wait.For);
    }

    /// <summary>
    /// One lock of each cycle that has to wait no more, so that the others can go on: of those with the lowest
    /// priority that of the youngest transaction, which has least to lose. With it comes the whole cycle.
    /// </summary>
    public IReadOnlyList<WaitCycle> FindCycles()
    {
        // A victim waits at its master for a moment longer than on its node. Its cycle needs no second victim.
        foreach (var (id, known) in _locks)
            if (known.Turn == 0)
                _waits.Remove(id);
        var cycles = new List<WaitCycle>();
        var next = new SortedDictionary<ProgramCall, SortedSet<ProgramCall>>();
        foreach (var waiting in _waits.Keys) next.Add(waiting, NextOf(waiting));
        while (TakeEnds(next))
        {
            var cycle = CycleIn(next);
            var owned = cycle.Where(id => _locks.TryGetValue(id, out var known) && known.Owner != "")
                .OrderByDescending(id => (_locks[id].Priority, AgeOf(_locks[id].Owner))).LastOrDefault();
            // A cycle without transactions is none of ours.
            var broken = owned == default ? cycle[^1] : owned;
            if (owned != default) cycles.Add(new WaitCycle(owned, [.. cycle.Select(id => (id, TurnOf(id)))]));
            var isBroken = next.Remove(broken);
            Invariant.That(isBroken);
        }

        return cycles;
    }

    public string OwnersOf(WaitCycle cycle) => string.Join(
        ", ",
        cycle.Locks.Select(each => _locks.GetValueOrDefault(each.Id).Owner).Where(owner => owner?.Length > 0));

    /// <summary>What must be granted before that lock is, among the locks that wait themselves.</summary>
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
            foreach (var (id, same) in _locks)
                if (same.Owner == known.Owner && _waits.ContainsKey(id))
                    next.Add(id);
        }

        Invariant.That(next.All(_waits.ContainsKey));
        return next;
    }

    /// <summary>Leaves only locks that lead to a cycle.</summary>
    /// <returns>False if none is left.</returns>
    private static bool TakeEnds(SortedDictionary<ProgramCall, SortedSet<ProgramCall>> next)
    {
        for (var hasEnds = true; hasEnds;)
        {
            var ends = next.Where(each => !each.Value.Any(next.ContainsKey)).Select(each => each.Key).ToArray();
            foreach (var end in ends) next.Remove(end);
            hasEnds = ends.Length > 0;
        }

        return next.Count > 0;
    }

    /// <summary>Follows the waits from the first lock until one comes again.</summary>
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

/// <summary>Locks that wait for each other.</summary>
/// <param name="Victim">The one that is to wait no more.</param>
/// <param name="Locks">Each with the number of its wish, in order: the same cycle has the same list.</param>
internal sealed record WaitCycle(ProgramCall Victim, IReadOnlyList<(ProgramCall Id, ulong Turn)> Locks)
{
    public ulong Turn => Locks.First(each => each.Id == Victim).Turn;

    public bool IsSameAs(WaitCycle other) => Locks.SequenceEqual(other.Locks);
}
