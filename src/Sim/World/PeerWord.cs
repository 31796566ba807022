using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// What the instances of one clone with <c>notify</c> have heard of each other (RA API 1.1): of each change before it
/// begins and again when it has ended, and of each instance that was lost before another one takes its place.
/// </summary>
internal sealed class PeerWord(World world, int resource)
{
    private readonly Dictionary<(NodeId Node, string Id), PeerNews> _last = [];
    private readonly Instance[] _instances = [.. world.Configuration.Nodes.Select(_ => new Instance())];

    /// <summary>How many changes began, or were followed by another, that an instance had not heard of.</summary>
    public int Missed { get; private set; }

    /// <param name="id">During a rename an instance is called under two.</param>
    public void Hears(NodeId node, string id, PeerNews news)
    {
        _last[(node, id)] = news;
        // A node that ends an instance by itself notifies only that one.
        if (news is { IsBefore: true, Transition: null } && news.Subjects == NodeSet.Of(node)
            && news.Action is AgentAction.Stop or AgentAction.Demote) return;
        var instance = _instances[node.Index];
        instance.Incarnation = world.Nodes[node.Index].IncarnationCount;
        instance.Before = news.IsBefore ? news : null;
        if (!news.IsBefore)
        {
            instance.Owed -= news.Subjects;
            instance.Lost -= news.Subjects;
        }
        else if (!instance.Owed.IsEmpty && instance.OwedIn == ViewOf(node))
        {
            // A failed instance is notified of nothing but its own end.
            var isFailed = world.Truth.Resource(resource).HasFailedIn(node, instance.Incarnation);
            if (!isFailed || news.Action is not (AgentAction.Stop or AgentAction.Demote)
                || !news.Subjects.Contains(node)) Missed++;
        }
    }

    public bool Expects(NodeId node, AgentCall call) =>
        _last.GetValueOrDefault((node, call.Definition.Id)) is { IsBefore: true } news && news.Action == call.Action
        && news.Subjects.Contains(node);

    public void Begins(NodeId node, AgentAction action)
    {
        if (action == AgentAction.Start) _instances[node.Index] = new Instance();
        _instances[node.Index].ChangesIn = ViewOf(node);
        // A node also demotes and stops by itself, when it has lost the others.
        if (action is AgentAction.Stop or AgentAction.Demote) return;
        foreach (var peer in PeersOf(node))
        {
            var instance = _instances[peer.Index];
            var hasHeard = instance.Before is { } news && news.Action == action && news.Subjects.Contains(node);
            // A new primary takes the place of one that is off, so nobody need wait to tell of that.
            var missesLoss = action == AgentAction.Promote && !(instance.Lost - node).IsEmpty;
            if (missesLoss || !hasHeard) Missed++;
        }
    }

    public void Ends(NodeId node)
    {
        var begunIn = _instances[node.Index].ChangesIn;
        _instances[node.Index].ChangesIn = null;
        // What an earlier coordinator has ordered may have ended before this one looked.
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
        // The node has no view any more, so its peers cannot be found by that.
        foreach (var peer in world.Truth.Resource(resource).ActiveOn - node) _instances[peer.Index].Lost += node;
    }

    private ulong ViewOf(NodeId node) => world.Truth.Beliefs.ViewOf(node)?.Id.Packed ?? 0;

    /// <summary>The other instances that run well, as far as the coordinator of this node can know of them.</summary>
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
        /// The incarnation of its node in which it last heard of others. Before that it may still be starting, or
        /// probed.
        /// </summary>
        public int Incarnation { get; set; }

        /// <summary>What is about to change, as it was told last; null once it was told that it has.</summary>
        public PeerNews? Before { get; set; }

        /// <summary>Nodes whose change has ended, of which it has yet to hear.</summary>
        public NodeSet Owed { get; set; }

        /// <summary>The view in which these changes ended: the next coordinator begins anew.</summary>
        public ulong OwedIn { get; set; }

        /// <summary>Nodes that were lost with an instance, of which it has yet to hear.</summary>
        public NodeSet Lost { get; set; }

        /// <summary>The view in which a change of it began that has not ended; null if there is none.</summary>
        public ulong? ChangesIn { get; set; }
    }
}
