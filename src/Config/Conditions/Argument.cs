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

/// <summary>A checked argument: nodes with a quantifier, or indices of resources or of a step.</summary>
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
