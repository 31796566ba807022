using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Brings each resource of this node to its configured definition, as far as no other resource is concerned (paper
/// 4.7). Where nothing runs, it applies the definition and probes. What runs it reloads (RA API 1.1, "reload-agent").
/// Restarts and the stops of orphans are ordered by the coordinator.
/// </summary>
internal sealed class Reconciler(LocalResources resources, AgentCalls calls)
{
    public void OnReconfigured(Effects effects)
    {
        calls.OnRearranged();
        foreach (var resource in resources.All)
        {
            resource.NoteReported(effects);
            ApplyDefinition(resource, effects);
        }

        calls.ProbeUnknown(effects);
        ReloadOutdated(effects);
    }

    /// <summary>Called whenever the agent of the resource may have become free.</summary>
    public void GoOn(LocalResource resource, Effects effects)
    {
        if (resource is { IsGone: true, CallAction: AgentAction.Stop }) ProbeAliasesOf(resource, effects);
        if (ApplyDefinition(resource, effects)) calls.Probe(resource, effects);
        Reload(resource, effects);
    }

    /// <summary>Reloads wait for quorum, for the end of maintenance, and for <c>node-action-limit</c>.</summary>
    public void ReloadOutdated(Effects effects)
    {
        foreach (var resource in resources.All)
            if (resource.IsOutdated)
                Reload(resource, effects);
    }

    /// <summary>The coordinator takes the next report for the end of the reload.</summary>
    public void OnReloadWanted(LocalResource resource, Effects effects)
    {
        resource.RequestReload();
        Reload(resource, effects);
        if (resource.CallId == 0 || resource.State == ResourceState.Stopped) resources.Report(resource, effects);
    }

    public void OnStopOrphan(StopOrphan order, Effects effects)
    {
        if (resources.FindOrphan(order.Resource) is not { IsReleased: false } orphan
            || order.Action != StopOrphan.NextIn(orphan.State)) return;
        if (order.Action == AgentAction.Monitor) calls.CheckAgain(orphan, effects);
        else calls.StepDown(orphan, effects);
    }

    /// <summary>True if a probe is due.</summary>
    private bool ApplyDefinition(LocalResource resource, Effects effects)
    {
        if (resource.CallId != 0) return false;
        if (resource is { IsReleased: true } or { IsOrphan: true, IsGone: true })
        {
            resources.Forget(resource, effects);
            return false;
        }

        if (resource.IsGone)
        {
            resource.ApplyDefinition();
            resources.Store(resource, effects);
        }

        resource.TakeOtherWatch(effects);
        if (!resource.TryTakeDoubt()) return false;
        // What may come from another node is probed when the coordinator knows that nothing can come any more.
        var isDue = resource.State != ResourceState.Expected
            && resource is not { IsUnprobed: true, State: ResourceState.Stopped };
        if (isDue && resource.State != ResourceState.Unknown) resources.Enter(resource, ResourceState.Unknown, effects);
        else resources.Report(resource, effects);
        return isDue;
    }

    /// <summary>A resource that was renamed is found running under its new name, until its orphan is stopped.</summary>
    private void ProbeAliasesOf(LocalResource stopped, Effects effects)
    {
        foreach (var other in resources.All)
        {
            if (other is not { MayBeAlias: true, IsOrphan: false, IsOutdated: false }
                || other is { State: ResourceState.Unknown, CallId: 0 }
                || other.Applied.Agent != stopped.Applied.Agent) continue;
            other.Doubt();
            if (ApplyDefinition(other, effects)) calls.Probe(other, effects);
            else resources.Report(other, effects);
        }
    }

    private void Reload(LocalResource resource, Effects effects)
    {
        if (resource.CallId != 0) return;
        var mayApply = resources.IsQuorate && resources.IsManaged(resource)
            && calls.Reloading < resources.Configuration.Properties.NodeActionLimit;
        if (resource.TryBeginReload(mayApply, out var isDropped))
        {
            resources.Store(resource, effects);
            calls.Call(resource, AgentAction.Reload, TimeSpan.Zero, resource.Definition.StartTimeout, effects);
        }
        else if (isDropped)
        {
            resources.Report(resource, effects);
        }
    }
}
