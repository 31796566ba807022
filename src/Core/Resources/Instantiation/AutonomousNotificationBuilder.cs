using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Builds the clone notifications for a demotion or stop that a node performs without a coordinator. Some agents need
/// them: PAF (PostgreSQL Automatic Failover) stops a crashed instance only after it was notified.
/// </summary>
/// <param name="allNodes">
/// All nodes. The notifications list them all as active, because this node cannot know that their instances have
/// stopped. An agent that believed itself the last active one would declare its data current, as <c>pgsql</c> does by
/// removing its lock file.
/// </param>
internal sealed class AutonomousNotificationBuilder(NodeSet self, NodeSet allNodes)
{
    // What the agent is told: which action is about to run or has run, and on which nodes the clone is active.
    private PeerNews _notification;

    // When the first notification since the last action began; null if there was none.
    private Instant? _notifyingSince;

    /// <summary>Whether the notification before the action has begun.</summary>
    public bool IsAnnounced { get; private set; }

    /// <summary>
    /// Whether the action is due to an expired ticket. The ticket's lease allows time only for the actions' own
    /// timeouts, so the notifications must then fit into those timeouts.
    /// </summary>
    public bool IsUrgent { get; private set; }

    /// <summary>The content of the current notification.</summary>
    public PeerNews Notification => _notification;

    /// <summary>Prepares the notifications for a demotion or stop of this node's instance.</summary>
    public void BeginAction(AgentAction action, bool isUrgent)
    {
        var promotedNodes = action == AgentAction.Demote ? self : NodeSet.Empty;
        _notification = new PeerNews(IsBefore: true, action, self, allNodes, promotedNodes, Transition: null);
        IsAnnounced = false;
        IsUrgent = isUrgent;
    }

    /// <summary>
    /// Records that a notification begins now, and returns its timeout. An urgent one gets a quarter of the stop
    /// timeout.
    /// </summary>
    public TimeSpan BeginNotification(Resource resource, Instant now, bool isBefore)
    {
        _notification = _notification with { IsBefore = isBefore };
        _notifyingSince ??= now;
        IsAnnounced = true;
        return IsUrgent ? new TimeSpan(resource.StopTimeout.Ticks / 4) : resource.MonitorTimeout;
    }

    /// <summary>
    /// Returns the timeout for the action that begins now. For an urgent action, the time spent on notifications is
    /// subtracted, but at most half of the timeout.
    /// </summary>
    public TimeSpan ConsumeRemainingTimeout(TimeSpan timeout, Instant now)
    {
        var notificationTime = now - _notifyingSince;
        var spentTicks = IsUrgent && notificationTime is { } elapsed ? elapsed.Ticks : 0;
        _notifyingSince = null;
        return timeout - new TimeSpan(Math.Min(spentTicks, timeout.Ticks / 2));
    }
}
