using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Finds live migrations that could never begin (paper 4.4.5). A migrating resource occupies its source until it has
/// arrived. Its arrival may in turn wait for a resource on the target that it must avoid, or whose capacity it needs.
/// The resource is then stopped and started instead (two-rivals-that-migrate-swap-their-nodes).
/// </summary>
internal static class MigrationDeadlock
{
    /// <summary>
    /// Simulates all steps that can run. Returns the group of a migration that is left over and has a rival, or null. A
    /// rival is a resource that must not share its node, or that competes with it for capacity.
    /// </summary>
    public static ResourceGroup? Find(PlanningInput input, ScheduledStep[] steps)
    {
        var model = input.Model;
        if (!steps.Any(step => step.Action == AgentAction.MigrateFrom)) return null;
        var crowded = model.Cluster.AllNodes.Where(node => IsCrowded(input, steps, node));
        if (!steps.Any(MigratesWithRival)) return null;

        // The positions of the steps that have not run, in ascending order. Remove each step that can run.
        var open = Enumerable.Range(0, steps.Length).ToList();
        while (open.FindIndex(CanBeTaken) is >= 0 and var next) open.RemoveAt(next);
        // A schedule leaves out steps that wait for each other, so only a rival can hold up the first one.
        Invariant.That(open.Count == 0 || open.Exists(other => MakesRoomFor(steps[other], steps[open[0]])));
        return open.Select(index => steps[index])
            .Where(MigratesWithRival)
            .Select(step => model.GroupOf(step.Resource))
            .FirstOrDefault();

        bool CanBeTaken(int index) => !steps[index].After.Any(before => open.BinarySearch(before) >= 0)
            && !open.Exists(other => MakesRoomFor(steps[other], steps[index]));

        bool MigratesWithRival(ScheduledStep step) => step.Action == AgentAction.MigrateFrom
            && model.GroupOf(step.Resource).Members.Any(
                member => model.KeptApart[member.Index].Count > 0
                    || model.RoleRivals.Contains(new StopStep(member.Index).Index)
                    || (!crowded.IsEmpty && HasNeeds(member.Index)));

        bool HasNeeds(int resource) => model.Cluster.Resources[resource].Utilization.Count > 0;

        // Whether the arrival waits for the stop. These are the rules of StepRules and RoleOrder, which the schedule
        // does not contain.
        bool MakesRoomFor(ScheduledStep stop, ScheduledStep arrival)
        {
            if (stop.Node != arrival.Node || arrival.Resource < 0) return false;
            if (EndsRivalRole(model, stop, arrival)) return true;
            var isArrival = arrival.Action is AgentAction.MigrateFrom or AgentAction.Start;
            if (!isArrival || stop.Action != AgentAction.Stop) return false;
            if (model.KeptApart[arrival.Resource].Contains(stop.Resource)) return true;
            return crowded.Contains(stop.Node) && HasNeeds(arrival.Resource) && HasNeeds(stop.Resource);
        }
    }

    /// <summary>Whether one step ends a role that is anti-colocated with the role that the other begins.</summary>
    private static bool EndsRivalRole(SchedulerModel model, ScheduledStep end, ScheduledStep begin) =>
        begin.Action is AgentAction.MigrateFrom or AgentAction.Start or AgentAction.Promote
        && end.Action is AgentAction.Stop or AgentAction.Demote
        && model.RoleRivals[new StopStep(begin.Resource, begin.Action == AgentAction.Promote).Index]
            .Contains(new StopStep(end.Resource, end.Action == AgentAction.Demote));

    /// <summary>Whether the resources on the node and those that come to it exceed its capacity together.</summary>
    private static bool IsCrowded(PlanningInput input, ScheduledStep[] steps, NodeId node)
    {
        var cluster = input.Model.Cluster;
        if (cluster.Properties.PlacementStrategy == PlacementStrategy.Default) return false;
        var coming = steps
            .Where(step => step.Node == node && step.Action is AgentAction.Start or AgentAction.MigrateFrom)
            .ToLookup(step => step.Resource);
        var needsByAttribute = cluster.Resources
            .Where(each => input[each.Index, node].State != CopyState.Stopped || coming.Contains(each.Index))
            .SelectMany(each => each.Utilization)
            .GroupBy(need => need.Key, need => (long)need.Value);
        return needsByAttribute.Any(needs =>
            needs.Sum() > cluster.Nodes[node.Index].Utilization.FirstOrDefault(has => has.Key == needs.Key).Value);
    }
}
