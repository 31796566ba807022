using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts the locks and tickets of a node whose daemon is dead, paused or starved, and so cannot act when its lease
/// expires.
/// </summary>
internal static class FrozenNodeExemption
{
    public static Exemption Definition { get; } = new(
        "frozen-node",
        "A daemon that is dead, paused or starved cannot act when its lease ends, and its node is not yet powered "
        + "off. Covers its clients' locks until one lease later, and the resources of a ticket for `acquire-after`.");

    /// <summary>
    /// For invariant S7 (lock-exclusion): excuses a client that still holds a lock after its node's lease has expired.
    /// The caller must have checked <see cref="HolderExemptions.IsFrozenNode"/> for that node.
    /// </summary>
    public static bool ExcusesLateHolder(ITruth truth) => truth.Exempts(Definition, "S7");

    /// <summary>
    /// For invariant S16 (one-site): returns whether the daemon was unresponsive at some point since
    /// <paramref name="stopDueSince"/>, the time from which it had to stop the ticket's resources.
    /// </summary>
    public static bool Covers(ITicketTruth tickets, NodeId node, long stopDueSince)
    {
        // ResponsiveSince is null while the daemon is unresponsive, which makes the comparison false.
        var wasResponsiveThroughout = tickets.ResponsiveSince(node) < stopDueSince;
        return !wasResponsiveThroughout;
    }
}
