using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One pass of shrinking, which reduces a failing scenario file to a smaller file that still fails. This pass tries to
/// remove each key and list item: options revert to their defaults, faults lose their details, and node lists get
/// shorter. The scenario reader decides whether the file is still valid.
/// </summary>
internal static class KeyRemovalPass
{
    public static void Run(CandidateTester trials) => Remove(trials, IsRemovable, otherSeedsToo: true);

    /// <summary>
    /// Removes the <c>workload</c> section or its direct entries. Clients cause most events of a run, so every later
    /// trial is quicker without them.
    /// </summary>
    public static void RemoveWorkloads(CandidateTester trials) =>
        Remove(trials, place => place is { Keys: ["workload", ..], Path.Count: <= 2 }, otherSeedsToo: false);

    /// <summary>
    /// Tries to remove each matching location. With <paramref name="otherSeedsToo"/>, a smaller file also counts if it
    /// fails only with another seed, unless the removal is within <c>steps</c>.
    /// </summary>
    private static void Remove(CandidateTester trials, Predicate<YamlLocation> isRemovable, bool otherSeedsToo)
    {
        for (var index = 0; !trials.IsBudgetExhausted;)
        {
            var places = YamlTreeEditor.ListLocations(trials.SmallestFile);
            if (index >= places.Count) return;
            var place = places[index];
            var wasRemoved = false;
            if (isRemovable(place))
            {
                var candidate = YamlTreeEditor.Replace(trials.SmallestFile, place, replacement: null);
                wasRemoved = trials.TryCandidate(candidate, otherSeedsToo && place.Keys[0] != "steps");
            }

            // After a removal, the next location has moved to the same index.
            if (!wasRemoved) index++;
        }
    }

    /// <summary>
    /// Whether a location may be removed. Three top-level sections may go entirely. <c>cluster</c> and <c>steps</c> may
    /// lose only their contents.
    /// </summary>
    private static bool IsRemovable(YamlLocation place) =>
        place.Keys[0] is "network" or "workload" or "other-cluster"
        || (place.Keys.Count > 1 && place.Keys[0] is "cluster" or "steps");
}
