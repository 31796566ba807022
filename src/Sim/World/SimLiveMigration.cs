using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The live migration of a resource from one machine to another. It needs a link and power at the target throughout,
/// but no daemon there.
/// </summary>
internal sealed class SimLiveMigration(World world, int resource, NodeId source, NodeId target)
{
    private readonly int _targetPowerGeneration = world.Nodes[target.Index].PowerGeneration;

    /// <summary>
    /// Whether the resource still runs at the source, and the target is reachable and has not lost its power.
    /// </summary>
    public bool CanComplete => world.Truth.IsPresent(resource, source)
        && world.Nodes[target.Index] is { HasBooted: true } targetNode
        && targetNode.PowerGeneration == _targetPowerGeneration
        && world.Network.AreConnected(source, target);

    public void Begin()
    {
        if (CanComplete) world.Truth.OnMigrationBegins(resource, source, target);
    }

    public void Complete()
    {
        if (CanComplete) world.Truth.OnMigrated(resource, source, target);
    }
}
