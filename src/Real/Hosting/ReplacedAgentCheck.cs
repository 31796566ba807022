using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Checks a configuration change for agents that are replaced by ones which this node lacks. A mistyped agent would
/// stop a running resource, or disable a fence device. So a node objects if it has the current agent and lacks the new
/// one. If it lacks both, the resource or device is meant for other nodes.
/// </summary>
internal sealed class ReplacedAgentCheck(AgentHost agents, FenceRunner fenceRunner)
{
    /// <summary>Returns a message about the first new agent that is missing; null if there is none.</summary>
    public async Task<string?> FindMissingAsync(ClusterConfiguration current, ClusterConfiguration next)
    {
        var devices =
            current.Fencing.Join(next.Fencing, each => each.Id, each => each.Id, (old, device) => (old, device));
        foreach (var (old, device) in devices)
        {
            var replacesUsableAgent = old.Agent != device.Agent && fenceRunner.WhyNotUsable(old) is null;
            if (replacesUsableAgent && fenceRunner.WhyNotUsable(device) is { } why) return why;
        }

        var replaced =
            from old in current.Resources
            join resource in next.Resources on old.Id equals resource.Id
            where old.Agent != resource.Agent
            select (resource.Id, Old: old.Agent, New: resource.Agent);
        foreach (var (id, old, agent) in replaced.DistinctBy(each => (each.Old, each.New)))
            if (!await IsInstalledAsync(agent) && await IsInstalledAsync(old))
                return $"'{id}' could no longer run: {agent} is not installed; correct the name, or install it";
        return null;
    }

    private async Task<bool> IsInstalledAsync(string agent)
    {
        if (AgentName.TryParse(agent) is not { } name || agents.WhyNotRunnable(name) is not null) return false;
        if (!name.IsService) return true;
        // For a system service, the validate-all action reports whether it is installed.
        var run = await agents.RunAsync(new AgentInvocation(name, name.Type, "validate-all", AgentHost.DefaultTimeout));
        return !run.HasExited(AgentVerdict.NotInstalled);
    }
}
