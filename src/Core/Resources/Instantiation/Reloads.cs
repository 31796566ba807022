using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Has agents take up changed parameters while their resources run (RA API 1.1, "reload-agent"). A resource whose agent
/// cannot is started anew.
/// </summary>
internal sealed class Reloads(LocalResources resources, AgentCalls calls)
{
    public void Take(LocalResource resource, Effects effects)
    {
        Invariant.That(resources.View is not null);
        // Only what starts from now on has the new parameters.
        resource.IsToReload = resource.State.IsRunning() || MayBeFoundRunning(resource)
            || resource.State is ResourceState.Starting or ResourceState.Promoting or ResourceState.Demoting;
        if (resource.CallId == 0) GoOn(resource, effects);
        else if (resource.State == ResourceState.Stopped) resources.Report(resource, effects);
    }

    /// <summary>A call of an agent has ended: the reload, or one that had to end first.</summary>
    public void OnCallEnded(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.CallId != reply.Id);
        if (resource.ReloadId == reply.Id) End(resource, reply, effects);
        OnAgentFree(resource, effects);
    }

    public void OnAgentFree(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.ReloadId == 0 || resource.ReloadId == resource.CallId);
        if (resource is { IsToReload: true, CallId: 0 }) GoOn(resource, effects);
    }

    private static bool MayBeFoundRunning(LocalResource resource) =>
        resource.State is ResourceState.Unknown or ResourceState.Expected;

    private void GoOn(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.CallId == 0);
        var isDue = resource.IsToReload && resource.State.IsRunning();
        resource.IsToReload &= MayBeFoundRunning(resource);
        if (!isDue)
        {
            resources.Report(resource, effects);
            return;
        }

        Invariant.That(resource.ReloadId == 0);
        calls.Call(resource, AgentAction.Reload, TimeSpan.Zero, resource.Definition.StartTimeout, effects);
        resource.ReloadId = resource.CallId;
    }

    private void End(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.ReloadId == reply.Id);
        resource.ReloadId = 0;
        if (!AgentVerdict.Exited(reply, AgentVerdict.Success) && resource.State.IsRunning())
        {
            resource.Blame(AgentAction.Reload, reply, ResourceBan.None);
            if (resource.Demands == OnFail.Ignore) resource.Demands = OnFail.Restart;
        }

        resources.Report(resource, effects);
    }
}
