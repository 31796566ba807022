using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Estimates the longest time that restarting a resource group can take in a simulated run. It assumes that the agents
/// probe, stop and start, one by one, each resource of the group and of every group that constraints link to it.
/// </summary>
public static class RestartTime
{
    private static readonly AgentAction[] Actions =
        [AgentAction.Monitor, AgentAction.Demote, AgentAction.Stop, AgentAction.Start, AgentAction.Promote];

    /// <summary>Returns the sum of the longest durations that the agent models allow for those actions.</summary>
    public static TimeSpan Of(ResourceGroup service, ClusterConfiguration cluster, AgentModels agents)
    {
        var longestDurationsInTicks =
            from relatedGroup in RelatedGroups.Find(service, cluster)
            from resource in relatedGroup.Members
            from action in Actions
            where relatedGroup.IsPromotable || action is not (AgentAction.Demote or AgentAction.Promote)
            let durationRange = agents.Of(resource.Agent).Of(action)
            select durationRange.High.Ticks;
        return new TimeSpan(longestDurationsInTicks.Sum());
    }
}
