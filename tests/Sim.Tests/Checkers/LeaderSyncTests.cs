using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Sim.Tests;

/// <summary>The leader sends changes before they are on its disk, so its own copy must not count before that.</summary>
public sealed class LeaderSyncTests
{
    [Fact]
    public void A_leader_that_counts_its_copy_before_the_sync_is_caught() => PlantedBugTests.AssertCaught(
        File.ReadAllText(Path.Combine(
            ScenarioFilesTests.RootOf(AppContext.BaseDirectory),
            "scenarios/state/followers-commit-while-the-leader-syncs.yaml")),
        Planting.In("state", site => new Hasty(site)), "S6");

    /// <summary>Takes its own confirmation at once, and not from the host.</summary>
    private sealed class Hasty(Site site) : IComponent
    {
        public void Step(in Input input, Effects effects)
        {
            var own = new List<Event>();
            new Altered(site.Sound, heard => heard, effect =>
            {
                if (effect.Event is not EntriesKept || !effect.To.Contains(site.Self)) return effect;
                own.Add(effect.Event);
                return null;
            }).Step(input, effects);
            foreach (var kept in own) Step(input with { From = site.Self, Event = kept }, effects);
        }
    }
}
