using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>What is wrong with one machine, and since when.</summary>
internal sealed class MachineTruth
{
    private readonly Dictionary<NodeId, long> _alikeUntil = [];
    private NodeSet _alike;

    /// <summary>
    /// When it lost its power, its daemon, its breath or a connection, and has not had all of them since; -1 if it is
    /// healthy. A failover is measured from here, as its users do (<see cref="Scenarios.FailoverWatch"/>).
    /// </summary>
    public long TroubledSince { get; set; } = -1;

    /// <summary>When it last became healthy, or degraded.</summary>
    public long ChangedAt { get; set; }

    /// <summary>Whether it has power and a daemon that nothing hampers, whatever its links.</summary>
    public bool IsSound { get; set; }

    /// <summary>When that last changed.</summary>
    public long SoundChangedAt { get; set; }

    /// <summary>Until when its present daemon, or its clock, stood still or was slow; null if they never did.</summary>
    public long? HamperedUntil { get; private set; }

    /// <summary>When it last had worse links than others; -1 for never.</summary>
    public long LinksFaultyAt { get; set; } = -1;

    /// <summary>It has links to a majority, at least as good as theirs.</summary>
    public bool HasGoodLinks { get; set; } = true;

    /// <summary>Since when no link to a running node has had a fault; null while one has.</summary>
    public long? LinksHealthySince { get; private set; } = 0;

    /// <summary>When its disk last began or ceased to misbehave; -1 for never.</summary>
    public long DiskFaultyAt { get; set; } = -1;

    public bool IsDiskHealthy { get; set; } = true;

    /// <summary>
    /// True if an action of a resource agent failed here: a reason to fence it, though nothing else be wrong.
    /// </summary>
    public bool HasFailedAction { get; set; }

    /// <summary>The last incarnation in which a stop failed here, or 0.</summary>
    public int StopFailedIn { get; set; }

    /// <inheritdoc cref="IExactTruth.LookedAlikeAt"/>
    public long? LookedAlikeAt(NodeId peer, long now) =>
        _alike.Contains(peer) ? now : _alikeUntil.TryGetValue(peer, out var until) ? until : null;

    public void RefreshTroubles(World world, NodeId node)
    {
        var now = world.Simulation.Now;
        if (IsSound != world.Nodes[node.Index].IsHealthy)
        {
            IsSound = !IsSound;
            SoundChangedAt = now;
        }

        if (!world.Nodes[node.Index].IsRunning) HamperedUntil = null;
        else if (!IsSound) HamperedUntil = long.MaxValue;
        else if (HamperedUntil > now) HamperedUntil = now;
        var isGood = world.Network.HasGoodLinks(node);
        if (!isGood || !HasGoodLinks) LinksFaultyAt = now;
        HasGoodLinks = isGood;
        LinksHealthySince = world.Network.HasBadLink(node) ? null : LinksHealthySince ?? now;
        foreach (var peer in _alike) _alikeUntil[peer] = now;
        _alike = isGood ? world.Network.EndsThatLookAlike(node) : NodeSet.Empty;
        var isUntroubled = world.IsUntroubled(node);
        if (isUntroubled == TroubledSince < 0) return;
        TroubledSince = isUntroubled ? -1 : now;
        ChangedAt = now;
    }
}
