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
/// A type-checked argument of a function in a scenario's condition. If the parameter takes nodes, <c>Nodes</c> is the
/// expression that selects them, and <c>Quantifier</c> says for how many of them the function must hold. If it takes
/// resources or a step, <c>Indices</c> has their indices. The properties of the other case are unused.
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
