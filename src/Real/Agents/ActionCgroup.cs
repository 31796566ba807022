using System.IO.Hashing;
using System.Text;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// The control group of one action, below that of its resource (paper 4.4.1). So the timeout of a monitor ends all that
/// the monitor has started and leaves the service alone, and a stop ends both.
/// </summary>
internal sealed record ActionCgroup(Cgroup OfResource, Cgroup OfAction)
{
    /// <summary>Null where this process can make no control groups.</summary>
    /// <param name="home">Tells the nodes of one machine apart, and is the same in the next incarnation.</param>
    public static ActionCgroup? TryCreate(string home, string instance)
    {
        var name = $"ocf-{Crc32.HashToUInt32(Encoding.UTF8.GetBytes(home)):x8}-{instance}";
        if (Cgroup.Own?.Below(name) is not { } resource) return null;
        var action = resource.Below($"{Guid.NewGuid():N}");
        if (action.TryCreate()) return new ActionCgroup(resource, action);
        resource.TryRemove();
        return null;
    }

    /// <summary>Ends what the action must not leave behind. A stop has failed if a process survives that.</summary>
    public async Task EndAsync(string action, AgentRun run, Action<AgentRun> done)
    {
        if (run.Outcome != AgentOutcome.Exited) await OfAction.KillAsync().ConfigureAwait(false);
        var hasStopped = action == AgentAction.Stop.Word() && run.HasExited(AgentVerdict.Success);
        if (hasStopped && !await OfResource.KillAsync().ConfigureAwait(false))
            run = run with { Outcome = AgentOutcome.TimedOut, Reason = "a process of the resource cannot be killed" };
        OfResource.TryRemove();
        done(run);
    }
}
