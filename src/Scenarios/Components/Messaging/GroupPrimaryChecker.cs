using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S3 for process groups with dynamic voting. A primary is the set of nodes on which a group has quorum. A
/// group's primaries must form a single sequence: each has a unique number, and contains a majority of the previous
/// primary's nodes.
/// </summary>
internal sealed class GroupPrimaryChecker(IServiceTruth truth) : IChecker
{
    // Which node has reported which primary.
    private readonly HashSet<(string Group, ulong Number, NodeId Node)> _reports = [];

    // By group: its primaries by number.
    private readonly SortedDictionary<string, SortedDictionary<ulong, GroupPrimary>> _primariesByGroup =
        new(StringComparer.Ordinal);

    public Aspect Judges => Aspect.Raised;

    public bool IsExercised => _primariesByGroup.Count > 0;

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i] is (var node, GroupPrimaryFormed formed)
                && CheckPrimary(node, formed) is { } violation)
                return $"'{formed.Group}' {violation}";
        return null;
    }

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
        if (isNumberReused && BeforeLevel3Exemption.ExcusesReusedNumber(truth, node, existing.Nodes))
        {
            // The reuse is exempt, so the sequence starts again at this number.
            foreach (var obsolete in primaries.Keys.Where(each => each >= primary.Number).ToList())
                primaries.Remove(obsolete);
            _reports.RemoveWhere(each => each.Group == formed.Group && each.Number >= primary.Number);
        }

        var isNewOnNode = _reports.Add(report);
        if (!isNewOnNode) return $"has a second primary with number {primary.Number} on {truth.Cluster.NameOf(node)}";
        var isNewInGroup = primaries.TryAdd(primary.Number, primary);
        if (!isNewInGroup)
            return primaries[primary.Number] == primary
                ? null
                : $"has two primaries with number {primary.Number}: {NamesOf(primaries[primary.Number])} and "
                    + NamesOf(primary);
        // Primaries may be reported out of order, so check against both the predecessor and the successor.
        foreach (var (number, other) in primaries)
        {
            var (earlier, later) = number < primary.Number ? (other, primary) : (primary, other);
            if (number == primary.Number) continue;
            var areAdjacent = !primaries.Keys.Any(each => each > earlier.Number && each < later.Number);
            if (!areAdjacent) continue;
            if (!earlier.IsContinuedBy(later.Nodes))
                return $"has the primary {NamesOf(later)} after {NamesOf(earlier)}, which may still act";
        }

        return null;
    }

    private string NamesOf(GroupPrimary primary) => truth.Cluster.NamesOf(primary.Nodes);
}
