using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of invariant L1 (converges) that concerns constraints. Once the cluster has settled, no resource may
/// run:
/// <list type="bullet">
/// <item>on a node from which it is banned;</item>
/// <item>apart from a resource with which it is colocated;</item>
/// <item>on the same node as a resource that it must avoid;</item>
/// <item>without a resource after which it is ordered.</item>
/// </list>
/// </summary>
internal static class MisplacedGroupFinder
{
    /// <summary>
    /// Describes the first resource of the group that breaks a constraint on one of the nodes; null if none does. The
    /// cluster cannot move an unmanaged group, so a group is excused if it may be unmanaged, or if constraints join it
    /// to a group that may be.
    /// </summary>
    public static string? Find(IServiceTruth truth, ResourceGroup group, NodeSet nodes)
    {
        foreach (var member in group.Members)
        foreach (var node in truth.ActiveOn(member.Index) & nodes)
            if (!truth.MayBeUnmanagedOn(group.Index, node)
                && DescribeBrokenConstraint(truth, group, member.Index, node) is { } reason
                && !LeftAloneExemption.ExcusesPlacement(truth, group))
                return $"{member.Id} runs on {truth.Cluster.NameOf(node)}, {reason}";
        return null;
    }

    /// <summary>Returns a phrase that says which constraint the resource breaks on the node; null for none.</summary>
    private static string? DescribeBrokenConstraint(IServiceTruth truth, ResourceGroup group, int resource, NodeId node)
    {
        var cluster = truth.Cluster;
        var constraints = PlacementRequirements.ForCluster(truth.Cluster);
        if (NodeLocationRules.Forbids(cluster, group, node)) return "from which the file bans it";
        foreach (var (dependent, primary, isTogether) in constraints.ColocationsByResource[resource])
        {
            // A colocation says that the dependent must run with the primary (isTogether), or must avoid it. It binds
            // only the dependent, and only while the dependent runs on this node in the role that the colocation names.
            if (dependent.Resource != resource || !IsPresentOnNode(dependent)) continue;
            if (IsPresentOnNode(primary) != isTogether)
                return $"{(isTogether ? "apart from" : "beside its rival")} {primary.Describe(cluster)}";
        }

        // "Then" is ordered after "First". Only a symmetrical order demands that Then stops when First stops.
        foreach (var dependency in constraints.PrerequisitesByResource[resource])
            if (dependency.IsSymmetrical && IsPresentOnNode(dependency.Then)
                && dependency.First.GetTruth(truth).PresentOn.IsEmpty)
                return $"without {dependency.First.Describe(cluster)}";
        return null;

        // An instance no longer counts as promoted once its agent has recorded a demotion, even if the agent has yet to
        // carry it out.
        bool IsPresentOnNode(ResourceInRole resourceInRole) =>
            (resourceInRole.GetTruth(truth).PresentOn - resourceInRole.GetTruth(truth).DemotedOnRecord).Contains(node);
    }
}
