using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The notifications around the demotion and the stop of an instance that its node ends without a coordinator. Some
/// agents cannot do without them: PAF stops a crashed instance only after it was notified.
/// </summary>
/// <param name="nodes">
/// All count as active, because this node cannot know that their instances have ended. An agent that took itself for
/// the last one would declare its data current, as <c>pgsql</c> does by removing its lock file.
/// </param>
internal sealed class OwnNotices(NodeSet self, NodeSet nodes)
{
    private PeerNews _news;
    private Instant? _since;

    /// <summary>The action is announced, or being announced.</summary>
    public bool IsAnnounced { get; private set; }

    /// <summary>
    /// A lease allows for the timeouts of the actions only, so the notifications must fit into those.
    /// </summary>
    public bool IsUrgent { get; private set; }

    public PeerNews News => _news;

    public void Begin(AgentAction action, bool isUrgent)
    {
        _news = new PeerNews(true, action, self, nodes, action == AgentAction.Demote ? self : NodeSet.Empty, null);
        (IsAnnounced, IsUrgent) = (false, isUrgent);
    }

    /// <summary>Returns the timeout of the notification that begins now.</summary>
    public TimeSpan Notify(Resource resource, Instant now, bool isBefore)
    {
        (_news, _since, IsAnnounced) = (_news with { IsBefore = isBefore }, _since ?? now, true);
        return IsUrgent ? new TimeSpan(resource.StopTimeout.Ticks / 4) : resource.MonitorTimeout;
    }

    /// <summary>What is left of that timeout for the action that begins now: at least half.</summary>
    public TimeSpan Remaining(TimeSpan timeout, Instant now)
    {
        (var spent, _since) = (IsUrgent ? (now - _since)?.Ticks ?? 0 : 0, null);
        return timeout - new TimeSpan(Math.Min(spent, timeout.Ticks / 2));
    }
}
