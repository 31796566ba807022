using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Carries out both ends of a live migration (paper 4.4.1), in the steps that the coordinator requests.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item><c>Expect</c>: the target persists that the resource may arrive. From then on it never considers the resource
/// stopped without a probe, whatever happens to the source or the coordinator.</item>
/// <item><c>MigrateTo</c>: the source's agent sends the resource.</item>
/// <item><c>MigrateFrom</c>: the target's agent completes the arrival.</item>
/// </list>
/// If the coordinator knows that an expected resource can no longer arrive, it requests <c>Monitor</c> instead, and the
/// target probes the resource.
/// </remarks>
internal sealed class LiveMigrationHandler(LocalResources resources, AgentCalls calls)
{
    /// <summary>Begins a migration step. Returns false if the node may not or cannot do it now.</summary>
    public bool TryBeginStep(LocalResource resource, RunAction request, Effects effects)
    {
        Invariant.That(resource.GetLastActionId(request.View) == request.ActionId);
        switch (request.Action)
        {
            case AgentAction.Expect when resources.MayStart(resource):
                resources.EnterState(resource, ResourceState.Expected, effects);
                return true;
            case AgentAction.MigrateTo when resources.MayMigrateOut(resource) && request.Peer is not null:
                calls.BeginTransition(resource, ResourceState.Departing, effects, request);
                return true;
            case AgentAction.MigrateFrom when resources.MayMigrateIn(resource) && request.Peer is not null:
                calls.BeginStart(resource, request, effects);
                return true;
            case AgentAction.Monitor when resource.State == ResourceState.Expected:
                calls.ProbeAgain(resource, effects);
                return true;
            default:
                return false;
        }
    }

    /// <summary>
    /// Handles the end of a migration step. After a failure it is unknown how much of the resource is on which node, so
    /// it is stopped on both.
    /// </summary>
    public static void OnStepEnded(LocalResources resources, LocalResource resource, AgentReply reply, Effects effects)
    {
        var isArrival = resource.State == ResourceState.Starting;
        Invariant.That(isArrival || resource.State == ResourceState.Departing);
        var hasSucceeded = AgentVerdict.Exited(reply, AgentVerdict.Success);
        var stateOnSuccess = isArrival ? ResourceState.Started : ResourceState.Departed;
        if (!hasSucceeded) resource.RecordFailure(reply, AgentVerdict.BanFor(reply), effects);
        resources.EnterState(resource, hasSucceeded ? stateOnSuccess : ResourceState.Failed, effects);
    }
}
