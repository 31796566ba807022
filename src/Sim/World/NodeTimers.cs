using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The timers of one simulated node, which fire by the node's own clock. They wait while that clock is frozen, and are
/// rescheduled when its rate changes.
/// </summary>
internal sealed class NodeTimers(Simulation simulation, IWorldPart node, NodeClock clock)
{
    private readonly List<ScheduledEvent> _frozenTimers = [];

    public void Schedule(in ScheduledEvent timer)
    {
        // A timer event stores its due time, as read on the node's clock, in the field Digest.
        var dueOnNodeClock = (long)timer.Digest;
        if (clock.IsFrozen) _frozenTimers.Add(timer);
        else simulation.ScheduleAt(Math.Max(simulation.Now, clock.ToVirtualTime(dueOnNodeClock)), timer);
    }

    public void Freeze()
    {
        clock.Freeze(simulation.Now);
        foreach (var (_, timer) in simulation.Remove(IsTimerOfThisNode)) _frozenTimers.Add(timer);
    }

    public void Thaw()
    {
        clock.Thaw(simulation.Now);
        // Freezes nest: the clock runs again only when it has been thawed as often as it was frozen.
        if (clock.IsFrozen) return;
        foreach (var timer in _frozenTimers) Schedule(timer);
        _frozenTimers.Clear();
    }

    public void SetDrift(long partsPerMillion)
    {
        var timers = simulation.Remove(IsTimerOfThisNode);
        clock.SetDrift(simulation.Now, partsPerMillion);
        foreach (var (_, timer) in timers) Schedule(timer);
    }

    private bool IsTimerOfThisNode(ScheduledEvent scheduled) =>
        scheduled.Part == node && scheduled.Code == NodeInput.Timer;
}
