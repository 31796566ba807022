using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in the stores of nodes, each of which lets through another anomaly.</summary>
internal static class StoreBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        Bug("a-store-compares-nothing", "What a branch has read may have changed: an update is lost.",
            Planting.Hears<PrepareBranch>("store", branch => branch with { Reads = [] })),
        Bug("a-store-compares-what-is-written", "What a branch has only read may have changed: writes are skewed.",
            Planting.Hears<PrepareBranch>("store", branch => branch with
            {
                Reads = [.. branch.Reads.Where(read => branch.Writes.Any(write => write.Key == read.Key))],
            })),
        Bug("a-store-compares-nothing-for-readers", "A branch that writes nothing may have read halves of others.",
            Planting.Hears<PrepareBranch>("store", branch =>
                branch.Writes.Count == 0 ? branch with { Reads = [] } : branch)),
        Bug("a-store-shows-what-is-prepared", "Programs read what may yet be rolled back.",
            Planting.In("store", site => new Eager(site.Sound))),
    ];

    private static PlantedBug Bug(string id, string story, RunOptions options) =>
        new(id, "store", story, options, MuseumSwarm.Stores);

    private sealed class Eager(IComponent sound) : IComponent
    {
        private readonly Dictionary<string, string?> _prepared = [];
        private readonly Effects _answer = new();

        public void Step(in Input input, Effects effects)
        {
            if (input.Event is PrepareBranch branch)
                foreach (var (key, value) in branch.Writes)
                    _prepared[key] = value;
            if (input.Event is not ReadStore read)
            {
                sound.Step(input, effects);
                return;
            }

            sound.Step(input, _answer);
            var told = (StoreTold)((Answered)_answer[0].Event).Answer;
            _answer.Clear();
            effects.Answer(read.Call, new StoreTold(
            [
                .. told.Entries.Select((entry, place) =>
                    _prepared.TryGetValue(read.Keys[place], out var value) ? entry with { Value = value } : entry),
            ]));
        }
    }
}
