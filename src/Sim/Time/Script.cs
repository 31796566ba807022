namespace Ocf.Sim;

/// <summary>
/// Schedules external actions on the world, either at a time or as soon as a condition holds. Conditions are checked
/// after every event that changed the world's state, in the order in which they were registered.
/// </summary>
internal sealed class Script(Simulation simulation) : IWorldPart
{
    private readonly List<Watch> _watches = [];

    public void After(long delay, Action then) =>
        simulation.Schedule(delay, new Occurrence(this, Code: 0, Incarnation: 0, Number: 0, then));

    public void When(Func<bool> condition, Action then)
    {
        if (condition()) then();
        else _watches.Add(new Watch(condition, then));
    }

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Content is Action action) action();
    }

    public void Check()
    {
        // Check only the existing watches. Any that an action adds have been checked when they were added.
        var due = _watches.Count;
        for (var i = 0; i < due; i++)
        {
            if (!_watches[i].Condition()) continue;
            var then = _watches[i].Then;
            _watches.RemoveAt(i--);
            due--;
            then();
        }
    }

    private sealed record Watch(Func<bool> Condition, Action Then);
}
