using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The live migration of a resource from one machine to another. It needs a link and power at the target throughout,
/// but no daemon there.
/// </summary>
internal sealed class Journey(World world, int resource, NodeId source, NodeId target)
{
    private readonly int _generation = world.Nodes[target.Index].PowerGeneration;

    /// <summary>
    /// Whether the resource still runs at the source, and the target is reachable and has not lost its power.
    /// </summary>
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
