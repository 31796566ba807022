using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Enforces <c>clone-node-max</c> for the instances of a <see cref="UniqueClone"/> (paper 4.4.5). The scheduler treats
/// each instance as a separate resource, and is told which nodes are full.
/// </summary>
/// <remarks>
/// Colocations between the instances would keep the limit too. But an instance that has lost its node would then push a
/// later one off its node (scenario an-instance-without-room-does-not-displace-another).
/// </remarks>
internal static class InstanceLimits
{
    /// <summary>
    /// Returns the members without room for the instance. If a node has too many, those with the lowest numbers stay.
    /// <paramref name="admitted"/> has the starts that are about to be ordered, which the situation does not show yet.
    /// </summary>
    public static NodeSet FullFor(
        ResourceGroup group, in Situation situation, List<(int Group, NodeId Node)>? admitted = null)
    {
        if (group.Instance is not { } instance) return NodeSet.Empty;
        var full = NodeSet.Empty;
        foreach (var node in situation.Members)
        {
            var others = 0;
            var isThere = IsOn(node, group, situation);
            foreach (var other in group.SiblingsIn(situation.Configuration.Groups))
            {
                // An instance that is on the node already competes only with those that have lower numbers.
                var competes = isThere ? other.Index < group.Index : other.Index != group.Index;
                if (!competes) continue;
                if (IsOn(node, other, situation) || admitted?.Contains((other.Index, node)) == true) others++;
            }
            Invariant.That(others < instance.Owner.Max);
            if (others >= instance.Owner.NodeMax) full += node;
        }

        return full;
    }

    /// <summary>Whether the node has probed all instances. Until then it is unknown whether the node is full.</summary>
    public static bool AreKnownOn(NodeId node, ResourceGroup group, in Situation situation)
    {
        Invariant.That(situation.Reported.Contains(node));
        foreach (var other in group.SiblingsIn(situation.Configuration.Groups))
        foreach (var member in other.Members)
            if (situation.Table[node, member.Index].State == ResourceState.Unknown)
                return false;
        return true;
    }

    /// <summary>
    /// Returns whether a colocation's dependent influences where its primary is placed, or null for the default. An
    /// instance never does. Otherwise it would keep pulling its primary away from each node that other instances have
    /// filled (scenario instances-do-not-chase-the-resource-that-they-run-with).
    /// </summary>
    public static bool? InfluenceOf(ColocationConstraint colocation, ClusterConfiguration configuration) =>
        configuration.Groups[configuration.FindGroupWith(colocation.Dependent)] switch
        {
            { Instance: not null } => false,
            var group => colocation.Influence ?? (group.IsCritical(colocation.Dependent) ? null : false),
        };

    /// <summary>
    /// Returns the orders between the instances of <c>ordered</c> clones. They are optional, because no instance needs
    /// another.
    /// </summary>
    public static IEnumerable<OrderConstraint> Orders(IReadOnlyList<ResourceGroup> groups) =>
        from later in groups
        where later.Instance is { Owner.IsOrdered: true }
        from first in later.SiblingsIn(groups)
        where first.Index < later.Index
        select new OrderConstraint(
            Id: "",
            first.Id,
            "start",
            later.Id,
            "start",
            OrderKind.Optional,
            Symmetrical: true,
            RequireAll: true,
            Sets: []);

    /// <summary>Whether something of the instance is on the node, or has been ordered there.</summary>
    private static bool IsOn(NodeId node, ResourceGroup group, in Situation situation)
    {
        Invariant.That(group.Instance is not null);
        foreach (var member in group.Members)
            if (situation.Table[node, member.Index].State is not (ResourceState.Unknown or ResourceState.Stopped)
                || situation.UnderWay(member.Index, node) == AgentAction.Start)
                return true;
        return false;
    }
}
