namespace Ocf.Scenarios;

/// <summary>The type of a parameter of a function in the condition language.</summary>
internal enum ParameterKind
{
    Nodes,
    Resource,
    Step,

    /// <summary>The word <c>members</c> and nothing else.</summary>
    Members,
}

/// <summary>
/// A type-checked argument of a function in a condition. For a parameter of nodes, it has the nodes and a quantifier.
/// For a parameter of resources or of a step, it has their indices. The other properties are unused.
/// </summary>
internal readonly record struct Argument(NodesNode Nodes, Quantifier Quantifier, int[] Indices)
{
    public Argument(int[] indices)
        : this(new ConstantNodes(nodes: default), Quantifier.Each, indices)
    {
    }

    public Argument(NodesNode nodes, Quantifier quantifier)
        : this(nodes, quantifier, Indices: [])
    {
    }
}
