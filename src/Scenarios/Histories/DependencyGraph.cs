namespace Ocf.Scenarios;

/// <summary>
/// A graph of the order in which transactions must have run (Adya, <i>Weak Consistency</i>, 1999). A cycle means that
/// no serial order exists.
/// </summary>
internal sealed class DependencyGraph
{
    private readonly SortedDictionary<string, List<Dependency>> _outgoingEdges = new(StringComparer.Ordinal);

    public DependencyGraph(IEnumerable<Dependency> dependencies)
    {
        foreach (var dependency in dependencies)
        {
            if (!_outgoingEdges.TryGetValue(dependency.Before, out var edges))
            {
                edges = [];
                _outgoingEdges.Add(dependency.Before, edges);
            }
            edges.Add(dependency);
        }
    }

    /// <summary>Returns the edges of a shortest cycle, or null if the graph has no cycle.</summary>
    public IReadOnlyList<Dependency>? FindCycle()
    {
        // Count the incoming edges of each transaction. One without outgoing edges is in no cycle, so it is left out.
        var inDegrees = _outgoingEdges.ToDictionary(each => each.Key, _ => 0);
        foreach (var edge in _outgoingEdges.Values.SelectMany(edges => edges))
            if (inDegrees.ContainsKey(edge.After))
                inDegrees[edge.After]++;
        // Repeatedly remove transactions without a predecessor, because they cannot be part of a cycle.
        var sources = new Queue<string>(_outgoingEdges.Keys.Where(each => inDegrees[each] == 0));
        while (sources.TryDequeue(out var source))
        {
            inDegrees.Remove(source);
            foreach (var edge in _outgoingEdges[source])
            {
                if (!inDegrees.TryGetValue(edge.After, out var count)) continue;
                inDegrees[edge.After] = count - 1;
                var wasLastPredecessor = count == 1;
                if (wasLastPredecessor) sources.Enqueue(edge.After);
            }
        }

        // The remaining transactions are in a cycle or after one. They are sorted to make the result deterministic.
        var remaining = inDegrees.Keys.Order(StringComparer.Ordinal);
        var cycles = remaining.Select(FindShortestCycleThrough).OfType<IReadOnlyList<Dependency>>();
        return cycles.MinBy(cycle => cycle.Count);
    }

    /// <summary>Returns the shortest cycle through a transaction, or null if there is none.</summary>
    private List<Dependency>? FindShortestCycleThrough(string start)
    {
        // Search breadth first until an edge leads back to the start, noting the edge that reached each transaction.
        var incomingEdge = new Dictionary<string, Dependency>();
        var queue = new Queue<string>([start]);
        while (!incomingEdge.ContainsKey(start) && queue.TryDequeue(out var current))
            foreach (var edge in _outgoingEdges.GetValueOrDefault(current) ?? [])
                if (incomingEdge.TryAdd(edge.After, edge))
                    queue.Enqueue(edge.After);
        if (!incomingEdge.TryGetValue(start, out var last)) return null;

        // Follow the noted edges backwards to the start.
        var cycle = new List<Dependency> { last };
        while (cycle[0].Before != start) cycle.Insert(0, incomingEdge[cycle[0].Before]);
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
