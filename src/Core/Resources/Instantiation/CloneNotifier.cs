using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Notifies this node's agents of changes to the other instances of their clones. The coordinator continues once all
/// have been notified, so a notify request is acknowledged only when the agent call has ended.
/// </summary>
internal sealed class CloneNotifier(LocalResources resources, AgentCalls calls)
{
    public void Handle(LocalResource resource, RunAction request, Effects effects)
    {
        Invariant.That(request.Action == AgentAction.Notify);
        resource.QueueNotification(request);
        Advance(resource, effects);
    }

    /// <summary>
    /// Delivers or acknowledges the queued notification. Also called after each agent call, whether that was the
    /// notification or a call that had to end first.
    /// </summary>
    public void Advance(LocalResource resource, Effects effects)
    {
        if (resource is not { PendingNotification: { } notification, CallId: 0 }) return;
        Invariant.That(!resource.State.IsChanging());

        // AdvanceNotification returns what to tell the agent, or null if no agent call remains. In that case the
        // request is acknowledged, unless its view has ended or it is acknowledged already.
        if (resource.AdvanceNotification() is { } update)
        {
            calls.CallAgent(
                resource, AgentAction.Notify, TimeSpan.Zero, resource.Definition.MonitorTimeout, effects, update);
        }
        else if (notification.View == resources.View?.Id
            && notification.ActionId > resource.GetLastActionId(notification.View))
        {
            resource.Acknowledge(notification);
            resources.ReportStatus(resource, effects);
        }
    }
}
