using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Notifies this node's agents of changes to the other instances of their clones. The coordinator continues once all
/// have been notified, so a notify request is acknowledged only when the agent call has ended.
/// </summary>
internal sealed class PeerNotices(LocalResources resources, AgentCalls calls)
{
    public void Handle(LocalResource resource, RunAction order, Effects effects)
    {
        Invariant.That(order.Action == AgentAction.Notify);
        resource.QueueNotice(order);
        Advance(resource, effects);
    }

    /// <summary>
    /// Delivers or acknowledges the queued notification. Also called after each agent call, whether that was the
    /// notification or a call that had to end first.
    /// </summary>
    public void Advance(LocalResource resource, Effects effects)
    {
        if (resource is not { Notice: { } notice, CallId: 0 }) return;
        Invariant.That(!resource.State.IsChanging());
        if (resource.AdvanceNotice() is { } update)
        {
            calls.Call(
                resource, AgentAction.Notify, TimeSpan.Zero, resource.Definition.MonitorTimeout, effects, update);
        }
        else if (notice.View == resources.View?.Id && notice.ActionId > resource.LastActionIn(notice.View))
        {
            resource.Acknowledge(notice);
            resources.Report(resource, effects);
        }
    }
}
