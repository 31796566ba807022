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

        var open = new Stack<Vertex>();
        var placed = new bool[_vertices.Count];
        foreach (var root in ReversePostorder())
            for (open.Push(root); open.TryPop(out var vertex);)
            {
                if (placed[vertex.Number]) continue;
                (placed[vertex.Number], vertex.Root) = (true, root);
                foreach (var (earlier, _) in vertex.Before) open.Push(earlier);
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
        if (few.Count > many.Count) (few, many) = (many, few);
        return few.FirstOrDefault(many.Contains);
    }

    /// <summary>The causes of the edges of a shortest path, which must exist.</summary>
    public IEnumerable<string> CausesBetween(string from, string to)
    {
        var ways = WaysTo(At(to));
        for (var at = from; at != to; at = ways[at].Next.Name) yield return ways[at].Cause;
    }

    private static SortedDictionary<string, (Vertex Next, string Cause)> WaysTo(Vertex end)
    {
        var ways = new SortedDictionary<string, (Vertex, string)>(StringComparer.Ordinal) { [end.Name] = (end, "") };
        var open = new Queue<Vertex>();
        for (open.Enqueue(end); open.TryDequeue(out var vertex);)
            foreach (var (earlier, cause) in vertex.Before)
                if (ways.TryAdd(earlier.Name, (vertex, cause)))
                    open.Enqueue(earlier);
        return ways;
    }

    private SortedSet<string> SourcesOf(string name) => At(name).Root.Sources ??=
        new(WaysTo(At(name)).Keys.Select(each => At(each).Root.Name), StringComparer.Ordinal);

    private Vertex At(string name) =>
        _vertices.TryGetValue(name, out var known) ? known : _vertices[name] = new Vertex(name, _vertices.Count);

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

/// <param name="Cause">For messages, such as "the order 'a then b'".</param>
internal sealed record ConstraintEdge(string From, string To, string Cause = "");
