using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Computes the longest time that a recovery may take with a given configuration, for L11.</summary>
internal static class RecoveryBound
{
    /// <summary>
    /// An upper bound on the sequential disk writes of a failover, including the election of a primary.
    /// </summary>
    private const int SequentialWrites = 60;

    /// <summary>The sum of what may come one after another: detection, fencing, and the actions of agents.</summary>
    /// <param name="syncTime">How long a write to a disk may take.</param>
    public static TimeSpan ForService(ClientService service, IServiceTruth truth, TimeSpan syncTime)
    {
        var cluster = truth.Cluster;
        var resources = service.Parts.SelectMany(part => RelatedGroups.Find(part.Group, cluster).Append(part.Group))
            .DistinctBy(group => group.Index).SelectMany(group => group.Members).ToList();
        var actionTicks = resources.Sum(each => GetActionTime(each, truth).Ticks);
        var nodeLossTime = truth.Configurations.Max(ForNodeLoss);
        return nodeLossTime + resources.Max(GetDetectionTime) + new TimeSpan(actionTicks) + SequentialWrites * syncTime;
    }

    /// <summary>The longest time until a lost node is noticed, outvoted and fenced.</summary>
    public static TimeSpan ForNodeLoss(ClusterConfiguration cluster)
    {
        var detection = SettlingTracker.DecisionWindowFactor * (cluster.Timing.Token + cluster.Timing.Consensus)
            + (cluster.Quorum.Witness?.Timeout ?? TimeSpan.Zero) + cluster.Properties.SickNodeHandover;
        var delays = cluster.Properties.PriorityFencingDelay + PairHeadStart.GetDefault(cluster);
        var fencingTicksByNode = cluster.AllNodes.Select(node => cluster.LevelsOf(node).Sum(level =>
            (level.AttemptTimeout + level.Devices.Max(device => device.LongestDelay)).Ticks));
        return detection + delays + new TimeSpan(fencingTicksByNode.Max());
    }

    /// <summary>The longest time until the monitors of a resource have reported it as failed.</summary>
    private static TimeSpan GetDetectionTime(Resource resource) => Math.Max(1, resource.Watch.Failures)
        * resource.Watch.Monitors.Select(each => each.Interval).Append(resource.Monitor).Max();

    /// <summary>
    /// Returns the time allowed for a resource's agent actions: twice their usual duration, plus their timeouts if the
    /// agent is faulty.
    /// </summary>
    private static TimeSpan GetActionTime(Resource resource, IServiceTruth truth)
    {
        var model = truth.Agents.Of(resource.Agent);
        AgentAction[] actions =
            [AgentAction.Monitor, AgentAction.Demote, AgentAction.Stop, AgentAction.Start, AgentAction.Promote];
        var normalTicks = actions.Sum(action => model.Of(action).High.Ticks);
        var allowedTime = new TimeSpan(2 * normalTicks);
        if (!truth.IsAgentBroken(resource.Index)) return allowedTime;

        // The monitor, the stop, the start, and the stop after the failed start may each time out.
        return allowedTime + resource.MonitorTimeout + resource.StopTimeout + resource.StartTimeout
            + resource.StopTimeout;
    }
}
