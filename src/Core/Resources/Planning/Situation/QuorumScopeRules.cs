using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Applies the option <c>quorum-scope</c>, which ties a resource group to a zone: the group runs only on that zone's
/// nodes, and only while the zone has quorum (paper 4.2.4).
/// </summary>
/// <remarks>
/// These rules run on the coordinator, which exists only where the whole cluster has quorum. That is why they pass
/// <c>hasClusterQuorum: true</c>. A partition with only a zone's quorum follows <see cref="AutonomousStopPolicy"/>
/// instead: it cannot know which bans the cluster has committed meanwhile, so it only keeps what already runs.
/// </remarks>
internal static class QuorumScopeRules
{
    /// <summary>
    /// Whether the group's quorum scope allows the step. Only steps that activate the group on a node are restricted.
    /// </summary>
    public static bool AllowsStep(in PlannedAction step, ResourceGroup group, in Situation situation)
    {
        if (!group.IsScoped) return true;
        // Expect prepares the target of a live migration. MigrateTo runs on the source, and its Peer is the target.
        var activates =
            step.Action is AgentAction.Start or AgentAction.Promote or AgentAction.Expect or AgentAction.MigrateTo;
        if (!activates) return true;
        var node = step is { Action: AgentAction.MigrateTo, Peer: { } target } ? target : step.Node;
        return ZoneQuorum.GetOrCreate(situation.Configuration)
            .AllowsGroupOn(group, node, situation.Members, hasClusterQuorum: true);
    }

    /// <summary>
    /// Whether the group must stop because its zone has lost quorum. A node outside the view still counts as long as it
    /// may rejoin.
    /// </summary>
    public static bool HasLostZoneQuorum(ResourceGroup group, in Situation situation)
    {
        if (!group.IsScoped) return false;
        // A node is gone if it is known off, or has been out of the view for longer than the grace period (Missed).
        // While the nodes apply a change of the configuration (IsRegrouping), only a node that is known off is gone.
        var goneNodes = situation.IsRegrouping ? situation.KnownOff : situation.KnownOff | situation.Missed;
        var countedNodes = situation.Members | (situation.Configuration.AllNodes - goneNodes);
        return !ZoneQuorum.GetOrCreate(situation.Configuration)
            .IsQuorate(group.QuorumScope, countedNodes, hasClusterQuorum: true);
    }

    /// <summary>The nodes on which the group may never run.</summary>
    public static NodeSet GetNodesOutsideScope(ResourceGroup group, ClusterConfiguration cluster) =>
        group.IsScoped ? cluster.AllNodes - ZoneQuorum.GetOrCreate(cluster).NodesIn(group.QuorumScope) : NodeSet.Empty;

    /// <summary>Explains that the group cannot run because its zone lacks quorum, and names the absent nodes.</summary>
    public static Obstacle CreateObstacle(ResourceGroup group, in Situation situation) => Obstacle.Of(
        ObstacleKind.NoZoneQuorum,
        ZoneQuorum.GetOrCreate(situation.Configuration).NodesIn(group.QuorumScope) - situation.Members,
        detail: group.QuorumScope);
}
