using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>Whether a node may still run resources, and whether the coordinator has it fenced.</summary>
internal enum NodeStanding
{
    Member,

    /// <summary>The node was fenced, or has left cleanly.</summary>
    Off,

    /// <summary>Nothing proves that the node is off, but the configuration says not to fence it.</summary>
    AssumedOff,

    /// <summary>
    /// The node's daemon has ended on purpose, and the resources that it has left running are left alone.
    /// </summary>
    Detached,

    /// <summary>The node was never seen, and has <c>dc-deadtime</c> to show up.</summary>
    AwaitedAtStartup,

    /// <summary>The node is not fenced before <c>maintenance-mode</c> ends.</summary>
    AwaitedUnderMaintenance,

    /// <summary>
    /// The node is a remote node of a two-member cluster. It is not fenced until one member has fenced the other.
    /// </summary>
    AwaitedWithPeer,

    /// <summary>
    /// The node has just dropped out of the view, or is still heard, so it may rejoin with the next view.
    /// </summary>
    AwaitedToRejoin,

    /// <summary>The node may still run resources, and is to be fenced.</summary>
    Lost,
}

/// <summary>
/// Decides the standing of each node, and so when a node outside the view is fenced (paper 4.4.3). The first condition
/// that holds decides. <c>docs/internals/standing.md</c> lists the same conditions as a table.
/// </summary>
internal static class StandingRules
{
    public static NodeStanding Classify(NodeId node, in Situation situation)
    {
        var properties = situation.Configuration.Properties;
        var isSeen = situation.Seen.Contains(node);
        if (situation.Members.Contains(node)) return NodeStanding.Member;
        if (situation.KnownOff.Contains(node)) return NodeStanding.Off;
        if (IsDetachedAndSpared(node, situation)) return NodeStanding.Detached;
        if (!properties.FencingEnabled)
        {
            var isRejoining = isSeen && situation.Rejoining.Contains(node);
            return isRejoining ? NodeStanding.AwaitedToRejoin : NodeStanding.AssumedOff;
        }

        // Without startup-fencing, a node that is not known ever to have run is assumed to be off.
        if (!properties.StartupFencing && !IsKnownToHaveRun(node, situation)
            && !situation.SeenBeforeRestart.Contains(node))
            return NodeStanding.AssumedOff;
        if (!isSeen && !situation.DeadtimeOver) return NodeStanding.AwaitedAtStartup;
        if (IsPostponedByMaintenance(node, situation)) return NodeStanding.AwaitedUnderMaintenance;
        if (WaitsForPairFencing(node, situation)) return NodeStanding.AwaitedWithPeer;
        var hasGracePeriodExpired = situation.Missed.Contains(node);
        return hasGracePeriodExpired ? NodeStanding.Lost : NodeStanding.AwaitedToRejoin;
    }

    /// <summary>Whether a member has seen the node in a view, or knows that it has detached.</summary>
    private static bool IsKnownToHaveRun(NodeId node, in Situation situation) =>
        (situation.Seen | situation.AbsentDetached).Contains(node);

    /// <summary>
    /// Whether the node has detached and must not be fenced, as under maintenance. Until all members have reported,
    /// this node may not know that there is a maintenance, so a detached node is spared until then too.
    /// </summary>
    private static bool IsDetachedAndSpared(NodeId node, in Situation situation)
    {
        if (!situation.AbsentDetached.Contains(node)) return false;
        var properties = situation.Configuration.Properties;
        if (properties is { MaintenanceMode: true } or { FencingEnabled: false }) return true;
        if (situation.Maintenance.Contains(node) || situation.Reported != situation.Members) return true;

        // Spare the node only if it is known what it has left running, and none of that is managed.
        foreach (var group in situation.Configuration.Groups)
        foreach (var member in group.Members)
            if (situation.IsManaged[group.Index] && situation.Detached.IsActiveOn(node, member.Id))
                return false;
        return situation.Detached.NodesWithKnownResources.Contains(node);
    }

    /// <summary>
    /// Whether maintenance mode postpones the node's fencing. It does not for a node that its own watchdog resets
    /// anyway. Fencing such a node only means waiting for the watchdog's timeout, and it frees the locks of the node's
    /// clients (scenario an-election-fails-over-by-a-watchdog-in-maintenance-mode).
    /// </summary>
    private static bool IsPostponedByMaintenance(NodeId node, in Situation situation) =>
        situation.Configuration.Properties.MaintenanceMode
        && !(IsKnownToHaveRun(node, situation) && IsSelfFencing(node, situation.Configuration));

    /// <summary>
    /// Whether the node has a watchdog, and no fence device other than a plain watchdog. <c>IsShared</c> is true for
    /// every other kind of device, including a poison pill.
    /// </summary>
    private static bool IsSelfFencing(NodeId node, ClusterConfiguration cluster) =>
        cluster.FindWatchdog(node) is not null
        && !cluster.LevelsOf(node).Any(level => level.Devices.Any(device => device.IsShared));

    /// <summary>Whether the node is a remote node of a two-member cluster whose other member is to be fenced.</summary>
    private static bool WaitsForPairFencing(NodeId node, in Situation situation)
    {
        var cluster = situation.Configuration;
        if (!PairRules.RemoteNodesFollowWinner(cluster) || !cluster.RemoteNodes.Contains(node)) return false;
        // The peer holds the remote node up only if the peer itself is really going to be fenced.
        foreach (var peer in PairRules.FindUnfencedPeer(cluster, situation.Members, situation.KnownOff))
            if (IsKnownToHaveRun(peer, situation) && !IsDetachedAndSpared(peer, situation)
                && !IsPostponedByMaintenance(peer, situation))
                return true;
        return false;
    }
}
