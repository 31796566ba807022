using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// S3 for groups with dynamic voting: their primaries follow each other in one line. Each has a number of its own, and
/// most of the nodes of the last one.
/// </summary>
internal sealed class GroupPrimaries(IExactTruth truth) : IChecker
{
    private readonly SortedDictionary<string, SortedDictionary<ulong, GroupPrimary>> _groups =
        new(StringComparer.Ordinal);

    public Aspect Judges => Aspect.Raised;

    public bool IsExercised => _groups.Count > 0;

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i].Raised is GroupPrimaryFormed formed && Judge(formed) is { } offence)
                return $"'{formed.Group}' {offence}";
        return null;
    }

    private string? Judge(GroupPrimaryFormed formed)
    {
        if (!_groups.TryGetValue(formed.Group, out var primaries)) _groups.Add(formed.Group, primaries = []);
        var primary = formed.Primary;
        if (!primaries.TryAdd(primary.Number, primary))
            return primaries[primary.Number] == primary
                ? null
                : $"has two primaries with number {primary.Number}: {NamesOf(primaries[primary.Number])} and "
                    + NamesOf(primary);
        // Each may be known late, so both neighbours count.
        foreach (var (number, other) in primaries)
        {
            var (earlier, later) = number < primary.Number ? (other, primary) : (primary, other);
            if (number == primary.Number || primaries.Keys.Any(key => key > earlier.Number && key < later.Number))
                continue;
            if (!earlier.IsContinuedBy(later.Nodes))
                return $"has the primary {NamesOf(later)} after {NamesOf(earlier)}, which may still act";
        }

        return null;
    }

    private string NamesOf(GroupPrimary primary) => truth.Cluster.NamesOf(primary.Nodes);
}
