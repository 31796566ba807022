using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of L1 about constraints. At rest, no resource runs on a node that it is banned from, apart from a
/// resource that it is colocated with, beside one that it must avoid, or without one that it is ordered after.
/// </summary>
internal static class MisplacedGroupFinder
{
    /// <summary>
    /// Describes the first member of the group that breaks a constraint on one of the nodes; null if none does.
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

    private static string? DescribeBrokenConstraint(IServiceTruth truth, ResourceGroup group, int resource, NodeId node)
    {
        var cluster = truth.Cluster;
        var constraints = PlacementRequirements.ForCluster(truth.Cluster);
        if (NodeLocationRules.Forbids(cluster, group, node)) return "from which the file bans it";
        foreach (var (dependent, primary, isTogether) in constraints.ColocationsByResource[resource])
        {
            // A colocation binds only its dependent, and only while that runs here in the colocation's role.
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

        // An instance counts as demoted once its agent has recorded the demotion.
        bool IsPresentOnNode(ResourceInRole resourceInRole) =>
            (resourceInRole.GetTruth(truth).PresentOn - resourceInRole.GetTruth(truth).DemotedOnRecord).Contains(node);
    }
}
