using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// The nodes that a resource's own locations, bans and stickiness allow, before colocations are applied.
/// </summary>
/// <param name="Allowed">The nodes on which it may start.</param>
/// <param name="Insisted">The nodes with a score of INFINITY, as after an operator's move.</param>
internal readonly record struct OwnPreference(NodeSet Allowed, NodeSet Insisted)
{
    /// <summary>
    /// Reads the preferences, indexed by resource. Call it before placement, which adds the scores of colocations.
    /// </summary>
    public static OwnPreference[] Read(ClusterState state, SchedulerModel model)
    {
        var all = new OwnPreference[model.Related.Length];
        if (state.Options.StopAll) return all;
        foreach (var instance in state.Primitives)
        {
            if (instance.Settings.TargetRole == Role.Stopped || !Placement.IsManaged(instance)) continue;
            var (allowed, insisted) = all[instance.Definition.Index];
            foreach (var node in state.Nodes)
            {
                var score = instance.Scores[node.Index];
                if (!node.IsAvailable || score < 0 || instance.EnclosingClone?.Scores[node.Index] < 0) continue;
                allowed += model.IdOf(node);
                if (score >= Score.Infinity) insisted += model.IdOf(node);
            }

            all[instance.Definition.Index] = new OwnPreference(allowed, insisted);
        }

        return all;
    }
}

/// <summary>
/// Tells a <see cref="PlacementSearch"/> how it may change the nodes that a schedule has assigned to each role.
/// </summary>
internal sealed class PlacementOptions
{
    private readonly ClusterSchedule _schedule;
    private readonly SchedulerModel _model;

    // By the index of the role: the nodes on which the schedule stops or demotes it.
    private readonly NodeSet[] _ending;

    public PlacementOptions(ClusterSchedule schedule)
    {
        _schedule = schedule;
        _model = schedule.Input.Model;
        _ending = new NodeSet[2 * _model.Related.Length];
        foreach (var (role, node) in EndsIn(schedule)) _ending[role.Index] += node;
    }

    /// <summary>The roles that a schedule stops or demotes, also for a restart.</summary>
    public static IEnumerable<(ResourceRole Role, NodeId Node)> EndsIn(ClusterSchedule schedule) =>
        from step in schedule.Steps
        where step is { Resource: >= 0, Action: AgentAction.Stop or AgentAction.Demote }
        select (new ResourceRole(step.Resource, step.Action == AgentAction.Demote), step.Node);

    /// <summary>Whether the role has fewer instances than it may have, and a node that would take another.</summary>
    public static bool IsShort(ResourceRole role, ClusterSchedule schedule)
    {
        var planned = schedule.NodesAfter(role);
        return planned.Count < MaxInstances(role, schedule.Input.Model)
            && !(Allowed(role, schedule) - planned).IsEmpty;
    }

    public int MaxInstances(ResourceRole role) => MaxInstances(role, _model);

    public NodeSet Allowed(ResourceRole role) => Allowed(role, _schedule);

    public bool IsEnded(ResourceRole role, NodeId node) => _ending[role.Index].Contains(node);

    /// <inheritdoc cref="PlanningInput.RunningOn"/>
    public NodeSet Running(ResourceRole role) => _schedule.Input.RunningOn(role);

    /// <summary>Where the role runs now, and the schedule leaves it alone.</summary>
    public NodeSet Undisturbed(ResourceRole role) => Running(role) - _ending[role.Index];

    /// <summary>Whether the role must keep that node, even if it does not run there yet.</summary>
    public bool IsPinned(ResourceRole role, NodeId node)
    {
        var own = _schedule.PreferenceOf(role.Resource);
        if (_model.GroupOf(role.Resource).Instance is not null || !own.Allowed.Contains(node)) return true;
        return role.IsPromoted
            ? _schedule.PromotionPreferenceOn(role.Resource, node) >= Score.Infinity
            : own.Insisted.Contains(node) && _schedule.NodesAfter(role).Contains(node);
    }

    /// <summary>Returns the nodes on which the role is blocked or frozen, so that nothing may start after it.</summary>
    public NodeSet Unusable(ResourceRole role) => _schedule.BlockedOn(role.Resource);

    /// <summary>
    /// The nodes that have the same value of the attribute as the node; all nodes if the attribute is null.
    /// </summary>
    public NodeSet Alike(NodeId node, string? attribute) => attribute switch
    {
        null => _model.Cluster.AllNodes,
        PlacementRule.SameNode => NodeSet.Of(node),
        _ => _model.Cluster.AllNodes.Where(other => _schedule.AreAlike(node, other, attribute)),
    };

    private static int MaxInstances(ResourceRole role, SchedulerModel model) => role.IsPromoted
        ? model.Cluster.Resources[role.Resource].MaxPromoted
        : model.Cluster.Resources[role.Resource].MaxActive;

    /// <summary>
    /// Returns the nodes that may get the role. Empty for the instances of a globally unique clone, which have limits
    /// of their own and stay as they are.
    /// </summary>
    private static NodeSet Allowed(ResourceRole role, ClusterSchedule schedule)
    {
        var group = schedule.Input.Model.GroupOf(role.Resource);
        if (group.Instance is not null) return NodeSet.Empty;
        var nodes = schedule.PreferenceOf(role.Resource).Allowed;
        if (!role.IsPromoted) return nodes;
        return group.StaysUnpromoted ? NodeSet.Empty : Promotable(role, nodes, schedule);
    }

    /// <summary>
    /// Returns the nodes whose instance may be promoted. The agent's scores say which instances have the best data, so
    /// only the best ones qualify, and those that are as good as one that the scheduler has chosen.
    /// </summary>
    private static NodeSet Promotable(ResourceRole role, NodeSet nodes, ClusterSchedule schedule)
    {
        var group = schedule.Input.Model.GroupOf(role.Resource);
        // A better placement may keep an instance that this schedule would stop.
        var active = schedule.ActiveOn(role.Resource) | schedule.Input.RunningOn(role with { IsPromoted = false });
        var candidates = (nodes & active).Where(node => AgentScore(node) is { } score
            && Score.Add(score, schedule.PromotionPreferenceOn(role.Resource, node)) >= 0);
        var best = candidates.Select(AgentScore).OrderDescending().Take(group.Members[0].MaxPromoted);
        var lowest = best.Concat(schedule.NodesAfter(role).Select(AgentScore)).Min();
        return candidates.Where(node => AgentScore(node) >= lowest);

        // Sums the promotion scores of the group's members. Null if no agent has set one on that node.
        int? AgentScore(NodeId node)
        {
            int? sum = null;
            foreach (var member in group.Members)
                if (schedule.Input[member.Index, node].PromotionScore is { } score)
                    sum = Score.Add(sum ?? 0, score);
            return sum;
        }
    }
}
