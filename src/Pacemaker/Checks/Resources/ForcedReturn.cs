using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Warns of an infinite preference for a node. It outweighs any stickiness, so the resource moves back as soon as that
/// node returns.
/// </summary>
internal static class ForcedReturn
{
    public static Check Check { get; } = new("forced-return", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        if (model.Input.Nodes.Count(node => node.Kind != NodeKind.Remote) < 2) return [];
        return from each in model.Locations
               where each.Location is { Score: >= Score.Infinity, Role: Role.Unknown, Node: not null }
               // The constraints that 'crm_resource --move' leaves behind are reported by LeftoverMove.
               where !each.Location.Id.StartsWith("cli-", StringComparison.Ordinal) && !each.Resource.HasInstances
               select Mistake.Warning(
                   new(each.Resource) { Constraint = each.Location },
                   $"after a failover '{each.Resource.Id}' is stopped again to go back to '{each.Location.Node}'",
                   "use a score below its resource-stickiness, such as 50 and 100");
    }
}
