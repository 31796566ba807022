namespace Ocf.Resources;

/// <summary>
/// Detects renamed resources. A resource is renamed if one change deletes it and creates another with the same
/// definition.
/// </summary>
internal static class Renames
{
    /// <summary>
    /// Returns a map from old ids to new ones. Resources with equal definitions are paired in their order.
    /// </summary>
    public static SortedDictionary<string, string> Between(
        IReadOnlyList<Resource> previous, IReadOnlyList<Resource> next)
    {
        var renamed = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var created = Without(next, previous).ToLookup(each => each.Digest());
        if (created.Count == 0) return renamed;
        foreach (var alike in Without(previous, next).GroupBy(each => each.Digest()))
        {
            foreach (var (old, now) in alike.Zip(created[alike.Key]))
                if (old.HasSameDefinition(now) && old.IsPromotable == now.IsPromotable)
                    renamed.Add(old.Id, now.Id);
        }

        return renamed;
    }

    /// <summary>
    /// Whether a rename requires a restart, because the resource's control group, health reports or keeper would keep
    /// using the old id.
    /// </summary>
    public static bool Restart(Resource resource) =>
        resource.Process.HasCgroup || resource.Watch.TakesReports || resource.IsDatabase;

    private static IEnumerable<Resource> Without(IReadOnlyList<Resource> all, IReadOnlyList<Resource> others) =>
        all.ExceptBy(others.Select(each => each.Id), each => each.Id);
}
