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
/// later one off its node (scenario <c>an-instance-without-room-does-not-displace-another</c>).
/// </remarks>
internal static class InstanceLimits
{
    /// <summary>
    /// Returns the members that have no room for the clone instance <paramref name="group"/>. If a node holds too many
    /// instances, those with the lowest numbers keep their room. <paramref name="admittedStarts"/> lists the starts
    /// that the coordinator is about to request, which <paramref name="situation"/> does not show yet.
    /// </summary>
    public static NodeSet GetFullNodes(
        ResourceGroup group, in Situation situation, List<(int Group, NodeId Node)>? admittedStarts = null)
    {
        if (group.Instance is not { } instance) return NodeSet.Empty;
        var full = NodeSet.Empty;
        foreach (var node in situation.Members)
        {
            var competitorCount = 0;
            var occupiesNode = OccupiesNode(node, group, situation);
            foreach (var sibling in group.SiblingsIn(situation.Configuration.Groups))
            {
                // An instance that is on the node already competes only with those that have lower numbers.
                var competes = occupiesNode ? sibling.Index < group.Index : sibling.Index != group.Index;
                if (!competes) continue;
                if (OccupiesNode(node, sibling, situation) || admittedStarts?.Contains((sibling.Index, node)) == true)
                    competitorCount++;
            }
            Invariant.That(competitorCount < instance.Owner.Max);
            if (competitorCount >= instance.Owner.NodeMax) full += node;
        }

        return full;
    }

    /// <summary>Whether the node has probed all instances. Until then it is unknown whether the node is full.</summary>
    public static bool AreAllProbedOn(NodeId node, ResourceGroup group, in Situation situation)
    {
        Invariant.That(situation.Reported.Contains(node));
        foreach (var sibling in group.SiblingsIn(situation.Configuration.Groups))
        foreach (var member in sibling.Members)
            if (situation.Table[node, member.Index].State == ResourceState.Unknown)
                return false;
        return true;
    }

    /// <summary>
    /// Returns whether the placement of a colocation's primary (the resource that is followed) considers the
    /// preferences of its dependent (the resource that follows). Returns null to leave that to the scheduler's default.
    /// </summary>
    public static bool? GetInfluence(ColocationConstraint colocation, ClusterConfiguration configuration)
    {
        var dependentGroup = configuration.Groups[configuration.FindGroupWith(colocation.Dependent)];
        // A clone instance never has influence. It would keep pulling its primary away from each node that other
        // instances have filled (scenario instances-do-not-chase-the-resource-that-they-run-with).
        if (dependentGroup is { Instance: not null }) return false;
        if (colocation.Influence is { } configuredInfluence) return configuredInfluence;
        // Unless the colocation says otherwise, a dependent that is not critical has no influence.
        return dependentGroup.IsCritical(colocation.Dependent) ? null : false;
    }

    /// <summary>
    /// Returns the order constraints between the instances of <c>ordered</c> clones. The constraints are optional,
    /// because no instance needs another.
    /// </summary>
    public static IEnumerable<OrderConstraint> CreateInstanceOrders(IReadOnlyList<ResourceGroup> groups) =>
        from later in groups
        where later.Instance is { Owner.IsOrdered: true }
        from earlier in later.SiblingsIn(groups)
        where earlier.Index < later.Index
        select new OrderConstraint(
            Id: "",
            earlier.Id,
            "start",
            later.Id,
            "start",
            OrderKind.Optional,
            Symmetrical: true,
            RequireAll: true,
            Sets: []);

    /// <summary>Whether any resource of the instance is active on the node, or is being started there.</summary>
    private static bool OccupiesNode(NodeId node, ResourceGroup group, in Situation situation)
    {
        Invariant.That(group.Instance is not null);
        foreach (var member in group.Members)
            if (situation.Table[node, member.Index].State is not (ResourceState.Unknown or ResourceState.Stopped)
                || situation.UnderWay(member.Index, node) == AgentAction.Start)
                return true;
        return false;
    }
}
