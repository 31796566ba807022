using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A number in the expression tree of a condition. It is a count for which the status of a live cluster may know only
/// a lower and an upper bound. <c>Value</c> is null unless the bounds are equal.
/// </summary>
/// <remarks>In the names <c>NumberNode</c> and <c>NodesNode</c>, the final "Node" means a node of that tree.</remarks>
internal sealed class BoundedNumber(CountBounds bounds) : NumberNode
{
    public override int? Value(in Scope scope) => bounds.Exact;

    public override CountBounds? Bounds(in Scope scope) => bounds;
}

/// <summary>An expression that sums a bounded count over a set of cluster nodes.</summary>
internal sealed class BoundedSum(Func<NodeId, CountBounds> getCount, NodesNode nodes) : NumberNode
{
    public override int? Value(in Scope scope) => Bounds(scope)?.Exact;

    public override CountBounds? Bounds(in Scope scope)
    {
        if (nodes.Bounds(scope) is not { } nodeBounds) return null;
        var sum = default(CountBounds);
        foreach (var node in nodeBounds.Possible)
        {
            var count = getCount(node);
            // A node that is only possibly in the set raises the upper bound, but not the lower one.
            sum += nodeBounds.Certain.Contains(node) ? count : count with { Min = 0 };
        }

        return sum;
    }
}

/// <summary>An expression for a set of cluster nodes that the status of a live cluster may know only in part.</summary>
internal sealed class BoundedNodes(NodeBounds bounds) : NodesNode
{
    public override NodeSet? Value(in Scope scope) => bounds.Exact;

    public override NodeBounds? Bounds(in Scope scope) => bounds;
}
