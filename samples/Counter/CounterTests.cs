using Ocf.Testing;

namespace Sample.Counter;

public sealed class CounterTests
{
    private const string Scenario = """
        ocf: 1
        name: counter
        summary: Users count, while anything may fail for half a minute.
        seeds: 1..1000
        limit: 5m
        cluster:
          nodes: [n1, n2, n3]
          fencing:
            - {id: pdu, agent: "sim:power-switch", targets: all}
        workload:
          - {id: users, kind: increment, clients: 3, rate: 5/s, until: 50s}
        steps:
          - at: 10s
            for: 30s
            chaos: {mean-gap: 2s, mix: [kill, power-off, pause, blackout, lossy-link, slow-disk]}
          - {at: 60s, power-on: all} # A fenced node stays off until then.
        expect:
          recovers:
            - {id: all-agree, that: "value(n1) > 20 and value(n1) == value(n2) and value(n2) == value(n3)", within: 90s}
        """;

    [Fact]
    public void The_counter_survives_a_thousand_storms_of_faults() =>
        new ClusterTest(new CounterPlugin()).Run(Scenario);

    /// <summary>A test that finds nothing may be unable to find anything.</summary>
    [Fact]
    public void A_counter_that_does_not_wait_for_its_disk_is_caught()
    {
        var test = new ClusterTest(new CounterPlugin(waitsForDisk: false));
        var failure = Assert.Throws<ClusterTestException>(() => test.Run(Scenario));
        Assert.Contains("COUNTER fails", failure.Message);
        Assert.Contains("The smallest scenario that fails", failure.Message);
        Assert.InRange(failure.Seed ?? 0, 1UL, 200UL);
        Console.WriteLine(failure.Message);
    }
}
