using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// The nodes that a resource's own locations, bans and stickiness allow, before colocations are applied.
/// </summary>
/// <param name="Allowed">The nodes on which it may start.</param>
/// <param name="Mandatory">The nodes with a score of INFINITY, as after an operator's move.</param>
/// <param name="Avoided">
/// The nodes with a finite negative score. The scores of its dependents may still draw the resource to one of them.
/// </param>
internal readonly record struct OwnPreference(NodeSet Allowed, NodeSet Mandatory, NodeSet Avoided)
{
    /// <summary>
    /// Reads the preferences, indexed by resource. Call it before placement, which adds the scores of colocations.
    /// </summary>
    public static OwnPreference[] ReadAll(ClusterState state, SchedulerModel model)
    {
        var preferences = new OwnPreference[model.ComponentByResource.Length];
        if (state.Options.StopAll) return preferences;
        foreach (var instance in state.Primitives)
        {
            if (instance.Settings.TargetRole == Role.Stopped || !Placement.IsManaged(instance)) continue;
            var (allowed, mandatory, avoided) = preferences[instance.Definition.Index];
            foreach (var node in state.Nodes)
            {
                var score = instance.Scores[node.Index];
                var lowestScore = Math.Min(score, instance.EnclosingClone?.Scores[node.Index] ?? score);
                if (!node.IsAvailable || lowestScore <= Score.MinusInfinity) continue;
                if (lowestScore < 0)
                {
                    avoided += model.GetNodeId(node);
                    continue;
                }

                allowed += model.GetNodeId(node);
                if (score >= Score.Infinity) mandatory += model.GetNodeId(node);
            }

            preferences[instance.Definition.Index] = new OwnPreference(allowed, mandatory, avoided);
        }

        return preferences;
    }
}

/// <summary>
/// Tells a <see cref="PlacementSearch"/> how it may change the nodes that a schedule has assigned to each role.
/// A role is a resource, either in any role or only as the promoted instance.
/// </summary>
internal sealed class PlacementLimits
{
    private readonly ClusterSchedule _schedule;
    private readonly SchedulerModel _model;

    // By the index of the role, of which each resource has two: the nodes on which the schedule stops or demotes it.
    private readonly NodeSet[] _stoppingNodes;

    public PlacementLimits(ClusterSchedule schedule)
    {
        _schedule = schedule;
        _model = schedule.Input.Model;
        _stoppingNodes = new NodeSet[2 * _model.ComponentByResource.Length];
        foreach (var (role, node) in GetStoppedRoles(schedule)) _stoppingNodes[role.Index] += node;
    }

    /// <summary>The roles that a schedule stops or demotes, also for a restart.</summary>
    /// <remarks>A step with a negative resource index belongs to no resource, and is skipped.</remarks>
    public static IEnumerable<(ResourceRole Role, NodeId Node)> GetStoppedRoles(ClusterSchedule schedule) =>
        from step in schedule.Steps
        where step is { Resource: >= 0, Action: AgentAction.Stop or AgentAction.Demote }
        select (new ResourceRole(step.Resource, step.Action == AgentAction.Demote), step.Node);

    /// <summary>Whether the role has fewer instances than it may have, and a node that would take another.</summary>
    public static bool LacksInstances(ResourceRole role, ClusterSchedule schedule)
    {
        var planned = schedule.GetFinalNodes(role);
        return planned.Count < GetMaxInstances(role, schedule.Input.Model)
            && !(GetAllowedNodes(role, schedule) - planned).IsEmpty;
    }

    public int GetMaxInstances(ResourceRole role) => GetMaxInstances(role, _model);

    public NodeSet GetAllowedNodes(ResourceRole role) => GetAllowedNodes(role, _schedule);

    public bool IsStoppedOn(ResourceRole role, NodeId node) => _stoppingNodes[role.Index].Contains(node);

    /// <inheritdoc cref="PlanningInput.RunningOn"/>
    public NodeSet GetRunningNodes(ResourceRole role) => _schedule.Input.RunningOn(role);

    /// <summary>Where the role runs now, and the schedule leaves it alone.</summary>
    public NodeSet GetUndisturbedNodes(ResourceRole role) => GetRunningNodes(role) - _stoppingNodes[role.Index];

    /// <summary>Whether the role must keep that node, even if it does not run there yet.</summary>
    public bool IsPinned(ResourceRole role, NodeId node)
    {
        var preference = _schedule.GetOwnPreference(role.Resource);
        // An instance of a globally unique clone is never moved. Nor is a role that stays on a node where it could not
        // start, because it is unmanaged or blocked. A node that the role merely avoids does not pin it
        // (scenario a-follower-does-not-draw-its-primary-back-and-forth).
        var isUniqueCloneInstance = _model.GroupOf(role.Resource).Instance is not null;
        if (isUniqueCloneInstance || !(preference.Allowed | preference.Avoided).Contains(node)) return true;
        // Otherwise a score of INFINITY pins the role, as after an operator's move.
        if (role.IsPromoted) return _schedule.GetPromotionPreference(role.Resource, node) >= Score.Infinity;
        return preference.Mandatory.Contains(node) && _schedule.GetFinalNodes(role).Contains(node);
    }

    /// <summary>Returns the nodes on which the role is blocked or frozen, so that nothing may start after it.</summary>
    public NodeSet GetBlockedNodes(ResourceRole role) => _schedule.GetBlockedNodes(role.Resource);

    /// <summary>
    /// The nodes that have the same value of the attribute as the node; all nodes if the attribute is null.
    /// </summary>
    public NodeSet GetNodesWithSameAttribute(NodeId node, string? attribute) => attribute switch
    {
        null => _model.Cluster.AllNodes,
        PlacementRule.SameNode => NodeSet.Of(node),
        _ => _model.Cluster.AllNodes.Where(other => _schedule.HaveSameAttribute(node, other, attribute)),
    };

    private static int GetMaxInstances(ResourceRole role, SchedulerModel model) => role.IsPromoted
        ? model.Cluster.Resources[role.Resource].MaxPromoted
        : model.Cluster.Resources[role.Resource].MaxActive;

    /// <summary>
    /// Returns the nodes that may get the role. Empty for the instances of a globally unique clone, which have limits
    /// of their own and stay as they are.
    /// </summary>
    private static NodeSet GetAllowedNodes(ResourceRole role, ClusterSchedule schedule)
    {
        var group = schedule.Input.Model.GroupOf(role.Resource);
        var isUniqueCloneInstance = group.Instance is not null;
        if (isUniqueCloneInstance) return NodeSet.Empty;
        var nodes = schedule.GetOwnPreference(role.Resource).Allowed;
        if (!role.IsPromoted) return nodes;
        return group.StaysUnpromoted ? NodeSet.Empty : GetPromotableNodes(role, nodes, schedule);
    }

    /// <summary>
    /// Returns the nodes whose instance may be promoted. The agent's scores say which instances have the best data. So
    /// an instance qualifies only if it is among the best, or is as good as an instance that the scheduler has chosen.
    /// </summary>
    private static NodeSet GetPromotableNodes(ResourceRole role, NodeSet nodes, ClusterSchedule schedule)
    {
        var group = schedule.Input.Model.GroupOf(role.Resource);
        // Include the instances that run now, because a better placement may keep one that this schedule would stop.
        var active =
            schedule.GetFinalActiveNodes(role.Resource) | schedule.Input.RunningOn(role with { IsPromoted = false });
        // A candidate has a score from its agent, which is not negative once the configured preference is added.
        var candidates = (nodes & active).Where(node => GetAgentScore(node) is { } score
            && Score.Add(score, schedule.GetPromotionPreference(role.Resource, node)) >= 0);

        // The threshold is the lowest score among the best candidates and the nodes that the scheduler has chosen.
        var bestScores = candidates.Select(GetAgentScore).OrderDescending().Take(group.Members[0].MaxPromoted);
        var chosenScores = schedule.GetFinalNodes(role).Select(GetAgentScore);
        var minScore = bestScores.Concat(chosenScores).Min();
        return candidates.Where(node => GetAgentScore(node) >= minScore);

        // Sums the promotion scores of the group's members. Null if no agent has set one on that node.
        int? GetAgentScore(NodeId node)
        {
            int? sum = null;
            foreach (var member in group.Members)
                if (schedule.Input[member.Index, node].PromotionScore is { } score)
                    sum = Score.Add(sum ?? 0, score);
            return sum;
        }
    }
}
