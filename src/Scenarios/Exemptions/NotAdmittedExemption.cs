using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a fencing or demotion on a node that is on probation, or is not admitted to start resources.
/// </summary>
internal static class NotAdmittedExemption
{
    public static Exemption Definition { get; } = new(
        "not-admitted",
        "A node on probation stays out although its links have healed, so a fencing that is not confirmed yet is "
        + "repeated. Or a primary follows its dependents off a node that may start none, because it cannot be fenced.");

    /// <summary>Excuses, for L2, the fencing of a node on probation.</summary>
    public static bool ExcusesFencing(ITruth truth, NodeChangeTracker causes, NodeId target) =>
        causes.OnProbation.Contains(target) && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for L5, the demotion of a primary on a node that is not admitted to start its dependents.
    /// </summary>
    /// <param name="tied">The group of the primary, and those that are tied to it.</param>
    public static bool ExcusesDemotion(ITruth truth, NodeChangeTracker causes, List<ResourceGroup> tied, NodeId node) =>
        tied.Count > 1 && causes.Unfenceable.Contains(node) && truth.Exempts(Definition);
}
