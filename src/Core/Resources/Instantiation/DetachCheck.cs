using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides whether a leaving node has to detach, that is, end its daemon and leave its resources running (paper 4.4.1).
/// It has to if something still runs on it, and all of that is unmanaged or under maintenance.
/// </summary>
internal sealed class DetachCheck(LocalResources resources, AgentCalls calls, AutonomousStopPolicy autonomousStopPolicy)
{
    // The states in the last ResourcesLeftRunning event. Null if no event was raised yet, or if the last event reported
    // that the node does not detach.
    private InstanceState[]? _lastReported;

    // Whether the next report is sent even if nothing has changed, because NodeLeaving has asked for one.
    private bool _mustReport;

    /// <summary>
    /// Probes the stopped resources that are unmanaged, or all stopped resources if any node is under maintenance. An
    /// operator may have started such a resource here by hand, and no monitor would show it.
    /// </summary>
    public void OnNodeLeaving(NodeLeaving leaving, Effects effects)
    {
        if (!leaving.ProbesFirst) return;
        _mustReport = true;
        foreach (var resource in resources.All)
        {
            // A CallId of 0 means that no agent call is running for the resource.
            var isStoppedAndIdle = resource is { State: ResourceState.Stopped, CallId: 0 };
            if (!isStoppedAndIdle || resource.IsOrphan || resource.IsProbingDisabled) continue;
            var isFullyManaged = resources.IsManaged(resource) && resources.ManagementState.Maintenance.IsEmpty;
            // ProbeUnknown below probes every resource whose state is Unknown.
            if (!isFullyManaged) resources.EnterState(resource, ResourceState.Unknown, effects);
        }
        calls.ProbeUnknown(effects);
    }

    /// <summary>
    /// Reports what a leaving node leaves running, or reports that it does not detach. Called after each step.
    /// </summary>
    public void AfterStep(Effects effects)
    {
        // Report nothing while the node has just started, and may be about to join a view with quorum.
        if (!resources.IsLeaving || autonomousStopPolicy.MayRejoin || resources.View is not { } view) return;
        var active = resources.All.Where(each => each.State != ResourceState.Stopped);
        var canDetach = view.Level >= FeatureLevel.Detaching && active.Any() && !active.Any(resources.IsManaged);
        if (!canDetach)
        {
            ReportIfChanged(instances: null, effects);
            return;
        }

        // Wait while an agent is changing or probing an active resource, or while a resource here needs a ticket.
        if (active.Any(IsBusy) || resources.Tickets.IsAnyTicketInUse) return;
        ReportIfChanged(ListInstanceStates(), effects);
    }

    /// <summary>Whether an agent is changing the resource's state, or is probing it.</summary>
    private static bool IsBusy(LocalResource resource) =>
        resource.State.IsChanging() || resource is { State: ResourceState.Unknown, CallId: not 0 };

    /// <summary>Lists the states to report. Active resources come first, in case the list is truncated.</summary>
    private InstanceState[] ListInstanceStates() =>
    [
        .. resources.All.OrderBy(each => each.State == ResourceState.Stopped).Take(InstanceState.MaxCount)
            .Select(each => new InstanceState(each.Definition.Id, resources.GetStateIncludingOrphan(each))),
    ];

    private void ReportIfChanged(InstanceState[]? instances, Effects effects)
    {
        var isUnchanged = (instances ?? []).SequenceEqual(_lastReported ?? []);
        if (isUnchanged && !_mustReport) return;
        _lastReported = instances;
        _mustReport = false;
        effects.Raise(new ResourcesLeftRunning(instances));
    }
}

/// <summary>The state in which a node that detaches leaves a resource.</summary>
[Wire]
internal readonly partial record struct InstanceState([Max(WireBounds.Id)] string Resource, ResourceState State)
{
    /// <summary>The most entries that fit into a message. A resource that is not listed may be running.</summary>
    public const int MaxCount = 500;
}

/// <summary>
/// Reports the resources that a leaving node leaves running. The executor raises it again whenever they change.
/// </summary>
/// <param name="Instances">Null if the node does not detach: nothing runs, or something is still to be stopped.</param>
internal sealed record ResourcesLeftRunning(IReadOnlyList<InstanceState>? Instances) : Event;
