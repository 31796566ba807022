using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>The measure of downtime: whether a client is served.</summary>
public sealed class DowntimeTests
{
    private const string Power = "[{id: pdu, agent: fence_apc_snmp}]";
    private const string Storage = "[{id: lun, agent: fence_scsi}]";

    private const string StorageAndPort =
        "[{id: lun, agent: fence_scsi}, {id: port, agent: fence_ifmib, resources: [vip]}], "
        + "fencing-topology: {all: [[lun, port]]}";

    [Theory]
    [InlineData("fs", new[] { "fs", "app", "vip" })]
    [InlineData("app", new[] { "app", "vip" })]
    [InlineData("vip", new[] { "app", "vip" })]
    public void A_service_is_down_without_its_disk_its_process_or_its_address(string dead, string[] down)
    {
        var run = Run($"{{at: 20s, fail-resource: {{id: {dead}, how: die}}}}");
        string[] services = ["fs", "app", "vip"];
        var downtimes = services.Zip(run.Metrics["downtime_seconds"]).ToList();
        Assert.Equal(down, downtimes.Where(each => each.Second > 0).Select(each => each.First));
    }

    [Theory]
    [InlineData("for: 1m, suspend: n1"), InlineData("for: 1m, pause: n1"), InlineData("for: 1m, lose-route: n1")]
    public void A_node_that_answers_no_client_serves_nothing_although_its_resources_are_active(string fault)
    {
        var run = Run($"{{at: 20s, {fault}}}");
        Assert.True(run.Metrics["downtime_seconds"][1] > run.Metrics["unavailable_seconds"][1] + 1_000_000);
    }

    [Fact]
    public void A_service_that_an_operator_has_disabled_is_not_down()
    {
        var run = Run("{at: 20s, for: 30s, config: {disable: app}}");
        Assert.Equal([0, 0, 0], run.Metrics["downtime_seconds"]);
        Assert.InRange(run.Metrics["unavailable_seconds"][1], 29_000_000, 32_000_000);
    }

    [Fact]
    public void A_service_that_never_starts_exceeds_every_limit()
    {
        var run = Run(
            "{at: 0s, fail-resource: {id: app, action: start}}", "limits: [{metric: downtime_seconds, max: < 24h}]");
        Assert.Equal([false, true, true], run.ValuesForLimits["downtime_seconds"].Select(IsOpen));
    }

    [Theory]
    [InlineData(Storage, true), InlineData(StorageAndPort, false), InlineData(Power, false)]
    public void Only_a_device_that_cuts_the_power_or_the_network_takes_an_address_away(string fencing, bool isDoubled)
    {
        var run = Run(
            "{at: 20s, id: loss, kill: n1}, {at: 4m, power-on: n2}",
            "invariants: [default, served-during-faults], "
            + "recovers: [{id: back, that: served(app), after: loss, within: 30s}]", fencing);
        Assert.Equal(isDoubled, PlantedBugTests.Broken(run).Contains("S1"));
        Assert.Equal(isDoubled, PlantedBugTests.Broken(run).Contains("L11"));
        Assert.Equal(isDoubled ? Verdict.Failed : Verdict.Held, run.Claims[0].Verdict);
    }

    [Theory]
    [InlineData("", true), InlineData(", resources: [db]", false)]
    public void Reservations_stop_a_database_with_its_own_copy_only_if_they_list_it(string listed, bool isDoubled)
    {
        var scenario = ScenarioTexts.Read($$"""
            ocf: 1
            name: local-copy
            cluster:
              nodes: [n1, n2, n3]
              fencing: [{id: lun, agent: fence_scsi{{listed}} }]
              resources: [{id: db, agent: "ocf:ocf:postgresql"}]
            steps: [{at: 20s, kill: primary(db)}]
            expect: {invariants: [fence-before-takeover]}
            """);
        Assert.Equal(isDoubled, PlantedBugTests.Broken(ScenarioRunner.Run(scenario, 1)).Contains("S2"));
    }

    [Theory]
    [InlineData(Storage, true), InlineData(StorageAndPort, false)]
    public void The_health_warns_of_an_address_that_fencing_does_not_stop(string fencing, bool warns)
    {
        var options = new RunOptions { KeepsLastStatus = true };
        var run = ScenarioRunner.Run(Read("{at: 20s, heal: all}", "invariants: [default]", fencing), 1, options);
        Assert.Equal(warns, run.Standstills[^1].FormatLines().Any(line => line.Contains("vip may run twice")));
    }

    private static bool IsOpen(long downtime) => downtime == OpenOutage.Duration;

    private static RunResult Run(string steps, string expect = "invariants: [default]", string fencing = Power) =>
        ScenarioRunner.Run(Read(steps, expect, fencing), 1, new RunOptions { StopAtFailure = false });

    private static Scenario Read(string steps, string expect, string fencing) => ScenarioTexts.Read($$"""
        ocf: 1
        name: downtime
        limit: 5m
        cluster: {
          nodes: [n1, n2, n3], fencing: {{fencing}},
          resources: [
            {id: fs, agent: "ocf:heartbeat:Filesystem", prefer: {n1: 100}, meta: {resource-stickiness: 200} },
            {id: app, agent: "ocf:heartbeat:Dummy"}, {id: vip, agent: "ocf:heartbeat:IPaddr2"}],
          constraints: [
            {colocation: app with fs}, {order: fs then app}, {colocation: vip with app}, {order: app then vip}] }
        steps: [{{steps}}]
        expect: { {{expect}} }
        """);
}
