using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tells the agents of this node what becomes of the other instances of their clones. The coordinator goes on once all
/// have been told, so an order of this kind counts as taken up only when its agent has ended.
/// </summary>
internal sealed class PeerNotices(LocalResources resources, AgentCalls calls)
{
    public void Take(LocalResource resource, RunAction order, Effects effects)
    {
        Invariant.That(order.Action == AgentAction.Notify);
        if (resource.Notice is { } known && known.View == order.View && known.ActionId >= order.ActionId) return;
        resource.Notice = order;
        if (resource.CallId == 0) GoOn(resource, effects);
    }

    /// <summary>A call of an agent has ended: the one that told it, or one that had to end first.</summary>
    public void OnCallEnded(LocalResource resource, Effects effects)
    {
        if (resource.Notice is null || resource.CallId != 0) return;
        Invariant.That(!resource.State.IsChanging());
        // A new coordinator may have given another one while the agent was told of the last.
        if (resource.Told == resource.Notice) End(resource, effects);
        else GoOn(resource, effects);
    }

    private void GoOn(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.CallId == 0 && resource.Notice is not null);
        resource.Told = resource.Notice;
        if (resource is { Notice.News: { } news } && resource.State.IsRunning())
            calls.Call(
                resource, AgentAction.Notify, TimeSpan.Zero, resource.Definition.MonitorTimeout, effects, news);
        else End(resource, effects);
    }

    private void End(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.Notice is not null);
        var notice = resource.Notice;
        Invariant.That(notice.Action == AgentAction.Notify);
        resource.Notice = null;
        if (notice.View != resources.View?.Id || notice.ActionId <= resource.LastActionIn(notice.View)) return;
        resource.ActionView = notice.View;
        resource.ActionId = notice.ActionId;
        resources.Report(resource, effects);
    }
}
