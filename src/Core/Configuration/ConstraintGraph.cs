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
            var from = At(edge.From);
            var to = At(edge.To);
            from.After.Add(to);
            to.Before.Add((from, edge.Cause));
        }

        // Kosaraju's second pass: each search over the reversed edges finds one component.
        var open = new Stack<Vertex>();
        var placed = new bool[_vertices.Count];
        foreach (var root in ReversePostorder())
        {
            open.Push(root);
            while (open.TryPop(out var vertex))
            {
                if (placed[vertex.Number]) continue;
                placed[vertex.Number] = true;
                vertex.Root = root;
                foreach (var (earlier, _) in vertex.Before) open.Push(earlier);
            }
        }
    }

    /// <summary>Whether each name has a path to the other. An edge between such names is part of a cycle.</summary>
    public bool AreConnected(string one, string other) => At(one).Root == At(other).Root;

    /// <summary>Returns a name with paths to both names, which may be one of them; else null.</summary>
    public string? FindCommonSource(string one, string other)
    {
        var few = SourcesOf(one);
        var many = SourcesOf(other);
        if (few.Contains(At(other).Root.Name)) return other;
        if (many.Contains(At(one).Root.Name)) return one;
        // Iterate over the smaller set.
        if (few.Count > many.Count) (few, many) = (many, few);
        return few.FirstOrDefault(many.Contains);
    }

    /// <summary>The causes of the edges of a shortest path, which must exist.</summary>
    public IEnumerable<string> CausesBetween(string from, string to)
    {
        var ways = WaysTo(At(to));
        for (var at = from; at != to; at = ways[at].Next.Name) yield return ways[at].Cause;
    }

    /// <summary>
    /// Searches backwards, breadth first. For each name with a path to the end, returns the first edge of a shortest
    /// such path.
    /// </summary>
    private static SortedDictionary<string, (Vertex Next, string Cause)> WaysTo(Vertex end)
    {
        var ways = new SortedDictionary<string, (Vertex, string)>(StringComparer.Ordinal) { [end.Name] = (end, "") };
        var open = new Queue<Vertex>();
        open.Enqueue(end);
        while (open.TryDequeue(out var vertex))
            foreach (var (earlier, cause) in vertex.Before)
                if (ways.TryAdd(earlier.Name, (vertex, cause)))
                    open.Enqueue(earlier);
        return ways;
    }

    /// <summary>Returns the roots of the components that have a path to the name.</summary>
    private SortedSet<string> SourcesOf(string name) => At(name).Root.Sources ??=
        new(WaysTo(At(name)).Keys.Select(each => At(each).Root.Name), StringComparer.Ordinal);

    /// <summary>Returns the vertex with that name, and adds it if it is new.</summary>
    private Vertex At(string name)
    {
        if (_vertices.TryGetValue(name, out var known)) return known;
        var added = new Vertex(name, _vertices.Count);
        _vertices[name] = added;
        return added;
    }

    /// <summary>
    /// Kosaraju's first pass: a depth-first search. The vertex that finishes last is on top of the returned stack.
    /// </summary>
    private Stack<Vertex> ReversePostorder()
    {
        var finished = new Stack<Vertex>();
        var seen = new bool[_vertices.Count];
        var open = new Stack<(Vertex Vertex, bool IsFinished)>(_vertices.Values.Select(each => (each, false)));
        while (open.TryPop(out var next))
        {
            if (next.IsFinished) finished.Push(next.Vertex);
            if (seen[next.Vertex.Number]) continue;
            seen[next.Vertex.Number] = true;
            open.Push((next.Vertex, true));
            foreach (var later in next.Vertex.After) open.Push((later, false));
        }

        return finished;
    }

    private sealed class Vertex(string name, int number)
    {
        public string Name => name;

        public int Number => number;

        public List<Vertex> After { get; } = [];

        public List<(Vertex Vertex, string Cause)> Before { get; } = [];

        /// <summary>The vertex that stands for its component.</summary>
        public Vertex Root { get => field ?? this; set; }

        /// <summary>For a root: the roots that have a path to it; null until they are needed.</summary>
        public SortedSet<string>? Sources { get; set; }
    }
}

/// <summary>An edge between two names of a <c>ConstraintGraph</c>.</summary>
/// <param name="Cause">What creates the edge, worded for messages, such as "the order 'a then b'".</param>
internal sealed record ConstraintEdge(string From, string To, string Cause = "");
