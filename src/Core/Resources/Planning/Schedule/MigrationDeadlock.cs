using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Finds live migrations that could never begin (paper 4.4.5), so that the resource is stopped and started instead.
/// </summary>
/// <remarks>
/// A "rival" is a resource that must not share a node with the migrating one, or that competes with it for capacity.
/// Suppose that the rivals a on n1 and b on n2 are to swap nodes. A migrating resource occupies its source until it has
/// arrived, and cannot arrive until its rival has left. So a and b wait for each other for ever
/// (scenario <c>two-rivals-that-migrate-swap-their-nodes</c>).
/// </remarks>
internal static class MigrationDeadlock
{
    /// <summary>
    /// Simulates all steps that can run. If steps are left over, returns the group of the first migration among them
    /// that has a rival; otherwise null. <c>MigrateFrom</c> is the step by which a resource arrives on its target.
    /// </summary>
    public static ResourceGroup? FindDeadlockedGroup(PlanningInput input, ScheduledStep[] steps)
    {
        var model = input.Model;
        if (!steps.Any(step => step.Action == AgentAction.MigrateFrom)) return null;
        var overloadedNodes = model.Cluster.AllNodes.Where(node => IsOverloaded(input, steps, node));
        if (!steps.Any(MigratesWithRival)) return null;

        // The positions of the steps that have not run, in ascending order. Remove each step that can run.
        var pending = Enumerable.Range(0, steps.Length).ToList();
        while (pending.FindIndex(CanRun) is >= 0 and var next) pending.RemoveAt(next);
        // A schedule has no cycles of its own, and lists each step after its predecessors. So the first step that is
        // left over can only be waiting for a rival to leave.
        Invariant.That(pending.Count == 0 || pending.Exists(other => MakesRoomFor(steps[other], steps[pending[0]])));
        return pending.Select(index => steps[index])
            .Where(MigratesWithRival)
            .Select(step => model.GroupOf(step.Resource))
            .FirstOrDefault();

        // A step can run if none of its predecessors is pending, and no pending step has to make room for it.
        bool CanRun(int index) => !steps[index].After.Any(before => pending.BinarySearch(before) >= 0)
            && !pending.Exists(other => MakesRoomFor(steps[other], steps[index]));

        bool MigratesWithRival(ScheduledStep step) => step.Action == AgentAction.MigrateFrom
            && model.GroupOf(step.Resource).Members.Any(member => HasRival(member.Index));

        bool HasRival(int resource) =>
            model.RivalsByResource[resource].Count > 0
            || HasRivalRole(model, resource)
            || (!overloadedNodes.IsEmpty && UsesCapacity(resource));

        bool UsesCapacity(int resource) => model.Cluster.Resources[resource].Utilization.Count > 0;

        // Whether the arrival must wait for the stop. The schedule does not list these waits: StepGuard and
        // PromotionOrder enforce them when the steps run, and their rules are repeated here.
        bool MakesRoomFor(ScheduledStep stop, ScheduledStep arrival)
        {
            // A negative resource index marks a pseudo-action, which needs no room.
            if (stop.Node != arrival.Node || arrival.Resource < 0) return false;
            if (EndsRivalRole(model, stop, arrival)) return true;
            var isArrival = arrival.Action is AgentAction.MigrateFrom or AgentAction.Start;
            if (!isArrival || stop.Action != AgentAction.Stop) return false;
            if (model.RivalsByResource[arrival.Resource].Contains(stop.Resource)) return true;
            return overloadedNodes.Contains(stop.Node) && UsesCapacity(arrival.Resource) && UsesCapacity(stop.Resource);
        }
    }

    /// <summary>Whether the resource must not share a node with some role, such as the primary of a clone.</summary>
    private static bool HasRivalRole(SchedulerModel model, int resource) =>
        model.RoleRivals.Contains(new StopStep(resource).Index);

    /// <summary>Whether one step ends a role that is anti-colocated with the role that the other begins.</summary>
    private static bool EndsRivalRole(SchedulerModel model, ScheduledStep endingStep, ScheduledStep beginningStep)
    {
        var beginsRole = beginningStep.Action is AgentAction.MigrateFrom or AgentAction.Start or AgentAction.Promote;
        var endsRole = endingStep.Action is AgentAction.Stop or AgentAction.Demote;
        if (!beginsRole || !endsRole) return false;

        // RoleRivals identifies a role by the StopStep that would end it: a demotion stands for the promoted role, and
        // a stop for the resource in any role.
        var begunRole = new StopStep(beginningStep.Resource, IsDemotion: beginningStep.Action == AgentAction.Promote);
        var endedRole = new StopStep(endingStep.Resource, IsDemotion: endingStep.Action == AgentAction.Demote);
        return model.RoleRivals[begunRole.Index].Contains(endedRole);
    }

    /// <summary>Whether the resources on the node and those that come to it exceed its capacity together.</summary>
    private static bool IsOverloaded(PlanningInput input, ScheduledStep[] steps, NodeId node)
    {
        var cluster = input.Model.Cluster;
        if (cluster.Properties.PlacementStrategy == PlacementStrategy.Default) return false;
        var arrivals = steps
            .Where(step => step.Node == node && (step.Action is AgentAction.Start or AgentAction.MigrateFrom))
            .ToLookup(step => step.Resource);
        var needsByAttribute = cluster.Resources
            .Where(each => input[each.Index, node].State != CopyState.Stopped || arrivals.Contains(each.Index))
            .SelectMany(each => each.Utilization)
            .GroupBy(need => need.Key, need => (long)need.Value);
        return needsByAttribute.Any(needs => needs.Sum() > GetCapacity(needs.Key));

        // Returns 0 for an attribute that the node does not list.
        int GetCapacity(string attribute) =>
            cluster.Nodes[node.Index].Utilization.FirstOrDefault(capacity => capacity.Key == attribute).Value;
    }
}
