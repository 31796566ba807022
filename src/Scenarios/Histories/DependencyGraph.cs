namespace Ocf.Scenarios;

/// <summary>
/// A graph of the order in which transactions must have run (Adya, <i>Weak Consistency</i>, 1999). A cycle means that
/// no serial order exists.
/// </summary>
internal sealed class DependencyGraph
{
    private readonly SortedDictionary<string, List<Dependency>> _after = new(StringComparer.Ordinal);

    public DependencyGraph(IEnumerable<Dependency> dependencies)
    {
        foreach (var dependency in dependencies)
        {
            if (!_after.TryGetValue(dependency.Before, out var edges))
            {
                edges = [];
                _after.Add(dependency.Before, edges);
            }
            edges.Add(dependency);
        }
    }

    /// <summary>Returns the edges of a shortest cycle, or null if the graph has no cycle.</summary>
    public IReadOnlyList<Dependency>? FindCycle()
    {
        var left = _after.ToDictionary(each => each.Key, _ => 0);
        foreach (var edge in _after.Values.SelectMany(edges => edges))
            if (left.ContainsKey(edge.After))
                left[edge.After]++;
        // Repeatedly remove transactions without a predecessor, because they cannot be part of a cycle.
        var free = new Queue<string>(_after.Keys.Where(each => left[each] == 0));
        while (free.TryDequeue(out var first))
        {
            left.Remove(first);
            foreach (var edge in _after[first])
            {
                if (!left.TryGetValue(edge.After, out var count)) continue;
                left[edge.After] = count - 1;
                if (count == 1) free.Enqueue(edge.After);
            }
        }

        return left.Keys.Order(StringComparer.Ordinal).Select(FindShortest).OfType<IReadOnlyList<Dependency>>()
            .MinBy(cycle => cycle.Count);
    }

    /// <summary>Returns the shortest cycle through a transaction, or null if there is none.</summary>
    private List<Dependency>? FindShortest(string start)
    {
        var cameBy = new Dictionary<string, Dependency>();
        var next = new Queue<string>([start]);
        while (!cameBy.ContainsKey(start) && next.TryDequeue(out var at))
            foreach (var edge in _after.GetValueOrDefault(at) ?? [])
                if (cameBy.TryAdd(edge.After, edge))
                    next.Enqueue(edge.After);
        if (!cameBy.TryGetValue(start, out var last)) return null;
        var cycle = new List<Dependency> { last };
        while (cycle[0].Before != start) cycle.Insert(0, cameBy[cycle[0].Before]);
        return cycle;
    }
}

/// <summary>An edge of the dependency graph: one transaction must have run before another.</summary>
/// <param name="Key">The key of the list that implies this order.</param>
/// <param name="IsOverwritten">
/// True if the first transaction read a value that the second changed. False if the second read a value that the first
/// wrote.
/// </param>
internal sealed record Dependency(string Before, string After, string Key, bool IsOverwritten);
