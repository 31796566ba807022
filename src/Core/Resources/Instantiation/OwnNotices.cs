using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Builds the clone notifications for a demotion or stop that a node performs without a coordinator. Some agents need
/// them: PAF (PostgreSQL Automatic Failover) stops a crashed instance only after it was notified.
/// </summary>
/// <param name="nodes">
/// All nodes. They are reported as active, because this node cannot know that their instances have stopped. An agent
/// that believed itself the last one would declare its data current, as <c>pgsql</c> does by removing its lock file.
/// </param>
internal sealed class OwnNotices(NodeSet self, NodeSet nodes)
{
    private PeerNews _update;

    // When the first notification since the last action began; null if there was none.
    private Instant? _since;

    /// <summary>Whether the notification before the action has begun.</summary>
    public bool IsAnnounced { get; private set; }

    /// <summary>
    /// Whether the notifications must fit into the actions' timeouts, because a lease allows time only for those.
    /// </summary>
    public bool IsUrgent { get; private set; }

    public PeerNews Update => _update;

    public void Begin(AgentAction action, bool isUrgent)
    {
        _update = new PeerNews(
            IsBefore: true, action, self, nodes, action == AgentAction.Demote ? self : NodeSet.Empty, Transition: null);
        IsAnnounced = false;
        IsUrgent = isUrgent;
    }

    /// <summary>
    /// Records that a notification begins now, and returns its timeout. An urgent one gets a quarter of the stop
    /// timeout.
    /// </summary>
    public TimeSpan Notify(Resource resource, Instant now, bool isBefore)
    {
        _update = _update with { IsBefore = isBefore };
        _since ??= now;
        IsAnnounced = true;
        return IsUrgent ? new TimeSpan(resource.StopTimeout.Ticks / 4) : resource.MonitorTimeout;
    }

    /// <summary>
    /// Returns the timeout for the action that begins now. For an urgent action, the time spent on notifications is
    /// subtracted, but at most half of the timeout.
    /// </summary>
    public TimeSpan Remaining(TimeSpan timeout, Instant now)
    {
        var spent = IsUrgent ? (now - _since)?.Ticks ?? 0 : 0;
        _since = null;
        return timeout - new TimeSpan(Math.Min(spent, timeout.Ticks / 2));
    }
}
