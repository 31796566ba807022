namespace Ocf.Resources.Scheduling;

/// <summary>
/// Plans the notifications for a clone with <c>notify</c> whose instances change. They go to the instances that are
/// active before the change, and to those that are active after it.
/// </summary>
internal sealed class NotificationSteps(ActionGraph graph, FencingSteps fencing, StepTable table)
{
    public void AddNotifications(Instance clone)
    {
        if (clone.CloneSettings is not { Notifies: true }) return;
        var instanceSteps = clone.Primitives.Select(table.GetSteps).ToList();
        if (!instanceSteps.Exists(HasPlannedChange)) return;
        foreach (var steps in instanceSteps)
        {
            // Notify the instance where it runs now, and also on the node where it is going to start.
            var recipients = Array.FindAll(steps.Instance.RunningOn, node => (node.IsOnline || node.IsAvailable)
                && Placement.IsManaged(steps.Instance) && !fencing.WillFence(node));
            foreach (var node in recipients)
                graph.Add("notify", steps.Instance, node, isRequired: true, "peers change");
            if (steps.Start is { IsPlanned: true, Node: { } startNode } && !recipients.Contains(startNode))
                graph.Add("notify", steps.Instance, startNode, isRequired: true, "peers have changed");
        }
    }

    /// <summary>
    /// Whether the plan starts, stops, promotes or demotes an instance. A start that is already running does not count.
    /// </summary>
    private static bool HasPlannedChange(ResourceSteps steps) =>
        steps is { Start.IsPlanned: true, Instance.IsStarting: false } || steps.Promote is { IsPlanned: true }
        || steps.Stops.Any(stop => stop.IsPlanned) || steps.Demotes.Any(demote => demote.IsPlanned);
}
