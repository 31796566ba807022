namespace Ocf.Sim;

/// <summary>
/// Schedules external actions on the world, either at a time or as soon as a condition holds. Conditions are checked
/// after every event that changed the world's state, in the order in which they were registered.
/// </summary>
internal sealed class ActionScheduler(Simulation simulation) : IWorldPart
{
    private readonly List<Watch> _watches = [];

    public void After(long delay, Action then) =>
        simulation.Schedule(delay, new ScheduledEvent(this, Code: 0, Incarnation: 0, Number: 0, then));

    public void When(Func<bool> condition, Action then)
    {
        if (condition()) then();
        else _watches.Add(new Watch(condition, then));
    }

    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Content is Action action) action();
    }

    public void RunReadyActions()
    {
        // Check only the existing watches. Any that an action adds have been checked when they were added.
        var watchCount = _watches.Count;
        for (var i = 0; i < watchCount; i++)
        {
            if (!_watches[i].Condition()) continue;
            var then = _watches[i].Then;
            _watches.RemoveAt(i--);
            watchCount--;
            then();
        }
    }

    private sealed record Watch(Func<bool> Condition, Action Then);
}
