using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Simulates a suspended machine, or a virtual machine that its hypervisor has paused. Its daemon, agents and disk make
/// no progress, and packets to it are lost.
/// </summary>
/// <remarks>
/// The monotonic clock stops, as CLOCK_MONOTONIC does on Linux, so every timeout resumes where it was. The wall clock
/// has advanced when the machine wakes.
/// <para>
/// The machine still holds its resources, including addresses, and resumes them on waking without knowing that time has
/// passed. For the invariants they therefore stay active, and a node that wants them must first cut the machine's
/// power. A power cut ends the sleep.
/// </para>
/// </remarks>
internal sealed class MachineSuspension(World world, SimNode node)
{
    private readonly List<(long Time, ScheduledEvent Occurrence)> _heldEvents = [];
    private readonly List<Action> _deferredActions = [];
    private long _suspendedAt;

    public bool IsSuspended { get; private set; }

    public void Suspend()
    {
        IsSuspended = true;
        _suspendedAt = world.Simulation.Now;
        node.FreezeClock();
        _heldEvents.AddRange(world.Simulation.Remove(IsHeldDuringSleep));
    }

    public void Resume()
    {
        if (!IsSuspended) return;
        IsSuspended = false;
        var sleptTicks = world.Simulation.Now - _suspendedAt;
        foreach (var (time, occurrence) in _heldEvents) world.Simulation.ScheduleAt(time + sleptTicks, occurrence);
        _heldEvents.Clear();
        node.ThawClock();
        node.Clock.Jump(sleptTicks);
        foreach (var action in _deferredActions) action();
        _deferredActions.Clear();
    }

    /// <summary>Ends the sleep and discards the machine's pending events.</summary>
    public void Abort()
    {
        if (!IsSuspended) return;
        _heldEvents.Clear();
        _deferredActions.Clear();
        Resume();
    }

    /// <summary>
    /// Defers the action until the machine wakes, and returns true. Returns false if the machine is awake; the caller
    /// then acts itself.
    /// </summary>
    public bool TryDefer(Action action)
    {
        if (IsSuspended) _deferredActions.Add(action);
        return IsSuspended;
    }

    /// <summary>Whether the event waits for the machine to wake. A packet does not: it arrives and is lost.</summary>
    private bool IsHeldDuringSleep(ScheduledEvent occurrence)
    {
        // Part is the simulated object that handles the event.
        var part = occurrence.Part;
        if (part == node.Disk || part == node.Agents || part == node.Watchdog) return true;
        if ((part as SimKeeper)?.Node == node) return true;
        return part == node && occurrence.Code != NodeInput.Message;
    }
}
