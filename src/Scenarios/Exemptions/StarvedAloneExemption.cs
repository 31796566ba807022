using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts the repeated reset of a node that has quorum by itself, and is too slow to feed its watchdog. Such a reset
/// holds up no other node, and it is all that the cluster can do to end the load.
/// </summary>
internal sealed class StarvedAloneExemption(IServiceTruth truth)
{
    // The nodes that had a slow processor and quorum by themselves, when their daemons were last seen running.
    private NodeSet _starvedAlone;

    public static Exemption Definition { get; } = new(
        "starved-alone",
        "The only node of a view with quorum is too slow to feed its watchdog, also after a boot. It is reset each "
        + "time that it gets quorum, because it may serve only with an armed watchdog.");

    /// <summary>Called after each change, because a node that has been reset has no view to ask for.</summary>
    public void Update()
    {
        foreach (var node in truth.Cluster.MemberNodes.Where(truth.IsUp))
        {
            var hasQuorumAlone = truth.Quorate(node) && truth.ViewOf(node)?.Nodes == NodeSet.Of(node);
            if (hasQuorumAlone && truth.SlowNodes.Contains(node)) _starvedAlone += node;
            else _starvedAlone -= node;
        }
    }

    public bool ExcusesReset(NodeId node) => _starvedAlone.Contains(node) && truth.Exempts(Definition);
}
