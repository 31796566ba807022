using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A count of which the status of a live cluster may know only lower and upper bounds.</summary>
internal sealed class BoundedNumber(CountBounds bounds) : NumberNode
{
    public override int? Value(in Scope scope) => bounds.Exact;

    public override CountBounds? Bounds(in Scope scope) => bounds;
}

/// <summary>The sum of bounded counts over a set of nodes.</summary>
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
            // A node that may not be in the set raises only the upper bound.
            sum += nodeBounds.Certain.Contains(node) ? count : count with { Min = 0 };
        }

        return sum;
    }
}

/// <summary>A set of nodes that the status of a live cluster may know only in part.</summary>
internal sealed class BoundedNodes(NodeBounds bounds) : NodesNode
{
    public override NodeSet? Value(in Scope scope) => bounds.Exact;

    public override NodeBounds? Bounds(in Scope scope) => bounds;
}
