using Ocf.Kernel;

namespace Ocf.Lab;

/// <summary>
/// Tracks whether the cluster (Ocf or Pacemaker) is at rest, which means that it has finished reacting. Unlike a stable
/// cluster, a cluster at rest may be split or lack quorum.
/// </summary>
internal sealed class LabRestTracker(LabCluster lab)
{
    // When the current rest period began, on the clock lab.Loop.Age. Null while the cluster is busy.
    private TimeSpan? _atRestSince;

    public bool IsAtRest => _atRestSince is not null;

    /// <summary>How long the cluster has been at rest; zero if it is not.</summary>
    public TimeSpan Duration => (lab.Loop.Age - _atRestSince) ?? TimeSpan.Zero;

    /// <summary>Whether the cluster has been at rest long enough for every monitor to run and find any fault.</summary>
    public bool IsSettled => Duration > TimeSpan.FromSeconds(1) + LongestMonitorInterval;

    /// <summary>The longest interval of any resource's ordinary monitor or additional monitors.</summary>
    private TimeSpan LongestMonitorInterval => lab.Deployed.Resources
        .SelectMany(each => each.Watch.Monitors.Select(monitor => monitor.Interval).Append(GetMonitorInterval(each)))
        .DefaultIfEmpty().Max();

    /// <summary>
    /// Restarts the rest period, because a step did something that the cluster may not have noticed yet.
    /// </summary>
    public void RestartRestPeriod() => _atRestSince = null;

    /// <summary>Updates the state, and returns true if a rest period has just begun or ended.</summary>
    public bool Update()
    {
        var up = lab.Cluster.AllNodes.Where(lab.Truth.IsUp);
        // The cluster is busy during an agent call, a fencing request, a boot, a change of the configuration or an
        // operator command, and while any node is not idle.
        var isBusy = lab.Calls.IsBusy
            || lab.Truth.PendingSwitchRequests > 0
            || !lab.Truth.Booting.IsEmpty
            || lab.Changes.IsBusy
            || (lab.Pacemaker?.Operator.IsBusy ?? lab.Operator.IsBusy)
            || !AreAllIdle(up);
        var wasBusy = !IsAtRest;
        if (isBusy == wasBusy) return false;
        _atRestSince = isBusy ? null : lab.Loop.Age;
        return true;
    }

    /// <summary>
    /// Returns the interval of a resource's ordinary monitor. For a promotable resource it adds a second, as the export
    /// to Pacemaker does for the monitor of the promoted instance.
    /// </summary>
    private static TimeSpan GetMonitorInterval(Resources.Resource resource) =>
        resource.Monitor + TimeSpan.FromSeconds(resource.IsPromotable ? 1 : 0);

    private bool AreAllIdle(NodeSet up) => up.Where(node => IsIdle(node, up)) == up;

    /// <summary>
    /// Whether the node's view holds exactly the nodes that it can reach, and the view's coordinator has nothing to do.
    /// </summary>
    private bool IsIdle(NodeId node, NodeSet up)
    {
        if (lab.Truth.ViewOf(node) is not { } view || lab[node].IsPaused) return false;
        var reachable = up.Where(other => other == node || lab.Network.Cables.AreConnected(node, other));
        if (view.Nodes != reachable) return false;
        // Under Ocf, a partition without quorum counts as idle.
        return lab.Truth.ReportOf(view.Coordinator).IsIdle || (lab.Pacemaker is null && !lab.Truth.Quorate(node));
    }
}
