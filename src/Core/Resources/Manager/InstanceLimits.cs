using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Keeps <c>clone-node-max</c> for the instances of a <see cref="UniqueClone"/> (paper 4.4.5). The scheduler takes each
/// instance for a resource of its own, and is told which nodes are full.
/// </summary>
/// <remarks>
/// Colocations between the instances would keep the limit too. But an instance that has lost its node would then push
/// a later one off its node (an-instance-without-room-does-not-displace-another).
/// </remarks>
internal static class InstanceLimits
{
    /// <summary>The members without room for the instance. Of too many on a node the lowest numbers stay.</summary>
    public static NodeSet FullFor(ResourceGroup group, in Situation situation)
    {
        if (group.Instance is not { } instance) return NodeSet.Empty;
        var (full, own) = (NodeSet.Empty, NodesOf(group, situation.Table));
        foreach (var node in situation.Members)
        {
            var others = 0;
            foreach (var other in group.SiblingsIn(situation.Configuration.Groups))
                if (NodesOf(other, situation.Table).Contains(node)
                    && (!own.Contains(node) || other.Index < group.Index))
                    others++;
            if (others >= instance.Owner.NodeMax) full += node;
        }

        Invariant.That(situation.Members.Contains(full));
        return full;
    }

    /// <summary>
    /// An instance has no say in the place of what it runs with. Else it would draw that resource away from each node
    /// that other instances have filled, for ever (instances-do-not-chase-the-resource-that-they-run-with).
    /// </summary>
    public static bool? InfluenceOf(ColocationConstraint colocation, ClusterConfiguration configuration) =>
        configuration.FindGroupWith(colocation.Dependent) is >= 0 and var group
        && configuration.Groups[group].Instance is not null
            ? false
            : colocation.Influence;

    /// <summary>Of <c>ordered</c> clones. No instance needs another one, so the orders are optional.</summary>
    public static IEnumerable<OrderConstraint> Orders(IReadOnlyList<ResourceGroup> groups) =>
        from later in groups
        where later.Instance is { Owner.IsOrdered: true }
        from first in later.SiblingsIn(groups)
        where first.Index < later.Index
        select new OrderConstraint("", first.Id, "start", later.Id, "start", OrderKind.Optional, true, true, []);

    /// <summary>Where something of the instance is, or is being started.</summary>
    private static NodeSet NodesOf(ResourceGroup group, ResourceTable table)
    {
        Invariant.That(group.Instance is not null);
        var nodes = NodeSet.Empty;
        foreach (var member in group.Members)
            for (var state = ResourceState.Starting; state <= ResourceState.Departed; state++)
                nodes |= table.In(member.Index, state);
        return nodes;
    }
}
