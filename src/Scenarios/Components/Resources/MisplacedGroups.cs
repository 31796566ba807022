using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of L1 about constraints. At rest, no resource runs on a node that it is banned from, apart from a
/// resource that it is colocated with, beside one that it must avoid, or without one that it is ordered after.
/// </summary>
internal static class MisplacedGroups
{
    /// <summary>
    /// Describes the first member of the group that breaks a constraint on one of the nodes; null if none does.
    /// </summary>
    public static string? Find(IServiceTruth truth, ResourceGroup group, NodeSet nodes)
    {
        foreach (var member in group.Members)
        foreach (var node in truth.ActiveOn(member.Index) & nodes)
            if (!truth.IsLeftAlone(group.Index, node) && Why(truth, group, member.Index, node) is { } why
                && !LeftAloneExemption.ExcusesPlace(truth, group))
                return $"{member.Id} runs on {truth.Cluster.NameOf(node)}, {why}";
        return null;
    }

    private static string? Why(IServiceTruth truth, ResourceGroup group, int resource, NodeId node)
    {
        var cluster = truth.Cluster;
        var demands = FileDemands.Of(truth.Cluster);
        if (NamedNodes.Forbid(cluster, group, node)) return "from which the file bans it";
        foreach (var (dependent, primary, isTogether) in demands.TiesOn[resource])
            if (dependent.Resource == resource && IsHere(dependent) && IsHere(primary) != isTogether)
                return $"{(isTogether ? "apart from" : "beside its rival")} {primary.NameIn(cluster)}";
        foreach (var need in demands.NeededBy[resource])
            if (need.IsSymmetrical && IsHere(need.Then) && need.First.In(truth).PresentOn.IsEmpty)
                return $"without {need.First.NameIn(cluster)}";
        return null;

        bool IsHere(InRole each) => (each.In(truth).PresentOn - each.In(truth).DemotedOnRecord).Contains(node);
    }
}
