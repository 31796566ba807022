using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Each of these rules of liveness and membership has a scenario that notices when the rule is gone.</summary>
public sealed class LivenessBugTests
{
    [Fact]
    public void A_node_that_joins_while_it_is_cut_off_is_noticed() => AssertFails(
        "fencing/a-node-is-not-taken-in-while-its-power-switch-is-at-work",
        Planting.Hears<NodesBarred>("membership", _ => null),
        "taken-in");

    [Fact]
    public void A_second_attempt_that_leaves_no_time_to_join_is_noticed() => AssertFails(
        "fencing/a-node-that-was-kept-out-joins-when-its-fencing-has-failed",
        Planting.Hears<NodesKeptOut>("fencing", _ => null),
        "second-attempt");

    [Fact]
    public void A_slow_processor_that_is_kept_secret_is_noticed() => AssertFails(
        "liveness/a-node-with-a-slow-processor-hands-its-resources-over",
        Planting.Does<Heartbeat>("liveness", beat => beat with { HasSlowProcessor = false }),
        "handed-over");

    [Fact]
    public void An_adaptive_detector_that_ignores_the_load_of_a_peer_is_noticed() => AssertFails(
        "liveness/the-adaptive-detector-waits-for-a-peer-under-load",
        Planting.Hears<Heartbeat>("liveness", beat => beat with { HasSlowProcessor = false }),
        "all-stay");

    [Fact]
    public void A_lost_carrier_that_is_ignored_is_noticed() => AssertFails(
        "liveness/a-node-without-a-carrier-stops-before-the-others-miss-it",
        Planting.Hears<CarrierChanged>("liveness", _ => null),
        "gives-up");

    [Fact]
    public void A_lost_carrier_that_hastens_one_of_two_nodes_is_noticed() => AssertFails(
        "liveness/a-lost-carrier-wins-no-fencing-race",
        Planting.In("liveness", site => Planting.Lame<ImpairmentChanged>(
            new HeartbeatLiveness(site.Self, site.Cluster.AllNodes, site.Cluster.Timing, 0, site.Cluster.NameOf),
            _ => null)),
        "alice-loses");

    [Fact]
    public void A_manager_that_does_not_know_which_links_flap_is_noticed() => AssertFails(
        "liveness/a-resource-does-not-fail-over-to-a-node-whose-link-flaps",
        Planting.Hears<ConnectivityChanged>(
            "manager", changed => new ConnectivityChanged(changed.Connectivity with { Flapping = default })),
        "on-the-flapping-node");

    [Fact]
    public void Beats_that_are_counted_for_the_wrong_network_are_noticed() => AssertFails(
        "liveness/a-failed-network-is-reported-and-disturbs-no-member",
        Planting.Hears<NetworkBeat>("liveness", beat => beat with { Network = (int)(beat.Number % 2) }),
        "reported");

    [Fact]
    public void A_network_that_is_blamed_for_the_beats_of_an_earlier_incarnation_is_noticed() => AssertFails(
        "liveness/a-silent-node-is-not-blamed-on-a-network",
        Planting.Does<NetworkBeat>("liveness", beat => beat.Network == 0 ? beat : beat with { Incarnation = 1 }),
        "false-alarm");

    private static void AssertFails(string name, RunOptions planted, string claim)
    {
        var scenario = ScenarioTexts.File(Path.Combine(MuseumSwarm.Root, "scenarios", $"{name}.yaml"));
        var failed =
            from seed in scenario.Seeds.All().Take(10)
            from result in ScenarioRunner.Run(scenario, seed, planted).Claims
            where result.Verdict == Verdict.Failed
            select result.Claim.Id;
        Assert.Contains(claim, failed);
    }
}
