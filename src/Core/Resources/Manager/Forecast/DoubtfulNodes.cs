using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The members with a known fault that may or may not make a start fail. The planner uses them if it must, but the
/// forecast does not promise a recovery that depends on them.
/// </summary>
/// <param name="FullDisks">The members whose disk is full.</param>
/// <param name="WithoutAgents">
/// The members that cannot run their agents, which shows in a running resource that they cannot monitor.
/// </param>
internal readonly record struct DoubtfulNodes(NodeSet FullDisks, NodeSet WithoutAgents)
{
    public static DoubtfulNodes Find(ClusterConfiguration cluster, ResourceTable table, NodeSet fullDisks)
    {
        var withoutAgents = NodeSet.Empty;
        for (var i = 0; i < cluster.Resources.Count; i++)
            foreach (var node in table.RunningOn(i))
                if (table[node, i].IsUnmonitored || LegacyReasonParser.IndicatesUnmonitored(table[node, i]))
                    withoutAgents += node;
        return new(fullDisks, withoutAgents);
    }

    /// <summary>
    /// Compares the situations before and after a forecast recovery, and describes the first start or promotion that
    /// would depend on one of these nodes; null if there is none.
    /// </summary>
    public string? DescribeDependence(in Situation before, in Situation after)
    {
        foreach (var node in (FullDisks | WithoutAgents) & after.Members)
        foreach (var resource in before.Configuration.Resources)
        {
            var transition = (before.Table[node, resource.Index].State, after.Table[node, resource.Index].State);
            var isStartOrPromotion = transition is (ResourceState.Stopped, ResourceState.Started)
                or (not ResourceState.Promoted, ResourceState.Promoted);
            if (isStartOrPromotion)
                return $"{resource.Id} would need {before.Configuration.NameOf(node)}, "
                    + (WithoutAgents.Contains(node) ? "which cannot run its agents" : "whose disk is full");
        }

        return null;
    }
}
