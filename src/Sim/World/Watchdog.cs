using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The watchdog of a machine: resets it unless it is told again in time, whatever became of the process that told it.
/// It counts by itself, and not by the clock of the node. It stands still only with the whole machine.
/// As on Linux it counts whole seconds, and is also fed when it is opened and when the process that holds it ends.
/// </summary>
internal sealed class Watchdog(World world, SimNode node) : IWorldPart
{
    private const int Boots = 1;

    private long _number;
    private long _timeout;
    private bool _isOpen;
    private bool _isResetting;

    public NodeId? Owner => node.Id;

    public void Do(int component, PowerCall call)
    {
        var outcome = _isResetting || call.Action == PowerAction.Off ? PowerOutcome.Off : PowerOutcome.On;
        node.Schedule(0, NodeInput.Reply, component, new PowerReply(call.Id, outcome, ""));
        if (_isResetting) return;
        _number++;
        var seconds = call.Action == PowerAction.Off ? 1 : Math.Max(1, call.Timeout.Ticks / TimeSpan.TicksPerSecond);
        _timeout = seconds * TimeSpan.TicksPerSecond;
        (_isOpen, _isResetting) = (call.Action != PowerAction.On, call.Action == PowerAction.Off);
        if (_isOpen) Feed();
    }

    public void LoseDaemon()
    {
        if (_isOpen) Feed();
        (_isOpen, _isResetting) = (false, false);
    }

    /// <summary>The others wait until the node must have been reset, so whatever ended it is as good as that.</summary>
    public void LosePower()
    {
        _number++;
        if (!world.Configuration.LevelsOf(node.Id).Any(level => level.Devices.Any(device => device.IsWatchdog))) return;
        var off = new FencingEntry(world.Simulation.Now, FencingKind.Answered, node.Id, node.Id, PowerOutcome.Off);
        world.Truth.Note(off);
    }

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Number != _number) return;
        if (occurrence.Code == Boots)
        {
            if (!world.Power.AreSuppliesCut(node.Id)) node.PowerOn();
            return;
        }

        node.PowerOff("is reset by its watchdog");
        world.Simulation.Schedule(TimeSpan.TicksPerMillisecond, new Occurrence(this, Boots, Number: _number));
    }

    private void Feed() => world.Simulation.Schedule(_timeout, new Occurrence(this, 0, Number: ++_number));
}
