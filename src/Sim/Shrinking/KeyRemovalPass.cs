using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One pass of shrinking, which reduces a failing scenario file to a smaller file that still fails. This pass tries to
/// remove each key and list item: options revert to their defaults, faults lose their details, and node lists get
/// shorter. The scenario reader decides whether the file is still valid.
/// </summary>
internal static class KeyRemovalPass
{
    public static void Run(CandidateTester tester) => RemoveMatching(tester, IsRemovable, triesOtherSeeds: true);

    /// <summary>
    /// Removes the <c>workload</c> section or its direct entries. Clients cause most events of a run, so every later
    /// trial is quicker without them.
    /// </summary>
    public static void RemoveWorkloads(CandidateTester tester) =>
        RemoveMatching(
            tester, location => location is { Keys: ["workload", ..], Path.Count: <= 2 }, triesOtherSeeds: false);

    /// <summary>
    /// Tries to remove each matching location. With <paramref name="triesOtherSeeds"/>, a smaller file also counts if
    /// it fails only with another seed, unless the removal is within <c>steps</c>.
    /// </summary>
    private static void RemoveMatching(
        CandidateTester tester, Predicate<YamlLocation> isRemovable, bool triesOtherSeeds)
    {
        for (var index = 0; !tester.IsBudgetExhausted;)
        {
            var locations = YamlTreeEditor.ListLocations(tester.SmallestFile);
            if (index >= locations.Count) return;
            var location = locations[index];
            var wasRemoved = false;
            if (isRemovable(location))
            {
                var candidate = YamlTreeEditor.Replace(tester.SmallestFile, location, replacement: null);
                wasRemoved = tester.TryCandidate(candidate, triesOtherSeeds && location.Keys[0] != "steps");
            }

            // After a removal, the next location has moved to the same index.
            if (!wasRemoved) index++;
        }
    }

    /// <summary>
    /// Whether a location may be removed. Three top-level sections may go entirely. <c>cluster</c> and <c>steps</c> may
    /// lose only their contents.
    /// </summary>
    private static bool IsRemovable(YamlLocation location) =>
        location.Keys[0] is "network" or "workload" or "other-cluster"
        || (location.Keys.Count > 1 && location.Keys[0] is "cluster" or "steps");
}
