using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The coverage probes for the resource manager's decisions. A probe here is a counter that shows in the coverage
/// report whether simulated runs have reached a situation.
/// </summary>
public static class ManagerProbes
{
    /// <summary>A node has learned that another node has left the cluster cleanly.</summary>
    public static Probe NodeLetGo { get; } = new("manager: let a drained node go");

    /// <summary>A resource was restarted on the same node.</summary>
    public static Probe RestartInPlace { get; } = new("manager: recovered in place");

    /// <summary>A resource was stopped cleanly on one node, and then started on another.</summary>
    public static Probe MovedInOrder { get; } = new("manager: moved after a stop");

    /// <summary>A resource was moved by live migration.</summary>
    public static Probe MovedAlive { get; } = new("manager: moved alive");

    /// <summary>A resource was started on another node, although its previous node had not stopped it.</summary>
    public static Probe TakenOver { get; } = new("manager: taken over from a lost node");

    internal static Probe Detached { get; } = Probe.Of<LeftCluster>("manager: a node detached", left => left.Detaches);

    public static IReadOnlyList<Probe> All { get; } =
    [
        NodeLetGo, RestartInPlace, MovedInOrder, MovedAlive, TakenOver, Detached,
    ];
}
