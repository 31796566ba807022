namespace Ocf.Resources;

/// <summary>
/// Detects renamed resources. A resource is renamed if one change deletes it and creates another with the same
/// definition.
/// </summary>
internal static class RenameDetector
{
    /// <summary>
    /// Returns a map from old ids to new ones. Resources with equal definitions are paired in their order.
    /// </summary>
    public static SortedDictionary<string, string> FindRenames(
        IReadOnlyList<Resource> previous, IReadOnlyList<Resource> next)
    {
        var renamed = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var created = ExceptById(next, previous).ToLookup(each => each.ComputeDigest());
        if (created.Count == 0) return renamed;
        foreach (var sameDigest in ExceptById(previous, next).GroupBy(each => each.ComputeDigest()))
        {
            foreach (var (oldResource, newResource) in sameDigest.Zip(created[sameDigest.Key]))
                if (oldResource.HasSameDefinition(newResource) && oldResource.IsPromotable == newResource.IsPromotable)
                    renamed.Add(oldResource.Id, newResource.Id);
        }

        return renamed;
    }

    /// <summary>
    /// Whether a rename requires a restart, because the resource's control group, health reports or keeper would keep
    /// using the old id.
    /// </summary>
    public static bool RequiresRestart(Resource resource) =>
        resource.Process.HasCgroup || resource.Watch.TakesReports || resource.IsDatabase;

    private static IEnumerable<Resource> ExceptById(IReadOnlyList<Resource> all, IReadOnlyList<Resource> others) =>
        all.ExceptBy(others.Select(each => each.Id), each => each.Id);
}
