using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A shrinking pass that tries to remove each key and list item: options revert to their defaults, faults lose their
/// details, and node lists get shorter. The scenario reader decides whether the file is still valid.
/// </summary>
internal static class PartPass
{
    public static void Run(Trials trials) => Remove(trials, MayGo, otherSeedsToo: true);

    /// <summary>
    /// Removes workloads. Clients cause most events of a run, so every later trial is quicker without them.
    /// </summary>
    public static void RemoveWorkloads(Trials trials) =>
        Remove(trials, place => place is { Keys: ["workload", ..], Path.Count: <= 2 }, otherSeedsToo: false);

    private static void Remove(Trials trials, Predicate<YamlPlace> mayGo, bool otherSeedsToo)
    {
        for (var next = 0; !trials.IsOver;)
        {
            var places = YamlPlaces.Of(trials.File);
            if (next >= places.Count) return;
            var place = places[next];
            var isGone = mayGo(place)
                && trials.Try(
                    YamlPlaces.Replace(trials.File, place, with: null), otherSeedsToo && place.Keys[0] != "steps");
            if (!isGone) next++;
        }
    }

    private static bool MayGo(YamlPlace place) =>
        place.Keys[0] is "network" or "workload" or "other-cluster"
        || (place.Keys.Count > 1 && place.Keys[0] is "cluster" or "steps");
}
