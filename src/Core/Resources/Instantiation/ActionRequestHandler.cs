using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Validates the coordinator's action requests, and executes each at most once if this node may (paper 4.4.1).
/// </summary>
internal sealed class ActionRequestHandler(
    LocalResources resources, AgentCalls calls, CloneNotifier cloneNotifier, AutonomousStopPolicy autonomousStopPolicy,
    AutonomousStopRunner autonomousStopRunner)
{
    private readonly LiveMigrationHandler _migrations = new(resources, calls);

    public void Handle(NodeId from, RunAction action, Effects effects)
    {
        // Ignore a request from a previous coordinator, or from a node that is not the coordinator.
        if (!resources.IsFromCoordinator(from, action.View) || !resources.IsActionValid(action)) return;
        if (resources.Find(action.Resource) is not { } resource) return;
        var isDuplicate =
            resource.ActionView == action.View && action.ActionId <= resource.GetLastActionId(action.View);
        if (isDuplicate)
        {
            resources.ReportStatus(resource, effects);
            return;
        }

        // Storage would reject an instance that is started with an older fencing token.
        if (action.Token <= resource.FencingToken)
        {
            effects.ReportInconsistent(from, action);
            return;
        }

        // Drop a stop or demotion while an agent is changing what may be the same instance under another id (an
        // "alias"). The coordinator repeats the request.
        if (action.Action is AgentAction.Stop or AgentAction.Demote && resources.IsAliasChanging(resource)) return;

        // If a monitor is running on the stopped resource, defer the request. OnCallEnded handles it afterwards.
        if (resource.TryDefer(from, action)) return;
        if (action.Action == AgentAction.Notify)
        {
            cloneNotifier.Handle(resource, action, effects);
            return;
        }

        Execute(resource, action, effects);
    }

    /// <summary>
    /// Handles the request that was deferred until the resource's agent call ended, if any. The request is validated
    /// again, because its view may have ended meanwhile.
    /// </summary>
    public void OnCallEnded(LocalResource resource, Effects effects)
    {
        if (resource.DequeueDeferredRequest() is var (from, request)) Handle(from, request, effects);
    }

    private void Execute(LocalResource resource, RunAction action, Effects effects)
    {
        Invariant.That(action.Token > resource.FencingToken); // Otherwise storage would reject the started instance.

        // CallId is zero unless an agent call is running. Handle defers a request for a stopped resource with a call.
        Invariant.That(resource is not { State: ResourceState.Stopped, CallId: not 0 });
        resource.Acknowledge(action);
        // The coordinator tracks the action through this view's status reports. If they did not acknowledge the action,
        // the coordinator would request it on another node too.
        Invariant.That(resources.View is { } view && resource.GetLastActionId(view.Id) == action.ActionId);
        switch (action.Action)
        {
            // Refuse to activate a resource that this node must stop on its own, or whose ticket forbids the action.
            case var _ when !autonomousStopRunner.AllowsAction(resource, action.Action):
                resources.ReportStatus(resource, effects, refused: true);
                break;
            case AgentAction.Start when resources.MayStart(resource):
                Invariant.That(!autonomousStopPolicy.IsStoppingEverything);
                calls.BeginStart(resource, action, effects);
                break;
            case AgentAction.Stop when LocalResources.MayStop(resource):
                calls.BeginTransition(resource, ResourceState.Stopping, effects, action);
                break;
            // The resource is already stopped or stopping, so only confirm its state.
            case AgentAction.Stop when resource.State is ResourceState.Stopped or ResourceState.Stopping:
                resources.ReportStatus(resource, effects);
                break;
            case AgentAction.Promote when resource.State == ResourceState.Started && resources.MayPromote(resource):
                calls.BeginTransition(resource, ResourceState.Promoting, effects, action);
                break;
            case AgentAction.Demote when resource.MayBeDemoted:
                calls.BeginTransition(resource, ResourceState.Demoting, effects, action);
                break;
            // The steps of a live migration. TryBeginStep itself begins the step if it is allowed.
            case AgentAction.Expect or AgentAction.MigrateTo or AgentAction.MigrateFrom or AgentAction.Monitor
                when _migrations.TryBeginStep(resource, action, effects):
                break;
            default:
                resources.ReportStatus(resource, effects, refused: true);
                break;
        }

        // A resource that is changing its state must have an agent call running.
        Invariant.That(resource.CallId != 0 || !resource.State.IsChanging());
    }
}
