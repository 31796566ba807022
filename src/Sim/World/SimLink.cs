using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>One direction between two nodes, with its own dice.</summary>
internal sealed class SimLink(World world, string name, LinkState state)
{
    private Dice? _routineDice;

    public LinkState State => state;

    public LinkQuality Quality => state.Quality;

    public bool IsCut => state.IsCut;

    public Dice Dice { get; } = new(world.Choices, "link", name);

    /// <summary>What looks at a packet's size and bits; null while all pass alike.</summary>
    public SimWire? Wire => SimWire.Matters(state.Quality) ? field ??= new SimWire(world, name) : null;

    /// <summary>Routine probes and keep-alives have their own stream, so they reshuffle no other messages.</summary>
    public Dice DiceFor(Message message) =>
        message is SizeProbe { IsRoutine: true } or KeepAlive
            ? _routineDice ??= new Dice(world.Choices, "probes", name)
            : Dice;
}
