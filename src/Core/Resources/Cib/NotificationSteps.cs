namespace Ocf.Resources.Scheduling;

/// <summary>
/// Plans the notifications for a clone with <c>notify</c> whose instances change. They go to the instances that are
/// active before the change, and to those that are active after it.
/// </summary>
internal sealed class NotificationSteps(ActionGraph graph, FencingSteps fencing, StepTable table)
{
    public void Add(Instance clone)
    {
        if (clone.Clone is not { Notifies: true }) return;
        var all = clone.Primitives.Select(table.Of).ToList();
        if (!all.Exists(IsChanged)) return;
        foreach (var steps in all)
        {
            var recipients = Array.FindAll(steps.Instance.RunningOn, node => (node.IsOnline || node.IsAvailable)
                && Placement.IsManaged(steps.Instance) && !fencing.WillFence(node));
            foreach (var node in recipients)
                graph.Add("notify", steps.Instance, node, isRequired: true, "peers change");
            if (steps.Start is { IsPlanned: true, Node: { } entered } && !recipients.Contains(entered))
                graph.Add("notify", steps.Instance, entered, isRequired: true, "peers have changed");
        }
    }

    private static bool IsChanged(ResourceSteps steps) =>
        steps is { Start.IsPlanned: true, Instance.IsStarting: false } || steps.Promote is { IsPlanned: true }
        || steps.Stops.Any(stop => stop.IsPlanned) || steps.Demotes.Any(demote => demote.IsPlanned);
}
