using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>One direction of the link between two nodes, with its own random stream.</summary>
internal sealed class SimLink(World world, string name, LinkState state)
{
    private RandomSource? _routineRandom;

    public LinkState State => state;

    public LinkQuality Quality => state.Quality;

    public bool IsCut => state.IsCut;

    public RandomSource RandomSource { get; } = new(world.Choices, "link", name);

    /// <summary>The model of faults that depend on a packet's size or bits; null while the link has none.</summary>
    public SimWire? Wire => SimWire.IsNeededFor(state.Quality) ? field ??= new SimWire(world, name) : null;

    /// <summary>
    /// Returns the random stream for a message. Routine probes and keep-alives have their own, so that they do not
    /// shift the choices for other messages.
    /// </summary>
    public RandomSource RandomSourceFor(Message message) =>
        message is SizeProbe { IsRoutine: true } or KeepAlive
            ? _routineRandom ??= new RandomSource(world.Choices, "probes", name)
            : RandomSource;
}
