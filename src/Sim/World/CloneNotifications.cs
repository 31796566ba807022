using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Checks the notifications that the instances of one clone with <c>notify</c> receive about each other (RA API 1.1).
/// An instance must be notified before and after each change, and of each lost instance before another takes its place.
/// </summary>
internal sealed class CloneNotifications(World world, int resource)
{
    private readonly Dictionary<(NodeId Node, string Id), PeerNews> _last = [];
    private readonly Instance[] _instances = [.. world.Configuration.Nodes.Select(_ => new Instance())];

    /// <summary>
    /// How many notifications were missing when a change began, or when the next change was announced.
    /// </summary>
    public int Missed { get; private set; }

    /// <summary>Records a notification that an instance has received.</summary>
    /// <param name="id">The resource's id in the call. During a rename an instance has two ids.</param>
    public void OnNotified(NodeId node, string id, PeerNews update)
    {
        _last[(node, id)] = update;
        // A node that ends an instance by itself notifies only that one.
        var isLocalStop = update is { IsBefore: true, Transition: null } && update.Subjects == NodeSet.Of(node)
            && update.Action is AgentAction.Stop or AgentAction.Demote;
        if (isLocalStop) return;
        var instance = _instances[node.Index];
        instance.Incarnation = world.Nodes[node.Index].IncarnationCount;
        instance.Before = update.IsBefore ? update : null;
        if (!update.IsBefore)
        {
            instance.Owed -= update.Subjects;
            instance.Lost -= update.Subjects;
        }
        else if (!instance.Owed.IsEmpty && instance.OwedIn == ViewOf(node))
        {
            // A failed instance is notified only of its own demotion or stop.
            var isFailed = world.Truth.Resource(resource).HasFailedIn(node, instance.Incarnation);
            var isOwnStop = update.Action is AgentAction.Stop or AgentAction.Demote && update.Subjects.Contains(node);
            if (!isFailed || !isOwnStop) Missed++;
        }
    }

    /// <summary>Whether the instance's last notification announced this call on its own node.</summary>
    public bool Expects(NodeId node, AgentCall call) =>
        _last.GetValueOrDefault((node, call.Definition.Id)) is { IsBefore: true } update && update.Action == call.Action
        && update.Subjects.Contains(node);

    /// <summary>Checks that every peer has received a pre-notification of the action.</summary>
    public void Begins(NodeId node, AgentAction action)
    {
        if (action == AgentAction.Start) _instances[node.Index] = new Instance();
        _instances[node.Index].ChangesIn = ViewOf(node);
        // A node also demotes and stops instances by itself when it has lost contact with the others.
        if (action is AgentAction.Stop or AgentAction.Demote) return;
        foreach (var peer in PeersOf(node))
        {
            var instance = _instances[peer.Index];
            var hasHeard = instance.Before is { } update && update.Action == action && update.Subjects.Contains(node);
            // A new primary may replace one that is off, so that loss need not have been notified yet.
            var missesLoss = action == AgentAction.Promote && !(instance.Lost - node).IsEmpty;
            if (missesLoss || !hasHeard) Missed++;
        }
    }

    /// <summary>Records that every peer now awaits a post-notification of the node's action.</summary>
    public void Ends(NodeId node)
    {
        var begunIn = _instances[node.Index].ChangesIn;
        _instances[node.Index].ChangesIn = null;
        // An action that an earlier coordinator requested may have ended before the current one read the state.
        if (begunIn != ViewOf(node)) return;
        foreach (var peer in PeersOf(node))
        {
            var instance = _instances[peer.Index];
            if (instance.OwedIn != ViewOf(peer)) instance.Owed = NodeSet.Empty;
            instance.OwedIn = ViewOf(peer);
            instance.Owed += node;
        }
    }

    /// <summary>An instance ends with the power of its machine.</summary>
    public void Lose(NodeId node)
    {
        _instances[node.Index] = new Instance();
        // The node has no view any more, so its peers cannot be found through one.
        foreach (var peer in world.Truth.Resource(resource).ActiveOn - node) _instances[peer.Index].Lost += node;
    }

    private ulong ViewOf(NodeId node) => world.Truth.Beliefs.ViewOf(node)?.Id.Packed ?? 0;

    /// <summary>Returns the other healthy instances, as far as this node's coordinator can know of them.</summary>
    private NodeSet PeersOf(NodeId node)
    {
        var peers = NodeSet.Empty;
        var truth = world.Truth.Resource(resource);
        foreach (var peer in truth.ActiveOn - node)
        {
            var incarnation = world.Nodes[peer.Index].IncarnationCount;
            var isHealthy = _instances[peer.Index] is { ChangesIn: null } known && known.Incarnation == incarnation;
            if (isHealthy && ViewOf(peer) == ViewOf(node) && !truth.HasFailedIn(peer, incarnation)) peers += peer;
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
        public PeerNews? Before { get; set; }

        /// <summary>The nodes with a finished change for which this instance still needs a post-notification.</summary>
        public NodeSet Owed { get; set; }

        /// <summary>
        /// The view in which those changes ended. The next coordinator owes no notifications for them.
        /// </summary>
        public ulong OwedIn { get; set; }

        /// <summary>
        /// The nodes that were lost with an instance, of which this instance has not yet been notified.
        /// </summary>
        public NodeSet Lost { get; set; }

        /// <summary>The view in which this instance's unfinished change began; null if there is none.</summary>
        public ulong? ChangesIn { get; set; }
    }
}
