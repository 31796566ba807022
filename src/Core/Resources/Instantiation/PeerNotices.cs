using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tells the agents of this node what becomes of the other instances of their clones. The coordinator goes on once all
/// have been told, so an order of this kind counts as accepted only when its agent has ended.
/// </summary>
internal sealed class PeerNotices(LocalResources resources, AgentCalls calls)
{
    public void Take(LocalResource resource, RunAction order, Effects effects)
    {
        Invariant.That(order.Action == AgentAction.Notify);
        resource.QueueNotice(order);
        GoOn(resource, effects);
    }

    /// <summary>Also after each call of the agent: the notification, or one that had to end first.</summary>
    public void GoOn(LocalResource resource, Effects effects)
    {
        if (resource is not { Notice: { } notice, CallId: 0 }) return;
        Invariant.That(!resource.State.IsChanging());
        if (resource.AdvanceNotice() is { } news)
        {
            calls.Call(resource, AgentAction.Notify, TimeSpan.Zero, resource.Definition.MonitorTimeout, effects, news);
        }
        else if (notice.View == resources.View?.Id && notice.ActionId > resource.LastActionIn(notice.View))
        {
            resource.Acknowledge(notice);
            resources.Report(resource, effects);
        }
    }
}
