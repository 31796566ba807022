using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>How long after its last fault a cluster may take to come together and to run its resources (L1).</summary>
internal static class ConvergenceBound
{
    // A monitor comes, an action hangs, and the next try hangs too.
    private const int Waits = 3;

    private static readonly TimeSpan Usual = TimeSpan.FromMinutes(3);

    /// <summary>Long timeouts and monitor intervals count only for a resource that a fault has struck.</summary>
    public static bool IsOver(TimeSpan sinceLastFault, ITruth truth)
    {
        var waited = sinceLastFault - truth.Cluster.Properties.FencingTimeout;
        if (waited <= Usual) return false;
        foreach (var resource in truth.Cluster.Resources)
            if (truth.Resource(resource.Index).IsDisturbed && waited <= Waits * WaitsOf(resource).Max())
                return false;
        return true;
    }

    private static TimeSpan[] WaitsOf(Resource resource) =>
    [
        resource.Monitor, resource.MonitorTimeout, resource.StartTimeout, resource.StopTimeout, resource.MigrateTimeout,
        resource.Watch.HeartbeatTimeout, .. resource.Watch.Monitors.Select(each => each.Interval + each.Timeout),
    ];
}
