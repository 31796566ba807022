namespace Ocf.Pacemaker;

/// <summary>
/// Finds constraints that name a resource that does not exist. Pacemaker ignores them, which leaves the other resource
/// unconstrained.
/// </summary>
internal static class UnknownResource
{
    /// <summary>Each suggestion compares a name with all others, so their number is limited.</summary>
    private const int MaxSuggestions = 20;

    public static Check Check { get; } = new("unknown-resource", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var references = files.Constraints.SelectMany(ClusterFiles.GetResourceReferences);
        var unknown = references.Where(reference => files.Find(reference.Value) is null);
        return unknown.Select((reference, index) =>
        {
            var suggestion = index < MaxSuggestions ? files.SuggestionFor(reference.Value, files.ReferableIds) : null;
            return Finding.Error(
                reference,
                $"there is no resource '{reference.Value}', so the constraint has no effect",
                suggestion ?? "name a resource that exists, or delete the constraint");
        });
    }
}
