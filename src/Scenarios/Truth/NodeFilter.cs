using Ocf.Kernel;

namespace Ocf.Scenarios;

internal static class NodeFilter
{
    /// <summary>The nodes of the set that pass a test.</summary>
    public static NodeSet Those(this NodeSet nodes, Predicate<NodeId> test)
    {
        foreach (var node in nodes)
            if (!test(node))
                nodes -= node;
        return nodes;
    }
}
