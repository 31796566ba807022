using System.IO.Hashing;
using System.Text;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// The control group of one agent action, nested in that of its resource (paper 4.4.1). A monitor's timeout thus kills
/// everything that the monitor started and leaves the service alone, while a stop kills both.
/// </summary>
/// <param name="ResourceGroup">The control group of the resource instance.</param>
/// <param name="ActionGroup">The control group of this action, a child of the resource's.</param>
internal sealed record ActionCgroup(Cgroup ResourceGroup, Cgroup ActionGroup)
{
    /// <summary>
    /// Creates the control group for an action; returns null if this process cannot create control groups.
    /// </summary>
    /// <param name="home">
    /// The node's folder, which distinguishes the nodes of one machine and stays the same across incarnations.
    /// </param>
    public static ActionCgroup? TryCreate(string home, string instance)
    {
        var name = $"ocf-{Crc32.HashToUInt32(Encoding.UTF8.GetBytes(home)):x8}-{instance}";
        if (Cgroup.Current?.GetChild(name) is not { } resource) return null;
        var action = resource.GetChild($"{Guid.NewGuid():N}");
        if (action.TryCreate()) return new ActionCgroup(resource, action);
        resource.TryRemove();
        return null;
    }

    /// <summary>
    /// Kills the processes that the action must not leave behind, and then reports the result. A stop counts as failed
    /// if a process survives.
    /// </summary>
    public async Task EndAsync(string action, AgentRun run, Action<AgentRun> onCompleted)
    {
        if (run.Outcome != AgentOutcome.Exited) await ActionGroup.KillAsync().ConfigureAwait(false);
        var hasStopped = action == AgentAction.Stop.Word() && run.HasExited(AgentVerdict.Success);
        if (hasStopped && !await ResourceGroup.KillAsync().ConfigureAwait(false))
            run = run with { Outcome = AgentOutcome.TimedOut, Reason = "a process of the resource cannot be killed" };
        // This removes the control groups of the resource and of its actions, but only those that are empty.
        ResourceGroup.TryRemove();
        onCompleted(run);
    }
}
