using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Brings each resource on this node to its configured definition, as far as that involves no other resource (paper
/// 4.7). A stopped resource gets the new definition and is probed. A running one is reloaded (RA API 1.1,
/// "reload-agent"). Restarts and the stops of orphans are requested by the coordinator.
/// </summary>
/// <remarks>
/// <para>
/// A resource is "outdated" while its instance runs with an older definition than the configured one. An "orphan" was
/// deleted from the configuration and may still run. Either is "gone" once nothing of it runs.
/// </para>
/// <para>
/// Suppose that the running resource <c>web</c> is renamed to <c>site</c>. Then <c>web</c> is an orphan and the
/// "predecessor" of <c>site</c>, and <c>site</c> is its "successor". A probe of <c>site</c> may find the instance of
/// <c>web</c>, which makes <c>site</c> an "alias": a second name for that instance.
/// </para>
/// <para>A resource's agent is "free" while no call is in progress, which a <c>CallId</c> of zero shows.</para>
/// </remarks>
internal sealed class DefinitionReconciler(LocalResources resources, AgentCalls calls)
{
    public void OnReconfigured(Effects effects)
    {
        calls.OnResourcesReindexed();
        foreach (var resource in resources.All)
        {
            // Let the resource store the failures that the change has cleared or moved. Despite the method's name, no
            // report is sent.
            resource.OnStatusReported(effects);
            if (MayRunWithOldDefinition(resource)) resources.EnterState(resource, ResourceState.Unknown, effects);
            ApplyPendingChanges(resource, effects);
        }

        calls.ProbeUnknown(effects);
        ReloadOutdated(effects);
    }

    /// <summary>Called whenever the agent of the resource may have become free.</summary>
    public void Advance(LocalResource resource, Effects effects)
    {
        var needsProbe = ApplyPendingChanges(resource, effects);
        if (needsProbe) calls.Probe(resource, effects);
        // A successor is not probed while its predecessor's agent is busy, so its probe may be due now.
        if (resource.Successor is { State: ResourceState.Unknown, CallId: 0, IsOldInstanceGone: false } successor)
            calls.Probe(successor, effects);
        ReloadIfNeeded(resource, effects);
    }

    /// <summary>
    /// Reloads the outdated resources. A reload waits for quorum, for the end of maintenance, and for
    /// <c>node-action-limit</c>.
    /// </summary>
    public void ReloadOutdated(Effects effects)
    {
        foreach (var resource in resources.All)
            if (resource.IsOutdated)
                ReloadIfNeeded(resource, effects);
    }

    /// <summary>
    /// Handles an operator's reload request. The coordinator treats the next report as the end of the reload.
    /// </summary>
    public void OnReloadRequested(LocalResource resource, Effects effects)
    {
        resource.RequestReload();
        ReloadIfNeeded(resource, effects);
        // If a call is in progress, its end causes the report. A stopped resource is not reloaded, so it reports now.
        if (resource.CallId == 0 || resource.State == ResourceState.Stopped) resources.ReportStatus(resource, effects);
    }

    /// <summary>
    /// Carries out the coordinator's next step towards stopping an orphan: a probe, a demotion or the stop. Ignores a
    /// request that no longer fits the orphan's state.
    /// </summary>
    public void OnStopOrphan(StopOrphan request, Effects effects)
    {
        if (resources.FindOrphan(request.Resource) is not { IsLeftRunning: false } orphan) return;
        // Also wait while an agent changes what may be the orphan's instance under another id. The
        // coordinator repeats its request.
        if (request.Action != StopOrphan.GetNextAction(orphan.State) || resources.IsAliasChanging(orphan)) return;
        if (request.Action == AgentAction.Monitor) calls.ProbeAgain(orphan, effects);
        else calls.DemoteOrStop(orphan, effects);
    }

    /// <summary>
    /// Probes the resources that are managed again, or whose maintenance has ended. An operator may have moved them by
    /// hand, even to a node that was not under maintenance. Without a probe there they would run twice
    /// (scenario <c>a-service-that-was-moved-by-hand-runs-once</c>). The two <see cref="CareChanged"/> values say which
    /// resources are unmanaged and which nodes are under maintenance, before and after the change.
    /// </summary>
    public void ProbeManagedAgain(CareChanged previous, CareChanged next, Effects effects)
    {
        var isAnyProbeNeeded = false;
        foreach (var resource in resources.All)
        {
            // The nodes on which operators were free to handle the resource by hand, and no longer are.
            var unmanagedOn = GetUnmanagedNodes(resource, next);
            var previouslyUnmanagedOn = resource.UnmanagedOnNodes ?? GetUnmanagedNodes(resource, previous);
            var managedAgainOn = previouslyUnmanagedOn - unmanagedOn;
            resource.UnmanagedOnNodes = unmanagedOn;

            // On a node that stayed managed, running resources were monitored, so only stopped ones need a probe.
            var isManagedAgainElsewhere =
                managedAgainOn.Overlaps(resources.Configuration.AllNodes) && resource.State == ResourceState.Stopped;

            // This node's maintenance has ended, but the resource itself stays unmanaged. Nothing has monitored it.
            var hasLeftMaintenanceUnmanaged =
                previous.IsUnderMaintenance && !resources.ManagementState.IsUnderMaintenance
                    && unmanagedOn.Contains(resources.Self);

            var needsProbe =
                managedAgainOn.Contains(resources.Self) || isManagedAgainElsewhere || hasLeftMaintenanceUnmanaged;
            if (!needsProbe || resource.State.IsChanging()) continue;
            RequestProbe(resource, effects);
            isAnyProbeNeeded = true;
        }

        if (isAnyProbeNeeded) calls.ProbeUnknown(effects);
    }

    /// <summary>
    /// Probes the stopped resources while any node is under maintenance. Suppose that an operator moves a service by
    /// hand from n1, which is under maintenance, to this node. If n1 is then lost or restarts, the service is recovered
    /// although it runs here (scenario <c>a-service-that-was-moved-by-hand-outlasts-its-former-node</c>).
    /// </summary>
    public void ProbeStoppedDuringMaintenance(Effects effects)
    {
        if (resources.ManagementState.Maintenance.IsEmpty || resources.IsLeaving) return;
        foreach (var resource in resources.All)
            if (resource is { State: ResourceState.Stopped, IsOrphan: false })
                RequestProbe(resource, effects);
        calls.ProbeUnknown(effects);
    }

    /// <summary>
    /// After the stop of an orphan or outdated instance, probes the resources that may be its aliases, even through
    /// another agent. For example, two resources that name the same mount are both found running, and stopping one ends
    /// both. The aliases become unknown before the stop is reported. Otherwise the coordinator would still consider
    /// them running, and start their dependents.
    /// </summary>
    public void ProbePossibleAliases(LocalResource stopped, Effects effects)
    {
        if (stopped.CallAction != AgentAction.Stop || !(stopped.IsOrphan || stopped.IsOutdated)) return;
        var aliases = Array.FindAll(resources.All, other => MayHaveEndedWith(other, stopped));
        foreach (var alias in aliases) RequestProbe(alias, effects);
        if (aliases.Length > 0) calls.ProbeUnknown(effects);
    }

    /// <summary>Whether the stop may also have ended the instance that was found for the other resource.</summary>
    private static bool MayHaveEndedWith(LocalResource other, LocalResource stopped)
    {
        if (other.IsOrphan || other.IsOutdated) return false;
        var isProbeStillToCome = other is { State: ResourceState.Unknown, CallId: 0 };
        if (isProbeStillToCome) return false;
        if (other == stopped.Successor) return true;

        // Any other resource is a suspect until it has been seen stopped (MayBeAlias), if it was added while orphans
        // existed or uses the same agent.
        return other.MayBeAlias
            && (other.IsNewSinceOrphans || other.AppliedDefinition.Agent == stopped.AppliedDefinition.Agent);
    }

    /// <summary>
    /// Lets a renamed resource adopt the running instance of its orphan, once a probe under the new id has found that
    /// instance. Some agents identify their instance by the id and find nothing, and then the orphan is stopped
    /// instead. If the orphan is being probed, the decision waits for the result, because adoption requires both to be
    /// in the same state (scenario <c>an-unmanaged-primary-is-renamed-without-a-restart</c>).
    /// </summary>
    /// <param name="resource">The orphan or its successor, whichever had the call that has ended.</param>
    public void AdoptRenamedInstance(LocalResource resource, Effects effects)
    {
        var successor = resource.Successor ?? resource;
        if (successor.Predecessor is not { } orphan || !successor.IsStateKnown) return;
        var isOrphanBeingProbed = orphan is { CallId: not 0, CallAction: AgentAction.Monitor };
        if (isOrphanBeingProbed) return;
        var isAdopted = successor.TryAdoptPredecessor();
        resources.ReportStatus(successor, effects);
        if (isAdopted)
        {
            resources.ForgetOrphan(orphan, effects);
            return;
        }

        var isOrphanStillTracked = resources.FindByNumber(orphan.Number) is not null;
        if (isOrphanStillTracked) resources.ReportStatus(orphan, effects);
    }

    /// <summary>
    /// Applies pending changes of the definition if the agent is free. Returns true if a probe is due.
    /// </summary>
    private bool ApplyPendingChanges(LocalResource resource, Effects effects)
    {
        if (resource.CallId != 0) return false;

        // Forget an orphan that is gone, or that is to be left running because it was unmanaged.
        if (resource is { IsLeftRunning: true } or { IsOrphan: true, IsOldInstanceGone: true })
        {
            resources.ForgetOrphan(resource, effects);
            return false;
        }

        // Nothing runs with the old definition any more, so the configured one can replace it.
        if (resource.IsOldInstanceGone)
        {
            resource.SwitchToConfiguredDefinition();
            resources.StoreDefinition(resource, effects);
        }

        resource.ApplyMonitorChange(effects);
        if (!resource.TryClearProbeRequest()) return false;

        // A resource that may be migrating here is probed only when the coordinator knows that it can no longer arrive.
        var mayArriveByMigration = resource.State == ResourceState.Expected;
        var needsProbe = !mayArriveByMigration
            && resource is not { IsProbingDisabled: true, State: ResourceState.Stopped };
        if (needsProbe && resource.State != ResourceState.Unknown)
            resources.EnterState(resource, ResourceState.Unknown, effects);
        else resources.ReportStatus(resource, effects);
        return needsProbe;
    }

    /// <summary>
    /// Whether an operator may have started the resource here by hand with the previous definition. A probe with the
    /// new definition would not find it (scenario <c>a-service-that-was-moved-by-hand-is-found-despite-a-change</c>).
    /// </summary>
    private bool MayRunWithOldDefinition(LocalResource resource) =>
        resource
            is { IsOutdated: true, IsOrphan: false, IsProbingDisabled: false, State: ResourceState.Stopped, CallId: 0 }
        && GetUnmanagedNodes(resource, resources.ManagementState).Overlaps(resources.Configuration.AllNodes);

    /// <summary>Marks the resource for a probe. The caller starts the probes with <c>ProbeUnknown</c>.</summary>
    private void RequestProbe(LocalResource resource, Effects effects)
    {
        resource.RequestProbe();
        var needsProbe = ApplyPendingChanges(resource, effects);
        if (!needsProbe) resources.ReportStatus(resource, effects);
    }

    /// <summary>The nodes on which an operator is free to start and stop the resource by hand.</summary>
    private NodeSet GetUnmanagedNodes(LocalResource resource, CareChanged managementState)
    {
        // IsUnderMaintenance is also set if only this node is under maintenance. It stands for the whole cluster if
        // this node is not listed individually, or if the cluster file says so.
        var isClusterMaintenance = managementState.IsUnderMaintenance
            && (!managementState.Maintenance.Contains(resources.Self)
                || resources.Configuration.Properties.MaintenanceMode);
        if (isClusterMaintenance) return resources.Configuration.AllNodes;
        var isUnmanaged =
            !resource.IsOrphan && !managementState.IsManaged[resources.GetGroup(resource.Definition.Index).Index];
        return isUnmanaged ? resources.Configuration.AllNodes : managementState.Maintenance;
    }

    private void ReloadIfNeeded(LocalResource resource, Effects effects)
    {
        if (resource.CallId != 0) return;
        var mayApplyChangedParameters = resources.MayManageResources && resources.IsManaged(resource)
            && calls.PendingReloadCount < resources.Configuration.Properties.NodeActionLimit;
        if (resource.TryBeginReload(mayApplyChangedParameters, out var isRequestDropped))
        {
            resources.StoreDefinition(resource, effects);
            calls.CallAgent(resource, AgentAction.Reload, TimeSpan.Zero, resource.Definition.StartTimeout, effects);
        }
        else if (isRequestDropped)
        {
            // A requested reload will not happen now. The coordinator waits for a report all the same.
            resources.ReportStatus(resource, effects);
        }
    }
}
