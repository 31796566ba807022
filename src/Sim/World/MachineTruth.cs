using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The simulator's record of one machine's real faults, and of when they began or ended. Checkers use it to judge what
/// the cluster did about the machine. All times are simulation ticks.
/// </summary>
internal sealed class MachineTruth
{
    // A peer is "indistinguishable" if its link to this machine is faulty, and it is unclear which end is to blame.
    private NodeSet _indistinguishablePeers;

    // By peer: the last time at which that peer was known to be indistinguishable.
    private readonly Dictionary<NodeId, long> _indistinguishableUntil = [];

    /// <summary>
    /// Since when the machine has been "troubled": it lacks its power, its daemon, its responsiveness or a connection.
    /// -1 if it has them all. Failover time is measured from here, as users experience it
    /// (<see cref="Scenarios.FailoverWatch"/>).
    /// </summary>
    public long TroubledSince { get; set; } = -1;

    /// <summary>When the machine last became troubled, or ceased to be.</summary>
    public long TroubleChangedAt { get; set; }

    /// <summary>Whether the machine has power and an unimpaired daemon, regardless of its network links.</summary>
    public bool IsDaemonHealthy { get; set; }

    /// <summary>When <see cref="IsDaemonHealthy"/> last changed.</summary>
    public long DaemonHealthChangedAt { get; set; }

    /// <summary>
    /// Until when the current daemon or the clock was frozen or slow: <c>long.MaxValue</c> while it still is, and null
    /// if neither ever was.
    /// </summary>
    public long? ImpairedUntil { get; private set; }

    /// <summary>The last time at which <see cref="HasGoodLinks"/> was false; -1 for never.</summary>
    public long LinksFaultyAt { get; set; } = -1;

    /// <summary>
    /// Whether the machine has links to a majority, and these are at least as good as the majority's own.
    /// </summary>
    public bool HasGoodLinks { get; set; } = true;

    /// <summary>Since when no link to a running node has had a fault; null while one has.</summary>
    public long? LinksHealthySince { get; private set; } = 0;

    /// <summary>When its disk last began or ceased to misbehave; -1 for never.</summary>
    public long DiskHealthChangedAt { get; set; } = -1;

    public bool IsDiskHealthy { get; set; } = true;

    /// <summary>
    /// Whether an action of a resource agent has failed here. That alone is a reason to fence the node.
    /// </summary>
    public bool HasFailedAction { get; set; }

    /// <summary>The last incarnation in which a stop failed here, or 0.</summary>
    public int IncarnationOfLastFailedStop { get; set; }

    /// <summary>Returns the last time at which the peer was indistinguishable; null if it never was.</summary>
    public long? GetLastIndistinguishableTime(NodeId peer, long now)
    {
        if (_indistinguishablePeers.Contains(peer)) return now;
        return _indistinguishableUntil.TryGetValue(peer, out var until) ? until : null;
    }

    /// <summary>Updates this record from the simulated world, after a fault has begun or ended.</summary>
    public void RefreshHealth(World world, NodeId node)
    {
        var now = world.Simulation.Now;
        RefreshDaemonHealth(world, node, now);
        RefreshLinkHealth(world, node, now);
        RefreshTroubledSince(world, node, now);
    }

    private void RefreshDaemonHealth(World world, NodeId node, long now)
    {
        var machine = world.Nodes[node.Index];
        if (IsDaemonHealthy != machine.IsHealthy)
        {
            IsDaemonHealthy = machine.IsHealthy;
            DaemonHealthChangedAt = now;
        }

        if (!machine.IsRunning) ImpairedUntil = null;
        else if (!IsDaemonHealthy) ImpairedUntil = long.MaxValue;
        else if (ImpairedUntil > now) ImpairedUntil = now; // The impairment has just ended.
    }

    private void RefreshLinkHealth(World world, NodeId node, long now)
    {
        var hadGoodLinks = HasGoodLinks;
        HasGoodLinks = world.Network.HasGoodLinks(node);
        if (!hadGoodLinks || !HasGoodLinks) LinksFaultyAt = now;
        if (world.Network.HasBadLink(node)) LinksHealthySince = null;
        else LinksHealthySince ??= now;

        // The peers of the old set were indistinguishable up to now. Note that before replacing the set.
        foreach (var peer in _indistinguishablePeers) _indistinguishableUntil[peer] = now;
        _indistinguishablePeers = HasGoodLinks ? world.Network.FindIndistinguishablePeers(node) : NodeSet.Empty;
    }

    private void RefreshTroubledSince(World world, NodeId node, long now)
    {
        var isUntroubled = world.IsUntroubled(node);
        var wasUntroubled = TroubledSince < 0;
        if (isUntroubled == wasUntroubled) return;
        TroubledSince = isUntroubled ? -1 : now;
        TroubleChangedAt = now;
    }
}
