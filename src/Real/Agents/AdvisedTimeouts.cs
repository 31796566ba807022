using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// The timeouts that an agent asks for in its meta-data. For a systemd unit these follow from the unit's own limits.
/// </summary>
internal static class AdvisedTimeouts
{
    /// <summary>
    /// The minimum timeout for a new service resource, as in pcs. A unit's own limit applies to each step of a stop, so
    /// a short one needs a margin.
    /// </summary>
    private static readonly TimeSpan MinServiceTimeout = TimeSpan.FromSeconds(100);

    /// <summary>
    /// Returns the timeout options for which the agent advises more than the default, with the advised values.
    /// </summary>
    public static IEnumerable<(string Option, TimeSpan Timeout)> ForNewResource(AgentName name, AgentDescription agent)
    {
        var defaults = ResourceOptions.GetDefaultsForAgent(name.ToString());
        foreach (var option in ResourceOptions.Operations.Options)
        {
            if (option.Type is not DurationType type) continue;
            // One option may limit several actions, so use the longest timeout that is advised for any of them.
            if (type.TimeoutActions.Max(agent.TimeoutOf) is not { } advised) continue;
            if (name.IsService && advised < MinServiceTimeout) advised = MinServiceTimeout;
            if (advised > (TimeSpan)option.GetValue(defaults)) yield return (option.Name, advised);
        }
    }

    /// <summary>
    /// Returns the stop timeout that the agent advises, if the resource's is shorter; otherwise null. For a promotable
    /// resource the advised demote timeout counts too.
    /// </summary>
    public static TimeSpan? FindUnmetStopTimeout(Resource resource, AgentDescription agent)
    {
        TimeSpan?[] advised = [agent.TimeoutOf("stop"), resource.IsPromotable ? agent.TimeoutOf("demote") : null];
        return advised.Max() is { } longest && longest > resource.StopTimeout ? longest : null;
    }
}
