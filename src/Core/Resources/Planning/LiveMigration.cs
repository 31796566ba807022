using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Adds what a live migration needs beyond the scheduler's steps (paper 4.4.5). The target is told to expect the
/// resource before it leaves the source, and the target of an abandoned migration is probed to learn what has arrived.
/// </summary>
/// <remarks>
/// A migration from n1 to n2 has these steps:
/// <list type="number">
/// <item><c>Expect</c> on n2, which calls no agent, and puts the resource there in the state <c>Expected</c>.</item>
/// <item><c>MigrateTo</c> on n1, after which the resource there is <c>Departed</c>.</item>
/// <item><c>MigrateFrom</c> on n2, which completes the migration.</item>
/// <item>A stop on n1, which cleans up what is left there.</item>
/// </list>
/// An action's <c>Peer</c> is the node at the other end of the migration.
/// </remarks>
internal static class LiveMigration
{
    /// <summary>
    /// Edits the actions that are due: fills in the peers, and adds or holds back steps as a migration needs.
    /// </summary>
    public static void AdjustActions(List<PlannedAction> actions, in Situation situation, StepTracker steps)
    {
        // Every member must have reported its resources, or a resource that is arriving there would be overlooked.
        Invariant.That(situation.Reported == situation.Members);
        for (var i = 0; i < actions.Count; i++)
        {
            var step = actions[i];
            if (IsMigratableClone(step.Resource, situation) && !MayCloneStepRun(step, situation, steps))
            {
                actions.RemoveAt(i);
                i--;
            }
            else if (step.Action == AgentAction.MigrateTo) actions[i] = PrepareDeparture(step, situation, steps);
            else if (step.Action == AgentAction.MigrateFrom)
                actions[i] = step with { Peer = GetSourceNode(step.Resource, situation) };
        }

        // Probe each node that expects a resource for which no migration is planned any more.
        if (!situation.Table.HasAny(ResourceState.Expected)) return;
        for (int resource = 0, count = situation.Configuration.Resources.Count; resource < count; resource++)
            foreach (var node in situation.Table.In(resource, ResourceState.Expected) & situation.Members)
                if (!steps.GetNodesAwaiting(AgentAction.MigrateFrom, resource).Contains(node))
                    actions.Add(new PlannedAction(resource, node, AgentAction.Monitor));
    }

    public static bool IsMigratableClone(int resource, in Situation situation) =>
        situation.Configuration.Resources[resource] is { AllowsMigration: true, CloneOptions: not null };

    /// <summary>
    /// Whether a step of a clone that can migrate may run now. Instances move one at a time, because no report says
    /// which source belongs to which target. What a migration has left on its source is stopped before any other step,
    /// because the scheduler counts that leftover as an instance, and would stop a healthy one in its place.
    /// </summary>
    private static bool MayCloneStepRun(in PlannedAction step, in Situation situation, StepTracker steps)
    {
        var table = situation.Table;
        var resource = step.Resource;
        // Only steps of started or stopped instances are held back. Any other step finishes a migration or a recovery.
        if (table[step.Node, resource].State is not (ResourceState.Started or ResourceState.Stopped)) return true;
        var leftovers = table.In(resource, ResourceState.Departed) | table.In(resource, ResourceState.Stopping);
        if (step.Action != AgentAction.MigrateTo) return leftovers.IsEmpty;
        Invariant.That(steps.GetNodesAwaiting(AgentAction.MigrateTo, resource).Contains(step.Node));
        // A migration begins only when no action of the clone is under way, and on the lowest of the waiting nodes.
        foreach (var node in situation.Members)
            if (situation.UnderWay(resource, node) is not null)
                return false;
        return leftovers.IsEmpty && steps.GetNodesAwaiting(AgentAction.MigrateTo, resource).Lowest == step.Node;
    }

    /// <summary>
    /// Returns the <c>migrate_to</c> step with its target, or the step that must prepare the target first.
    /// </summary>
    private static PlannedAction PrepareDeparture(in PlannedAction step, in Situation situation, StepTracker steps)
    {
        // Of the planned targets, prefer one that already expects the resource.
        var plannedTargets = steps.GetNodesAwaiting(AgentAction.MigrateFrom, step.Resource);
        var expectingTargets = plannedTargets & situation.Table.In(step.Resource, ResourceState.Expected);
        var target = (expectingTargets.IsEmpty ? plannedTargets : expectingTargets).Lowest;
        Invariant.That(target != step.Node);

        var targetStatus = situation.Table[target, step.Resource];
        if (targetStatus.State != ResourceState.Expected)
            return new PlannedAction(step.Resource, target, AgentAction.Expect) { Peer = step.Node };

        // The target expects the resource with an outdated definition. Probe it first, so that it does not take the
        // instance over with that definition.
        if (targetStatus.IsOutdated) return new PlannedAction(step.Resource, target, AgentAction.Monitor);
        return step with { Peer = target };
    }

    private static NodeId GetSourceNode(int resource, in Situation situation)
    {
        var departed = situation.Table.In(resource, ResourceState.Departed) & situation.Members;
        Invariant.That(!departed.IsEmpty);
        return departed.Lowest;
    }
}
