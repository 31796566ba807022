using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks when a quorate partition last assumed that a running node was off because of <c>startup-fencing: false</c>.
/// </summary>
/// <remarks>
/// That option lets a cluster start after a power failure without waiting for a node that no member has seen. But if n1
/// reboots while n2 is merely disconnected, n1 has not seen n2 either, and both nodes then run the resources.
/// </remarks>
internal sealed class UnseenNodeTracker
{
    /// <summary>The time within which a healthy member has persisted the nodes of its view.</summary>
    private const long PersistDelayTicks = TimeSpan.TicksPerSecond;

    private readonly Memory?[] _seenNodesByMember = new Memory?[NodeSet.Capacity];

    /// <summary>When a node with power was last assumed to be off, or -1 for never.</summary>
    public long WronglyAssumedOffAt { get; private set; } = -1;

    public void Update(ITruth truth, Aspect changed)
    {
        if ((changed & (Aspect.Views | Aspect.Machines)) == 0 || truth is not IExactTruth exact
            || truth.Cluster.Properties is not { StartupFencing: false, FencingEnabled: true }) return;
        var members = truth.Nodes - truth.RemoteNodes;
        foreach (var node in members)
        {
            // The largest incarnation number selects the node's current disk. A new disk remembers nothing.
            var disk = truth.DiskOf(node, ulong.MaxValue);
            if (_seenNodesByMember[node.Index] is not { } seenNodes || seenNodes.Disk != disk)
            {
                seenNodes = new Memory(disk);
                _seenNodesByMember[node.Index] = seenNodes;
            }
            seenNodes.Update(exact, node);
        }

        // A quorate partition assumes that a node is off if none of its members has seen that node.
        foreach (var node in members)
        {
            if (!truth.Quorate(node) || truth.ViewOf(node) is not { } view) continue;
            var unseen = truth.Nodes - view.Nodes - view.Remotes;
            foreach (var member in view.Nodes) unseen -= _seenNodesByMember[member.Index]?.Seen ?? NodeSet.Empty;
            if (!unseen.Where(truth.HasPower).IsEmpty) WronglyAssumedOffAt = truth.Now;
        }
    }

    /// <summary>
    /// Models which nodes one member must remember having seen. These are the nodes in its views since its boot, and
    /// the nodes that had already dropped out of its view before the boot. For example, if n1 reboots while n2 is in
    /// its view and n3 is already lost, then n1 must still remember n3, but may forget n2.
    /// </summary>
    private sealed class Memory(int disk)
    {
        private NodeSet _nodesInView;

        // The value that Seen will have after a restart of the daemon, and after a reboot or a clean leave.
        private NodeSet _seenAfterRestart;
        private NodeSet _seenAfterReboot;
        private long _viewChangedAt;

        // Since when the member has been free of faults in its current view. Null if it is faulty or has no view.
        private long? _healthySince;

        public int Disk => disk;

        public NodeSet Seen { get; private set; }

        public void Update(IExactTruth truth, NodeId node)
        {
            // This is false while _healthySince is null.
            var hasPersistedView = truth.Now - _healthySince > PersistDelayTicks;
            if (hasPersistedView)
            {
                _seenAfterRestart = Seen;
                _seenAfterReboot = Seen - _nodesInView;
            }

            var isOffOrLeaving = !truth.HasPower(node) || truth.IsLetGo(node); // IsLetGo: allowed to leave cleanly.
            if (isOffOrLeaving) _seenAfterRestart = _seenAfterReboot;

            // Without a view the daemon is down or starting, so the member knows only what it has persisted.
            if (truth.ViewOf(node) is not { } view)
            {
                Seen = _seenAfterRestart;
                _nodesInView = NodeSet.Empty;
                _healthySince = null;
                return;
            }

            var nodes = view.Nodes | view.Remotes;
            if (nodes != _nodesInView)
            {
                _nodesInView = nodes;
                _viewChangedAt = truth.Now;
            }
            Seen |= nodes;
            _seenAfterReboot -= nodes;
            _healthySince = truth.SoundSince(node) is { } since ? Math.Max(since, _viewChangedAt) : null;
        }
    }
}
