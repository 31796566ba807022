using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>A node must be reset before the others cease to wait. Mistakes with these times are found.</summary>
public sealed class SelfFencingBugTests
{
    private const string CutOff = """
        ocf: 1
        name: cut-off
        summary: A node is cut off, and nothing but its watchdog can end what it runs.
        seeds: 1..12
        limit: 1m
        cluster:
          nodes: [n1, n2, n3]
          properties: {no-quorum-policy: freeze}
          fencing: [{id: watchdog, agent: fence_watchdog, timeout: 12s}]
          resources: [{id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
        steps:
          - {at: 20s, partition: [[n1, n2], [n3]]}
          - {at: 50s, heal: all}
        expect:
          invariants: [no-split-brain, fence-before-takeover]
        """;

    [Fact]
    public void A_watchdog_that_fires_later_than_the_others_wait_is_caught() => PlantedBugTests.AssertCaught(
        CutOff,
        Planting.Does<PowerCall>("self-fencing", call => call with { Timeout = call.Timeout * 8 }),
        "S1", "S2");

    [Fact]
    public void Members_that_wait_for_nothing_are_caught() => PlantedBugTests.AssertCaught(
        CutOff, Planting.Hears<ResetDue>("fencing", due => due with { Steps = 0 }), "S1", "S2");

    [Fact]
    public void A_watchdog_that_a_timer_feeds_is_caught() => PlantedBugTests.AssertCaught(
        CutOff,
        Planting.In("self-fencing", site => new FedByTimer(site)),
        "S1", "S2");

    /// <summary>Takes its own question for the answer of most members.</summary>
    private sealed class FedByTimer(Site site) : Kernel.IComponent
    {
        public void Step(in Kernel.Input input, Kernel.Effects effects)
        {
            site.Sound.Step(input, effects);
            if (input.Event is not LeaseDue) return;
            var device = site.Cluster.Fencing[0];
            effects.Ask(new PowerCall(-1, device, site.Self, PowerAction.KeepOn, WatchdogTimes.Of(device).Fires));
            effects.After(WatchdogTimes.Of(device).Period, new LeaseDue(0));
        }
    }
}
