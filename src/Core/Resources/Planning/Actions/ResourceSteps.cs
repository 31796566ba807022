using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// The candidate steps of one primitive: demote and stop where it runs, and start and promote on its target node.
/// </summary>
internal sealed class ResourceSteps(Instance instance)
{
    public Instance Instance { get; } = instance;

    public ClusterAction[] Stops { get; set; } = [];

    /// <summary>
    /// Stops that cannot happen. They block the stops of the earlier members of the group, and nothing else. Order
    /// constraints refer to them by the task name "stay".
    /// </summary>
    public ClusterAction[] BlockedStops { get; set; } = [];

    public ClusterAction[] Demotes { get; set; } = [];

    public ClusterAction? Start { get; set; }

    public ClusterAction? Promote { get; set; }

    public bool IsMigrating { get; set; }

    /// <summary>Whether the agent is to reload changed parameters.</summary>
    public bool NeedsReload { get; set; }

    /// <summary>
    /// The node by which an order constraint pairs this instance with another instance on the same node. It is the
    /// target node, or else the first node on which the instance runs.
    /// </summary>
    public Node? Node => Instance.Target ?? Instance.RunningOn.FirstOrDefault();

    /// <summary>Returns the steps for a task name, as order constraints use it; none for an unknown name.</summary>
    public ClusterAction[] GetStepsForTask(string task) => task switch
    {
        "start" when Start is { } start => [start],
        "promote" when Promote is { } promote => [promote],
        "stop" => Stops,
        "stay" => BlockedStops,
        "demote" => Demotes,
        _ => [],
    };

    /// <summary>Returns the stop step on a node; null if the resource does not run there.</summary>
    public ClusterAction? FindStopOn(Node? node)
    {
        foreach (var stop in Stops)
            if (stop.Node == node)
                return stop;
        return null;
    }

    public void CheckInvariants()
    {
        Invariant.That(Instance.IsPrimitive);
        // There is at most one stop for each node that runs the resource or has leftovers of it.
        Invariant.That(Stops.Length <= Instance.RunningOn.Length + Instance.LeftoverNodes.Length);
    }
}
