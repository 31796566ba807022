using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Checks the notifications that the instances of one clone with <c>notify</c> receive about each other (RA API 1.1).
/// An instance must be notified before and after each change of another instance. If an instance is lost with its
/// machine, the others must be notified of that before one of them is promoted.
/// </summary>
/// <remarks>
/// For each planned start, stop, promotion or demotion, the other instances (the peers) get a pre-notification, then
/// the action runs, and then they get a post-notification. A notification's subjects are the nodes on which the action
/// runs. Notifications are owed only within one view, because a new view may have another coordinator.
/// </remarks>
internal sealed class CloneNotificationChecker(World world, int resourceIndex)
{
    private readonly Dictionary<(NodeId Node, string Id), PeerNews> _lastNotifications = [];

    // By node.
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
        // A node may stop or demote its own instance without the coordinator, and then notifies only that instance.
        // Ignore such a notification, because it says nothing about those that the coordinator must send.
        var isLocalStop =
            notification is { IsBefore: true, Transition: null } && notification.Subjects == NodeSet.Of(node)
            && notification.Action is AgentAction.Stop or AgentAction.Demote;
        if (isLocalStop) return;
        var instance = _instances[node.Index];
        instance.LastNotifiedIncarnation = world.Nodes[node.Index].SimulatedIncarnation;
        instance.PreNotification = notification.IsBefore ? notification : null;
        if (!notification.IsBefore)
        {
            instance.AwaitedPostNotifications -= notification.Subjects;
            instance.UnnotifiedLosses -= notification.Subjects;
        }
        else if (!instance.AwaitedPostNotifications.IsEmpty && instance.AwaitedInView == GetViewId(node))
        {
            // The next change is announced while a post-notification is still owed, so that one was missed. The
            // exception is a failed instance, which is notified only of its own demotion or stop.
            var isFailed = world.Truth.Resource(resourceIndex).HasFailedIn(node, instance.LastNotifiedIncarnation);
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
        _instances[node.Index].RunningActionViewId = GetViewId(node);
        // A stop or demotion needs no pre-notification of the peers, because a node that has lost contact with the
        // others also does these by itself.
        if (action is AgentAction.Stop or AgentAction.Demote) return;
        foreach (var peer in FindPeersToNotify(node))
        {
            var instance = _instances[peer.Index];
            var wasNotified = instance.PreNotification is { } notification && notification.Action == action
                && notification.Subjects.Contains(node);
            // Before a promotion, the peer must have been notified of each lost instance. The exception is an instance
            // that was lost on the very node that now promotes.
            var missesLoss = action == AgentAction.Promote && !(instance.UnnotifiedLosses - node).IsEmpty;
            if (missesLoss || !wasNotified) MissedCount++;
        }
    }

    /// <summary>Records that every peer now awaits a post-notification of the node's action.</summary>
    public void OnActionEnded(NodeId node)
    {
        var startView = _instances[node.Index].RunningActionViewId;
        _instances[node.Index].RunningActionViewId = null;
        // If the view has changed during the action, an earlier coordinator requested the action. The new coordinator
        // may have read the state only after the action ended, and then need not send a post-notification.
        if (startView != GetViewId(node)) return;
        foreach (var peer in FindPeersToNotify(node))
        {
            var instance = _instances[peer.Index];
            if (instance.AwaitedInView != GetViewId(peer)) instance.AwaitedPostNotifications = NodeSet.Empty;
            instance.AwaitedInView = GetViewId(peer);
            instance.AwaitedPostNotifications += node;
        }
    }

    /// <summary>Records that an instance was lost with its machine, so that its peers must be notified.</summary>
    public void OnInstanceLost(NodeId node)
    {
        _instances[node.Index] = new Instance();
        // The node has no view any more, so its peers cannot be found through one.
        foreach (var peer in world.Truth.Resource(resourceIndex).ActiveOn - node)
            _instances[peer.Index].UnnotifiedLosses += node;
    }

    /// <summary>Returns the id of the node's view as one number; zero if it has no view.</summary>
    private ulong GetViewId(NodeId node) => world.Truth.Beliefs.ViewOf(node)?.Id.Packed ?? 0;

    /// <summary>
    /// Returns the other instances that the coordinator must notify: they are active in the same view, have not failed,
    /// are in no action of their own, and have already had a notification since their daemon started.
    /// </summary>
    private NodeSet FindPeersToNotify(NodeId node)
    {
        var peers = NodeSet.Empty;
        var truth = world.Truth.Resource(resourceIndex);
        foreach (var peer in truth.ActiveOn - node)
        {
            var incarnation = world.Nodes[peer.Index].SimulatedIncarnation;
            var peerInstance = _instances[peer.Index];
            var isIdleAndNotified =
                peerInstance.RunningActionViewId is null && peerInstance.LastNotifiedIncarnation == incarnation;
            if (isIdleAndNotified && GetViewId(peer) == GetViewId(node) && !truth.HasFailedIn(peer, incarnation))
                peers += peer;
        }

        return peers;
    }

    /// <summary>What the clone's instance on one node has been notified of, and what it still awaits.</summary>
    private sealed class Instance
    {
        /// <summary>
        /// The incarnation of the node in which this instance last received a notification. Before the first, it may
        /// still be starting or being probed.
        /// </summary>
        public int LastNotifiedIncarnation { get; set; }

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
        public ulong? RunningActionViewId { get; set; }
    }
}
