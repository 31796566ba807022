using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Determines the nodes from which the configuration bans a service regardless of the cluster's state, and can lift
/// those bans. A rehearsal uses this to find out whether a service had a node to fail over to. A service is what fails
/// over as a whole, and consists of resource groups. A location is a location constraint.
/// </summary>
internal sealed class Bans(ClusterConfiguration cluster)
{
    /// <summary>
    /// Returns the nodes on which the service may run, together with everything that it must be colocated with.
    /// </summary>
    public NodeSet AllowedNodes(RehearsedService service)
    {
        List<RehearsedService> colocated = [service];
        // A colocation by node attribute does not demand the same node, so it is left out.
        var mandatoryColocations =
            cluster.Colocations.Where(each => each is { Score: >= Score.Infinity, NodeAttribute: null });
        // The list grows during the loop, until it holds the transitive closure of the mandatory colocations.
        for (var i = 0; i < colocated.Count; i++)
            foreach (var colocation in mandatoryColocations.Where(
                each => colocated[i].ContainsResource(each.Dependent)))
                colocated.AddRange(
                    [.. service.Dependencies.Where(each => IsPrimaryOf(each, colocation)).Except(colocated)]);
        var allowed = cluster.AllNodes;
        foreach (var each in colocated)
            allowed = allowed - AvoidedNodes(each, Score.MinusInfinity) - NotAdmittedNodes(each);
        return allowed;

        // Whether the other service is the one with which the colocation places its dependent. The bans of a
        // promotable service (NeedsPrimary) include those of its promoted role. So they apply to the dependent only
        // if it must run with the promoted instance.
        static bool IsPrimaryOf(RehearsedService other, ColocationConstraint colocation) =>
            other.ContainsResource(colocation.Primary)
                && (!other.NeedsPrimary || colocation.PrimaryRole == Role.Promoted);
    }

    /// <summary>
    /// Returns the nodes to which an <c>avoid</c> or a location constraint gives at most the given score, for every
    /// replica of the service. By default, that is any negative score.
    /// </summary>
    public NodeSet AvoidedNodes(RehearsedService service, int maxScore = -1)
    {
        return cluster.AllNodes.Where(node => service.Groups.All(group => IsAvoided(group, node)));

        bool IsAvoided(ResourceGroup group, NodeId node) =>
            group.Scores[node.Index] <= maxScore
            || LocationsOf(group).Any(each => ScoreOf(each) <= maxScore && NodesOf(each).Contains(node));
    }

    /// <summary>
    /// Returns the nodes that are excluded because the cluster is opt-in (not symmetric) and no location admits them.
    /// </summary>
    public NodeSet NotAdmittedNodes(RehearsedService service) => cluster.AllNodes.Where(node =>
        !cluster.Properties.SymmetricCluster && service.Groups.All(group => !MayAdmit(group, node)));

    /// <summary>Returns the configuration without the constraints that keep the service off the given nodes.</summary>
    public ClusterConfiguration Lift(RehearsedService service, NodeSet nodes)
    {
        var lifted = service.Groups.SelectMany(LocationsOf)
            .Where(each => ScoreOf(each) < 0 && NodesOf(each).Overlaps(nodes));
        return RaiseScores(service, nodes, minScore: 0) with { Locations = [.. cluster.Locations.Except(lifted)] };
    }

    /// <summary>
    /// Returns the configuration in which the service's score on the given nodes is at least
    /// <paramref name="minScore"/>.
    /// </summary>
    public ClusterConfiguration RaiseScores(RehearsedService service, NodeSet nodes, int minScore)
    {
        var indices = nodes.Select(node => (int)node.Index);
        return SimulatedCluster.MapGroups(
            cluster, group => ClientService.GetServiceId(group) != service.Id ? group : group with
        {
            Scores = [.. group.Scores.Select((score, i) => indices.Contains(i) ? Math.Max(minScore, score) : score)],
        });
    }

    /// <summary>
    /// Returns whether a score or a location may admit the group to the node. A location whose rule reads changing
    /// values may admit it to any node.
    /// </summary>
    private bool MayAdmit(ResourceGroup group, NodeId node) =>
        group.Scores[node.Index] > 0
        || LocationsOf(group).Any(each =>
            ScoreOf(each) >= 0 && (NodesOf(each).Contains(node) || !HasOnlyFixedRules(each)));

    /// <summary>Returns the score of a location's only rule, or else the score of the location itself.</summary>
    private static int ScoreOf(LocationConstraint location) =>
        location.Rules is [var rule] ? rule.Score : location.Score;

    /// <summary>Returns the group's locations, except those that restrict only the unpromoted role.</summary>
    private IEnumerable<LocationConstraint> LocationsOf(ResourceGroup group) =>
        cluster.Locations.Where(each => each.Role != Role.Unpromoted && each.Resources.Any(group.Has));

    /// <summary>Returns the nodes that a location always applies to; none if a rule reads changing values.</summary>
    private NodeSet NodesOf(LocationConstraint location) => cluster.AllNodes.Where(
        node => HasOnlyFixedRules(location) && FixedFacts.AppliesToNode(location, cluster.Nodes[node.Index]));

    /// <summary>
    /// Whether the location's rules read only a node's name or kind, and no changing value such as connectivity.
    /// </summary>
    private static bool HasOnlyFixedRules(LocationConstraint location) => location.Rules.All(FixedFacts.Decide);
}
