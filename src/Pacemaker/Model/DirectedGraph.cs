namespace Ocf.Pacemaker;

/// <summary>
/// A directed graph over numbers, with its strongly connected components in topological order (Kosaraju). Nothing
/// recurses, because a chain may have thousands of resources.
/// </summary>
internal sealed class DirectedGraph
{
    /// <summary>The number of bits in the <c>ulong</c> that one pass of <see cref="HavePaths"/> propagates.</summary>
    private const int GroupsPerPass = 64;

    private readonly int[] _componentOf;
    private readonly List<int>?[] _successorsOfComponent;

    public DirectedGraph(int vertexCount, IReadOnlyList<(int From, int To)> edges)
    {
        var successors = new List<int>?[vertexCount];
        var predecessors = new List<int>?[vertexCount];
        foreach (var (from, to) in edges)
        {
            (successors[from] ??= []).Add(to);
            (predecessors[to] ??= []).Add(from);
        }

        _componentOf = NumberComponents(ReversePostorder(successors), predecessors);
        _successorsOfComponent = new List<int>?[vertexCount];
        foreach (var (from, to) in edges) (_successorsOfComponent[_componentOf[from]] ??= []).Add(_componentOf[to]);
    }

    /// <summary>
    /// Returns the number of a vertex's strongly connected component. An edge is part of a cycle if both its ends are
    /// in the same component.
    /// </summary>
    public int ComponentOf(int vertex) => _componentOf[vertex];

    /// <summary>
    /// Returns for each query whether a path leads from one of its sources to its target. One search per query would
    /// take quadratic time on a long chain. Instead, queries with the same array of sources form a group that is given
    /// one bit, and one pass in topological order propagates the bits of 64 groups along the edges.
    /// </summary>
    public bool[] HavePaths(IReadOnlyList<(int[] Sources, int Target)> queries)
    {
        var answers = new bool[queries.Count];
        // For each component, the bits of the groups whose sources reach it.
        var reachedBits = new ulong[_componentOf.Length];
        var groups = Enumerable.Range(0, queries.Count)
            .GroupBy(i => queries[i].Sources)
            .Where(queryGroup => queryGroup.Key.Length > 0);
        // Edges never lead to a lower component number. So only the components from a group's lowest source (First) to
        // its highest target (Last) matter. If that range is empty, the group's answers stay false.
        var orderedGroups = groups
            .Select(queryGroup => (
                Questions: queryGroup,
                First: queryGroup.Key.Min(ComponentOf),
                Last: queryGroup.Max(i => ComponentOf(queries[i].Target))))
            .Where(each => each.First <= each.Last)
            .OrderBy(each => each.First);
        foreach (var batch in orderedGroups.Chunk(GroupsPerPass))
        {
            var first = batch[0].First;
            var last = batch.Max(each => each.Last);

            // Mark the sources of each group with the group's bit, and spread the bits along the edges.
            foreach (var (bit, each) in batch.Index())
            foreach (var source in each.Questions.Key.Select(ComponentOf).Where(component => component <= last))
                reachedBits[source] |= 1UL << bit;
            Propagate(reachedBits, first, last);

            // A query has a path if its group's bit has arrived at its target.
            foreach (var (bit, each) in batch.Index())
            foreach (var i in each.Questions)
                answers[i] = (reachedBits[ComponentOf(queries[i].Target)] & (1UL << bit)) != 0;
            Array.Clear(reachedBits, first, last - first + 1);
        }

        return answers;
    }

    /// <summary>Kosaraju's first pass: returns the vertices with the one that a search finishes last on top.</summary>
    private static Stack<int> ReversePostorder(List<int>?[] successors)
    {
        var finished = new Stack<int>();
        var isSeen = new bool[successors.Length];

        // A vertex is pushed once to be visited. It is pushed again as finished, below its successors, so that this
        // entry comes up after all of them.
        var pending = new Stack<(int Vertex, bool IsFinished)>(
            Enumerable.Range(0, successors.Length).Select(vertex => (vertex, false)));
        while (pending.TryPop(out var next))
        {
            if (next.IsFinished) finished.Push(next.Vertex);
            if (isSeen[next.Vertex]) continue;
            isSeen[next.Vertex] = true;
            pending.Push((next.Vertex, true));
            foreach (var successor in successors[next.Vertex] ?? []) pending.Push((successor, false));
        }

        return finished;
    }

    /// <summary>
    /// Kosaraju's second pass: the unnumbered vertices that lead to a root, taken in the given order, are a component.
    /// </summary>
    private static int[] NumberComponents(Stack<int> reversePostorder, List<int>?[] predecessors)
    {
        const int none = -1;
        var componentOf = new int[predecessors.Length];
        Array.Fill(componentOf, none);
        var pending = new Stack<int>();
        var count = 0;
        foreach (var root in reversePostorder.Where(vertex => componentOf[vertex] == none))
        {
            pending.Push(root);
            while (pending.TryPop(out var vertex))
            {
                if (componentOf[vertex] != none) continue;
                componentOf[vertex] = count;
                foreach (var predecessor in predecessors[vertex] ?? []) pending.Push(predecessor);
            }

            count++;
        }

        return componentOf;
    }

    /// <summary>Copies the bits of each component in the range to its successors in the range.</summary>
    private void Propagate(ulong[] reachedBits, int first, int last)
    {
        for (var component = first; component <= last; component++)
        {
            if (reachedBits[component] == 0 || _successorsOfComponent[component] is not { } successors) continue;
            foreach (var next in successors)
                if (next <= last)
                    reachedBits[next] |= reachedBits[component];
        }
    }
}
