namespace Ocf.Configuration;

/// <summary>
/// A directed graph over names, whose strongly connected components are found with Kosaraju's algorithm. No method
/// recurses, because a chain may have thousands of resources.
/// </summary>
internal sealed class ConstraintGraph
{
    private readonly SortedDictionary<string, Vertex> _vertices = new(StringComparer.Ordinal);

    public ConstraintGraph(IEnumerable<ConstraintEdge> edges)
    {
        foreach (var edge in edges)
        {
            var from = GetOrAddVertex(edge.From);
            var to = GetOrAddVertex(edge.To);
            from.Successors.Add(to);
            to.Predecessors.Add((from, edge.Cause));
        }

        // Kosaraju's second pass: each search over the reversed edges finds one component.
        var pending = new Stack<Vertex>();
        var isAssigned = new bool[_vertices.Count];
        foreach (var root in SortInReversePostorder())
        {
            pending.Push(root);
            while (pending.TryPop(out var vertex))
            {
                if (isAssigned[vertex.Number]) continue;
                isAssigned[vertex.Number] = true;
                vertex.Root = root;
                foreach (var (predecessor, _) in vertex.Predecessors) pending.Push(predecessor);
            }
        }
    }

    /// <summary>Whether each name has a path to the other. An edge between such names is part of a cycle.</summary>
    public bool AreStronglyConnected(string first, string second) =>
        GetOrAddVertex(first).Root == GetOrAddVertex(second).Root;

    /// <summary>Returns a name with paths to both names, which may be one of them; else null.</summary>
    public string? FindCommonSource(string first, string second)
    {
        var firstSources = GetSourceRoots(first);
        var secondSources = GetSourceRoots(second);
        // Prefer one of the two names, if it has a path to the other.
        if (firstSources.Contains(GetOrAddVertex(second).Root.Name)) return second;
        if (secondSources.Contains(GetOrAddVertex(first).Root.Name)) return first;
        // Iterate over the smaller set.
        if (firstSources.Count > secondSources.Count) (firstSources, secondSources) = (secondSources, firstSources);
        return firstSources.FirstOrDefault(secondSources.Contains);
    }

    /// <summary>The causes of the edges of a shortest path, which must exist.</summary>
    public IEnumerable<string> GetCausesOnPath(string from, string to)
    {
        var nextSteps = FindShortestPathsTo(GetOrAddVertex(to));
        for (var current = from; current != to; current = nextSteps[current].Next.Name)
            yield return nextSteps[current].Cause;
    }

    /// <summary>
    /// Searches backwards, breadth first. For each name with a path to the end, returns the first edge of a shortest
    /// such path.
    /// </summary>
    private static SortedDictionary<string, (Vertex Next, string Cause)> FindShortestPathsTo(Vertex end)
    {
        var nextSteps =
            new SortedDictionary<string, (Vertex, string)>(StringComparer.Ordinal) { [end.Name] = (end, "") };
        var pending = new Queue<Vertex>();
        pending.Enqueue(end);
        while (pending.TryDequeue(out var vertex))
            foreach (var (predecessor, cause) in vertex.Predecessors)
                if (nextSteps.TryAdd(predecessor.Name, (vertex, cause)))
                    pending.Enqueue(predecessor);
        return nextSteps;
    }

    /// <summary>
    /// Returns the roots of the components that have a path to the name. The result is cached in the name's own root.
    /// </summary>
    private SortedSet<string> GetSourceRoots(string name)
    {
        var vertex = GetOrAddVertex(name);
        if (vertex.Root.Sources is { } cachedRoots) return cachedRoots;
        var rootNames = FindShortestPathsTo(vertex).Keys.Select(each => GetOrAddVertex(each).Root.Name);
        var sourceRoots = new SortedSet<string>(rootNames, StringComparer.Ordinal);
        vertex.Root.Sources = sourceRoots;
        return sourceRoots;
    }

    /// <summary>Returns the vertex with that name, and adds it if it is new.</summary>
    private Vertex GetOrAddVertex(string name)
    {
        if (_vertices.TryGetValue(name, out var existing)) return existing;
        var added = new Vertex(name, _vertices.Count);
        _vertices[name] = added;
        return added;
    }

    /// <summary>
    /// Kosaraju's first pass: a depth-first search. The vertex that finishes last is on top of the returned stack.
    /// </summary>
    private Stack<Vertex> SortInReversePostorder()
    {
        var finished = new Stack<Vertex>();
        var seen = new bool[_vertices.Count];
        // A vertex is pushed first to be visited. The visit pushes it again with IsFinished set, below its successors,
        // so that this entry is popped once all of them are done.
        var pending = new Stack<(Vertex Vertex, bool IsFinished)>(_vertices.Values.Select(each => (each, false)));
        while (pending.TryPop(out var next))
        {
            if (next.IsFinished) finished.Push(next.Vertex);
            if (seen[next.Vertex.Number]) continue;
            seen[next.Vertex.Number] = true;
            pending.Push((next.Vertex, true));
            foreach (var successor in next.Vertex.Successors) pending.Push((successor, false));
        }

        return finished;
    }

    private sealed class Vertex(string name, int number)
    {
        public string Name => name;

        public int Number => number;

        public List<Vertex> Successors { get; } = [];

        public List<(Vertex Vertex, string Cause)> Predecessors { get; } = [];

        /// <summary>The vertex that stands for its component.</summary>
        public Vertex Root { get => field ?? this; set; }

        /// <summary>For a root: the roots that have a path to it; null until they are needed.</summary>
        public SortedSet<string>? Sources { get; set; }
    }
}

/// <summary>An edge between two names of a <c>ConstraintGraph</c>.</summary>
/// <param name="Cause">What creates the edge, worded for messages, such as "the order 'a then b'".</param>
internal sealed record ConstraintEdge(string From, string To, string Cause = "");
