using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A shrinking pass that tries to remove each key and list item: options revert to their defaults, faults lose their
/// details, and node lists get shorter. The scenario reader decides whether the file is still valid.
/// </summary>
internal static class KeyRemovalPass
{
    public static void Run(CandidateTester trials) => Remove(trials, IsRemovable, otherSeedsToo: true);

    /// <summary>
    /// Removes workloads. Clients cause most events of a run, so every later trial is quicker without them.
    /// </summary>
    public static void RemoveWorkloads(CandidateTester trials) =>
        Remove(trials, place => place is { Keys: ["workload", ..], Path.Count: <= 2 }, otherSeedsToo: false);

    private static void Remove(CandidateTester trials, Predicate<YamlLocation> isRemovable, bool otherSeedsToo)
    {
        for (var index = 0; !trials.IsBudgetExhausted;)
        {
            var places = YamlTreeEditor.ListLocations(trials.SmallestFile);
            if (index >= places.Count) return;
            var place = places[index];
            var wasRemoved = isRemovable(place)
                && trials.TryCandidate(
                    YamlTreeEditor.Replace(trials.SmallestFile, place, replacement: null),
                    otherSeedsToo && place.Keys[0] != "steps");
            if (!wasRemoved) index++;
        }
    }

    private static bool IsRemovable(YamlLocation place) =>
        place.Keys[0] is "network" or "workload" or "other-cluster"
        || (place.Keys.Count > 1 && place.Keys[0] is "cluster" or "steps");
}
