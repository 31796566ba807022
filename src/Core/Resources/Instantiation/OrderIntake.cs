using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Validates the coordinator's action requests, and executes each at most once if this node may (paper 4.4.1).
/// </summary>
internal sealed class OrderIntake(
    LocalResources resources, AgentCalls calls, PeerNotices notices, StandAlone alone, OwnStops stops)
{
    private readonly LiveMoves _moves = new(resources, calls);

    public void Handle(NodeId from, RunAction action, Effects effects)
    {
        // Ignore a request from a previous coordinator, or from a node that is not the coordinator.
        if (!resources.IsFromCoordinator(from, action.View) || !resources.IsInForce(action)) return;
        if (resources.Find(action.Resource) is not { } resource) return;
        var isDuplicate = resource.ActionView == action.View && action.ActionId <= resource.LastActionIn(action.View);
        if (isDuplicate)
        {
            resources.Report(resource, effects);
            return;
        }

        // Storage would reject an instance that is started with an older fencing token.
        if (action.Token <= resource.Token)
        {
            effects.Dispute(from, action);
            return;
        }

        if (action.Action is AgentAction.Stop or AgentAction.Demote && resources.IsAliasChanging(resource)) return;
        if (resource.TryDefer(from, action)) return;
        if (action.Action == AgentAction.Notify)
        {
            notices.Handle(resource, action, effects);
            return;
        }

        Obey(resource, action, effects);
    }

    /// <summary>Validates a deferred request again, because its view may have ended.</summary>
    public void OnCallEnded(LocalResource resource, Effects effects)
    {
        if (resource.TakeDeferred() is var (from, order)) Handle(from, order, effects);
    }

    private void Obey(LocalResource resource, RunAction action, Effects effects)
    {
        Invariant.That(action.Token > resource.Token); // Or storage would refuse what is started now.
        Invariant.That(resource is not { State: ResourceState.Stopped, CallId: not 0 }); // Such a request is deferred.
        resource.Acknowledge(action);
        // The coordinator tracks the action through this view's reports. Without them it would request it elsewhere
        // too.
        Invariant.That(resources.View is { } view && resource.LastActionIn(view.Id) == action.ActionId);
        switch (action.Action)
        {
            case var _ when !stops.Allows(resource, action.Action):
                resources.Report(resource, effects, refused: true);
                break;
            case AgentAction.Start when resources.MayStart(resource):
                Invariant.That(!alone.StopsEverything);
                calls.BeginStart(resource, action, effects);
                break;
            case AgentAction.Stop when LocalResources.MayStop(resource):
                calls.Change(resource, ResourceState.Stopping, effects, action);
                break;
            case AgentAction.Stop when resource.State is ResourceState.Stopped or ResourceState.Stopping:
                resources.Report(resource, effects);
                break;
            case AgentAction.Promote when resource.State == ResourceState.Started && resources.MayPromote(resource):
                calls.Change(resource, ResourceState.Promoting, effects, action);
                break;
            case AgentAction.Demote when resource.MayBeDemoted:
                calls.Change(resource, ResourceState.Demoting, effects, action);
                break;
            case AgentAction.Expect or AgentAction.MigrateTo or AgentAction.MigrateFrom or AgentAction.Monitor
                when _moves.TryObey(resource, action, effects):
                break;
            default:
                resources.Report(resource, effects, refused: true);
                break;
        }

        Invariant.That(resource.CallId != 0 || !resource.State.IsChanging());
    }
}
