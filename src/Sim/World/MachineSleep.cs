using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Simulates a suspended machine, or a virtual machine that its hypervisor has paused. Its daemon, agents and disk make
/// no progress, and packets to it are lost. Its monotonic clock stops, as CLOCK_MONOTONIC does on Linux, so every
/// timeout resumes where it was; the wall clock has advanced when it wakes. <para>The machine still holds its
/// resources, including addresses, and resumes them on waking without knowing that time has passed. For the invariants
/// they therefore stay active, and a node that wants them must first cut the machine's power. A power cut ends the
/// sleep.</para>
/// </summary>
internal sealed class MachineSleep(World world, SimNode node)
{
    private readonly List<(long Time, Occurrence Occurrence)> _held = [];
    private readonly List<Action> _afterwards = [];
    private long _since;

    public bool Lasts { get; private set; }

    public void Begin()
    {
        Lasts = true;
        _since = world.Simulation.Now;
        node.FreezeClock();
        _held.AddRange(world.Simulation.Remove(IsOfThisMachine));
    }

    public void End()
    {
        if (!Lasts) return;
        Lasts = false;
        var slept = world.Simulation.Now - _since;
        foreach (var (time, occurrence) in _held) world.Simulation.ScheduleAt(time + slept, occurrence);
        _held.Clear();
        node.ThawClock();
        node.Clock.Jump(slept);
        foreach (var action in _afterwards) action();
        _afterwards.Clear();
    }

    /// <summary>Ends the sleep and discards the machine's pending events.</summary>
    public void Break()
    {
        if (!Lasts) return;
        _held.Clear();
        _afterwards.Clear();
        End();
    }

    /// <summary>
    /// Defers the action until the machine wakes, and returns true. Returns false if the machine is awake; the caller
    /// then acts itself.
    /// </summary>
    public bool Postpones(Action action)
    {
        if (Lasts) _afterwards.Add(action);
        return Lasts;
    }

    /// <summary>Whether the event waits for the machine to wake. A packet does not: it arrives and is lost.</summary>
    private bool IsOfThisMachine(Occurrence occurrence)
    {
        var part = occurrence.Part;
        if (part == node.Disk || part == node.Agents || part == node.Watchdog) return true;
        if ((part as SimKeeper)?.Node == node) return true;
        return part == node && occurrence.Code != NodeInput.Message;
    }
}
