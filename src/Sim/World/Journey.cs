using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// A resource on its way from one machine to another, alive. It needs a link and the power of its target all the time,
/// but no daemon there.
/// </summary>
internal sealed class Journey(World world, int resource, NodeId source, NodeId target)
{
    private readonly int _generation = world.Nodes[target.Index].PowerGeneration;

    public bool CanArrive => world.Truth.IsActive(resource, source)
        && world.Nodes[target.Index] is { HasBooted: true } there && there.PowerGeneration == _generation
        && world.Network.AreConnected(source, target);

    public void Begin()
    {
        if (CanArrive) world.Truth.MoveBegins(resource, source, target);
    }

    public void End()
    {
        if (CanArrive) world.Truth.Moved(resource, source, target);
    }
}
