using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S3b (<c>group-quorum</c>) for process groups with dynamic voting, in which quorum is counted among
/// the nodes that last had it. A primary is the set of nodes on which a group has quorum. A group's primaries must form
/// a single sequence: each has a unique number, and contains a majority of the previous primary's nodes.
/// </summary>
internal sealed class GroupPrimaryChecker(IServiceTruth truth) : IChecker
{
    // Which node has reported which primary.
    private readonly HashSet<(string Group, ulong Number, NodeId Node)> _reports = [];

    // By group: its primaries by number.
    private readonly SortedDictionary<string, SortedDictionary<ulong, GroupPrimary>> _primariesByGroup =
        new(StringComparer.Ordinal);

    /// <summary>This checker reads the events that the nodes raise.</summary>
    public Aspect Judges => Aspect.Raised;

    public bool IsExercised => _primariesByGroup.Count > 0;

    /// <summary>Checks the primaries that were reported since the last call. Returns a violation, or null.</summary>
    public string? Look()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i] is (var node, GroupPrimaryFormed formed)
                && CheckPrimary(node, formed) is { } violation)
                return $"'{formed.Group}' {violation}";
        return null;
    }

    /// <summary>Records that a node has reported a primary. Returns a violation, or null.</summary>
    private string? CheckPrimary(NodeId node, GroupPrimaryFormed formed)
    {
        if (!_primariesByGroup.TryGetValue(formed.Group, out var primaries))
        {
            primaries = [];
            _primariesByGroup.Add(formed.Group, primaries);
        }

        var primary = formed.Primary;
        // Each node of a primary reports it once. The number is reused if it belongs to a different primary already,
        // or if this node has reported it before.
        var report = (formed.Group, primary.Number, node);
        var isNumberReused =
            primaries.TryGetValue(primary.Number, out var existing)
                && (existing != primary || _reports.Contains(report));
        // Below protocol level 3, a number may be reused if a node of its first primary has got a new disk.
        if (isNumberReused && BeforeLevel3Exemption.ExcusesReusedNumber(truth, node, existing.Nodes))
        {
            // The reuse is exempt, so the sequence starts again at this number.
            foreach (var obsolete in primaries.Keys.Where(each => each >= primary.Number).ToList())
                primaries.Remove(obsolete);
            _reports.RemoveWhere(each => each.Group == formed.Group && each.Number >= primary.Number);
        }

        var isNewOnNode = _reports.Add(report);
        if (!isNewOnNode) return $"has a second primary with number {primary.Number} on {truth.Cluster.NameOf(node)}";
        if (primaries.TryAdd(primary.Number, primary)) return CheckNeighbours(primary, primaries);

        // Another node has reported this number already, and must have meant the same primary.
        var recorded = primaries[primary.Number];
        if (recorded == primary) return null;
        return $"has two primaries with number {primary.Number}: {NamesOf(recorded)} and " + NamesOf(primary);
    }

    /// <summary>
    /// Checks that a new primary continues its predecessor, and is continued by its successor. It may have a successor
    /// already, because primaries can be reported out of order. Returns a violation, or null.
    /// </summary>
    private string? CheckNeighbours(GroupPrimary primary, SortedDictionary<ulong, GroupPrimary> primaries)
    {
        foreach (var (number, other) in primaries)
        {
            var (earlier, later) = number < primary.Number ? (other, primary) : (primary, other);
            if (number == primary.Number) continue;
            var areAdjacent = !primaries.Keys.Any(each => each > earlier.Number && each < later.Number);
            if (!areAdjacent) continue;
            if (earlier.IsContinuedBy(later.Nodes) || RemovedPrimaryExemption.Excuses(truth, other)) continue;
            return $"has the primary {NamesOf(later)} after {NamesOf(earlier)}, which may still act";
        }

        return null;
    }

    private string NamesOf(GroupPrimary primary) => truth.Cluster.NamesOf(primary.Nodes);
}
