using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Computes the longest time that a recovery may take with a given configuration. Invariant L11 (served-during-faults)
/// demands that a service is back within this time.
/// </summary>
internal static class RecoveryBound
{
    /// <summary>
    /// An upper bound on the sequential disk writes of a failover, including the election of a primary.
    /// </summary>
    private const int SequentialWrites = 60;

    /// <summary>
    /// Returns the recovery time of a service. It is the sum of the steps that may follow each other: fencing a lost
    /// node, detecting a failed resource, running the agents' actions, and writing to disks.
    /// </summary>
    /// <param name="syncTime">How long a write to a disk may take.</param>
    public static TimeSpan ForService(ClientService service, IServiceTruth truth, TimeSpan syncTime)
    {
        var cluster = truth.Cluster;
        // The resources of the service's groups, and of every group that constraints relate to them.
        var resources = service.Parts.SelectMany(part => RelatedGroups.Find(part.Group, cluster).Append(part.Group))
            .DistinctBy(group => group.Index).SelectMany(group => group.Members).ToList();
        var actionTicks = resources.Sum(each => GetActionTime(each, truth).Ticks);
        var nodeLossTime = truth.Configurations.Max(ForNodeLoss);
        return nodeLossTime + resources.Max(GetDetectionTime) + new TimeSpan(actionTicks) + SequentialWrites * syncTime;
    }

    /// <summary>The longest time until a lost node is noticed, outvoted and fenced.</summary>
    public static TimeSpan ForNodeLoss(ClusterConfiguration cluster)
    {
        var viewChangeTime = SettlingTracker.DecisionWindowFactor * (cluster.Timing.Token + cluster.Timing.Consensus);
        var witnessTimeout = cluster.Quorum.Witness?.Timeout ?? TimeSpan.Zero;
        // A degraded node loses its resources only after it has been degraded for the time SickNodeHandover.
        var detectionTime = viewChangeTime + witnessTimeout + cluster.Properties.SickNodeHandover;
        // These delays give one side a head start when both sides of a split try to fence each other.
        var fencingDelays = cluster.Properties.PriorityFencingDelay + PairHeadStart.GetDefaultHeadStart(cluster);
        // A node's fencing levels (sets of devices) are tried in turn. In the worst case, each level waits for the
        // longest delay of its devices, and then times out.
        var fencingTicksByNode = cluster.AllNodes.Select(node => cluster.LevelsOf(node).Sum(level =>
            (level.AttemptTimeout + level.Devices.Max(device => device.LongestDelay)).Ticks));
        return detectionTime + fencingDelays + new TimeSpan(fencingTicksByNode.Max());
    }

    /// <summary>The longest time until the monitors of a resource have reported it as failed.</summary>
    private static TimeSpan GetDetectionTime(Resource resource)
    {
        var requiredFailures = Math.Max(1, resource.Watch.Failures);
        var longestInterval = resource.Watch.Monitors.Select(each => each.Interval).Append(resource.Monitor).Max();
        return requiredFailures * longestInterval;
    }

    /// <summary>
    /// Returns the time allowed for a resource's agent actions: twice their usual duration, plus their timeouts if the
    /// agent is faulty.
    /// </summary>
    private static TimeSpan GetActionTime(Resource resource, IServiceTruth truth)
    {
        var agentModel = truth.Agents.Of(resource.Agent);
        AgentAction[] actions =
            [AgentAction.Monitor, AgentAction.Demote, AgentAction.Stop, AgentAction.Start, AgentAction.Promote];
        // High is the upper end of the action's usual duration.
        var normalTicks = actions.Sum(action => agentModel.Of(action).High.Ticks);
        var allowedTime = new TimeSpan(2 * normalTicks);
        if (!truth.IsAgentBroken(resource.Index)) return allowedTime;

        // The monitor, the stop, the start, and the stop after the failed start may each time out.
        return allowedTime + resource.MonitorTimeout + resource.StopTimeout + resource.StartTimeout
            + resource.StopTimeout;
    }
}
