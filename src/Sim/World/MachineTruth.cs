using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The ground truth about one machine's faults, and since when it has had them.</summary>
internal sealed class MachineTruth
{
    // The peers that the link faults make indistinguishable from this machine now, and until when others were so.
    private readonly Dictionary<NodeId, long> _indistinguishableUntil = [];
    private NodeSet _indistinguishablePeers;

    /// <summary>
    /// When the machine lost its power, its daemon, its responsiveness or a connection, without having regained all of
    /// them since; -1 if it is healthy. Failover time is measured from here, as users experience it
    /// (<see cref="Scenarios.FailoverWatch"/>).
    /// </summary>
    public long TroubledSince { get; set; } = -1;

    /// <summary>When it last became healthy, or degraded.</summary>
    public long ChangedAt { get; set; }

    /// <summary>Whether it has power and a daemon that nothing hampers, whatever its links.</summary>
    public bool IsDaemonHealthy { get; set; }

    /// <summary>When <see cref="IsDaemonHealthy"/> last changed.</summary>
    public long DaemonHealthChangedAt { get; set; }

    /// <summary>
    /// Until when the current daemon or the clock was frozen or slow: <c>long.MaxValue</c> while it still is, and null
    /// if neither ever was.
    /// </summary>
    public long? ImpairedUntil { get; private set; }

    /// <summary>When it last had worse links than others; -1 for never.</summary>
    public long LinksFaultyAt { get; set; } = -1;

    /// <summary>
    /// Whether the machine has links to a majority, and these are at least as good as the majority's own.
    /// </summary>
    public bool HasGoodLinks { get; set; } = true;

    /// <summary>Since when no link to a running node has had a fault; null while one has.</summary>
    public long? LinksHealthySince { get; private set; } = 0;

    /// <summary>When its disk last began or ceased to misbehave; -1 for never.</summary>
    public long DiskFaultyAt { get; set; } = -1;

    public bool IsDiskHealthy { get; set; } = true;

    /// <summary>
    /// Whether an action of a resource agent has failed here. That alone is a reason to fence the node.
    /// </summary>
    public bool HasFailedAction { get; set; }

    /// <summary>The last incarnation in which a stop failed here, or 0.</summary>
    public int IncarnationOfLastFailedStop { get; set; }

    /// <inheritdoc cref="IExactTruth.LookedAlikeAt"/>
    public long? LookedAlikeAt(NodeId peer, long now)
    {
        if (_indistinguishablePeers.Contains(peer)) return now;
        return _indistinguishableUntil.TryGetValue(peer, out var until) ? until : null;
    }

    public void RefreshHealth(World world, NodeId node)
    {
        var now = world.Simulation.Now;
        if (IsDaemonHealthy != world.Nodes[node.Index].IsHealthy)
        {
            IsDaemonHealthy = !IsDaemonHealthy;
            DaemonHealthChangedAt = now;
        }

        if (!world.Nodes[node.Index].IsRunning) ImpairedUntil = null;
        else if (!IsDaemonHealthy) ImpairedUntil = long.MaxValue;
        else if (ImpairedUntil > now) ImpairedUntil = now;

        var hasGoodLinks = world.Network.HasGoodLinks(node);
        if (!hasGoodLinks || !HasGoodLinks) LinksFaultyAt = now;
        HasGoodLinks = hasGoodLinks;
        if (world.Network.HasBadLink(node)) LinksHealthySince = null;
        else LinksHealthySince ??= now;

        foreach (var peer in _indistinguishablePeers) _indistinguishableUntil[peer] = now;
        _indistinguishablePeers = hasGoodLinks ? world.Network.FindIndistinguishablePeers(node) : NodeSet.Empty;

        var isUntroubled = world.IsUntroubled(node);
        var wasUntroubled = TroubledSince < 0;
        if (isUntroubled == wasUntroubled) return;
        TroubledSince = isUntroubled ? -1 : now;
        ChangedAt = now;
    }
}
