using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a resource that stops before its dependent, if the dependent runs on a node outside the view in which the
/// stop was ordered.
/// </summary>
internal static class OutOfReachExemption
{
    public static Exemption Definition { get; } = new(
        "out-of-reach",
        "A resource stops before its dependent on another node does. Either the coordinator has lost that other node, "
        + "or the resource's own node has no coordinator to wait for.");

    /// <summary>Excuses a stop while the dependent still runs on <paramref name="dependentNode"/>.</summary>
    public static bool Excuses(ITruth truth, StartedAction stop, NodeId dependentNode)
    {
        // Order is the coordinator's request for the stop. Its view is empty if the node has stopped on its own.
        var nodesOfView = stop.Order.Members | stop.Order.Remotes;
        var isOutsideView = dependentNode != stop.Node && !nodesOfView.Contains(dependentNode);
        return isOutsideView && truth.Exempts(Definition);
    }
}
