using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A pass of the shrinker, which reduces a failing scenario to a smaller one that still fails. It tries to remove each
/// node, resource and power switch, the last ones first.
/// </summary>
internal static class EntityRemovalPass
{
    public static void Run(CandidateTester trials)
    {
        foreach (var name in ListEntityNames(trials.SmallestFile, "cluster")
            .Union(ListEntityNames(trials.SmallestFile, "other-cluster")).Reverse())
        {
            if (trials.IsBudgetExhausted) return;
            trials.TryCandidate(NameRemover.Remove(trials.SmallestFile, name), otherSeedsToo: true);
        }
    }

    private static IEnumerable<string> ListEntityNames(YamlMapping file, string key)
    {
        if (file.Find(key) is not YamlMapping cluster) yield break;
        foreach (var place in YamlTreeEditor.ListLocations(cluster))
        {
            // Resources and devices have an id. Nodes are given as plain names, or as a mapping by name.
            if (place is { Key: "id", Node: YamlScalar id }) yield return id.Value;
            if (place is { Key: "nodes", Node: YamlScalar node }) yield return node.Value;
            if (place is { Key: "nodes", Node: YamlMapping byName })
                foreach (var entry in byName.Entries)
                    yield return entry.Key.Value;
        }
    }
}
