using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A pass of the shrinker, which reduces a failing scenario to a smaller one that still fails. It tries to remove each
/// node, resource and power switch, the last ones first.
/// </summary>
internal static class EntityRemovalPass
{
    public static void Run(CandidateTester tester)
    {
        foreach (var name in ListEntityNames(tester.SmallestFile, "cluster")
            .Union(ListEntityNames(tester.SmallestFile, "other-cluster")).Reverse())
        {
            if (tester.IsBudgetExhausted) return;
            tester.TryCandidate(NameRemover.Remove(tester.SmallestFile, name), otherSeedsToo: true);
        }
    }

    private static IEnumerable<string> ListEntityNames(YamlMapping file, string clusterKey)
    {
        if (file.Find(clusterKey) is not YamlMapping cluster) yield break;
        foreach (var location in YamlTreeEditor.ListLocations(cluster))
        {
            // Resources and devices have an id. Nodes are given as plain names, or as a mapping by name.
            if (location is { Key: "id", Node: YamlScalar id }) yield return id.Value;
            if (location is { Key: "nodes", Node: YamlScalar node }) yield return node.Value;
            if (location is { Key: "nodes", Node: YamlMapping byName })
                foreach (var entry in byName.Entries)
                    yield return entry.Key.Value;
        }
    }
}
