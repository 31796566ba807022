using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The timers of one node, which ring by its own clock: when that stands still, they wait; when it runs faster or
/// slower, each rings at another time. The due time on the node's clock is the occurrence's digest.
/// </summary>
internal sealed class NodeTimers(Simulation simulation, IWorldPart node, NodeClock clock)
{
    private readonly List<Occurrence> _ofFrozenClock = [];

    public void Set(in Occurrence timer)
    {
        if (clock.IsFrozen) _ofFrozenClock.Add(timer);
        else simulation.ScheduleAt(Math.Max(simulation.Now, clock.WhenShows((long)timer.Digest)), timer);
    }

    public void Freeze()
    {
        clock.Freeze(simulation.Now);
        foreach (var (_, timer) in simulation.Remove(IsTimer)) _ofFrozenClock.Add(timer);
    }

    public void Thaw()
    {
        clock.Thaw(simulation.Now);
        if (clock.IsFrozen) return;
        foreach (var timer in _ofFrozenClock) Set(timer);
        _ofFrozenClock.Clear();
    }

    public void Drift(long ppm)
    {
        var timers = simulation.Remove(IsTimer);
        clock.Drift(simulation.Now, ppm);
        foreach (var (_, timer) in timers) Set(timer);
    }

    private bool IsTimer(Occurrence occurrence) => occurrence.Part == node && occurrence.Code == NodeInput.Timer;
}
