using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Configuration;

/// <summary>
/// Finds resources that one constraint keeps apart while mandatory colocations or a resource group put them together.
/// It builds a graph in which an edge from A to B means "where A runs, B runs too". A resource with paths to both of
/// the separated resources can never run, which is a certain conflict. If all resources are to run, an edge to a
/// resource with a single instance also holds in reverse, which reveals further, uncertain conflicts.
/// </summary>
/// <param name="groups">The resource groups, by their own ids and by those of their members.</param>
internal sealed class ColocationConflicts(
    ClusterConfiguration cluster, SortedDictionary<string, ResourceGroup> groups)
{
    /// <summary>The node attribute that holds the node's name. A colocation compares it by default.</summary>
    private const string SameNode = "#uname";

    // The graphs that have been built, by certainty and node attribute.
    private readonly SortedDictionary<string, ConstraintGraph> _graphs = new(StringComparer.Ordinal);

    public IEnumerable<ConstraintConflict> Find()
    {
        foreach (var each in cluster.Colocations.Where(each => each.Score <= Score.MinusInfinity))
            if (Find(EdgeOf(each), each.NodeAttribute ?? SameNode) is { } found)
                yield return found;
        // A node has one instance and an instance has one role, so the promoted and unpromoted roles are always apart.
        foreach (var each in cluster.Colocations.Where(each => Joins(each, SameNode)))
        {
            foreach (var (id, role) in new[] { (each.Dependent, each.DependentRole), (each.Primary, each.PrimaryRole) })
            {
                if (role != Role.Unpromoted || groups.GetValueOrDefault(id) is not { Instance: null }) continue;
                var apart = new ConstraintEdge(PlaceOf(id, role), PlaceOf(id, Role.Promoted), EdgeOf(each).Cause);
                if (Find(apart, SameNode) is { } it) yield return it;
            }
        }
    }

    /// <summary>
    /// Whether the colocation forces both resources to share the attribute's value. Resources on one node share every
    /// attribute.
    /// </summary>
    private static bool Joins(ColocationConstraint colocation, string attribute) => colocation.Score >= Score.Infinity
        && (colocation.NodeAttribute is null or SameNode || colocation.NodeAttribute == attribute);

    /// <summary>
    /// Returns the conflict for two resources that must be apart: a certain one if there is one, else an uncertain one,
    /// else null. The uncertain graph includes the certain one, so it is searched first.
    /// </summary>
    private ConstraintConflict? Find(ConstraintEdge apart, string attribute)
    {
        if (Find(apart, attribute, isCertain: false) is not { } found) return null;
        return Find(apart, attribute, isCertain: true) ?? found;
    }

    private ConstraintConflict? Find(ConstraintEdge apart, string attribute, bool isCertain)
    {
        var key = $"{isCertain} {attribute}";
        if (!_graphs.TryGetValue(key, out var graph))
        {
            graph = new(EdgesOf(attribute, isCertain));
            _graphs[key] = graph;
        }
        if (graph.FindCommonSource(apart.From, apart.To) is not { } source) return null;
        var causes = apart.From == apart.To
            ? [$"the group '{source}'"]
            : graph.CausesBetween(source, apart.From).Concat(graph.CausesBetween(source, apart.To));
        return new(apart.Cause, isCertain, () =>
            $"{apart.Cause} contradicts {ConstraintConflict.List(causes, apart.Cause)}: resources would have to run "
            + $"both together and apart, so {(isCertain ? "one of them could never" : "they could not all")} run; "
            + "remove one colocation, or give it a finite score");
    }

    private IEnumerable<ConstraintEdge> EdgesOf(string attribute, bool isCertain)
    {
        // An instance in either role is also an instance of the resource.
        foreach (var group in cluster.Groups.Where(group => group is { IsPromotable: true, Instance: null }))
        {
            yield return new(PlaceOf(group.Id, Role.Promoted), group.Id);
            yield return new(PlaceOf(group.Id, Role.Unpromoted), group.Id);
        }

        foreach (var each in cluster.Colocations.Where(each => Joins(each, attribute)))
        {
            var edge = EdgeOf(each);
            yield return edge;
            if (!isCertain && IsSingle(each.Primary, each.PrimaryRole))
                yield return new(edge.To, edge.From, edge.Cause);
        }
    }

    private ConstraintEdge EdgeOf(ColocationConstraint colocation) => new(
        PlaceOf(colocation.Dependent, colocation.DependentRole), PlaceOf(colocation.Primary, colocation.PrimaryRole),
        ConstraintConflict.NameOf(colocation));

    /// <summary>
    /// Returns the name of a resource's vertex. The members of a group share one vertex, because they run together.
    /// Each role of a promotable resource has its own.
    /// </summary>
    private string PlaceOf(string id, Role role) =>
        (role is Role.Promoted or Role.Unpromoted ? $"{role} " : "") + (groups.GetValueOrDefault(id)?.Id ?? id);

    /// <summary>
    /// Whether the resource has a single instance in that role. With a role, one instance of a globally unique clone
    /// stands for all of them.
    /// </summary>
    private bool IsSingle(string id, Role role) => groups.GetValueOrDefault(id) switch
    {
        { Instance: not null } => role is not (Role.Promoted or Role.Unpromoted),
        { CloneOptions: { } clone } => (role == Role.Promoted ? clone.PromotedMax : clone.Max) == 1,
        _ => true,
    };
}
