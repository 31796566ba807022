using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Brings each resource on this node to its configured definition, as far as that involves no other resource (paper
/// 4.7). A stopped resource gets the new definition and is probed. A running one is reloaded (RA API 1.1,
/// "reload-agent"). Restarts and the stops of orphans are requested by the coordinator.
/// </summary>
internal sealed class Reconciler(LocalResources resources, AgentCalls calls)
{
    public void OnReconfigured(Effects effects)
    {
        calls.OnRearranged();
        foreach (var resource in resources.All)
        {
            resource.NoteReported(effects);
            if (MayRunUnseen(resource)) resources.Enter(resource, ResourceState.Unknown, effects);
            ApplyDefinition(resource, effects);
        }

        calls.ProbeUnknown(effects);
        ReloadOutdated(effects);
    }

    /// <summary>Called whenever the agent of the resource may have become free.</summary>
    public void Advance(LocalResource resource, Effects effects)
    {
        var needsProbe = ApplyDefinition(resource, effects);
        if (needsProbe) calls.Probe(resource, effects);
        if (resource.Successor is { State: ResourceState.Unknown, CallId: 0, IsGone: false } successor)
            calls.Probe(successor, effects);
        Reload(resource, effects);
    }

    /// <summary>
    /// Reloads the outdated resources. A reload waits for quorum, for the end of maintenance, and for
    /// <c>node-action-limit</c>.
    /// </summary>
    public void ReloadOutdated(Effects effects)
    {
        foreach (var resource in resources.All)
            if (resource.IsOutdated)
                Reload(resource, effects);
    }

    /// <summary>
    /// Handles an operator's reload request. The coordinator treats the next report as the end of the reload.
    /// </summary>
    public void OnReloadWanted(LocalResource resource, Effects effects)
    {
        resource.RequestReload();
        Reload(resource, effects);
        if (resource.CallId == 0 || resource.State == ResourceState.Stopped) resources.Report(resource, effects);
    }

    public void OnStopOrphan(StopOrphan order, Effects effects)
    {
        if (resources.FindOrphan(order.Resource) is not { IsReleased: false } orphan
            || order.Action != StopOrphan.NextIn(orphan.State) || resources.IsAliasChanging(orphan)) return;
        if (order.Action == AgentAction.Monitor) calls.CheckAgain(orphan, effects);
        else calls.StepDown(orphan, effects);
    }

    /// <summary>
    /// Probes the resources that are managed again, or whose maintenance has ended. An operator may have moved them by
    /// hand, even to a node that was not under maintenance. Without a probe there they would run twice
    /// (a-service-that-was-moved-by-hand-runs-once).
    /// </summary>
    public void ProbeRegained(CareChanged last, CareChanged next, Effects effects)
    {
        var isAnyDue = false;
        foreach (var resource in resources.All)
        {
            // The nodes on which the cluster gets the resource back from the operators.
            var now = LeftAloneOn(resource, next);
            var regained = (resource.LeftAloneOn ?? LeftAloneOn(resource, last)) - now;
            resource.LeftAloneOn = now;
            // On a node that stayed managed, running resources were monitored, so only stopped ones need a probe.
            var isRegainedElsewhere =
                regained.Overlaps(resources.Configuration.AllNodes) && resource.State == ResourceState.Stopped;
            var hasLeftMaintenanceUnmanaged =
                last.IsUnderMaintenance && !resources.Care.IsUnderMaintenance && now.Contains(resources.Self);
            var isDue = regained.Contains(resources.Self) || isRegainedElsewhere || hasLeftMaintenanceUnmanaged;
            if (!isDue || resource.State.IsChanging()) continue;
            Doubt(resource, effects);
            isAnyDue = true;
        }

        if (isAnyDue) calls.ProbeUnknown(effects);
    }

    /// <summary>
    /// Probes the stopped resources while any node is under maintenance. That node may be lost or restart, and its
    /// resources are then recovered, although an operator may have moved them here
    /// (a-service-that-was-moved-by-hand-outlasts-its-former-node).
    /// </summary>
    public void ProbeBesideMaintenance(Effects effects)
    {
        if (resources.Care.Maintenance.IsEmpty || resources.IsLeaving) return;
        foreach (var resource in resources.All)
            if (resource is { State: ResourceState.Stopped, IsOrphan: false })
                Doubt(resource, effects);
        calls.ProbeUnknown(effects);
    }

    /// <summary>
    /// After the stop of an old instance, probes the new resources that may be the same thing, even through another
    /// agent. They may have been found running only because of the old one. They become unknown before its stop is
    /// reported, or the coordinator would start their dependents.
    /// </summary>
    public void DoubtAliasesOf(LocalResource ended, Effects effects)
    {
        if (ended.CallAction != AgentAction.Stop || !(ended.IsOrphan || ended.IsOutdated)) return;
        var aliases = Array.FindAll(resources.All, other =>
            other is { IsOrphan: false, IsOutdated: false } and not { State: ResourceState.Unknown, CallId: 0 }
            && (other == ended.Successor
                || (other.MayBeAlias && (other.IsNew || other.Applied.Agent == ended.Applied.Agent))));
        foreach (var alias in aliases) Doubt(alias, effects);
        if (aliases.Length > 0) calls.ProbeUnknown(effects);
    }

    /// <summary>
    /// Lets a renamed resource adopt its old instance, once its agent has found that under the new id. Some agents
    /// identify their instance by the id, and then the orphan is stopped instead. A probe of the orphan is awaited
    /// first, since its state decides (an-unmanaged-primary-is-renamed-without-a-restart).
    /// </summary>
    /// <param name="ended">The orphan or its successor, whichever had the call that has ended.</param>
    public void TryAdopt(LocalResource ended, Effects effects)
    {
        if ((ended.Successor ?? ended) is not { Predecessor: { } orphan, IsKnown: true } successor
            || orphan is { CallId: not 0, CallAction: AgentAction.Monitor }) return;
        var isAdopted = successor.TryAdopt();
        resources.Report(successor, effects);
        if (isAdopted) resources.Forget(orphan, effects);
        else if (resources.Numbered(orphan.Number) is not null) resources.Report(orphan, effects);
    }

    /// <summary>
    /// Applies pending changes of the definition if the agent is free. Returns true if a probe is due.
    /// </summary>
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

        resource.ApplyChangedWatch(effects);
        if (!resource.TryClearDoubt()) return false;
        // A resource that may be migrating here is probed only when the coordinator knows that it can no longer arrive.
        var isDue = resource.State != ResourceState.Expected
            && resource is not { IsUnprobed: true, State: ResourceState.Stopped };
        if (isDue && resource.State != ResourceState.Unknown) resources.Enter(resource, ResourceState.Unknown, effects);
        else resources.Report(resource, effects);
        return isDue;
    }

    /// <summary>
    /// Whether an operator may have started the resource here by hand with the previous definition. A probe with the
    /// new one would not find it (a-service-that-was-moved-by-hand-is-found-despite-a-change).
    /// </summary>
    private bool MayRunUnseen(LocalResource resource) =>
        resource is { IsOutdated: true, IsOrphan: false, IsUnprobed: false, State: ResourceState.Stopped, CallId: 0 }
        && LeftAloneOn(resource, resources.Care).Overlaps(resources.Configuration.AllNodes);

    private void Doubt(LocalResource resource, Effects effects)
    {
        resource.Doubt();
        var needsProbe = ApplyDefinition(resource, effects);
        if (!needsProbe) resources.Report(resource, effects);
    }

    /// <summary>The nodes on which an operator is free to start and stop the resource by hand.</summary>
    private NodeSet LeftAloneOn(LocalResource resource, CareChanged care)
    {
        var isClusterMaintenance = care.IsUnderMaintenance
            && (!care.Maintenance.Contains(resources.Self) || resources.Configuration.Properties.MaintenanceMode);
        if (isClusterMaintenance) return resources.Configuration.AllNodes;
        var isUnmanaged = !resource.IsOrphan && !care.IsManaged[resources.GroupOf(resource.Definition.Index).Index];
        return isUnmanaged ? resources.Configuration.AllNodes : care.Maintenance;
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
