using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

public sealed class DeviceModelTests
{
    [Theory]
    [InlineData("status-takes: 10ms", "eventually: [{that: active_on(n1) == 1, after: cut, within: 5s}]")]
    [InlineData(
        "status-takes: 15s",
        "sometimes: [{that: active_on(n1) == 0, from: 34s}], "
        + "eventually: [{that: active_on(n1) == 1, after: cut, within: 20s}]")]
    [InlineData("fails: 100%", "never: [{that: takeover(app)}], sometimes: [{that: fence_attempts(n3) > 2}]")]
    public void A_fence_device_takes_as_long_and_fails_as_often_as_its_model_says(string model, string expected)
    {
        var scenario = ScenarioTexts.Read($$$"""
            ocf: 1
            name: measured-device
            summary: The fence device was measured.
            seeds: 1..3
            limit: 1m
            cluster:
              nodes: [n1, n2, n3]
              fencing: [{id: pdu, agent: fence_apc_snmp, off-takes: 1s, {{{model}}}}]
              resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100, n1: 50}}]
            steps: [{at: 20s, id: cut, partition: [[n1, n2], [n3]]}]
            expect: {invariants: [no-split-brain, fence-before-takeover], {{{expected}}}}
            """);
        Assert.Equal(Verdict.Held, SeedSweep.Run(scenario, scenario.Seeds.All(), workers: 1).Verdict);
    }
}
