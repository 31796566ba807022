using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Checks the notifications that the instances of one clone with <c>notify</c> receive about each other (RA API 1.1).
/// An instance must be notified before and after each change, and of each lost instance before another takes its place.
/// </summary>
internal sealed class CloneNotificationChecker(World world, int resource)
{
    private readonly Dictionary<(NodeId Node, string Id), PeerNews> _lastNotifications = [];
    private readonly Instance[] _instances = [.. world.Configuration.Nodes.Select(_ => new Instance())];

    /// <summary>
    /// How many notifications were missing when a change began, or when the next change was announced.
    /// </summary>
    public int MissedCount { get; private set; }

    /// <summary>Records a notification that an instance has received.</summary>
    /// <param name="id">The resource's id in the call. During a rename an instance has two ids.</param>
    public void OnNotified(NodeId node, string id, PeerNews notification)
    {
        _lastNotifications[(node, id)] = notification;
        // A node that ends an instance by itself notifies only that one.
        var isLocalStop =
            notification is { IsBefore: true, Transition: null } && notification.Subjects == NodeSet.Of(node)
            && notification.Action is AgentAction.Stop or AgentAction.Demote;
        if (isLocalStop) return;
        var instance = _instances[node.Index];
        instance.Incarnation = world.Nodes[node.Index].IncarnationCount;
        instance.PreNotification = notification.IsBefore ? notification : null;
        if (!notification.IsBefore)
        {
            instance.AwaitedPostNotifications -= notification.Subjects;
            instance.UnnotifiedLosses -= notification.Subjects;
        }
        else if (!instance.AwaitedPostNotifications.IsEmpty && instance.AwaitedInView == GetViewId(node))
        {
            // A failed instance is notified only of its own demotion or stop.
            var isFailed = world.Truth.Resource(resource).HasFailedIn(node, instance.Incarnation);
            var isOwnStop =
                notification.Action is AgentAction.Stop or AgentAction.Demote && notification.Subjects.Contains(node);
            if (!isFailed || !isOwnStop) MissedCount++;
        }
    }

    /// <summary>Whether the instance's last notification announced this call on its own node.</summary>
    public bool WasAnnounced(NodeId node, AgentCall call) =>
        _lastNotifications.GetValueOrDefault((node, call.Definition.Id)) is { IsBefore: true } notification
            && notification.Action == call.Action
        && notification.Subjects.Contains(node);

    /// <summary>Checks that every peer has received a pre-notification of the action.</summary>
    public void OnActionStarted(NodeId node, AgentAction action)
    {
        if (action == AgentAction.Start) _instances[node.Index] = new Instance();
        _instances[node.Index].PendingChangeView = GetViewId(node);
        // A node also demotes and stops instances by itself when it has lost contact with the others.
        if (action is AgentAction.Stop or AgentAction.Demote) return;
        foreach (var peer in FindHealthyPeers(node))
        {
            var instance = _instances[peer.Index];
            var wasNotified = instance.PreNotification is { } notification && notification.Action == action
                && notification.Subjects.Contains(node);
            // A new primary may replace one that is off, so that loss need not have been notified yet.
            var missesLoss = action == AgentAction.Promote && !(instance.UnnotifiedLosses - node).IsEmpty;
            if (missesLoss || !wasNotified) MissedCount++;
        }
    }

    /// <summary>Records that every peer now awaits a post-notification of the node's action.</summary>
    public void OnActionEnded(NodeId node)
    {
        var startView = _instances[node.Index].PendingChangeView;
        _instances[node.Index].PendingChangeView = null;
        // An action that an earlier coordinator requested may have ended before the current one read the state.
        if (startView != GetViewId(node)) return;
        foreach (var peer in FindHealthyPeers(node))
        {
            var instance = _instances[peer.Index];
            if (instance.AwaitedInView != GetViewId(peer)) instance.AwaitedPostNotifications = NodeSet.Empty;
            instance.AwaitedInView = GetViewId(peer);
            instance.AwaitedPostNotifications += node;
        }
    }

    /// <summary>An instance ends with the power of its machine.</summary>
    public void OnInstanceLost(NodeId node)
    {
        _instances[node.Index] = new Instance();
        // The node has no view any more, so its peers cannot be found through one.
        foreach (var peer in world.Truth.Resource(resource).ActiveOn - node)
            _instances[peer.Index].UnnotifiedLosses += node;
    }

    private ulong GetViewId(NodeId node) => world.Truth.Beliefs.ViewOf(node)?.Id.Packed ?? 0;

    /// <summary>Returns the other healthy instances, as far as this node's coordinator can know of them.</summary>
    private NodeSet FindHealthyPeers(NodeId node)
    {
        var peers = NodeSet.Empty;
        var truth = world.Truth.Resource(resource);
        foreach (var peer in truth.ActiveOn - node)
        {
            var incarnation = world.Nodes[peer.Index].IncarnationCount;
            var isHealthy =
                _instances[peer.Index] is { PendingChangeView: null } known && known.Incarnation == incarnation;
            if (isHealthy && GetViewId(peer) == GetViewId(node) && !truth.HasFailedIn(peer, incarnation)) peers += peer;
        }

        return peers;
    }

    private sealed class Instance
    {
        /// <summary>
        /// The incarnation of the node in which this instance last received a notification. Before the first, it may
        /// still be starting or being probed.
        /// </summary>
        public int Incarnation { get; set; }

        /// <summary>The last pre-notification; null once the post-notification has arrived.</summary>
        public PeerNews? PreNotification { get; set; }

        /// <summary>The nodes with a finished change for which this instance still needs a post-notification.</summary>
        public NodeSet AwaitedPostNotifications { get; set; }

        /// <summary>
        /// The view in which those changes ended. The next coordinator owes no notifications for them.
        /// </summary>
        public ulong AwaitedInView { get; set; }

        /// <summary>
        /// The nodes that were lost with an instance, of which this instance has not yet been notified.
        /// </summary>
        public NodeSet UnnotifiedLosses { get; set; }

        /// <summary>The view in which this instance's unfinished change began; null if there is none.</summary>
        public ulong? PendingChangeView { get; set; }
    }
}
