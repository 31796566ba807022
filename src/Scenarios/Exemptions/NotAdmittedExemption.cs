using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts what follows when a node is on probation, or is not admitted to start resources. A node puts itself on
/// probation, and so stays out of the view, after its faults. A node is not admitted if it cannot be fenced.
/// </summary>
internal static class NotAdmittedExemption
{
    public static Exemption Definition { get; } = new(
        "not-admitted",
        "A node on probation stays out of the view although its links have healed, so an unconfirmed fencing of it "
        + "is repeated. Or a node may start no resources because it cannot be fenced, so a primary leaves that node "
        + "to follow its dependents, and a dry run cannot know when the node will be admitted.");

    /// <summary>Excuses, for invariant L2 (no-needless-fencing), the fencing of a node on probation.</summary>
    public static bool ExcusesFencing(ITruth truth, NodeChangeTracker causes, NodeId target) =>
        causes.OnProbation.Contains(target) && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant L5 (no-needless-demotion), the demotion of a primary on a node that is not admitted to
    /// start its dependents.
    /// </summary>
    /// <param name="relatedGroups">The primary's group, and the groups that colocations and orders join to it.</param>
    public static bool ExcusesDemotion(
        ITruth truth, NodeChangeTracker causes, List<ResourceGroup> relatedGroups, NodeId node) =>
        relatedGroups.Count > 1 && causes.Unfenceable.Contains(node) && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant L9 (true-dry-run), a command during which a node was admitted. An admission follows a
    /// check of the node's fence device, whose time no dry run knows.
    /// </summary>
    public static bool ExcusesDryRun(ExemptionLog exemptions) => exemptions.GrantTo("L9", Definition);
}
