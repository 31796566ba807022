using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Configuration;

/// <summary>
/// Finds resources that one constraint keeps apart while mandatory colocations or a resource group put them together.
/// </summary>
/// <remarks>
/// It builds a graph in which an edge from A to B means "where A runs, B runs too". A "separation" is a pair of
/// resources that must be apart. It is stored as an edge, but is not part of the graph.
/// <para>
/// Suppose that B and C must be apart. If A must run with both, A can never run: the conflict is certain. If instead B
/// and C must both run with A, and A has a single instance, either of them can run, but not both: the conflict is
/// uncertain. To find that case, a second graph also has the reverse of each edge to a resource with a single instance.
/// </para>
/// </remarks>
/// <param name="groupsById">The resource groups, by their own ids and by those of their members.</param>
internal sealed class ColocationConflictFinder(
    ClusterConfiguration cluster, SortedDictionary<string, ResourceGroup> groupsById)
{
    /// <summary>The node attribute that holds the node's name. A colocation compares it by default.</summary>
    private const string NodeNameAttribute = "#uname";

    // The graphs that have been built, by certainty and node attribute.
    private readonly SortedDictionary<string, ConstraintGraph> _graphs = new(StringComparer.Ordinal);

    public IEnumerable<ConstraintConflict> Find()
    {
        foreach (var antiColocation in cluster.Colocations.Where(colocation => colocation.Score <= Score.MinusInfinity))
            if (Find(CreateEdge(antiColocation), antiColocation.NodeAttribute ?? NodeNameAttribute) is { } conflict)
                yield return conflict;
        foreach (var roleConflict in FindRoleConflicts()) yield return roleConflict;
    }

    /// <summary>
    /// Finds colocations that force the promoted and the unpromoted role of one clone onto the same node. A node has
    /// one instance of a clone, and an instance has one role, so the two roles are apart without any constraint. This
    /// checks each unpromoted role that a mandatory colocation names.
    /// </summary>
    private IEnumerable<ConstraintConflict> FindRoleConflicts()
    {
        foreach (var colocation in cluster.Colocations
            .Where(colocation => ForcesTogether(colocation, NodeNameAttribute)))
        {
            var bothSides = new[]
            {
                (colocation.Dependent, colocation.DependentRole),
                (colocation.Primary, colocation.PrimaryRole),
            };
            foreach (var (id, role) in bothSides)
            {
                if (role != Role.Unpromoted) continue;
                // Skip an instance of a globally unique clone (Instance is set), because a node may run several.
                if (groupsById.GetValueOrDefault(id) is not { Instance: null }) continue;
                var separation = new ConstraintEdge(
                    GetVertexName(id, role), GetVertexName(id, Role.Promoted), CreateEdge(colocation).Cause);
                if (Find(separation, NodeNameAttribute) is { } roleConflict) yield return roleConflict;
            }
        }
    }

    /// <summary>
    /// Whether the colocation forces both resources to share the attribute's value. Resources on one node share every
    /// attribute.
    /// </summary>
    private static bool ForcesTogether(ColocationConstraint colocation, string attribute) =>
        colocation.Score >= Score.Infinity
        && (colocation.NodeAttribute is null or NodeNameAttribute || colocation.NodeAttribute == attribute);

    /// <summary>
    /// Returns the conflict for two resources that must be apart: a certain one if there is one, else an uncertain one,
    /// else null. The uncertain graph has all edges of the certain one, so if it shows no conflict, there is none.
    /// </summary>
    private ConstraintConflict? Find(ConstraintEdge separation, string attribute)
    {
        if (Find(separation, attribute, isCertain: false) is not { } conflict) return null;
        return Find(separation, attribute, isCertain: true) ?? conflict;
    }

    /// <summary>Searches the certain or the uncertain graph for a conflict. Each graph is built on first use.</summary>
    private ConstraintConflict? Find(ConstraintEdge separation, string attribute, bool isCertain)
    {
        var graphKey = $"{isCertain} {attribute}";
        if (!_graphs.TryGetValue(graphKey, out var graph))
        {
            graph = new(BuildEdges(attribute, isCertain));
            _graphs[graphKey] = graph;
        }
        // The source is a vertex with paths to both resources of the separation.
        if (graph.FindCommonSource(separation.From, separation.To) is not { } source) return null;
        // Two separated resources with the same vertex are members of one group.
        var causes = separation.From == separation.To
            ? [$"the group '{source}'"]
            : graph.GetCausesOnPath(source, separation.From).Concat(graph.GetCausesOnPath(source, separation.To));
        return new(separation.Cause, isCertain, () =>
            $"{separation.Cause} contradicts {ConstraintConflict.FormatCauses(causes, separation.Cause)}: resources "
            + $"would have to run "
            + $"both together and apart, so {(isCertain ? "one of them could never" : "they could not all")} run; "
            + "remove one colocation, or give it a finite score");
    }

    /// <summary>Returns the edges of a graph. The uncertain graph also has reverse edges.</summary>
    private IEnumerable<ConstraintEdge> BuildEdges(string attribute, bool isCertain)
    {
        // An instance in either role is also an instance of the resource.
        foreach (var group in cluster.Groups.Where(group => group is { IsPromotable: true, Instance: null }))
        {
            yield return new(GetVertexName(group.Id, Role.Promoted), group.Id);
            yield return new(GetVertexName(group.Id, Role.Unpromoted), group.Id);
        }

        foreach (var colocation in cluster.Colocations.Where(colocation => ForcesTogether(colocation, attribute)))
        {
            var edge = CreateEdge(colocation);
            yield return edge;
            if (!isCertain && HasSingleInstance(colocation.Primary, colocation.PrimaryRole))
                yield return new(edge.To, edge.From, edge.Cause);
        }
    }

    private ConstraintEdge CreateEdge(ColocationConstraint colocation) => new(
        GetVertexName(colocation.Dependent, colocation.DependentRole),
        GetVertexName(colocation.Primary, colocation.PrimaryRole),
        ConstraintConflict.Describe(colocation));

    /// <summary>
    /// Returns the name of a resource's vertex. The members of a group share one vertex, because they run together.
    /// Each role of a promotable resource has its own.
    /// </summary>
    private string GetVertexName(string id, Role role)
    {
        var rolePrefix = role is Role.Promoted or Role.Unpromoted ? $"{role} " : "";
        var groupId = groupsById.GetValueOrDefault(id)?.Id ?? id;
        return rolePrefix + groupId;
    }

    /// <summary>
    /// Whether the resource has a single instance in that role. The id of one instance of a globally unique clone means
    /// only that instance, unless the constraint names a role: it then means whichever instances have that role.
    /// </summary>
    private bool HasSingleInstance(string id, Role role) => groupsById.GetValueOrDefault(id) switch
    {
        { Instance: not null } => role is not (Role.Promoted or Role.Unpromoted),
        { CloneOptions: { } clone } => (role == Role.Promoted ? clone.PromotedMax : clone.Max) == 1,
        _ => true,
    };
}
