using Ocf.Kernel;

namespace Ocf.Lab;

/// <summary>
/// Whether a cluster of either stack has finished reacting. Unlike a stable one, it may be split, or lack quorum.
/// </summary>
internal sealed class LabRest(LabCluster lab)
{
    private TimeSpan? _since;

    public bool IsAtRest => _since is not null;

    public TimeSpan Duration => lab.Loop.Age - _since ?? TimeSpan.Zero;

    /// <summary>The rest is so long that each monitor has run, and would have found a fault.</summary>
    public bool IsSettled => Duration > TimeSpan.FromSeconds(1) + lab.Deployed.Resources
        .SelectMany(each => each.Watch.Monitors.Select(monitor => monitor.Interval).Append(IntervalOf(each)))
        .DefaultIfEmpty().Max();

    /// <summary>A step has done something that the cluster may not have noticed yet.</summary>
    public void Disturb() => _since = null;

    /// <summary>True if a rest has begun or ended.</summary>
    public bool Check()
    {
        var up = lab.Cluster.AllNodes.Those(lab.Truth.IsUp);
        var isBusy = lab.Calls.IsBusy || lab.Truth.SwitchesAtWork > 0 || !lab.Truth.Booting.IsEmpty
            || lab.Changes.IsAtWork || (lab.Pacemaker?.Operator.IsAtWork ?? lab.Operator.IsAtWork)
            || up.Those(node => IsIdle(node, up)) != up;
        if (isBusy != IsAtRest) return false;
        _since = isBusy ? null : lab.Loop.Age;
        return true;
    }

    /// <summary>The export gives the monitor of a promoted instance a second more.</summary>
    private static TimeSpan IntervalOf(Resources.Resource resource) =>
        resource.Monitor + TimeSpan.FromSeconds(resource.IsPromotable ? 1 : 0);

    /// <summary>Its view has just the nodes that it can reach, and their coordinator has nothing to do.</summary>
    private bool IsIdle(NodeId node, NodeSet up) =>
        lab.Truth.ViewOf(node) is { } view && !lab[node].IsPaused
        && view.Nodes == up.Those(other => other == node || lab.Network.Cables.AreConnected(node, other))
        && (lab.Truth.ReportOf(view.Coordinator).IsIdle || (lab.Pacemaker is null && !lab.Truth.Quorate(node)));
}
