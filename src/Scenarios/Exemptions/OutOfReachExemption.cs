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
        "A resource stops before a dependent on another node, which its coordinator has lost, or because its own node "
        + "has no coordinator to wait for.");

    public static bool Excuses(ITruth truth, StartedAction begun, NodeId node) =>
        node != begun.Node && !(begun.Order.Members | begun.Order.Remotes).Contains(node) && truth.Exempts(Definition);
}
