using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// How long the agents may take to probe, stop and start a group and all that constraints tie to it, one by one.
/// </summary>
public static class RestartTime
{
    private static readonly AgentAction[] Actions =
        [AgentAction.Monitor, AgentAction.Demote, AgentAction.Stop, AgentAction.Start, AgentAction.Promote];

    /// <summary>Returns the sum of the longest modelled durations of all those actions.</summary>
    public static TimeSpan Of(ResourceGroup service, ClusterConfiguration cluster, AgentModels agents) => new((
        from tied in RelatedGroups.Find(service, cluster)
        from resource in tied.Members
        from action in Actions
        where tied.IsPromotable || action is not (AgentAction.Demote or AgentAction.Promote)
        select agents.Of(resource.Agent).Of(action).High.Ticks).Sum());
}
