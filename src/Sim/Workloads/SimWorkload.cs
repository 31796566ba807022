using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The base of workloads whose clients access the simulated world directly, and so cannot run on real nodes.
/// </summary>
internal abstract class SimWorkload(World world, Workload workload)
    : ClientWorkload(new SimClientStage(world), workload)
{
    public World World => world;

    protected sealed override void StartClient(NodeId node, RandomSource random) =>
        BeginOn(world.Nodes[node.Index], random);

    protected abstract void BeginOn(SimNode node, RandomSource random);
}
