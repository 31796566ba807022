using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>What may have to be done with one primitive: end where it is, and begin where it shall be.</summary>
internal sealed class ResourceSteps(Instance instance)
{
    public Instance Instance { get; } = instance;

    public ClusterAction[] Stops { get; set; } = [];

    /// <summary>Stops that will not happen. They hold the members before it in its group, and nothing else.</summary>
    public ClusterAction[] Stays { get; set; } = [];

    public ClusterAction[] Demotes { get; set; } = [];

    public ClusterAction? Start { get; set; }

    public ClusterAction? Promote { get; set; }

    public bool IsMigrating { get; set; }

    /// <summary>Its agent is to take over new parameters.</summary>
    public bool Reloads { get; set; }

    /// <summary>The node that matters for what is ordered on the same node.</summary>
    public Node? Node => Instance.Target ?? Instance.RunningOn.FirstOrDefault();

    public ClusterAction[] Of(string task) => task switch
    {
        "start" when Start is { } start => [start],
        "promote" when Promote is { } promote => [promote],
        "stop" => Stops,
        "stay" => Stays,
        "demote" => Demotes,
        _ => [],
    };

    /// <summary>Its stop on a node; null if it does not run there.</summary>
    public ClusterAction? StopOn(Node? node)
    {
        foreach (var stop in Stops)
            if (stop.Node == node)
                return stop;
        return null;
    }

    public void Check()
    {
        Invariant.That(Instance.IsPrimitive);
        Invariant.That(Stops.Length <= Instance.RunningOn.Length + Instance.Leftovers.Length);
    }
}
