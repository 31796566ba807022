using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>S16 and L7 find planted bugs.</summary>
public sealed class TicketBugTests
{
    // Its own claims would end the run before S16 is broken.
    private static string Expiry => Shipped("a-ticket-expires-without-quorum-or-disk").Split("  never:")[0];

    [Fact]
    public void An_expiry_that_is_left_to_the_coordinator_is_caught() => PlantedBugTests.AssertCaught(
        Expiry,
        Planting.Hears<TicketLeasesChanged>("instantiation", changed => new TicketLeasesChanged(
            [.. changed.Leases.Select(each => each with { Until = new Instant(long.MaxValue) })])),
        "S16");

    [Fact]
    public void A_stop_that_waits_for_the_disk_is_caught() => PlantedBugTests.AssertCaught(
        Text("{at: 10s, for: 100s, disk: {node: n1, how: stall}}, {at: 11s, kill: {node: n1, down-for: 1s}}"),
        Planting.Does<ExpediteCall>("instantiation", _ => null), "S16");

    [Fact]
    public void A_release_before_the_stop_is_caught() => PlantedBugTests.AssertCaught(
        Text("{at: 6s, unmanage: app}, {at: 10s, other-site: take}"),
        Planting.Hears<TicketsIdle>("tickets", _ => new TicketsIdle(["geo"])), "S16");

    [Fact]
    public void A_site_that_never_releases_is_caught() => PlantedBugTests.AssertCaught(
        Text("{at: 10s, other-site: take}"), Planting.Hears<TicketsIdle>("tickets", _ => null), "L7");

    [Fact]
    public void A_site_that_keeps_a_ticket_in_standby_is_caught() => PlantedBugTests.AssertCaught(
        Text("{at: 10s, standby: n1}"), Planting.Hears<TicketUsesChanged>("tickets", _ => null), "L7");

    [Fact, Slow]
    public void The_swarm_finds_a_reservation_that_is_shorter_than_the_lease()
    {
        var swarm = ScenarioTexts.Read(Shipped("../everything"));
        var planted = Planting.Does<ArbiterCall>("tickets", call => call.Request is TicketRequest request
            && request.Action != TicketAction.Query
                ? call with { Request = request with { Reservation = request.Reservation / 100 } }
                : call);
        var seeds = Enumerable.Range(1, 600).Select(seed => (ulong)seed)
            .Where(seed => swarm.For(seed).Cluster.ArbitratedTickets.Count > 0);
        Assert.NotEqual(0UL, seeds.FirstOrDefault(
            seed => PlantedBugTests.Broken(ScenarioRunner.Run(swarm, seed, planted)).Contains("S16")));
    }

    /// <summary>A site of one node, which holds the ticket before these steps.</summary>
    internal static string Text(string steps) => ExemptionRuns.Text(
        "name: north, nodes: [n1], properties: {fencing-enabled: false}, constraints: [{ticket: app needs geo}], "
        + "tickets: [{id: geo, sites: [north, south], arbiters: [{host: a}], expire: 10s, acquire-after: 50s}]",
        "{at: 3s, grant: {ticket: geo}}, " + steps + ", {at: 2m, heal: all}");

    private static string Shipped(string name) => File.ReadAllText(
        Path.Combine(ScenarioFilesTests.RootOf(AppContext.BaseDirectory), $"scenarios/tickets/{name}.yaml"));
}
