using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Computes the nodes on which a resource group can run. Invariant L1 (<c>converges</c>) demands that a group runs if
/// there is such a node.
/// </summary>
/// <remarks>
/// The candidates are the "working core": the healthy, fully connected nodes that should have quorum. A candidate is
/// ruled out by the configuration, by an operator's command or by a failure. A group that depends on other resources
/// can run only where those resources already run; whether they should run is checked separately.
/// </remarks>
internal sealed class RunnableNodes(ITruth truth, NodeSet workingCore, PlacementRuleEvaluator rules)
{
    // The facts that only the simulator has; null in the lab.
    private readonly IExactTruth? _simulatorTruth = truth as IExactTruth;

    /// <summary>Returns the nodes on which the group can run now; none if it is not meant to run.</summary>
    public NodeSet FindForGroup(ResourceGroup group)
    {
        // "Wanted" means enabled. "In doubt" means that the last command enables the group, but an earlier disable may
        // still take effect after it. Both cases count.
        var shouldRun = truth.IsWanted(group.Index) || _simulatorTruth?.IsWantedInDoubt(group.Index) == true;

        // StartedMembers is the number of members before the first one whose own target-role is Stopped.
        if (!shouldRun || group.StartedMembers == 0 || truth.Cluster.Properties.StopAllResources) return NodeSet.Empty;
        if (IsHeldByMaintenance(group)) return NodeSet.Empty;
        var nodes = FilterByColocations(group, Role.Started, FindAcceptingNodes(group));
        // Each mandatory order needs the resource that comes first in it, the prerequisite, to be running.
        foreach (var order in PlacementInfluences.FindPrerequisiteOrders(group, truth.Cluster))
        {
            if (order.Kind != OrderKind.Mandatory) continue;
            var prerequisiteNodes = FindPrerequisiteNodes(order);
            var prerequisite = truth.Cluster.Groups[truth.Cluster.FindGroupWith(order.First)];
            var lacksCloneMin = prerequisite.CloneOptions is { } clone && prerequisiteNodes.Count < clone.Min;
            if (lacksCloneMin) return NodeSet.Empty;
            if (prerequisiteNodes.IsEmpty) nodes = NodeSet.Empty;

            // An instance of an interleaved clone needs the prerequisite on its own node.
            if (group.CloneOptions is { IsInterleaved: true }) nodes &= prerequisiteNodes;
        }

        return nodes;
    }

    /// <summary>
    /// Returns the nodes that would accept the group, regardless of its dependencies on other resources.
    /// </summary>
    private NodeSet FindAcceptingNodes(ResourceGroup group) =>
        ZoneVotes.FindAllowedNodes(group, workingCore, isQuorate: true, truth.Cluster)
            .Where(node => AcceptsGroup(node, group));

    /// <summary>
    /// Returns the nodes that would accept the group together with all groups with which it must be colocated, whether
    /// or not those run (scenario <c>earlier-failures-leave-colocated-resources-no-common-node</c>).
    /// </summary>
    public NodeSet FindNodesAcceptingColocated(ResourceGroup group)
    {
        var cluster = truth.Cluster;
        var nodes = workingCore;
        // A breadth-first walk: the list grows by the groups that the earlier ones must follow.
        List<ResourceGroup> groups = [group];
        for (var i = 0; i < groups.Count; i++)
        {
            var current = groups[i];
            nodes &= FindAcceptingNodes(current);
            foreach (var colocation in cluster.Colocations)
            {
                var isMandatory = colocation.DependentRole != Role.Promoted && colocation.Score >= Score.Infinity;
                if (!isMandatory || !current.Has(colocation.Dependent)) continue;
                var primary = cluster.Groups[cluster.FindGroupWith(colocation.Primary)];
                if (!groups.Contains(primary)) groups.Add(primary);
            }
        }

        return nodes;
    }

    /// <summary>Returns the nodes on which the group can be promoted.</summary>
    /// <param name="nodes">The nodes on which the group can run.</param>
    public NodeSet FindForPromotion(ResourceGroup group, NodeSet nodes)
    {
        if (!group.IsPromotable || group.StaysUnpromoted) return NodeSet.Empty;

        // Members start in order, so the whole group runs where its last member does.
        var active = nodes & truth.ActiveOn(group.Members[^1].Index);
        // An outdated copy of a database is rightly not promoted.
        if (truth is IServiceTruth services) active &= services.GetPromotionCandidates(group);
        // MayForbid returns null if it cannot evaluate the placement rules. The node is not ruled out then.
        var allowedByRules = active.Where(node => rules.MayForbid(group, node, Role.Promoted) != true);
        return FilterByColocations(group, Role.Promoted, allowedByRules);
    }

    /// <summary>Returns the nodes on which a resource that comes first in the order has the required role.</summary>
    public NodeSet FindPrerequisiteNodes(OrderConstraint order)
    {
        var role = order.FirstAction == "promote" ? Role.Promoted : Role.Started;
        var nodes = NodeSet.Empty;
        foreach (var id in order.Firsts) nodes |= FindNodesInRole(GetLastMemberId(id), role);
        return nodes;
    }

    /// <summary>Returns whether the node has the capacity for the group.</summary>
    /// <param name="countsTowardsLoad">Selects the resources of other groups that count towards the load.</param>
    public bool HasCapacity(NodeId node, ResourceGroup group, Func<Resource, bool> countsTowardsLoad)
    {
        if (truth.Cluster.Properties.PlacementStrategy == PlacementStrategy.Default) return true;

        // Utilization maps a name, such as "cpu", to an amount. A node that does not declare the name has zero.
        var load = truth.Cluster.Resources.Where(each => group.Has(each.Id) || countsTowardsLoad(each))
            .SelectMany(each => each.Utilization).ToLookup(amount => amount.Key, amount => amount.Value);
        var capacity = truth.Cluster.Nodes[node.Index].Utilization;
        return group.Members.SelectMany(each => each.Utilization)
            .All(amount => load[amount.Key].Sum() <= capacity.FirstOrDefault(each => each.Key == amount.Key).Value);
    }

    /// <summary>
    /// Returns the members that must run on these nodes. A non-critical member that is banned from one of the nodes may
    /// stay stopped, and so may all members after it.
    /// </summary>
    public IEnumerable<Resource> GetRequiredMembers(NodeSet nodes, ResourceGroup group) =>
        group.Members.Take(group.StartedMembers).TakeWhile(
            (member, position) =>
                position < group.CriticalMemberCount || nodes.Where(node => IsExcludedFrom(member, node)).IsEmpty);

    /// <summary>
    /// Returns whether the group runs at least partly on a node in maintenance. It may then be neither completed nor
    /// moved.
    /// </summary>
    private bool IsHeldByMaintenance(ResourceGroup group) =>
        group.CloneOptions is null && _simulatorTruth is { } exact
        && group.Members.Any(each => !truth.ActiveOn(each.Index).Where(exact.IsInMaintenance).IsEmpty);

    /// <summary>Returns whether the resource is kept from the node by its own failures, or by an operator.</summary>
    private bool IsExcludedFrom(Resource member, NodeId node)
    {
        var isBannedByFailures = _simulatorTruth?.IsBarred(member.Index, node) == true;
        return isBannedByFailures || truth.IsBanned(member.Index, node);
    }

    private bool AcceptsGroup(NodeId node, ResourceGroup group)
    {
        if (!NodeLocationRules.Allows(truth.Cluster, group, node)) return false;
        // MayForbid returns null if it cannot evaluate the placement rules. The node is not ruled out then.
        if (rules.MayForbid(group, node, Role.Started) == true) return false;
        if (truth.IsStandby(node) || _simulatorTruth?.IsInMaintenance(node) == true) return false;
        // Nothing could be recovered from a node that cannot arm its watchdog.
        if ((truth as IServiceTruth)?.HasBrokenWatchdog(node) == true) return false;
        if (group.Members.Any(each => IsExcludedFrom(each, node))) return false;
        var runsThere = truth.ActiveOn(group.Members[^1].Index).Contains(node);
        if (!runsThere && IsAtCloneNodeMax(node, group)) return false;
        return HasCapacity(node, group, each => truth.ActiveOn(each.Index).Contains(node));
    }

    /// <summary>
    /// Returns whether the group is an instance of a globally unique clone, and the node already runs as many instances
    /// as <c>clone-node-max</c> allows.
    /// </summary>
    private bool IsAtCloneNodeMax(NodeId node, ResourceGroup group) =>
        group.Instance is { } instance
        && PlacementInfluences.CountInstancesOn(node, group, truth) >= instance.Owner.NodeMax;

    /// <summary>Keeps the nodes that the group's mandatory colocations, positive or negative, allow.</summary>
    private NodeSet FilterByColocations(ResourceGroup group, Role role, NodeSet nodes)
    {
        foreach (var colocation in truth.Cluster.Colocations)
        {
            var appliesToRole = colocation.DependentRole != Role.Promoted || role == Role.Promoted;
            if (!group.Has(colocation.Dependent) || !appliesToRole) continue;

            // A positive colocation needs the whole other group. A negative one avoids each of its members.
            if (colocation.Score >= Score.Infinity)
                nodes &= FindNodesInRole(GetLastMemberId(colocation.Primary), colocation.PrimaryRole);
            if (colocation.Score <= Score.MinusInfinity)
                nodes -= FindNodesInRole(colocation.Primary, colocation.PrimaryRole);
        }

        return nodes;
    }

    /// <summary>
    /// Maps a group's id to the id of its last member, and returns any other id unchanged. A dependent resource needs
    /// the whole group to run, which is the case only where the last member runs. A group can stay partly started, for
    /// example when the loss of a ticket freezes it.
    /// </summary>
    private string GetLastMemberId(string id)
    {
        var group = truth.Cluster.FindGroup(id);
        return group >= 0 ? truth.Cluster.Groups[group].Members[^1].Id : id;
    }

    /// <summary>Returns the nodes on which the named resource, or a member of the named group, has the role.</summary>
    private NodeSet FindNodesInRole(string id, Role role)
    {
        var nodes = NodeSet.Empty;
        // Each instance of a globally unique clone is a group of its own. The cluster chooses which instances it
        // promotes, so any instance of that clone may provide the promoted or unpromoted role.
        var isPromotionRole = role is Role.Unpromoted or Role.Promoted;
        var clone = isPromotionRole ? truth.Cluster.Groups[truth.Cluster.FindGroupWith(id)].Instance?.Owner : null;
        foreach (var group in truth.Cluster.Groups)
        foreach (var member in group.Members)
        {
            var isSameClone = clone is not null && group.Instance?.Owner.Id == clone.Id;
            if (group.Id == id || member.Id == id || isSameClone)
                nodes |= role == Role.Promoted ? truth.PromotedOn(member.Index) : truth.ActiveOn(member.Index);
        }
        return nodes;
    }
}
