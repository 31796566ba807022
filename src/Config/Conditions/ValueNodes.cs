using Ocf.Kernel;

namespace Ocf.Scenarios;

// The nodes of a condition's syntax tree that yield a number (NumberNode) or a set of cluster nodes (NodesNode). A null
// value means "unknown". The operators + and | propagate null, so one unknown part makes the whole value unknown.

/// <summary>A literal number.</summary>
internal sealed class ConstantNumber(int value) : NumberNode
{
    public override int? Value(in Scope scope) => value;
}

/// <summary>A numeric fact that takes no nodes: <c>active(vip)</c>.</summary>
internal sealed class FactNumber(Func<IFacts, int?> evaluate) : NumberNode
{
    public override int? Value(in Scope scope) => evaluate(scope.Facts);
}

/// <summary>A count for each node, summed over a set of nodes: <c>fence_attempts(bob)</c>.</summary>
internal sealed class NodeNumber(Func<IFacts, NodeId, int?> evaluate, NodesNode nodes) : NumberNode
{
    public override int? Value(in Scope scope)
    {
        if (nodes.Value(scope) is not { } nodeSet) return null;
        int? sum = 0;
        foreach (var node in nodeSet) sum += evaluate(scope.Facts, node);
        return sum;
    }
}

/// <summary>A fixed set of cluster nodes.</summary>
internal sealed class ConstantNodes(NodeSet nodes) : NodesNode
{
    public override NodeSet? Value(in Scope scope) => nodes;
}

/// <summary>The value of <c>$node</c> inside a <c>rolling</c> step.</summary>
internal sealed class LoopVariableNodes : NodesNode
{
    public override NodeSet? Value(in Scope scope) => NodeSet.Of(scope.LoopNode);
}

/// <summary>A list such as <c>[alice, bob]</c>. Its value is unknown if that of any item is unknown.</summary>
internal sealed class UnionNodes(IReadOnlyList<NodesNode> parts) : NodesNode
{
    public override NodeSet? Value(in Scope scope)
    {
        NodeSet? union = NodeSet.Empty;
        for (var i = 0; i < parts.Count; i++) union |= parts[i].Value(scope);
        return union;
    }

    public override void Visit(Action<ConditionNode> visitor)
    {
        foreach (var part in parts) part.Visit(visitor);
    }
}

/// <summary>A fact whose value is a set of nodes: <c>dc</c>, <c>owner(vip)</c>.</summary>
internal sealed class FactNodes(Func<IFacts, NodeSet?> evaluate) : NodesNode
{
    public override NodeSet? Value(in Scope scope) => evaluate(scope.Facts);
}

/// <summary>Maps each node to a set of nodes, and takes the union: <c>members(alice)</c>.</summary>
internal sealed class MappedNodes(Func<IFacts, NodeId, NodeSet?> evaluate, NodesNode nodes) : NodesNode
{
    public override NodeSet? Value(in Scope scope)
    {
        if (nodes.Value(scope) is not { } nodeSet) return null;
        NodeSet? union = NodeSet.Empty;
        foreach (var node in nodeSet) union |= evaluate(scope.Facts, node);
        return union;
    }
}
