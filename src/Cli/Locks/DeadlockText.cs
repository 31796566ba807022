using Ocf.Client;

namespace Ocf.Cli;

/// <summary>
/// Finds cycles of waiting lock requests, and describes them. The cluster itself breaks deadlocks between transactions.
/// It leaves those between clients that name no transaction, because another thread of such a client may still release
/// a lock.
/// </summary>
internal static class DeadlockText
{
    /// <summary>Describes the current deadlocks, and those that the cluster has broken.</summary>
    /// <param name="earlier">A listing of all locks.</param>
    /// <param name="later">
    /// A second listing. The nodes answer at different moments, so only entries that are in both listings count.
    /// </param>
    /// <param name="victims">The requests that the cluster has refused in order to break a deadlock.</param>
    public static IEnumerable<string> Explain(LockList earlier, LockList later, LockList victims)
    {
        var stable =
            later with { Entries = [.. later.Entries.IntersectBy(earlier.Entries.Select(IdentityOf), IdentityOf)] };
        var cycles = FindCycles(stable.Entries).ToArray();
        if (cycles.Length == 0) yield return "No clients wait for each other now.";
        foreach (var cycle in cycles)
        {
            yield return "These requests wait for each other until one of the clients releases a lock:";
            foreach (var entry in cycle)
                yield return $"  {LockText.NameOf(entry)} has waited {HumanFormat.Duration(entry.Waits)} for "
                    + $"'{LockText.PathOf(entry)}', because {LockText.DescribeWaitReason(entry, stable)}.";
        }

        // For a victim, Waits is the time since its request was refused.
        foreach (var victim in victims.Entries.OrderByDescending(each => each.Waits))
            yield return $"{HumanFormat.Duration(victim.Waits)} ago transaction {victim.Owner} of "
                + $"{LockText.NameOf(victim)} was "
                + $"refused '{LockText.PathOf(victim)}', because these waited for each other: {victim.Cycle}.";
    }

    /// <summary>Finds cycles in the wait-for graph of the requests, by an iterative depth-first search.</summary>
    private static IEnumerable<List<LockEntry>> FindCycles(IReadOnlyList<LockEntry> entries)
    {
        var byName = entries.ToLookup(entry => entry.Name);
        // A party is a transaction, or a client without one. Wanted is the mode for which an entry waits, if it waits.
        var waitingByParty = entries.Where(entry => entry.Wanted is not null).ToLookup(PartyOf);

        // The edges of the graph. A request waits for the requests of each party whose lock blocks it, and for those
        // that are ahead of it in the queue. An orphan has no client, so it waits for nothing.
        IEnumerable<LockEntry> RequestsBlocking(LockEntry entry)
        {
            foreach (var other in byName[entry.Name])
            {
                if (other.Blocks(entry) && !other.IsOrphan)
                {
                    foreach (var request in waitingByParty[PartyOf(other)]) yield return request;
                }
                else if (IsAhead(other, entry))
                {
                    yield return other;
                }
            }
        }

        var seen = new HashSet<LockEntry>();
        foreach (var start in waitingByParty.SelectMany(party => party))
        {
            if (!seen.Add(start)) continue;
            List<LockEntry> path = [start];
            while (path is [.., var last])
            {
                if (RequestsBlocking(last).FirstOrDefault(each => !seen.Contains(each)) is { } next)
                {
                    seen.Add(next);
                    path.Add(next);
                    continue;
                }

                // No unvisited request is left. An edge back into the current path closes a cycle.
                if (RequestsBlocking(last).FirstOrDefault(path.Contains) is { } cycleStart)
                    yield return path[path.IndexOf(cycleStart)..];
                path.RemoveAt(path.Count - 1);
            }
        }
    }

    /// <summary>Returns whether another request is ahead of the entry in the same lock's queue.</summary>
    private static bool IsAhead(LockEntry other, LockEntry entry)
    {
        var isOtherWaiting = other.Wanted is not null;
        // Requests for a range are not ordered.
        if (!isOtherWaiting || entry.Range is not null || !other.HasNameOf(entry)) return false;

        // A conversion asks for another mode of a lock that is already granted, and comes before new requests.
        var isOtherConversion = other.Mode is not null;
        var isEntryConversion = entry.Mode is not null;
        if (isOtherConversion != isEntryConversion) return isOtherConversion;
        return other.Waits > entry.Waits;
    }

    /// <summary>Returns who holds or waits: the entry's transaction, or its client if it names none.</summary>
    private static string PartyOf(LockEntry entry) => entry.Owner == "" ? LockText.NameOf(entry) : entry.Owner;

    private static object IdentityOf(LockEntry entry) => (entry.Node, entry.Number, entry.Token, entry.Wanted);
}
