using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim.Tests;

/// <summary>Under random faults S9 catches a membership that has two numbers, or none.</summary>
public sealed class MembershipSequenceTests
{
    private static readonly string Swarm = File.ReadAllText(
        Path.Combine(MuseumSwarm.Root, "scenarios", "events", "the-topics-of-the-cluster-survive-random-faults.yaml"));

    [Fact]
    public void A_number_for_each_view_is_caught() => AssertCaught(
        "is told 'lives=.*' after 'lives=",
        Planting.In("events", site =>
        {
            // The coordinator finds its own lines equal to none.
            var blind = Planting.Deaf<MirroredEntriesChanged>(site.Sound, changed => changed with
            {
                Written = [.. changed.Written.Select(entry => entry with { Value = entry.Value.Replace(":", ";") })],
            });
            return Planting.Lame<Answered>(blind, told => told.Answer is EventsTold news
                ? told with { Answer = news with { Events = [.. news.Events.Select(Restored)] } }
                : told);
        }));

    [Fact]
    public void A_coordinator_that_overlooks_new_incarnations_is_caught() => AssertCaught(
        "still waits for event .* of 'cluster/lives'",
        Planting.Hears<QuorumDecided>("events", decided => decided with
        {
            View = decided.View with
            {
                Members = [.. decided.View.Members.Select(each => each with { Incarnation = 1 })],
            },
        }));

    private static void AssertCaught(string offence, RunOptions planted) =>
        Assert.Matches(offence, PlantedBugTests.AssertCaught(Swarm, planted, "S9").Chain[0].Text);

    private static EventTold Restored(EventTold told) => told with { Text = told.Text.Replace(";", ":") };
}
